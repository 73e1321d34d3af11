package dev.ordeal.nemesis.internal.experiments.catalogue;

import static dev.ordeal.nemesis.internal.experiments.catalogue.ServiceExperiments.MOMENT;

import dev.ordeal.checkers.internal.events.Goal;
import dev.ordeal.checkers.internal.events.RunEvent.Reaction;
import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.Targets;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Await;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Count;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Elect;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Leader;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Mode;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Reached;
import dev.ordeal.nemesis.internal.experiments.catalogue.Procedure.Category;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The experiments of a cluster that an application depends on, and that is declared to fail over.
 * The cluster is not under test, so it gets only the faults that the application can notice. The
 * first node stands for a leader that the application uses.
 */
record FailoverExperiments(ServiceExperiments service, List<String> versions) {
  private List<String> nodes() {
    return service.nodes();
  }

  private Targets leader() {
    return Targets.named(nodes().getFirst());
  }

  /** Returns the partition of the leader from its peers. The application still reaches it. */
  private Fault isolation() {
    return new ClusterExperiments(service, List.of()).isolation(nodes().getFirst());
  }

  /**
   * Returns the experiments. A leader that is paused or isolated may acknowledge writes that are
   * then lost, however old the earlier ones are.
   */
  Stream<Procedure> all() {
    return Stream.of(
            Stream.of(kill()),
            service.keepsWrites() ? Stream.of(pause(), isolate()) : Stream.<Procedure>of(),
            service.deployment(versions),
            Stream.of(majorityLoss()))
        .flatMap(some -> some);
  }

  private Procedure begin(String form) {
    return (service.keepsWrites() ? service.loaded(form) : service.settled(form))
        .then(
            new Elect(nodes(), nodes().getFirst(), Leader.RECEIVER),
            new Await(Instruction.FAILOVER, 0, true));
  }

  /**
   * Replication lags a little at any failover. The cut makes that certain, and outlasts the kill,
   * because its heal delivers the data that it has held.
   */
  private Procedure kill() {
    Procedure begun = begin("kill the leader");
    Fault kill = Fault.kill(leader());
    Procedure killed =
        service.keepsWrites()
            ? service.duringWork(beforeRequest(begun, isolation(), Mode.AUXILIARY), kill)
            : begun.inject(kill);
    return served(succeeded(killed)).in(Category.HANDOVER);
  }

  private Procedure isolate() {
    return succeeded(beforeRequest(begin("isolate the leader"), isolation())).lasting(MOMENT);
  }

  private Procedure pause() {
    return served(succeeded(beforeRequest(begin("pause the leader"), Fault.pause(leader()))));
  }

  /** The nodes stay down until the remaining ones have noticed. */
  private Procedure majorityLoss() {
    var majority = nodes().subList(0, nodes().size() / 2 + 1).toArray(String[]::new);
    return begin("kill a majority")
        .inject(Fault.kill(Targets.named(majority)))
        .outlastingReaction(MOMENT);
  }

  /** Returns the application's first change, or else a read. */
  private Optional<SeenRequest> work() {
    return service.seen().at(service.service()).stream().findFirst();
  }

  /**
   * Holds a request of the application's work, and injects a fault into the leader for which that
   * is meant. However rare the request is, it thus arrives before the cluster reacts, and the fault
   * hits a shard that is in use.
   */
  private Procedure beforeRequest(Procedure begun, Fault fault, Mode... modes) {
    SeenRequest request = work().filter(one -> service.fit().offers(one.hold())).orElse(null);
    if (request == null) {
      return begun.inject(fault, modes).lasting(MOMENT);
    }
    Fault hold = request.hold();
    Procedure held =
        begun.support(hold).then(new Count(hold, 1), new Await(request.timeout(), 0, false));
    if (request.isDurable() && fault.equals(isolation()) && service.fit().offers(fault)) {
      held = held.then(new Reached(Reaction.Kind.UNREPLICATED)).reaching(Goal.UNREPLICATED_WRITE);
    }
    return held.then(
            new Elect(nodes(), nodes().getFirst(), Leader.RECEIVER),
            new Await(Instruction.BRIEFLY, 0, false))
        .inject(fault, modes)
        .heal(hold)
        .lasting(MOMENT);
  }

  private Procedure succeeded(Procedure begun) {
    return begun.upToSuccessor(nodes(), nodes().get(1), Leader.SUCCESSOR).reaching(Goal.SUCCESSOR);
  }

  /**
   * The clients alone would not show a background job that still waits for the old leader. After
   * the check of that work, the load resumes before the old leader returns.
   */
  private Procedure served(Procedure failedOver) {
    int sample = Thresholds.SAMPLE_PER_NODE * nodes().size();
    return failedOver
        .then(new Instruction.EndAtTimeout(), new Instruction.AwaitUsualService(sample))
        .surviving()
        .then(new Instruction.CheckWork())
        .lasting(MOMENT)
        .reaching(Goal.APPLICATION_SERVICE)
        .reaching(Goal.APPLICATION_WORK);
  }
}
