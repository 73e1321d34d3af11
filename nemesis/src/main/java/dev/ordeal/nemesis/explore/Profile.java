package dev.ordeal.nemesis.explore;

import dev.ordeal.harness.cluster.internal.capabilities.Points;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.Targets;
import dev.ordeal.nemesis.Trigger;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The random choices that all faults of one run share. */
final class Profile {
  /** The event that any simulated node becomes the leader. */
  static final Trigger LEAD = Trigger.reaches(Targets.all(), Points.LEAD);

  private static final int FIRST_STREAM = 2;

  private final Survey survey;

  /** The seeds of the load, of the background conditions, and of each stream of faults. */
  private final List<Long> seeds;

  private final boolean isSparse;
  private final Map<FaultClass, List<String>> victims = new EnumMap<>(FaultClass.class);
  private final List<Trigger> events;
  private final List<String> messageTypes;
  private final Catalogue.Turn turn;

  Profile(Survey survey, FaultModel model, boolean usesEvents, boolean isSparse, Draws draws) {
    this.isSparse = isSparse;
    this.survey = survey;
    this.seeds =
        Stream.generate(draws::seed)
            .limit(FIRST_STREAM + 1L + draws.below(isSparse ? 3 : 4))
            .toList();
    var layout = survey.layout();
    victims.putAll(layout.targets());
    for (FaultModel.Limit limit : model.limits()) {
      var able =
          layout.nodes().stream()
              .filter(
                  node -> limit.classes().stream().anyMatch(type -> victims(type).contains(node)))
              .toList();
      var chosen = draws.some(able, limit.nodes());
      for (FaultClass type : limit.classes()) {
        victims.computeIfPresent(
            type, (any, all) -> all.stream().filter(chosen::contains).toList());
      }
    }
    victims.values().removeIf(List::isEmpty);
    if (listed(FaultClass.OTHER).isEmpty()) {
      victims.remove(FaultClass.OTHER);
    }
    turn = layout.catalogue().nextTurn(this::allows);
    events = usesEvents ? survey.events() : List.of();
    messageTypes = usesEvents ? survey.messageTypes() : List.of();
  }

  /** A fault that names no nodes may affect any, and so is not allowed under a limit. */
  private boolean allows(Catalogue.Entry entry) {
    return entry.nodes().isEmpty()
        ? victims(entry.type()).equals(layout().targets().get(entry.type()))
        : victims(entry.type()).containsAll(entry.nodes());
  }

  /** Returns the faults of a class that this run may take from the catalogue. */
  List<Fault> listed(FaultClass type) {
    return layout().catalogue().of(type, this::allows);
  }

  /** Returns the faults of the one kind in the catalogue that this run must have, if any. */
  Catalogue.Turn turn() {
    return turn;
  }

  long loadSeed() {
    return seeds.get(0);
  }

  long backgroundSeed() {
    return seeds.get(1);
  }

  List<Long> streamSeeds() {
    return seeds.subList(FIRST_STREAM, seeds.size());
  }

  /** Returns the operations per second of the user's own trial without faults. */
  double rate() {
    return survey.rate();
  }

  /** Returns whether the run is long, with few faults that last long. */
  boolean isSparse() {
    return isSparse;
  }

  Survey.Layout layout() {
    return survey.layout();
  }

  /** Returns the classes of faults that this run can have. */
  List<FaultClass> classes() {
    return List.copyOf(victims.keySet());
  }

  /** Returns the nodes that the faults of a class may affect in this run. */
  List<String> victims(FaultClass type) {
    return victims.getOrDefault(type, List.of());
  }

  /** Returns whether the faults of a class may affect every node that is not exempt. */
  boolean affectsAll(FaultClass type) {
    return victims(type).equals(layout().nodes());
  }

  /** Returns those of {@link FaultClass#CRASHES} that may affect every node that is not exempt. */
  List<FaultClass> crashesOfAnyNode() {
    return FaultClass.CRASHES.stream().filter(this::affectsAll).toList();
  }

  List<Trigger> events() {
    return events;
  }

  /** Returns whether a simulated node was seen to become the leader. */
  boolean hasElections() {
    return events.contains(LEAD);
  }

  /** Returns the rarer half of the events. */
  List<Trigger> rareEvents() {
    return events.subList(0, (events.size() + 1) / 2);
  }

  /** Returns the trigger for an event, which only these nodes can fire. */
  Trigger watching(List<String> nodes, Trigger event) {
    boolean isAll = !layout().hasExempt() && nodes.equals(layout().nodes());
    Targets watched = isAll ? Targets.all() : Targets.of(String.join(",", nodes));
    return event instanceof Trigger.OnPoint at
        ? Trigger.reaches(watched, at.point())
        : Trigger.logs(watched, ((Trigger.OnLog) event).pattern());
  }

  /** Returns the side of a shape that has all nodes but these, and no exempt ones. */
  String others(List<String> side) {
    return layout().hasExempt()
        ? String.join("+", layout().nodes().stream().filter(node -> !side.contains(node)).toList())
        : "rest";
  }

  List<String> messageTypes() {
    return messageTypes;
  }

  boolean areLinked(String one, String other) {
    return survey.isUsed(one, other) || survey.isUsed(other, one);
  }
}
