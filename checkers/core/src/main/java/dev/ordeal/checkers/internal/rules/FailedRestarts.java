package dev.ordeal.checkers.internal.rules;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Evidence.NoteKind;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.events.Events;
import dev.ordeal.checkers.internal.events.FailedStart;
import dev.ordeal.checkers.internal.events.FinalHeal;
import dev.ordeal.checkers.internal.events.FirstStartReport;
import dev.ordeal.checkers.internal.events.RunEvent;
import dev.ordeal.checkers.internal.facts.RunFacts;
import dev.ordeal.checkers.internal.timeline.AppliedFault;
import dev.ordeal.checkers.internal.timeline.Crash;
import dev.ordeal.checkers.internal.timeline.DamagedNodes;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.checkers.timeline.FaultTrait;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.internal.Notation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Reports nodes that could not restart after all faults were healed. Such a failure is an anomaly,
 * with two exceptions. It is only mentioned in a note if the trial expects it, or if a fault such
 * as disk corruption excuses it. It is an evidence gap if the node may depend on another node that
 * is down.
 */
public final class FailedRestarts {
  /** The name of the anomaly. */
  public static final String ANOMALY = "failed-restart";

  /** After these faults a node has damaged data, no data, or no place in the cluster. */
  private static final Set<FaultTrait> EXCUSES =
      Set.of(FaultTrait.DAMAGES_DATA, FaultTrait.ERASES_DATA, FaultTrait.ADDS_MEMBER);

  private final FaultTimeline timeline;
  private final List<FailedStart> failed;
  private final List<Anomaly> anomalies = new ArrayList<>();
  private Evidence evidence = Evidence.none();

  private FailedRestarts(FaultTimeline timeline, List<FailedStart> failed) {
    this.timeline = timeline;
    this.failed = failed;
  }

  /** Returns the anomalies and findings about failed starts. */
  public static Verdict check(RunFacts facts) {
    var restarts = new FailedRestarts(facts.timeline(), FailedStart.in(facts.timeline().history()));
    return restarts.verdict(restarts::anomaly);
  }

  /** Returns those about the nodes that did not start after a crash during the first start. */
  public static Verdict checkFirstStart(RunFacts facts) {
    var recorded = Events.all(facts.history(), RunEvent.FirstStart.class).findFirst();
    var report = recorded.map(at -> at.event().report());
    var last = report.flatMap(FirstStartReport::last);
    if (last.isEmpty()) {
      return Verdict.valid();
    }
    // No later fault excuses such a failure.
    var none = FaultTimeline.of(History.of(List.of()), Map.of());
    String cause = "a crash of " + last.get().node() + " in its first start, " + last.get().point();
    return new FailedRestarts(none, report.orElseThrow().failures())
        .verdict(start -> anomaly(start, " after " + cause, List.of(recorded.orElseThrow().op())));
  }

  private Verdict verdict(Function<FailedStart, Anomaly> anomaly) {
    failed.forEach(start -> classify(start, anomaly));
    return Verdict.of(anomalies).withEvidence(evidence);
  }

  private void classify(FailedStart start, Function<FailedStart, Anomaly> anomaly) {
    var excuse = excuse(start);
    var others = mayDependOn(start);
    if (excuse.isPresent()) {
      note(start, excuse.get());
    } else if (!others.isEmpty()) {
      String text =
          "%s cannot start again, but it may depend on nodes that are also down (%s): it %s"
              .formatted(start.node(), String.join(", ", others), reasonAndLog(start));
      evidence = evidence.and(Evidence.missing(Gap.Cause.NODE_NOT_RECOVERED, start.node(), text));
    } else if (!start.exited() && failed.stream().anyMatch(this::mayBlockOthers)) {
      note(start, "perhaps because it needs another node, which exits on startup");
    } else {
      anomalies.add(anomaly.apply(start));
    }
  }

  private boolean mayBlockOthers(FailedStart start) {
    return start.exited() && !DamagedNodes.in(timeline).isTolerated(start.node());
  }

  private void note(FailedStart start, String why) {
    String text = "%s cannot start again, %s: it %s";
    String note = text.formatted(start.node(), why, reasonAndLog(start));
    evidence = evidence.and(Evidence.noting(NoteKind.CRASH, List.of(note)));
  }

  private static String reasonAndLog(FailedStart start) {
    var log = start.log();
    return start.reason() + (log.isEmpty() ? "." : "; its log ends: " + log.get(log.size() - 1));
  }

  private Optional<String> excuse(FailedStart start) {
    if (start.expected()) {
      return Optional.of("as the trial expects");
    }
    return faultsOn(start.node())
        .filter(fault -> !fault.leftFilesIntact(start.node()))
        .filter(fault -> EXCUSES.stream().anyMatch(fault::has) && !isOvercome(fault, start.node()))
        .findFirst()
        .map(fault -> "which is allowed after " + describe(fault));
  }

  /**
   * A node that has started without its disk, and was crashed again later, has new data. If it is
   * known to start in that way, it must also survive a crash in the middle of such a start.
   */
  private boolean isOvercome(AppliedFault fault, String node) {
    return fault.has(FaultTrait.ERASES_DATA)
        && faultsOn(node)
            .filter(AppliedFault::isCrash)
            .anyMatch(later ->
                isHealedBefore(fault, later)
                    || (!later.has(FaultTrait.ERASES_DATA)
                        && later.began().time() >= fault.healing().time()
                        && canStartEmpty(fault, node)));
  }

  /** A system whose members can be replaced must start a new one without data. */
  private boolean canStartEmpty(AppliedFault erasure, String node) {
    return erasure.has(FaultTrait.REMOVES_MEMBER)
        || faultsOn(node)
            .anyMatch(one -> one.has(FaultTrait.ERASES_DATA) && isHealedBefore(one, erasure));
  }

  private static boolean isHealedBefore(AppliedFault fault, AppliedFault later) {
    return fault.isHealed() && later.began().time() > fault.healed().time();
  }

  private List<String> mayDependOn(FailedStart start) {
    var excused = failed.stream().filter(one -> excuse(one).isPresent()).map(FailedStart::node);
    var damaged = DamagedNodes.in(timeline);
    return Stream.concat(excused, start.alsoDown().stream())
        .filter(node -> !damaged.isTolerated(node))
        .toList();
  }

  private Stream<AppliedFault> faultsOn(String node) {
    return timeline.faults().stream().filter(fault -> fault.targets().nodes().contains(node));
  }

  /** A node may also have died of another fault, or of one that does not name its targets. */
  private Optional<AppliedFault> crash(String node) {
    return last(faultsOn(node).filter(AppliedFault::isCrash))
        .or(() -> last(faultsOn(node)))
        .or(() -> last(timeline.faults().stream().filter(one -> one.targets().mayAffect(node))));
  }

  /**
   * Returns the node's first spontaneous crash, unless a fault explains it or crashed the node
   * before.
   */
  private Optional<Crash> ownCrash(String node) {
    return Crash.in(timeline).stream()
        .filter(crash -> crash.report().node().equals(node) && crash.cause().isEmpty())
        .filter(
            crash -> faultsOn(node).noneMatch(fault -> fault.isCrash() && !isLater(fault, crash)))
        .findFirst();
  }

  private static boolean isLater(AppliedFault fault, Crash crash) {
    return fault.isCrash() && fault.began().time() > crash.time();
  }

  private static Optional<AppliedFault> last(Stream<AppliedFault> faults) {
    return faults.reduce((earlier, later) -> later);
  }

  private static String describe(AppliedFault fault) {
    return "the " + fault.kind() + " at " + Notation.moment(fault.began().time());
  }

  private Anomaly anomaly(FailedStart start) {
    History history = timeline.history();
    var own = ownCrash(start.node());
    var crash = crash(start.node()).filter(fault -> own.isEmpty() || isLater(fault, own.get()));
    var witness = new ArrayList<Op>();
    crash.ifPresent(fault -> witness.add(fault.injection()));
    FinalHeal.reports(history).forEach(report -> witness.add(report.op()));
    String when =
        crash
            .map(fault -> " after " + describe(fault))
            .or(() -> own.map(one -> " after it crashed at " + Notation.moment(one.time())))
            .orElse("");
    return anomaly(start, when + ", although every fault is healed", witness);
  }

  private static Anomaly anomaly(FailedStart start, String when, List<Op> witness) {
    var because =
        new StringBuilder(
            "%s cannot start again%s: it %s".formatted(start.node(), when, start.reason()));
    because.append(start.log().isEmpty() ? "" : "; its log ends:");
    start.log().forEach(line -> because.append("\n| ").append(line));
    return new Anomaly(ANOMALY, because.toString(), witness);
  }
}
