package dev.ordeal.checkers.lock;

import static dev.ordeal.checkers.lock.NonHolderReleases.reread;
import static dev.ordeal.checkers.lock.NonHolderReleases.withoutMarked;
import static dev.ordeal.checkers.lock.NonHolderReleases.withoutStale;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Progress;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.checkers.internal.timeline.TriggersOf;
import dev.ordeal.checkers.linearizable.Linearizable;
import dev.ordeal.checkers.linearizable.internal.graph.Confirmation;
import dev.ordeal.checkers.models.FencedLock;
import dev.ordeal.checkers.models.OwnerAwareMutex;
import dev.ordeal.checkers.vocabulary.Reading;
import dev.ordeal.checkers.vocabulary.Vocabulary;
import dev.ordeal.checkers.vocabulary.internal.ImportTraits;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Checkers for the two guarantees of a lock: mutual exclusion and fencing. Each also checks
 * liveness, so that a lock that never responds does not pass.
 */
public final class LockCheckers {
  private static final int SHOWN_FAULTS = 2;
  private static final Checker PROGRESS = new Progress("acquire", "the lock").contended();

  private static final String LATE_GRANT =
      "two clients held the lock, unless a grant that arrived after the restart of its holder-node"
          + " was made before the crash. Let acquire throw if it loses its connection, instead of"
          + " reconnecting";

  private LockCheckers() {}

  /**
   * Returns {@code lock-exclusive}, which checks that no two processes hold the lock at once
   * ({@link OwnerAwareMutex}), and that every process can acquire it after the final heal. Only
   * acquire and release operations are checked. A lack of progress is inconclusive if the lock may
   * still be held by a process that stopped after an indeterminate operation. So is a crash during
   * a hold, unless another process is rejected or blocked long after the crash, and gets the lock
   * at the release. A blocked process may need two crashes to show that.
   */
  public static Checker exclusive() {
    return exclusive("lock-exclusive", new OrphanedLock(PROGRESS));
  }

  /**
   * Returns {@code lock-exclusive-leased}, which is {@link #exclusive} for a lock with a lease.
   * Such a lock must become free even if its holder is gone.
   */
  public static Checker exclusiveLeased() {
    return exclusive("lock-exclusive-leased", PROGRESS);
  }

  private static Checker exclusive(String name, Checker progress) {
    var safety = Linearizable.of(new OwnerAwareMutex());
    return withProgress(
        safety.vocabulary().besides("read", "write").spokenBy(name),
        reading -> {
          var timeline = FaultTimeline.inferred(reading.plain());
          History plain = withoutMarked(reading.plain());
          History holds = EndedHolders.withoutTheirGrants(plain, timeline, true);
          Verdict verdict = safety.judge(reread(reading, holds));
          History withLate = EndedHolders.withoutTheirGrants(plain, timeline, false);
          if (verdict.validity() == Validity.VALID
              && !withLate.equals(holds)
              && safety.judge(reread(reading, withLate)).validity() == Validity.INVALID) {
            return Verdict.unknown(Gap.Cause.CHECK_UNDECIDED, LATE_GRANT);
          }
          return withCrashes(verdict, timeline, false);
        },
        progress);
  }

  private static Verdict withCrashes(Verdict safety, FaultTimeline timeline, boolean isFenced) {
    return safety.validity() == Validity.VALID
        ? safety.withEvidence(HoldsAcrossCrashes.in(timeline, isFenced))
        : safety;
  }

  /**
   * Returns {@code lock-fenced}, which checks that tokens increase, that the resource accepts no
   * write with a stale token ({@link FencedLock}), and that every process can acquire the lock
   * after the final heal. The release of an expired lease may succeed, and so may a repeated
   * release, but neither may free the lock of a newer token.
   */
  public static Checker fenced() {
    var safety = Linearizable.of(new FencedLock());
    return withProgress(
        safety.vocabulary().spokenBy("lock-fenced"),
        reading -> {
          History plain = reading.plain();
          var timeline = FaultTimeline.inferred(plain);
          Verdict verdict = explained(safety.judge(reread(reading, withoutStale(plain))), timeline);
          return withCrashes(verdict, timeline, true);
        },
        PROGRESS);
  }

  /** Explains a violation by the law of token order that it breaks, or checks stale releases. */
  private static Verdict explained(Verdict verdict, FaultTimeline timeline) {
    if (verdict.validity() == Validity.INVALID) {
      return TokenLaws.broken(timeline.history())
          .map(law -> with(List.of(law), verdict))
          .orElse(verdict);
    }
    Verdict releases = FreedByStaleRelease.check(timeline);
    if (releases.validity().compareTo(verdict.validity()) <= 0) {
      return verdict.withEvidence(releases.evidence());
    }
    // The graph confirmed the linearization, and says nothing about stale releases.
    var stats = new LinkedHashMap<>(verdict.stats());
    stats.remove(Confirmation.STAT);
    return releases.withStats(stats);
  }

  private static Checker withProgress(
      Vocabulary words, Function<Reading, Verdict> safety, Checker progress) {
    var parts = new LinkedHashMap<String, Checker>();
    parts.put(
        "linearizable",
        Checker.reading(
            ImportTraits.withProcesses(words),
            reading ->
                withFaults(withReleases(safety.apply(reading), reading.plain()), reading.plain())));
    parts.put("progress", new LockProgress(progress));
    return Checker.compose(parts);
  }

  /** Checks progress. A release by a non-holder does not show that the lock changes hands. */
  private record LockProgress(Checker progress) implements Checker {
    @Override
    public Vocabulary vocabulary() {
      return progress.vocabulary();
    }

    @Override
    public Verdict check(History history) {
      return withReleases(progress.check(withoutMarked(history)), history);
    }
  }

  private static Verdict withReleases(Verdict verdict, History history) {
    return with(
        verdict.anomalies().stream().map(a -> ReleaseWitness.added(a, history)).toList(), verdict);
  }

  /** Returns the verdict with the concurrent nemesis operations added to its witnesses. */
  private static Verdict withFaults(Verdict verdict, History history) {
    return with(verdict.anomalies().stream().map(a -> withFaults(a, history)).toList(), verdict);
  }

  private static Anomaly withFaults(Anomaly a, History history) {
    List<Op> witness = withFaults(a.witness(), history);
    return new Anomaly(a.name(), a.because(), witness, a.argument(), a.breaks());
  }

  private static Verdict with(List<Anomaly> anomalies, Verdict verdict) {
    return new Verdict(
        verdict.validity(),
        anomalies,
        verdict.reason(),
        verdict.evidence(),
        verdict.stats(),
        verdict.parts(),
        verdict.counts());
  }

  private static List<Op> withFaults(List<Op> witness, History history) {
    var faults = new ArrayDeque<Op>();
    int last = witness.get(witness.size() - 1).index();
    for (int at = witness.get(0).index(); at < last; at++) {
      if (TriggersOf.isFault(history, at)) {
        faults.add(history.get(at));
        if (faults.size() > SHOWN_FAULTS) {
          faults.remove();
        }
      }
    }
    return Stream.concat(witness.stream(), faults.stream())
        .sorted(Comparator.comparingInt(Op::index))
        .toList();
  }
}
