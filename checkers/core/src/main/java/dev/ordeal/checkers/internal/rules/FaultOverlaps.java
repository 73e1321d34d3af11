package dev.ordeal.checkers.internal.rules;

import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.internal.timeline.AppliedFault;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.checkers.internal.timeline.KindRecord;
import dev.ordeal.checkers.timeline.FaultTrait;
import dev.ordeal.history.internal.Notation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Explains why one kind of fault never took effect, if most attempts to inject it overlapped
 * another fault, such as a crash or a partition. The explanation names that other fault.
 */
final class FaultOverlaps {
  /** These make a node unreachable, or leave the cluster without a leader. */
  private static final Set<FaultTrait> DISABLING =
      Set.of(
          FaultTrait.ENDS_PROCESS,
          FaultTrait.SUSPENDS_PROCESS,
          FaultTrait.CUTS_LINKS,
          FaultTrait.REMOVES_MEMBER);

  /** The time of one injection, in nanoseconds since the trial began. */
  private record Attempt(long from, long to) {}

  private FaultOverlaps() {}

  /**
   * Returns a gap if no fault of the kind was confirmed, and most attempts overlapped another
   * fault.
   */
  static Optional<Gap> of(KindRecord kind, FaultTimeline timeline) {
    if (!kind.confirmed().isEmpty()) {
      return Optional.empty();
    }
    List<AppliedFault> others = timeline.faults().stream().filter(FaultOverlaps::disables).toList();
    List<Attempt> attempts = attempts(kind, timeline);
    var byKind = new LinkedHashMap<String, List<AppliedFault>>();
    int overlapped = 0;
    for (Attempt attempt : attempts) {
      var met = others.stream().filter(one -> one.overlaps(attempt.from(), attempt.to())).toList();
      met.forEach(one -> byKind.computeIfAbsent(one.kind(), any -> new ArrayList<>()).add(one));
      overlapped += met.isEmpty() ? 0 : 1;
    }
    if (2 * overlapped <= attempts.size()) {
      return Optional.empty();
    }
    var mostOften = byKind.values().stream().max(Comparator.comparingInt(List::size)).orElseThrow();
    String text =
        "Another fault was active during %d of %d attempts to inject %s, %s%s."
            .formatted(
                overlapped,
                attempts.size(),
                kind.kind(),
                byKind.size() == 1 ? "such as " : "most often ",
                describe(mostOften.get(0)));
    return Optional.of(Gap.of(Gap.Cause.OVERLAPPING_FAULT, kind.kind(), text));
  }

  private static boolean disables(AppliedFault fault) {
    return fault.isConfirmed() && DISABLING.stream().anyMatch(fault::has);
  }

  private static List<Attempt> attempts(KindRecord kind, FaultTimeline timeline) {
    var attempts = new ArrayList<Attempt>();
    kind.applied()
        .forEach(one -> attempts.add(new Attempt(one.began().time(), one.applied().time())));
    for (var step : kind.failures()) {
      if (!step.isHeal()) {
        int invocation = timeline.history().partner(step.at().position());
        long end = step.at().time();
        attempts.add(new Attempt(invocation < 0 ? end : timeline.history().time(invocation), end));
      }
    }
    return attempts;
  }

  private static String describe(AppliedFault fault) {
    List<String> nodes = fault.targets().nodes();
    return fault.kind()
        + (nodes.isEmpty() ? "" : " of " + String.join(" ", nodes))
        + " from "
        + Notation.moment(fault.began().time())
        + (fault.isHealed() ? " to " + Notation.moment(fault.healed().time()) : " onwards");
  }
}
