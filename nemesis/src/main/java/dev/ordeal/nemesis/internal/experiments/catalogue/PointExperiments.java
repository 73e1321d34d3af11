package dev.ordeal.nemesis.internal.experiments.catalogue;

import dev.ordeal.harness.cluster.internal.capabilities.LinkRequests.Role;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.nemesis.Targets;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Arm;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Await;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Heal;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Mode;
import dev.ordeal.nemesis.internal.triggers.PointFault;
import dev.ordeal.nemesis.internal.triggers.PointSweeper.Timing;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The experiments at the I/O points of a JVM. Calls to other services get them only if no proxy can
 * name their requests, because a line number changes with every edit. The faults of a cluster cover
 * the calls to its peers.
 */
record PointExperiments(ServiceExperiments application) {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final Duration SETTLING = Duration.ofSeconds(1);
  private static final Map<String, String> VERBS =
      Map.of("fail-call", "throw", "power-loss", "lose power");

  Stream<Procedure> all() {
    var sent = application.seen().from(application.service());
    boolean areRequestsNamed =
        !sent.isEmpty() && sent.stream().noneMatch(one -> one.role() == Role.OPAQUE);
    return application.seen().points().stream()
        .filter(one -> application.nodes().contains(one.point().node().name()))
        .filter(one ->
            one.isLocal()
                || !(areRequestsNamed || one.point().isAtStart() || application.isCluster()))
        .map(this::at);
  }

  private Procedure at(PointFault point) {
    String kind = point.due().kind();
    Fault fault =
        Plan.sweep().faults().stream()
            .filter(one -> one.inject().equals(kind))
            .findFirst()
            .orElseThrow();
    String verb = VERBS.getOrDefault(kind, kind);
    if (point.point().isAtStart()) {
      Fault kill = Fault.kill(Targets.named(point.point().node().name()));
      return application
          .of(verb, point.point().name() + ", during a restart")
          .underLoad(Duration.ZERO, Procedure.FEW)
          .support(kill)
          .then(new Arm(point, 0), new Heal(kill, false), new Await(SETTLING, 0, true))
          .inject(fault, Mode.AT_EVENT);
    }
    Procedure all = application.of(verb, point.point().name());
    for (int turn = 0; turn < point.times(); turn++) {
      all =
          all.then(new Arm(point, turn), new Await(TIMEOUT, 10 * Procedure.FEW, true))
              .lasting(point.due().timing() == Timing.ISOLATED ? SETTLING : Duration.ZERO)
              .inject(fault, Mode.AT_EVENT)
              .heal(fault);
    }
    return all;
  }
}
