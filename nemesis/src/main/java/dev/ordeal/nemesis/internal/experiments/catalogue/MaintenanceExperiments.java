package dev.ordeal.nemesis.internal.experiments.catalogue;

import static dev.ordeal.nemesis.internal.experiments.catalogue.ClusterExperiments.served;
import static dev.ordeal.nemesis.internal.experiments.catalogue.ServiceExperiments.MOMENT;

import dev.ordeal.checkers.internal.events.Goal;
import dev.ordeal.checkers.internal.events.RunEvent.Reaction.Kind;
import dev.ordeal.harness.cluster.CustomFault;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.internal.experiments.catalogue.ClusterExperiments.Subject;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Interrupt;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Join;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Mode;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** The experiments of one maintenance task of a service: alone, and with crashes of its node. */
record MaintenanceExperiments(ServiceExperiments service, CustomFault task) {
  /** How long after its return a crash comes, because a task may go on in the background. */
  private static final List<Duration> DELAYS =
      List.of(Duration.ZERO, Duration.ofMillis(10), Duration.ofMillis(100), MOMENT);

  private ClusterExperiments cluster() {
    return new ClusterExperiments(service, List.of());
  }

  Stream<Procedure> all() {
    return Stream.concat(
        cluster().ofEach(this::alone), cluster().ifKeepingWrites(cluster().ofEach(this::crashed)));
  }

  private Procedure begin(String form, Subject node) {
    String place = service.nodes().size() == 1 ? "" : " on " + node.name();
    return cluster().begin(form + " " + task.name() + place).underLoad(MOMENT, Procedure.FEW);
  }

  private Procedure alone(Subject node) {
    return served(begin("run", node).inject(Fault.custom(task, node.targets()))).lasting(MOMENT);
  }

  /** A task that a crash interrupts may fail, and one that has returned may still be running. */
  private Procedure crashed(Subject node) {
    Fault run = Fault.custom(task, node.targets());
    Procedure all = begin("kill during", node);
    for (Duration delay : DELAYS) {
      all =
          crashed(
              node, all.inject(run).lasting(delay), new Interrupt(run, 0, Kind.TASK_BEGUN, true));
    }
    for (double share : Interrupt.SHARES) {
      all =
          crashed(
              node,
              all.inject(run, Mode.AUXILIARY, Mode.CONCURRENT),
              new Interrupt(run, share, Kind.TASK_BEGUN, true));
    }
    return all.reaching(Goal.INTERRUPTION);
  }

  private Procedure crashed(Subject node, Procedure begun, Interrupt moment) {
    Fault crash = cluster().crash(List.of(node.node()));
    Procedure restarted = begun.then(moment).inject(crash).heal(crash).heal(moment.task());
    return cluster()
        .withLeader(served(restarted.then(new Join())))
        .underLoad(MOMENT, Procedure.FEW);
  }
}
