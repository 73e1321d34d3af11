package dev.ordeal.nemesis.explore;

import static dev.ordeal.checkers.timeline.FaultTrait.ADDS_MEMBER;
import static dev.ordeal.checkers.timeline.FaultTrait.AFFECTS_LINKS;
import static dev.ordeal.checkers.timeline.FaultTrait.CUTS_LINKS;
import static dev.ordeal.checkers.timeline.FaultTrait.DAMAGES_DATA;
import static dev.ordeal.checkers.timeline.FaultTrait.DELAYS_MESSAGES;
import static dev.ordeal.checkers.timeline.FaultTrait.ENDS_PROCESS;
import static dev.ordeal.checkers.timeline.FaultTrait.ERASES_DATA;
import static dev.ordeal.checkers.timeline.FaultTrait.LOSES_DATA;
import static dev.ordeal.checkers.timeline.FaultTrait.REMOVES_MEMBER;
import static dev.ordeal.checkers.timeline.FaultTrait.SILENCES_CONNECTIONS;
import static dev.ordeal.checkers.timeline.FaultTrait.SUSPENDS_PROCESS;

import dev.ordeal.checkers.internal.timeline.FaultTraits;
import dev.ordeal.checkers.timeline.FaultTrait;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Services;
import dev.ordeal.harness.cluster.VirtualTime;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.nemesis.Targets;
import dev.ordeal.nemesis.internal.injection.Parameters;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

/**
 * The faults that {@link Plan#everything()} has for a cluster of real nodes. An exploration draws
 * from them too, so a kind of fault that is added there needs no entry in this package.
 */
final class Catalogue {
  static final Catalogue EMPTY = new Catalogue(List.of());

  /** The class of a kind of fault is that of the first of these traits that it has. */
  private static final List<Map.Entry<FaultTrait, FaultClass>> BY_TRAIT =
      List.of(
          Map.entry(REMOVES_MEMBER, FaultClass.MEMBERSHIP),
          Map.entry(ADDS_MEMBER, FaultClass.MEMBERSHIP),
          Map.entry(ERASES_DATA, FaultClass.DISK_LOSS),
          Map.entry(LOSES_DATA, FaultClass.POWER_LOSS),
          Map.entry(DAMAGES_DATA, FaultClass.CORRUPTION),
          Map.entry(ENDS_PROCESS, FaultClass.CRASH),
          Map.entry(SUSPENDS_PROCESS, FaultClass.PAUSE),
          Map.entry(CUTS_LINKS, FaultClass.PARTITION),
          Map.entry(DELAYS_MESSAGES, FaultClass.LATENCY),
          Map.entry(AFFECTS_LINKS, FaultClass.MESSAGE_LOSS));

  private final List<Entry> entries;
  private final AtomicInteger turn = new AtomicInteger();

  /**
   * A fault with its class.
   *
   * @param nodes the nodes that it names; none if it affects links, or chooses its targets
   */
  record Entry(Fault fault, FaultClass type, List<String> nodes) {}

  /**
   * The faults of one kind that a run must have.
   *
   * @param isAlone whether the run has no other stream of faults, as in the kind's first turn
   */
  record Turn(List<Fault> faults, boolean isAlone) {}

  private Catalogue(List<Entry> entries) {
    this.entries = entries;
  }

  /** Returns the faults of a cluster that the model allows, the most productive first. */
  static Catalogue of(Cluster cluster, FaultModel model) {
    boolean isStack = cluster.capability(Services.class).isPresent();
    // Only the faults of a stack name their targets, and so can spare the exempt nodes.
    if (cluster.capability(VirtualTime.class).isPresent()
        || (!isStack && !model.exempt().isEmpty())) {
      return EMPTY;
    }
    Plan all = Plan.everything().exempting(model.exempt().toArray(String[]::new));
    return new Catalogue(
        all.fittedTo(cluster, any -> {}).faults().stream()
            .filter(fault -> isStack || Faults.classOf(fault.inject()).isEmpty())
            .filter(fault -> !"it".equals(fault.aim().get(Parameters.TARGETS)))
            .filter(fault -> !fault.aim().containsKey("count"))
            .map(Catalogue::withoutVersion)
            .distinct()
            .map(fault -> new Entry(fault, classOf(fault.inject()), named(fault, cluster)))
            .filter(entry -> model.classes().contains(entry.type))
            .toList());
  }

  /** Deployments in a random order would roll back, which an application need not support. */
  private static Fault withoutVersion(Fault fault) {
    return fault.aim().containsKey("version")
        ? Fault.deploy(Targets.of(fault.aim().getOrDefault(Parameters.TARGETS, "")))
        : fault;
  }

  private static List<String> named(Fault fault, Cluster cluster) {
    String word = fault.aim().get(Parameters.TARGETS);
    return word != null && Targets.of(word) instanceof Targets.Named named
        ? named.names().stream().flatMap(one -> Services.nodesNamed(cluster, one).stream()).toList()
        : List.of();
  }

  /** Returns the class of any kind of fault. */
  static FaultClass classOf(String kind) {
    return Faults.classOf(kind)
        .or(() ->
            BY_TRAIT.stream()
                .filter(row -> FaultTraits.has(kind, row.getKey()))
                .map(Map.Entry::getValue)
                .findFirst())
        .orElse(FaultClass.OTHER);
  }

  boolean has(FaultClass type) {
    return entries.stream().anyMatch(entry -> entry.type == type);
  }

  /** Returns the allowed faults of a class. */
  List<Fault> of(FaultClass type, Predicate<Entry> isAllowed) {
    return entries.stream()
        .filter(entry -> entry.type == type && isAllowed.test(entry))
        .map(Entry::fault)
        .toList();
  }

  /**
   * Returns the allowed faults of the kind whose turn it is. Real runs are too few to leave the
   * choice of kinds to chance.
   */
  Turn nextTurn(Predicate<Entry> isAllowed) {
    var kinds = new LinkedHashMap<List<Object>, List<Fault>>();
    for (Entry entry : entries.stream().filter(isAllowed).toList()) {
      Fault fault = entry.fault;
      // A silent connection hides what the other forms of its kind would show.
      boolean isSilent = FaultTraits.has(fault.inject(), fault.aim(), SILENCES_CONNECTIONS);
      kinds.computeIfAbsent(List.of(fault.inject(), isSilent), any -> new ArrayList<>()).add(fault);
    }
    if (kinds.isEmpty()) {
      return new Turn(List.of(), false);
    }
    int number = turn.getAndIncrement();
    return new Turn(List.copyOf(kinds.values()).get(number % kinds.size()), number < kinds.size());
  }
}
