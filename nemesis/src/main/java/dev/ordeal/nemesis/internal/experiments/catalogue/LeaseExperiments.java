package dev.ordeal.nemesis.internal.experiments.catalogue;

import static dev.ordeal.nemesis.internal.experiments.catalogue.LinkExperiments.MEDIUM;
import static dev.ordeal.nemesis.internal.experiments.catalogue.ServiceExperiments.MOMENT;

import dev.ordeal.checkers.Lease;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.Shape;
import dev.ordeal.nemesis.Targets;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.AwaitHolder;
import dev.ordeal.nemesis.internal.experiments.catalogue.Procedure.Category;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The experiments that let a lease expire while its holder relies on it. They disturb the node
 * through which the holder has obtained it. The first node of the service stands for that one.
 *
 * @param service the one that serves the clients
 * @param dependencies the services from which an isolated node is cut off
 */
record LeaseExperiments(ServiceExperiments service, List<String> dependencies, Lease lease) {
  Stream<Procedure> all() {
    List<String> nodes = service.nodes();
    if (nodes.size() < 2 || !service.treatsNodesAlike()) {
      return Stream.of();
    }
    var peers = nodes.stream().skip(1).filter(any -> service.isCluster());
    String others = Stream.concat(peers, dependencies.stream()).collect(Collectors.joining("+"));
    String holder = nodes.get(0);
    return Stream.concat(
        Stream.of(others)
            .filter(names -> !names.isEmpty())
            .map(names -> expiring("isolate", Fault.partition(Shape.pair(holder, names)))),
        Stream.of(expiring("pause", Fault.pause(Targets.named(holder)))));
  }

  /**
   * A short lease expires several times, because the holder must often be caught at one particular
   * step. The last fault lasts until another client has had the lease, whose length may be unknown.
   */
  private Procedure expiring(String verb, Fault fault) {
    Duration outage = lease.length().plus(MOMENT);
    int repeats = lease.length().isZero() ? 0 : (int) MEDIUM.dividedBy(outage);
    Procedure earlier =
        service
            .of(verb + " the holder of the " + lease.what(), "")
            .times(repeats, turn -> atHolder(turn, fault).lasting(outage).heal(fault));
    return ClusterExperiments.served(atHolder(earlier, fault).lasting(outage))
        .in(Category.HANDOVER);
  }

  /** At an arbitrary moment, the holder is likely to be one that keeps the lease for long. */
  private Procedure atHolder(Procedure begun, Fault fault) {
    return begun
        .then(
            new Instruction.WaitAtRandom(MOMENT.dividedBy(2)),
            new AwaitHolder(service.nodes(), MEDIUM))
        .inject(fault);
  }
}
