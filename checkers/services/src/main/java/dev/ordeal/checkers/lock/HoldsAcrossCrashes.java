package dev.ordeal.checkers.lock;

import dev.ordeal.checkers.Budget;
import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Obligation;
import dev.ordeal.checkers.internal.timeline.AppliedFault;
import dev.ordeal.checkers.internal.timeline.ClientNodes;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.checkers.internal.timeline.FaultWindows;
import dev.ordeal.checkers.timeline.FaultTrait;
import dev.ordeal.history.History;
import dev.ordeal.history.Notation;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a run could have shown a lock service that forgets its holder in a crash. That needs
 * a response to another client's acquire after the crash, and before the holder's release. Without
 * one, the release excuses any later grant. {@link Rejections} decides whether the holder caused
 * the response.
 */
final class HoldsAcrossCrashes {
  private static final String SUBJECT = "lock-state";

  /** What the other clients saw of a hold after a crash, from the weakest to the strongest. */
  private enum Sighting {
    /** The lock was free, or the crash coincided with its release. */
    NO_HOLD,
    /** They got no response that the holder must have caused. */
    UNSEEN,
    /** They reported errors as rejections. */
    MISREPORTED,
    /** They were also rejected after the release, when the lock may have been orphaned. */
    ORPHANED,
    /** They were also rejected while the lock was free. */
    SPURIOUS,
    SEEN
  }

  private record Observation(AppliedFault crash, Sighting sighting) {}

  private final History history;
  private final Rejections rejections;
  private final List<String> serving;

  /** The errors of the rejections during the holds that no fault overlapped. */
  private final Set<@Nullable Object> usualErrors = new HashSet<>();

  private HoldsAcrossCrashes(History history, FaultTimeline timeline) {
    this.history = history;
    this.rejections = new Rejections(timeline.history());
    this.serving = ClientNodes.in(history).names();
    FaultWindows faults = timeline.windows();
    int grant = -1;
    for (int at = 0; at < history.size(); at++) {
      Budget.spend(1);
      grant = isGrant(at) ? at : grant;
      if (grant >= 0
          && rejections.contains(at)
          && history.partner(at) > grant
          && !faults.meet(history.time(grant), history.time(at))) {
        usualErrors.add(history.get(at).error());
      }
    }
  }

  /**
   * Returns a gap if some nodes crashed during a hold, and no hold was seen after any of their
   * crashes. Whether a crash meets a holder at all is random, so that is only reported as untested.
   *
   * @param history a history in which the releases of non-holders have failed
   * @param timeline the timeline of the recorded history, in which those releases keep their
   *     results
   */
  static Evidence in(History history, FaultTimeline timeline) {
    var crashes =
        timeline.faults().stream().filter(one -> one.isCrash() && one.isConfirmed()).toList();
    if (crashes.isEmpty()) {
      return Evidence.none();
    }
    var holds = new HoldsAcrossCrashes(history, timeline);
    var best = new LinkedHashMap<Set<String>, Observation>();
    for (AppliedFault crash : crashes) {
      best.merge(
          Set.copyOf(crash.targets().nodes()),
          new Observation(crash, holds.after(crash)),
          BinaryOperator.maxBy(Comparator.comparing(Observation::sighting)));
    }
    var seen = new TreeSet<String>();
    for (Observation one : best.values()) {
      if (one.sighting() == Sighting.SEEN) {
        seen.add(victims(one.crash()));
      } else if (one.sighting() != Sighting.NO_HOLD) {
        return Evidence.missing(Gap.Cause.CHECK_UNDECIDED, SUBJECT, holds.explanation(one));
      }
    }
    var obligation = Obligation.open(Obligation.Kind.CHECK, SUBJECT);
    return Evidence.of(
        List.of(
            seen.isEmpty()
                ? obligation.notApplicable("the lock was free or changing hands at each crash")
                : obligation.met("it was still held after a crash of " + String.join("; ", seen))));
  }

  private Sighting after(AppliedFault crash) {
    int applied = crash.applied().position();
    int healing = crash.healing().position();
    int end = endOfHoldAt(crash);
    if (end < applied) {
      return Sighting.NO_HOLD;
    }
    Budget.spend(end - applied);
    var all =
        IntStream.range(applied, end)
            .filter(at -> isGrant(at) || rejections.contains(at))
            .boxed()
            .toList();
    var responses =
        all.stream().filter(at -> history.partner(at) > applied || at > healing).toList();
    if (responses.isEmpty()) {
      return all.isEmpty() ? Sighting.UNSEEN : Sighting.NO_HOLD;
    }
    boolean areAllDown =
        crash.has(FaultTrait.KEEPS_DOWN)
            && !serving.isEmpty()
            && crash.targets().nodes().containsAll(serving);
    int trusted = areAllDown && responses.get(0) < healing ? crash.healed().position() : applied;
    var credible = responses.stream().filter(at -> at > trusted && !isUnusual(at)).toList();
    if (credible.isEmpty()) {
      return Sighting.MISREPORTED;
    }
    var rivals =
        IntStream.range(applied, end).filter(at -> mayBeGranted(at, end, healing)).boxed().toList();
    var unrivalled = credible.stream().filter(response -> !overlapsAny(response, rivals)).toList();
    if (unrivalled.isEmpty()) {
      return areAllDown ? Sighting.UNSEEN : Sighting.NO_HOLD;
    }
    if (end == history.size()) {
      return Sighting.SEEN;
    }
    return switch (rejections.causeOf(unrivalled, end)) {
      case HOLDER -> Sighting.SEEN;
      case ORPHAN -> Sighting.ORPHANED;
      case OTHER -> Sighting.SPURIOUS;
    };
  }

  /** Returns where the latest hold before a crash ends, or -1 if there is none. */
  private int endOfHoldAt(AppliedFault crash) {
    return grantBefore(crash.applied().position()).map(this::endOfHold).orElse(-1);
  }

  private boolean overlapsAny(int completion, List<Integer> invocations) {
    Budget.spend(invocations.size());
    return invocations.stream()
        .anyMatch(at -> at < completion && history.partner(at) > history.partner(completion));
  }

  /** If a held lock always gave the same error, a different one has another reason. */
  private boolean isUnusual(int at) {
    return rejections.contains(at)
        && usualErrors.size() == 1
        && !usualErrors.contains(history.get(at).error());
  }

  /**
   * Returns whether an acquire may have got the lock before the release, without showing a
   * violation. It would then have caused the rejections that overlap it.
   */
  private boolean mayBeGranted(int invocation, int release, int healing) {
    int completion = history.partner(invocation);
    if (completion < invocation || !history.f(invocation).equals("acquire")) {
      return false;
    }
    return isGrant(completion)
        ? completion > release
        : history.type(completion) == Type.INFO && invocation > healing;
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

  private static String victims(AppliedFault crash) {
    List<String> nodes = crash.targets().nodes();
    return nodes.isEmpty() ? "a node" : String.join(", ", nodes);
  }

  private String explanation(Observation observation) {
    AppliedFault crash = observation.crash();
    String fact =
        "Nothing shows that the lock was still held after the %s of %s at %s: "
            .formatted(crash.kind(), victims(crash), Notation.moment(crash.applied().time()));
    return fact
        + switch (observation.sighting()) {
          case MISREPORTED ->
              "acquire returned fail because the service was unavailable. Let it throw such errors,"
                  + " and return fail only if another client holds the lock.";
          case ORPHANED ->
              stillRejected(observation)
                  + ". An indeterminate operation may have orphaned the lock. Use a client that"
                  + " reconnects after a crash, wrap it in Outcomes.standard(), or inject more"
                  + " crashes.";
          case SPURIOUS ->
              stillRejected(observation)
                  + ", when the lock was free. If the service grants no lock during a grace period,"
                  + " let acquire throw an error in that period.";
          default ->
              "no other client was rejected in time. Use at least two clients, and let acquire"
                  + " return fail instead of waiting, as tryLock() does. If the service is slow to"
                  + " restart, raise .recovery(...).";
        };
  }

  private String stillRejected(Observation observation) {
    return "clients were still rejected after the release at "
        + Notation.moment(history.time(endOfHoldAt(observation.crash())));
  }
}
