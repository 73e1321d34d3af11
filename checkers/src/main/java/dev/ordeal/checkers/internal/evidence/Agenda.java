package dev.ordeal.checkers.internal.evidence;

import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.timeline.internal.shared.AppliedFault;
import dev.ordeal.checkers.timeline.internal.shared.FaultTimeline;
import dev.ordeal.checkers.timeline.internal.shared.PlanMarks;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares the faults that a plan announced with those that it injected. The tallies by kind cannot
 * show that a kind of fault reached one link, but not another.
 *
 * @param injections the injections of each announced fault, by its plan text
 */
record Agenda(Map<String, List<AppliedFault>> injections) {
  private static final int MOST_LISTED = 3;
  private static final String SILENCE = "silence ";

  static Agenda of(FaultTimeline timeline) {
    History history = timeline.history();
    var injections = new LinkedHashMap<String, List<AppliedFault>>();
    for (int at = 0; at < history.size(); at++) {
      if (history.process(at) == Op.NEMESIS
          && history.f(at).equals(PlanMarks.AGENDA)
          && history.get(at).value() instanceof Map<?, ?> value
          && value.get("faults") instanceof List<?> faults) {
        for (Object fault : faults) {
          // The id of an injection is the text of its fault, and a number.
          injections.put(
              String.valueOf(fault),
              timeline.faults().stream().filter(one -> one.id().startsWith(fault + " #")).toList());
        }
      }
    }
    return new Agenda(injections);
  }

  List<Gap> gaps() {
    var gaps = new ArrayList<Gap>();
    var missing = injections.keySet().stream().filter(one -> of(one).isEmpty()).toList();
    if (!missing.isEmpty()) {
      gaps.add(
          new Gap(
              Gap.Cause.FAULT_NOT_APPLIED,
              "The trial ended before every link and node had met its faults; not injected: %s."
                  .formatted(listed(missing))));
    }
    var untested = untestedLinks();
    if (!untested.isEmpty()) {
      gaps.add(
          new Gap(
              Gap.Cause.LINK_UNTESTED,
              ("No fault was confirmed between %s. Does the service use the address that Ordeal"
                      + " gave it? If it is idle on purpose, use exempting(...) on the plan.")
                  .formatted(listed(untested))));
    }
    return gaps;
  }

  List<String> notes() {
    var unconfirmed =
        injections.keySet().stream()
            .filter(one -> !of(one).isEmpty())
            .filter(one -> of(one).stream().noneMatch(AppliedFault::isConfirmed))
            .collect(Collectors.partitioningBy(one -> one.startsWith(SILENCE)));
    var notes = new ArrayList<String>();
    // No gap, because a correct client may open a connection for each request.
    for (String silence : unconfirmed.getOrDefault(true, List.of())) {
      notes.add(
          ("Timeouts were not tested on %s: no silenced connection carried data. Raise the rate; if"
                  + " each request opens a connection, use Fault.loseResponsesSilently.")
              .formatted(silence.substring(SILENCE.length())));
    }
    var others = unconfirmed.getOrDefault(false, List.of());
    if (!others.isEmpty()) {
      notes.add("Injected, but never confirmed: " + listed(others) + ".");
    }
    return notes;
  }

  private List<AppliedFault> of(String fault) {
    return injections.getOrDefault(fault, List.of());
  }

  /** Returns the pairs of nodes between which faults were injected, but none was confirmed. */
  private List<String> untestedLinks() {
    var isTested = new TreeMap<String, Boolean>();
    for (AppliedFault fault : injections.values().stream().flatMap(List::stream).toList()) {
      for (var link : fault.targets().links()) {
        var ends = Stream.of(link.from(), link.to()).sorted().toList();
        isTested.merge(String.join(" and ", ends), fault.isConfirmed(), Boolean::logicalOr);
      }
    }
    isTested.values().removeIf(tested -> tested);
    return List.copyOf(isTested.keySet());
  }

  private static String listed(List<String> all) {
    int shown = Math.min(MOST_LISTED, all.size());
    return String.join(", ", all.subList(0, shown))
        + (shown < all.size() ? " and " + (all.size() - shown) + " more" : "");
  }
}
