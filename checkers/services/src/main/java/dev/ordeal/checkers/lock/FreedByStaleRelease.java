package dev.ordeal.checkers.lock;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.checkers.internal.timeline.FaultWindows;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
import dev.ordeal.history.internal.Notation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Detects a bug in a lock with fencing tokens: a <em>stale release</em>, which carries an old
 * token, frees the lock although it is now held under a newer token.
 *
 * <p>The symptom is a <em>takeover</em>: the lock is granted before the previous holder has begun
 * to release it. An expired lease looks the same, so a takeover that directly follows a successful
 * stale release is compared with the rest of the history. It is <em>early</em> if the lease is
 * known to be longer: another holder kept clients out at a greater age, and without faults and
 * stale releases, no holder lost the lock as soon.
 *
 * <p>An early takeover is a violation if neither it nor that longer hold met a fault, and no stale
 * release left the lock held. If one did, something else may have ended the hold, and the check is
 * undecided. It is also undecided if faults met all those holds, unless a stale release was seen to
 * be harmless.
 */
final class FreedByStaleRelease {
  private static final String SUBJECT = "stale-release";

  /**
   * A takeover that directly follows a stale release.
   *
   * @param age the longest that the grant can have lasted, in nanoseconds
   */
  private record Takeover(Op grant, Op release, Op next, long age) {}

  /** What some holds have shown. Ages are in nanoseconds. This class is mutable. */
  private static final class Holds {
    final List<Takeover> takeovers = new ArrayList<>();

    /** The greatest age that a grant is known to have had when another client was rejected. */
    long longest = -1;

    /** The least age at which a holder lost the lock without a stale release. */
    long expiry = Long.MAX_VALUE;

    boolean hasHarmlessRelease;

    Optional<Takeover> earliest(long limit) {
      return takeovers.stream()
          .min(Comparator.comparingLong(Takeover::age))
          .filter(takeover -> takeover.age < Math.min(longest, limit));
    }
  }

  private final History history;
  private final FaultWindows faults;

  /** The processes that ever got the lock. The rejections of a standby do not show a holder. */
  private final Set<Integer> served;

  private final Holds all = new Holds();
  private final Holds faultFree = new Holds();

  private FreedByStaleRelease(FaultTimeline timeline) {
    this.history = timeline.history();
    this.faults = timeline.windows();
    this.served = history.oks("acquire").map(Op::process).collect(Collectors.toSet());
  }

  /** Returns the anomaly or the finding of a history whose tokens grow, if it has one. */
  static Verdict check(FaultTimeline timeline) {
    var search = new FreedByStaleRelease(timeline);
    List<Op> grants = timeline.history().oks("acquire").toList();
    for (int i = 0; i + 1 < grants.size(); i++) {
      Op grant = grants.get(i);
      Op next = grants.get(i + 1);
      if (isOlder(grant, next)) {
        search.add(grant, next, search.all);
        if (!search.faults.meet(search.history.invocation(grant).time(), next.time())) {
          search.add(grant, next, search.faultFree);
        }
      }
    }
    return search.verdict();
  }

  private void add(Op grant, Op next, Holds holds) {
    int end = endOfHold(grant, next);
    int quietUntil = Math.min(end, history.partner(next.index()));
    Op release = null;
    boolean hasStaleRelease = false;
    for (int at = history.partner(grant.index()); at < end; at++) {
      Op op = history.get(at);
      Op stale = staleRelease(op, grant);
      hasStaleRelease |= stale != null;
      if (stale != null && stale.type() == Type.OK && op.type() == Type.INVOKE) {
        release = at > grant.index() ? stale : release;
      } else if (op.f().equals("acquire") && op.type() == Type.INFO) {
        // That acquire may have taken the lock, and may cause the later rejections.
        quietUntil = Math.min(quietUntil, at);
      } else if (at < quietUntil && isExcluded(op) && history.partner(at) > grant.index()) {
        holds.longest = Math.max(holds.longest, history.invocation(op).time() - grant.time());
        if (release != null && history.partner(at) > release.index()) {
          holds.hasHarmlessRelease = true;
          release = null;
        }
      }
    }
    long age = next.time() - history.invocation(grant).time();
    if (end == next.index() && release != null) {
      holds.takeovers.add(new Takeover(grant, release, next, age));
    } else if (end == next.index() && !hasStaleRelease) {
      holds.expiry = Math.min(holds.expiry, age);
    }
  }

  /** A hold ends with a release, or with an unsuccessful operation, which may end a session. */
  private int endOfHold(Op grant, Op next) {
    for (int at = grant.index() + 1; at < next.index(); at++) {
      if (history.process(at) == grant.process() && history.type(at) == Type.INVOKE) {
        int end = history.partner(at);
        if (history.f(at).equals("release") || end < 0 || history.type(end) != Type.OK) {
          return at;
        }
      }
    }
    return next.index();
  }

  /** Returns the completion of an event's operation, if that may have released an older token. */
  private @Nullable Op staleRelease(Op op, Op grant) {
    if (op.isNemesis() || !op.f().equals("release")) {
      return null;
    }
    Op invoke = op.type() == Type.INVOKE ? op : history.invocation(op);
    return history
        .completion(invoke)
        .filter(end -> end.type() != Type.FAIL && isOlder(invoke, grant))
        .orElse(null);
  }

  private boolean isExcluded(Op op) {
    return op.type() == Type.FAIL
        && op.f().equals("acquire")
        && op.cause() == FailureCause.REJECTED
        && served.contains(op.process());
  }

  private static boolean isOlder(Op op, Op other) {
    Long token = NonHolderReleases.token(op);
    Long otherToken = NonHolderReleases.token(other);
    return token != null && otherToken != null && token < otherToken;
  }

  private Verdict verdict() {
    Takeover early = faultFree.earliest(faultFree.expiry).orElse(null);
    if (early != null) {
      return faultFree.hasHarmlessRelease
          ? undecided(
              early, "Another stale release left the lock held, so find what ended this hold")
          : Verdict.of(List.of(anomaly(early)));
    }
    early = all.earliest(faultFree.expiry).orElse(null);
    return early == null || all.hasHarmlessRelease
        ? Verdict.valid()
        : undecided(early, "A fault may have caused that: leave more time between the faults");
  }

  private Verdict undecided(Takeover shown, String why) {
    String text =
        "p%d acquired the lock at %s, after p%d's release of a stale token, and before its holder"
            + " p%d released it. %s";
    return Verdict.unknown(
        Gap.Cause.CHECK_UNDECIDED,
        SUBJECT,
        text.formatted(
            shown.next().process(),
            Notation.moment(shown.next().time()),
            shown.release().process(),
            shown.grant().process(),
            why));
  }

  private Anomaly anomaly(Takeover shown) {
    String because =
        ("p%d's release of the stale token %d frees p%d's lock, and p%d acquires it at most %s"
                + " after that grant. No fault is active, another grant lasts at least %s, and no"
                + " stale release leaves the lock held")
            .formatted(
                shown.release().process(),
                NonHolderReleases.token(history.invocation(shown.release())),
                shown.grant().process(),
                shown.next().process(),
                Notation.moment(shown.age()),
                Notation.moment(faultFree.longest));
    List<Op> witness =
        Stream.of(shown.grant(), shown.release(), shown.next())
            .flatMap(op -> Stream.of(history.invocation(op), op))
            .sorted(Comparator.comparingInt(Op::index))
            .toList();
    return new Anomaly("release-by-non-owner", because, witness);
  }
}
