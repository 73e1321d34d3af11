package dev.ordeal.checkers.internal.rules;

import dev.ordeal.checkers.internal.events.Events;
import dev.ordeal.checkers.internal.events.RunEvent;
import dev.ordeal.checkers.internal.timeline.AppliedFault;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.history.History;
import java.util.List;
import java.util.stream.Stream;

/** What the parts of a plan announced when they began. */
record Agenda(List<RunEvent.Agenda> parts) {
  private static final int MOST_LISTED = 3;

  static Agenda in(History history) {
    return new Agenda(
        Events.all(history, RunEvent.Agenda.class)
            .map(Events.Recorded::event)
            .filter(part -> part.isStepwise() || !part.faults().isEmpty())
            .distinct()
            .toList());
  }

  /** Returns whether any part proceeds in steps, and injects only what fits into the trial. */
  boolean isStepwise() {
    return parts.stream().anyMatch(RunEvent.Agenda::isStepwise);
  }

  /** Returns whether the trial declares that its nodes must serve, and not only respond. */
  boolean requiresService() {
    return parts.stream().anyMatch(RunEvent.Agenda::requiresService);
  }

  /** Returns whether any part is responsible for the links of a service. */
  boolean covers(String service) {
    return covering(service).findAny().isPresent();
  }

  /** Returns whether any part is responsible for the links of a service, and does not spare it. */
  boolean tests(String service) {
    return covering(service).anyMatch(part -> !part.exempt().contains(service));
  }

  /** Returns whether any part spares a service or node. */
  boolean exempts(String name) {
    return parts.stream().anyMatch(part -> part.exempt().contains(name));
  }

  private Stream<RunEvent.Agenda> covering(String service) {
    return parts.stream()
        .filter(
            part -> part.service().isEmpty() ? part.isStepwise() : part.service().equals(service));
  }

  /** Returns whether a fault need not be confirmed. */
  boolean isAuxiliary(AppliedFault fault) {
    return fault.id().isOfExperiment()
        || parts.stream().anyMatch(part -> isAmong(fault, part.auxiliary()));
  }

  /**
   * Returns whether the part that announced a fault later restarted a node, which may hide the
   * damage.
   */
  boolean precedesRestart(AppliedFault fault, FaultTimeline timeline) {
    var announced =
        parts.stream()
            .filter(part -> isAmong(fault, part.faults()))
            .flatMap(part -> part.faults().stream())
            .toList();
    return !announced.isEmpty()
        && timeline.faults().stream()
            .filter(later -> later.began().time() > fault.applied().time())
            .anyMatch(later -> later.isCrash() && later.isConfirmed() && isAmong(later, announced));
  }

  static boolean isAmong(AppliedFault fault, List<String> texts) {
    return texts.contains(fault.id().text());
  }

  /** Names the first few faults, and counts the others. */
  static String listed(List<String> faults) {
    int hidden = Math.max(0, faults.size() - MOST_LISTED);
    String more = " and " + hidden + (hidden == 1 ? " more fault" : " more faults");
    return String.join(", ", faults.subList(0, faults.size() - hidden)) + (hidden > 0 ? more : "");
  }
}
