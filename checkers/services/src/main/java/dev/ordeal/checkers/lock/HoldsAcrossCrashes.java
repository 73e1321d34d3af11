package dev.ordeal.checkers.lock;

import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Lease;
import dev.ordeal.checkers.Obligation;
import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.checkers.internal.judge.VerdictPolicy;
import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.checkers.internal.timeline.AppliedFault;
import dev.ordeal.checkers.internal.timeline.ClientNodes;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.checkers.internal.timeline.Moment;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
import dev.ordeal.history.internal.Notation;
import java.util.HashMap;
import java.util.LinkedHashMap;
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
 * crash, and gets the lock at the holder's release. A slow restart, a pool or a grace period could
 * have kept it out too, but would have had to end just then. Where that moment is not known
 * exactly, another crash must rule that out.
 *
 * <p>Each set of nodes that crashed during a hold needs one handover. One crash suffices if {@code
 * acquire} rejects without waiting, or if the handover is instant. Otherwise the run needs a second
 * handover at the end of a hold of another length. A handover that is as fast as one without faults
 * also suffices, if the lock was granted sooner after another crash of at least as many nodes.
 */
final class HoldsAcrossCrashes {
  private static final String SUBJECT = VerdictPolicy.LOCK_STATE;
  private static final String UNSEEN =
      "Nothing shows that the lock was still held after the %s of %s at %s: %s";
  private static final String ONE_LENGTH =
      "a blocked client got it at the release, but a slow restart or a grace period of %s would"
          + " look the same. Inject this crash at least twice, 10 s or more apart. Or end the load"
          + " just after it, and raise .recovery(...), which then lengthens the hold.";

  private final History history;
  private final List<AppliedFault> crashes;
  private final ClientNodes nodes;
  private final boolean isFenced;

  /** The longest time from a release to the next grant without a fault, or -1. */
  private final long usual;

  private HoldsAcrossCrashes(FaultTimeline timeline, List<AppliedFault> crashes, boolean isFenced) {
    this.history = timeline.history();
    this.crashes = crashes;
    this.nodes = ClientNodes.in(history);
    this.isFenced = isFenced;
    this.usual = isFenced ? -1 : UsualHandovers.slowest(timeline);
  }

  /**
   * Returns a gap if some nodes crashed during a hold, and none of their crashes has evidence. A
   * crash that meets no holder, as when a trigger aims it, is only reported as untested.
   *
   * @param isFenced whether the lock may forget its holder, but not its token. Any later grant is
   *     then evidence, because it shows a token.
   */
  static Evidence in(FaultTimeline timeline, boolean isFenced) {
    var crashes =
        timeline.faults().stream().filter(one -> one.isCrash() && one.isConfirmed()).toList();
    return crashes.isEmpty()
        ? Evidence.none()
        : new HoldsAcrossCrashes(timeline, crashes, isFenced).evidence();
  }

  /** How closely a grant has followed the release that ended a hold across a crash. */
  private enum Speed {
    /** It was late, or its client had not been kept out. */
    NO_HANDOVER,
    /** It took a negligible part of the hold. */
    PROMPT,
    /** It was also no slower than the lock changes hands without faults. */
    USUAL,
    /** Nothing else can have ended in between. */
    EXACT
  }

  /**
   * The end of a hold across a crash.
   *
   * @param held the time from the last crash or restart to the release
   * @param doubt why it may be no evidence, and what to change
   */
  private record Ending(Speed speed, long held, String doubt) {
    static Ending doubtful(String why) {
      return new Ending(Speed.NO_HANDOVER, 0, why);
    }

    /** Returns whether it is a handover whose hold has clearly outlasted a time. */
    boolean outlasts(long time) {
      return speed != Speed.NO_HANDOVER && !isNegligible(held - time, held);
    }
  }

  private Evidence evidence() {
    var seen = new TreeSet<String>();
    var unseen = new TreeMap<String, String>();
    var endings = new LinkedHashMap<AppliedFault, Ending>();
    for (AppliedFault crash : crashes) {
      holdAt(crash.applied().position()).ifPresent(grant -> endings.put(crash, ending(grant)));
    }
    int calibrated = largestCalibratedCrash(endings);
    endings.forEach((crash, ending) -> {
      if (ending.speed == Speed.EXACT
          || (ending.speed == Speed.USUAL && size(crash) <= calibrated)
          || isRepeated(crash, ending, endings)) {
        seen.add(victims(crash));
      } else {
        String time = Notation.moment(crash.applied().time());
        unseen.put(
            victims(crash), UNSEEN.formatted(crash.kind(), victims(crash), time, ending.doubt));
      }
    });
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

  /** Returns whether the same nodes have also crashed during a shorter hold with a handover. */
  private static boolean isRepeated(
      AppliedFault crash, Ending ending, Map<AppliedFault, Ending> endings) {
    Budget.spend(endings.size());
    return endings.entrySet().stream()
        .filter(other -> victims(other.getKey()).equals(victims(crash)))
        .map(Map.Entry::getValue)
        .anyMatch(other -> other.speed != Speed.NO_HANDOVER && ending.outlasts(other.held));
  }

  /**
   * Returns the most nodes after whose crash a handover cannot be the end of a fixed outage. A
   * cluster may be slow only after the loss of many, so a smaller crash shows nothing about that.
   */
  private int largestCalibratedCrash(Map<AppliedFault, Ending> endings) {
    var soonest = new HashMap<Integer, Long>();
    crashes.forEach(crash -> soonest.merge(size(crash), timeToGrant(crash), Math::min));
    return endings.entrySet().stream()
        .filter(one ->
            one.getValue().speed == Speed.EXACT
                || one.getValue().outlasts(soonest.getOrDefault(size(one.getKey()), 0L)))
        .mapToInt(one -> size(one.getKey()))
        .max()
        .orElse(-1);
  }

  private static int size(AppliedFault crash) {
    return crash.targets().nodes().size();
  }

  private static String victims(AppliedFault crash) {
    return size(crash) == 0 ? "a node" : String.join(", ", new TreeSet<>(crash.targets().nodes()));
  }

  /** Returns the grant whose holder has neither begun to release nor crashed at a position. */
  private Optional<Op> holdAt(int position) {
    return ops(IntStream.iterate(position, at -> at >= 0, at -> at - 1))
        .filter(op -> isAcquire(op, Type.OK))
        .findFirst()
        .filter(grant -> EndedHolders.end(grant, history, crashes) > position)
        .filter(grant -> release(grant).filter(op -> op.index() < position).isEmpty());
  }

  /** Returns how soon after a crash or its restart the service is known to grant the lock. */
  private long timeToGrant(AppliedFault crash) {
    int position = crash.applied().position();
    boolean wasHeld = holdAt(position).isPresent();
    // The response to an earlier acquire may have been in flight at the crash.
    return after(history.get(position))
        .filter(op -> isAcquire(op, Type.OK) && (wasHeld || history.partner(op.index()) > position))
        .mapToLong(grant -> grant.time() - lastCrashOrRestart(grant))
        .findFirst()
        .orElse(Long.MAX_VALUE);
  }

  private Ending ending(Op grant) {
    Op next = after(grant).filter(op -> isAcquire(op, Type.OK)).findFirst().orElse(null);
    if (next == null) {
      return Ending.doubtful("no grant followed. If the restart is slow, raise .recovery(...).");
    } else if (isFenced) {
      return new Ending(Speed.EXACT, 0, "");
    }
    Op own = release(grant).filter(op -> op.index() < next.index()).orElse(null);
    if (own == null) {
      return Ending.doubtful("its holder crashed too. Leave more time between the crashes.");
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
      // A service that rejects at once cannot have made its next holder wait.
      boolean rejectsAtOnce =
          !waited
              && failures.stream()
                  .filter(op -> isRejection(op) && isNegligible(tried - op.time(), held))
                  .anyMatch(op -> isNegligible(latency(op), held));
      boolean isInstant = isNegligible(handover * Thresholds.HANDOVER_DIVISOR, held);
      Speed speed =
          rejectsAtOnce || isInstant ? Speed.EXACT : handover <= usual ? Speed.USUAL : Speed.PROMPT;
      return new Ending(speed, held, ONE_LENGTH.formatted(Notation.moment(held)));
    }
    return Ending.doubtful(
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
