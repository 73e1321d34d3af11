package dev.ordeal.checkers.internal.evidence;

import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap.Cause;
import dev.ordeal.checkers.Obligation;
import dev.ordeal.checkers.Obligation.Kind;
import dev.ordeal.checkers.facts.internal.shared.RunFacts;
import dev.ordeal.checkers.timeline.internal.shared.FaultTimeline;
import java.util.List;

/**
 * Checks the faults that a plan declared one by one, so that a kill of one node does not stand in
 * for that of another. {@link LinkRule} checks whether faults took effect on each link.
 */
public final class PlanRule {
  private PlanRule() {}

  /** Returns the obligations and findings about these faults. */
  public static Evidence check(RunFacts facts) {
    return facts.recorded().declared().stream()
        .filter(one -> one.kind() == Kind.FAULT)
        .map(one -> check(one, facts.timeline()))
        .reduce(Evidence.none(), Evidence::and);
  }

  private static Evidence check(Obligation planned, FaultTimeline timeline) {
    String name = planned.subject();
    String kind = name.split(" ", 2)[0];
    if (timeline.faults().stream().noneMatch(one -> one.kind().equals(kind) && one.isConfirmed())
        && timeline.kinds().containsKey(kind)) {
      return Evidence.of(List.of(planned.notApplicable("no " + kind + " took effect at all")));
    }
    var applied = timeline.faults().stream().filter(one -> isInjectionOf(name, one.id())).toList();
    if (applied.isEmpty()) {
      return Evidence.missing(
          Cause.FAULT_NOT_APPLIED, name, "The fault " + name + " was planned but never applied.");
    } else if (applied.stream()
        .allMatch(one -> one.isIneffective() && one.targets().links().isEmpty())) {
      return Evidence.missing(
          Cause.FAULT_UNCONFIRMED, name, "The fault " + name + " never took effect.");
    }
    return Evidence.of(List.of(planned.met(applied.size() + " applied")));
  }

  /** An id is a text and a number, which nested plans prefix, as in {@code kill n1 #2.3}. */
  private static boolean isInjectionOf(String name, String id) {
    return id.startsWith(name + " #") || id.replaceFirst("#.*\\.", "#").equals(name);
  }
}
