package dev.ordeal.checkers.actions;

import dev.ordeal.checkers.internal.events.Events;
import dev.ordeal.checkers.internal.events.FaultTargets;
import dev.ordeal.checkers.internal.events.RunEvent.Recovered;
import dev.ordeal.checkers.internal.timeline.AppliedFault;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.checkers.internal.timeline.FaultTraits;
import dev.ordeal.checkers.internal.timeline.PassedCheck;
import dev.ordeal.checkers.timeline.FaultTrait;
import dev.ordeal.history.History;
import dev.ordeal.history.internal.Notation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Describes the faults that were active at some time, for a witness. */
final class FaultContext {
  private static final int SHOWN = 2;

  private final History history;
  private final List<PassedCheck> checks;
  private final List<AppliedFault> faults;
  private final List<AppliedFault> lasting;

  FaultContext(FaultTimeline timeline) {
    history = timeline.history();
    checks = PassedCheck.in(history);
    faults = timeline.faults();
    lasting =
        faults.stream()
            .filter(fault -> !fault.has(FaultTrait.MOMENTARY))
            .sorted(Comparator.comparingLong(fault -> fault.began().time()))
            .toList();
  }

  /** Returns whether a fault may have been active between two times. */
  boolean isActive(long from, long to) {
    return faults.stream().anyMatch(fault -> fault.overlaps(from, to));
  }

  /** Returns when the last crash between two times began. */
  OptionalLong lastRestart(long from, long to) {
    return faults.stream()
        .filter(fault -> fault.isCrash() && !fault.isIneffective())
        .mapToLong(fault -> fault.began().time())
        .filter(time -> from <= time && time <= to)
        .max();
  }

  /** Returns when a tentative final phase last showed, before a time, that no work was waiting. */
  long lastPassedCheck(long before) {
    return checks.stream()
        .mapToLong(one -> history.time(one.ended()))
        .filter(time -> time <= before)
        .max()
        .orElse(0);
  }

  /** Returns for how long no fault was active between two times. A failed call does not last. */
  long timeWithoutFaults(long from, long to) {
    long free = 0;
    long since = from;
    for (AppliedFault fault : lasting) {
      if (fault.overlaps(since, to)) {
        free += Math.max(0, fault.began().time() - since);
        since = fault.healed().time();
      }
    }
    return free + Math.max(0, to - since);
  }

  /** Returns the partitions that took effect while no node had a fault of its own. */
  List<AppliedFault> outages() {
    return faults.stream()
        .filter(one -> one.has(FaultTrait.CUTS_LINKS) && one.isConfirmed())
        .filter(one ->
            faults.stream()
                .filter(other -> !other.targets().nodes().isEmpty())
                .noneMatch(other -> other.overlaps(one.began().time(), one.healed().time())))
        .toList();
  }

  /** Returns a phrase such as {@code during kill db}, or names the nearest fault. */
  String during(long from, long to) {
    var active =
        new ArrayList<>(faults.stream().filter(fault -> fault.overlaps(from, to)).toList());
    // The latest fault is the most likely one to have ended an operation.
    Collections.reverse(active);
    if (!active.isEmpty()) {
      var prepared =
          faults.stream()
              .filter(later -> active.stream().allMatch(one -> one.prepares(later)))
              .findFirst();
      return "during "
          + listed(active.stream().map(FaultContext::name).distinct().toList(), "fault")
          + prepared.map(later -> ", just before " + name(later)).orElse("");
    }
    return faults.stream()
        .min(Comparator.comparingLong(fault -> distance(fault, from, to)))
        .map(fault ->
            Notation.moment(distance(fault, from, to))
                + (fault.began().time() > to ? " before " : " after ")
                + name(fault))
        .orElse("without any fault");
  }

  /** Names the faults that left connections silent, on which a client may still be waiting. */
  Optional<String> silences() {
    int recovered =
        Events.all(history, Recovered.class)
            .mapToInt(one -> history.partner(one.op().index()))
            .reduce(-1, Math::max);
    return faults.stream()
        .filter(fault -> fault.began().position() > recovered)
        .filter(fault ->
            FaultTraits.has(
                fault.kind(), fault.request().parameters(), FaultTrait.SILENCES_CONNECTIONS))
        .map(FaultContext::name)
        .distinct()
        .reduce((left, right) -> left + " or " + right);
  }

  private static long distance(AppliedFault fault, long from, long to) {
    return fault.began().time() > to ? fault.began().time() - to : from - fault.healed().time();
  }

  /** Several targets are in parentheses, which separate them from the next fault of a list. */
  private static String name(AppliedFault fault) {
    boolean isOfLinks = fault.targets().nodes().isEmpty();
    List<String> targets =
        isOfLinks
            ? fault.targets().links().stream().map(FaultTargets.Link::name).sorted().toList()
            : fault.targets().nodes();
    String listed = listed(targets, isOfLinks ? "link" : "node");
    return (fault.kind() + " " + (targets.size() > 1 ? "(" + listed + ")" : listed)).strip();
  }

  /** Returns a text such as {@code a and b}, or {@code a, b and 2 more links}. */
  private static String listed(List<String> names, String noun) {
    int hidden = names.size() - SHOWN;
    if (hidden <= 0) {
      return String.join(" and ", names);
    }
    return "%s and %d more %s%s"
        .formatted(
            String.join(", ", names.subList(0, SHOWN)), hidden, noun, hidden == 1 ? "" : "s");
  }
}
