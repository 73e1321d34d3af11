package dev.ordeal.nemesis.internal.schedule;

import dev.ordeal.history.Op;
import dev.ordeal.nemesis.internal.evidence.ProbeResult;
import dev.ordeal.nemesis.internal.schedule.Turns.Span;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One turn of a cycle: a fault, and how often it had to be tried.
 *
 * @param number from 0
 * @param planned when its fault comes, and for how long, by the rhythm
 * @param tries how many injections of it were healed, and had not bitten
 * @param span when the present try comes, and for how long
 * @param stage how far that has come
 * @param missed whether the last that was told of it is that it did not bite
 */
record Turn(long number, Span planned, int tries, Span span, Stage stage, boolean missed) {
  private static final Duration MOMENT = Duration.ofMillis(100);

  /** The shortest calm before what did not bite is tried again. */
  static final Duration CALM = Duration.ofMillis(500);

  /** A calm grows to so many times the shortest. */
  private static final int LONGEST = 4;

  /** How far a try has come. */
  enum Stage {
    /** Waits for its time. */
    DUE,
    /** Was given to the nemesis. */
    INJECTING,
    /** Waits for its healing. */
    IN_FORCE,
    /** Its healing was given to the nemesis. */
    HEALING
  }

  static Turn of(long number, Span planned) {
    return new Turn(number, planned, 0, planned, Stage.DUE, false);
  }

  Turn in(Stage next) {
    return new Turn(number, planned, tries, span, next, missed);
  }

  /** When its next op comes, after the beginning of the plan. */
  Duration due() {
    return stage == Stage.DUE ? span.from() : span.end();
  }

  /**
   * After its injection is done. One that hit nobody comes again after a moment, and lasts as long
   * as ever, unless it would run into the next turn.
   */
  Turn injected(Op info, Duration now, Optional<Span> following, Duration during) {
    var soon = new Span(now.plus(MOMENT), span.lasting());
    boolean isRoom = following.map(next -> soon.end().compareTo(next.from()) <= 0).orElse(true);
    return hitNobody(info) && isRoom && soon.from().compareTo(during) < 0
        ? new Turn(number, planned, tries, soon, Stage.DUE, false)
        : new Turn(number, planned, tries, span, Stage.IN_FORCE, isMiss(info, false));
  }

  /**
   * The next try, if this one is healed and did not bite: after a calm that grows from try to try,
   * so that the system comes to itself and the fault has something to bite. It lasts as long, or at
   * least a third as long if the next turn comes soon.
   */
  Optional<Turn> again(Op heal, Duration now, Optional<Span> following) {
    if (!isMiss(heal, missed) || isFailed(heal)) {
      return Optional.empty();
    }
    var from = now.plus(CALM.multipliedBy(Math.min(LONGEST, 1L << Math.min(tries, LONGEST))));
    var lasting =
        following
            .map(next -> next.from().minus(CALM).minus(from))
            .filter(room -> room.compareTo(planned.lasting()) < 0)
            .orElse(planned.lasting());
    return lasting.isNegative() || lasting.multipliedBy(3).compareTo(planned.lasting()) < 0
        ? Optional.empty()
        : Optional.of(
            new Turn(number, planned, tries + 1, new Span(from, lasting), Stage.DUE, false));
  }

  private static boolean hitNobody(Op injection) {
    return injection.value() instanceof Map<?, ?> done && List.of().equals(done.get("nodes"));
  }

  /** What bites late says so as it is healed; what says nothing leaves it at what was told. */
  private static boolean isMiss(Op info, boolean before) {
    return ProbeResult.told(info).map(bit -> !bit).orElse(before || isFailed(info));
  }

  private static boolean isFailed(Op info) {
    return info.value() instanceof Map<?, ?> told && told.containsKey("failed");
  }
}
