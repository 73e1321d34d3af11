package dev.ordeal.results.report.internal.text;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Evidence.FaultTally;
import dev.ordeal.checkers.Evidence.Span;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.internal.events.Events;
import dev.ordeal.checkers.internal.events.RunEvent;
import dev.ordeal.checkers.internal.timeline.AppliedFault;
import dev.ordeal.checkers.internal.timeline.FailedStep;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.checkers.internal.timeline.KindRecord;
import dev.ordeal.history.History;
import dev.ordeal.results.report.internal.ValueText;
import dev.ordeal.results.run.RunInfo;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Describes, for each kind of fault, what was planned and what happened. */
public final class FaultSummary {
  private static final int NAME_WIDTH = 30;

  /** A shorter delay is scheduling noise. */
  private static final Duration NOTABLE_LATENESS = Duration.ofMillis(250);

  /**
   * The seconds that {@code everything} needs for all fault kinds if the system recovers at once.
   */
  private static final int ROUNDS_SECONDS = 15;

  private static final int STEP_SECONDS = 5;

  private final boolean isEverything;
  private final boolean isSimulated;
  private final FaultTimeline timeline;
  private final List<String> nodes;

  /** Reads the faults of a run. */
  public FaultSummary(RunInfo info, History history) {
    this.timeline = timelineOf(info, history);
    this.isSimulated = info.cluster().backend().equals("simulated");
    this.nodes = info.cluster().clientsAt();
    this.isEverything = info.faults().plan().startsWith("everything");
  }

  /** Reads the fault timeline of a run, in the same way as its evidence did. */
  public static FaultTimeline timelineOf(RunInfo info, History history) {
    boolean isImported = info.cluster().backend().isEmpty();
    return isImported
        ? FaultTimeline.inferred(history)
        : FaultTimeline.of(history, info.faults().kinds());
  }

  public FaultTimeline timeline() {
    return timeline;
  }

  /** Returns the fault to blame. A simulated run has its sequence diagram instead. */
  public Optional<Suspect> suspect(Anomaly anomaly) {
    return isSimulated ? Optional.empty() : Suspect.of(timeline, anomaly);
  }

  /** Returns the summary of the kinds in the evidence. */
  public String text(Evidence evidence) {
    var texts = new ArrayList<String>();
    evidence.faults().forEach((kind, tally) -> texts.add(text(kind, tally)));
    return texts.isEmpty() ? "none" : String.join("; ", texts);
  }

  /** Returns the display name of a fault kind, which shows if it was replaced by a kill. */
  public String name(String kind) {
    String name = ValueText.escape(kind, NAME_WIDTH);
    return timeline.ofKind(kind).isAppliedAsKill() ? "kill (instead of " + name + ")" : name;
  }

  /**
   * Returns the hint for a run that ended before some faults were due. The rounds of {@code
   * everything} are paced by the system, so their time is extrapolated from this run.
   */
  public String moreTime() {
    History history = timeline.history();
    boolean hasSteps = Events.next(history, 0, RunEvent.Step.class) < history.size();
    if (!isEverything || hasSteps || history.size() == 0) {
      return Gap.Cause.FAULT_NOT_APPLIED.hint();
    }
    double ran = history.time(Math.min(timeline.endOfMainPhase(), history.size() - 1)) / 1e9;
    long reached = timeline.faults().stream().map(AppliedFault::kind).distinct().count();
    double needed = Math.max(ROUNDS_SECONDS, ran * timeline.kinds().size() / Math.max(1, reached));
    return "run for longer: at this system's pace, the plan \"everything\" needs about %d s"
        .formatted((long) Math.ceil(needed / STEP_SECONDS) * STEP_SECONDS);
  }

  private String text(String kind, FaultTally tally) {
    return name(kind)
        + ": "
        + (tally.unprobed().isEmpty() ? counts(timeline.ofKind(kind), tally) : times(tally));
  }

  /** Returns the first heal that failed, with its reason; empty if none did. */
  public String failedHeal() {
    return timeline.failedHeals().stream()
        .findFirst()
        .map(step -> step.f() + " at " + OpLines.seconds(step.at().time()) + ": " + step.reason())
        .orElse("");
  }

  /** If the history was cut or lost, only the stored tally is known. */
  private String counts(KindRecord kind, FaultTally tally) {
    boolean isComplete = kind.applied().size() == tally.applied();
    var parts = new ArrayList<String>();
    parts.add(isComplete ? applied(kind) : tally.applied() + " applied");
    if (tally.applied() == 0) {
      return parts.get(0);
    }
    parts.add(tally.bit() + " confirmed");
    long failedHeals = kind.failures().stream().filter(FailedStep::isHeal).count();
    if (failedHeals > 0) {
      parts.add(failedHeals + (failedHeals == 1 ? " heal failed" : " heals failed"));
    }
    if (tally.healed() < tally.applied()) {
      parts.add((tally.applied() - tally.healed()) + " never healed");
    }
    if (kind.lateness().compareTo(NOTABLE_LATENESS) >= 0) {
      parts.add("up to " + OpLines.seconds(kind.lateness().toNanos()) + " late");
    }
    if (isComplete && tally.bit() > 0) {
      int interrupted = kind.interrupted(timeline.history(), nodes);
      parts.add(interrupted + " of " + tally.inFlight() + " operations interrupted");
    }
    return String.join(", ", parts);
  }

  private static String applied(KindRecord kind) {
    int applied = kind.applied().size();
    if (kind.planned() == applied) {
      return applied + " applied";
    }
    var reasons = new LinkedHashMap<String, Integer>();
    reasons.put("skipped", kind.skipped());
    for (FailedStep step : kind.missed()) {
      boolean hadNoTarget =
          step.type() == FailedStep.Type.NO_TARGET || step.type() == FailedStep.Type.TARGET_DOWN;
      reasons.merge(hadNoTarget ? "without a target" : "failed", 1, Integer::sum);
    }
    return reasons.entrySet().stream()
        .filter(reason -> reason.getValue() > 0)
        .map(reason -> reason.getValue() + " " + reason.getKey())
        .collect(Collectors.joining(", ", applied + " of " + kind.planned() + " applied (", ")"));
  }

  /** For faults without probes, only their times are known. */
  private static String times(FaultTally tally) {
    List<Span> spans = tally.unprobed();
    Span first = spans.get(0);
    String from = OpLines.seconds(first.from().toNanos());
    String when =
        first
            .to()
            .map(to -> from + " to " + OpLines.seconds(to.toNanos()))
            .orElse("since " + from + ", never healed");
    if (spans.size() == 1) {
      return when + ", not probed";
    }
    int left = spans.size() - tally.healed();
    return spans.size()
        + " times, first "
        + when
        + (left == 0 ? "" : ", " + left + " never healed")
        + ", not probed";
  }
}
