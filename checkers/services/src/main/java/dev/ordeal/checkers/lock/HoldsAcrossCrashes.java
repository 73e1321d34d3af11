package dev.ordeal.checkers.lock;

import dev.ordeal.checkers.Budget;
import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Lease;
import dev.ordeal.checkers.Obligation;
import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.checkers.internal.timeline.AppliedFault;
import dev.ordeal.checkers.internal.timeline.ClientNodes;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.checkers.internal.timeline.Moment;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.History;
import dev.ordeal.history.Notation;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Checks that a run could have shown a lock service that forgets its holder in a crash. The
 * evidence is a <em>handover</em>: another client, rejected or blocked, is kept out long after the
 * crash, and gets the lock at the holder's release. If a slow restart, a pool or a grace period had
 * kept it out, that would not have ended just then.
 */
final class HoldsAcrossCrashes {
  private static final String SUBJECT = "lock-state";

  private final History history;
  private final List<AppliedFault> crashes;
  private final ClientNodes nodes;
  private final boolean isFenced;

  private HoldsAcrossCrashes(History history, List<AppliedFault> crashes, boolean isFenced) {
    this.history = history;
    this.crashes = crashes;
    this.nodes = ClientNodes.in(history);
    this.isFenced = isFenced;
  }

  /**
   * Returns a gap if some nodes crashed during a hold, and none of their crashes has evidence.
   * Whether a crash meets a holder at all is random, so that is only reported as untested.
   *
   * @param isFenced whether the lock may forget its holder, but not its token. Any later grant is
   *     then evidence, because it shows a token.
   */
  static Evidence in(FaultTimeline timeline, boolean isFenced) {
    var crashes =
        timeline.faults().stream().filter(one -> one.isCrash() && one.isConfirmed()).toList();
    return crashes.isEmpty()
        ? Evidence.none()
        : new HoldsAcrossCrashes(timeline.history(), crashes, isFenced).evidence();
  }

  private Evidence evidence() {
    var seen = new TreeSet<String>();
    var unseen = new TreeMap<String, String>();
    for (AppliedFault crash : crashes) {
      var names = new TreeSet<>(crash.targets().nodes());
      String victims = names.isEmpty() ? "a node" : String.join(", ", names);
      String fact =
          "Nothing shows that the lock was still held after the %s of %s at %s: "
              .formatted(crash.kind(), victims, Notation.moment(crash.applied().time()));
      holdAt(crash.applied().position())
          .map(this::doubt)
          .ifPresent(
              doubt ->
                  doubt.ifPresentOrElse(
                      why -> unseen.put(victims, fact + why), () -> seen.add(victims)));
    }
    var skipped = List.copyOf(unseen.values());
    unseen.keySet().removeAll(seen);
    if (!unseen.isEmpty()) {
      return Evidence.missing(Gap.Cause.CHECK_UNDECIDED, SUBJECT, unseen.firstEntry().getValue());
    }
    var obligation = Obligation.open(Obligation.Kind.CHECK, SUBJECT);
    return isFenced
        ? Evidence.none()
        : Evidence.of(
                List.of(
                    seen.isEmpty()
                        ? obligation.notApplicable(
                            "the lock was free or changing hands at each crash")
                        : obligation.met(
                            "it was still held after a crash of " + String.join("; ", seen))))
            .and(Evidence.noting(Evidence.NoteKind.UNTESTED, skipped));
  }

  /** Returns the grant whose holder has neither begun to release nor crashed at a position. */
  private Optional<Op> holdAt(int position) {
    return ops(IntStream.iterate(position, at -> at >= 0, at -> at - 1))
        .filter(op -> isAcquire(op, Type.OK))
        .findFirst()
        .filter(grant -> EndedHolders.end(grant, history, crashes) > position)
        .filter(grant -> release(grant).filter(op -> op.index() < position).isEmpty());
  }

  /** Returns why a hold is no evidence, and what to change. */
  private Optional<String> doubt(Op grant) {
    Op next = after(grant).filter(op -> isAcquire(op, Type.OK)).findFirst().orElse(null);
    if (next == null) {
      return Optional.of("no grant followed. If the restart is slow, raise .recovery(...).");
    } else if (isFenced) {
      return Optional.empty();
    }
    Op own = release(grant).filter(op -> op.index() < next.index()).orElse(null);
    if (own == null) {
      return Optional.of("its holder crashed too. Leave more time between the crashes.");
    }
    Op release = retry(own, next).orElse(own);
    Op request = history.invocation(next);
    long held = Math.max(0, release.time() - lastCrashOrRestart(next));
    long handover = next.time() - release.time();
    var failures =
        after(grant)
            .takeWhile(op -> op.index() < request.index())
            .filter(op -> isAcquire(op, Type.FAIL) || isAcquire(op, Type.INFO))
            .filter(op -> nodes.indexOf(op.process()) == nodes.indexOf(next.process()))
            .toList();
    int freed = history.completion(release).filter(op -> op.type() == Type.OK).orElse(next).index();
    boolean isLate =
        !isNegligible(handover, held)
            || failures.stream()
                .anyMatch(op -> isRejection(op) && history.partner(op.index()) > freed);
    long tried = Math.min(request.time(), release.time());
    boolean waited = request.index() < release.index();
    // An error counts only as the timeout of a blocked client.
    boolean wasKeptOut =
        (waited && isNegligible(handover, release.time() - tried))
            || failures.stream()
                .filter(op -> isRejection(op) || (waited && latency(op) > handover))
                .anyMatch(op -> isNegligible(tried - op.time(), held));
    if (wasKeptOut && !isLate) {
      return Optional.empty();
    }
    return Optional.of(
        isLate && (waited || wasKeptOut)
            ? ("clients were kept out for %s after the release at %s, which followed the last crash"
                    + " or restart by %s. A slow restart, a grace period or an orphaned lock would"
                    + " do that too. Let acquire throw an error while the service is unavailable,"
                    + " use a client that reconnects, or inject more crashes, further apart.")
                .formatted(
                    Notation.moment(handover),
                    Notation.moment(release.time()),
                    Notation.moment(held))
            : "the next holder was neither rejected nor blocked until the release. Use at least two"
                + " clients, and give acquire a timeout if a crash can make it hang.");
  }

  private static boolean isNegligible(long part, long whole) {
    return part <= whole / Thresholds.HANDOVER_DIVISOR;
  }

  private long latency(Op completion) {
    return completion.time() - history.invocation(completion).time();
  }

  private long lastCrashOrRestart(Op before) {
    Budget.spend(crashes.size());
    return crashes.stream()
        .flatMap(crash -> Stream.of(crash.applied(), crash.healing(), crash.healed()))
        .filter(moment -> moment.position() < before.index())
        .mapToLong(Moment::time)
        .max()
        .orElseThrow();
  }

  /** Returns the invocation of the holder's first release that may have taken effect. */
  private Optional<Op> release(Op grant) {
    return after(grant)
        .filter(op -> op.process() == grant.process() && op.type() == Type.INVOKE)
        .filter(op -> op.f().equals("release") && !Lease.isByNonHolder(op.value()))
        .filter(op -> history.completion(op).filter(end -> end.type() == Type.FAIL).isEmpty())
        .findFirst();
  }

  /** Returns the first retry of an indeterminate release. A later one may just meet a restart. */
  private Optional<Op> retry(Op release, Op next) {
    Long holder = (long) release.process();
    return after(release)
        .takeWhile(op -> op.index() < next.index())
        .filter(
            op -> op.value() instanceof Map<?, ?> map && holder.equals(map.get(Lease.NON_HOLDER)))
        .findFirst()
        .filter(any -> history.completion(release).filter(op -> op.type() == Type.OK).isEmpty());
  }

  private Stream<Op> after(Op op) {
    return ops(IntStream.range(op.index() + 1, history.size()));
  }

  private Stream<Op> ops(IntStream positions) {
    return positions.peek(at -> Budget.spend(1)).mapToObj(history::get);
  }

  private static boolean isAcquire(Op op, Type type) {
    return op.type() == type && op.f().equals("acquire");
  }

  private static boolean isRejection(Op op) {
    return op.cause() == FailureCause.REJECTED;
  }
}
