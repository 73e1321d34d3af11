package dev.ordeal.checkers.lock;

import dev.ordeal.checkers.Budget;
import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Obligation;
import dev.ordeal.checkers.internal.timeline.AppliedFault;
import dev.ordeal.checkers.internal.timeline.ClientNodes;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.checkers.timeline.FaultTrait;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.History;
import dev.ordeal.history.Notation;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;

/**
 * Checks that a run could have shown a lock service that forgets its holder in a crash. That needs
 * a response to another client's acquire after the crash, and before the holder's release. Without
 * one, the release excuses any later grant.
 */
final class HoldsAcrossCrashes {
  private static final String SUBJECT = "lock-state";

  /** What the other clients saw of a hold after a crash, from the weakest to the strongest. */
  private enum Sighting {
    /** The lock was free, or the last response may have preceded the crash. */
    NO_HOLD,
    /** They got no response. */
    UNSEEN,
    /** They reported rejections while all their nodes were down, and none after the restart. */
    MISREPORTED,
    SEEN
  }

  private record Observation(AppliedFault crash, Sighting sighting) {}

  private final History history;
  private final List<String> serving;

  private HoldsAcrossCrashes(History history) {
    this.history = history;
    this.serving = ClientNodes.in(history).names();
  }

  /**
   * Returns a gap if some nodes crashed during a hold, and no hold was seen after any of their
   * crashes. Whether a crash meets a holder at all is random, so that is only reported as untested.
   *
   * @param history a history in which the releases of non-holders have failed
   */
  static Evidence in(History history) {
    var holds = new HoldsAcrossCrashes(history);
    var best = new LinkedHashMap<Set<String>, Observation>();
    for (AppliedFault fault : FaultTimeline.inferred(history).faults()) {
      if (fault.isCrash() && fault.isConfirmed()) {
        best.merge(
            Set.copyOf(fault.targets().nodes()),
            new Observation(fault, holds.after(fault)),
            BinaryOperator.maxBy(Comparator.comparing(Observation::sighting)));
      }
    }
    if (best.isEmpty()) {
      return Evidence.none();
    }
    var obligation = Obligation.open(Obligation.Kind.CHECK, SUBJECT);
    boolean isSeen = best.values().stream().anyMatch(one -> one.sighting() == Sighting.SEEN);
    return best.values().stream()
        .filter(one -> one.sighting() == Sighting.UNSEEN || one.sighting() == Sighting.MISREPORTED)
        .findFirst()
        .map(one -> Evidence.missing(Gap.Cause.CHECK_UNDECIDED, SUBJECT, explanation(one)))
        .orElse(
            Evidence.of(
                List.of(
                    isSeen
                        ? obligation.met("another client asked for the held lock after a crash")
                        : obligation.notApplicable("no crash occurred while the lock was held"))));
  }

  private Sighting after(AppliedFault crash) {
    int applied = crash.applied().position();
    int end = grantBefore(applied).map(this::endOfHold).orElse(-1);
    if (end < applied) {
      return Sighting.NO_HOLD;
    }
    var responses = new ArrayList<Op>();
    for (int at = applied; at < end; at++) {
      Budget.spend(1);
      if (isGrant(at) || isRejection(at)) {
        responses.add(history.get(at));
      }
    }
    if (responses.isEmpty()) {
      return Sighting.UNSEEN;
    }
    responses.removeIf(
        one -> history.partner(one.index()) < applied && one.index() < crash.healing().position());
    if (responses.isEmpty()) {
      return Sighting.NO_HOLD;
    }
    boolean areAllDown =
        crash.has(FaultTrait.KEEPS_DOWN)
            && !serving.isEmpty()
            && crash.targets().nodes().containsAll(serving);
    boolean isMisreported =
        areAllDown
            && responses.get(0).index() < crash.healing().position()
            && responses.get(responses.size() - 1).index() < crash.healed().position();
    return isMisreported ? Sighting.MISREPORTED : Sighting.SEEN;
  }

  private Optional<Op> grantBefore(int position) {
    for (int at = position; at >= 0; at--) {
      Budget.spend(1);
      if (isGrant(at)) {
        return Optional.of(history.get(at));
      }
    }
    return Optional.empty();
  }

  /** Returns the position of the holder's first release that may have taken effect. */
  private int endOfHold(Op grant) {
    for (int at = grant.index() + 1; at < history.size(); at++) {
      Budget.spend(1);
      if (history.process(at) == grant.process()
          && history.type(at) == Type.INVOKE
          && history.f(at).equals("release")
          && history.completion(history.get(at)).filter(end -> end.type() == Type.FAIL).isEmpty()) {
        return at;
      }
    }
    return history.size();
  }

  private boolean isGrant(int at) {
    return history.type(at) == Type.OK && history.f(at).equals("acquire");
  }

  private boolean isRejection(int at) {
    return history.f(at).equals("acquire") && history.get(at).cause() == FailureCause.REJECTED;
  }

  private static String explanation(Observation observation) {
    AppliedFault crash = observation.crash();
    String fact =
        "Nothing shows that the lock was still held after the %s of %s at %s: "
            .formatted(
                crash.kind(),
                String.join(", ", crash.targets().nodes()),
                Notation.moment(crash.applied().time()));
    return fact
        + (observation.sighting() == Sighting.MISREPORTED
            ? "acquire reported rejections even while all nodes were down. Let it throw its"
                + " connection errors, and return fail only if another client holds the lock."
            : "no acquire was rejected before the holder released it. Let acquire return fail"
                + " instead of waiting for the lock, as tryLock() does. If it already does, raise"
                + " .recovery(...).");
  }
}
