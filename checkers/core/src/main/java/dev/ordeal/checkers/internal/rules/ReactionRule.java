package dev.ordeal.checkers.internal.rules;

import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Evidence.NoteKind;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.internal.events.Events;
import dev.ordeal.checkers.internal.events.RunEvent.Reaction;
import dev.ordeal.history.History;
import java.util.Locale;
import java.util.Optional;

/** Derives from the recorded reactions of a cluster whether its experiments reached their goals. */
public final class ReactionRule {
  private static final String DECLARE =
      "If the cluster reacts later, add .reactionTime(...) to the trial.";

  private ReactionRule() {}

  /** Returns the missed goals, and a note for each cluster whose reaction time is unknown. */
  static Evidence check(History history) {
    var all = Events.all(history, Reaction.class).map(Events.Recorded::event).toList();
    var missed = all.stream().flatMap(one -> finding(one).stream()).toList();
    var notes = all.stream().flatMap(one -> note(one).stream()).toList();
    return Evidence.missing(missed).and(Evidence.noting(NoteKind.UNTESTED, notes));
  }

  /** Returns the finding if a reaction shows that its experiment has missed its goal. */
  public static Optional<Gap> finding(Reaction one) {
    if (one.kind() != Reaction.Kind.NO_SUCCESSOR) {
      return Optional.empty();
    }
    String text =
        "No other node became the leader of %s within %s, so no failover was tested. Check the"
            + " leader query. %s If it has"
            + " no failover, add .neverFailsOver().";
    return Optional.of(
        Gap.of(
            Gap.Cause.GOAL_MISSED,
            one.service(),
            text.formatted(one.service(), time(one), DECLARE)));
  }

  private static Optional<String> note(Reaction one) {
    return switch (one.kind()) {
      case NO_TAKEOVER ->
          Optional.of(
              "A failover of %s: %s. %s If it has no failover, .neverFailsOver() saves that wait."
                  .formatted(one.service(), text(one), DECLARE));
      case UNNOTICED, UNMEASURED ->
          Optional.of(
              "A failover of %s: %s, so most of its faults last at most 12 s. %s"
                  .formatted(one.service(), text(one), DECLARE));
      case SUCCESSOR, NO_SUCCESSOR, TAKEOVER, OUTLASTED -> Optional.empty();
    };
  }

  /** Returns a clause such as {@code etcd-2 led after 1.4 s}. */
  public static String text(Reaction one) {
    return switch (one.kind()) {
      case SUCCESSOR -> one.node() + " led after " + time(one);
      case NO_SUCCESSOR -> "no other node led within " + time(one);
      case TAKEOVER -> "the other nodes did the work of " + one.node() + " after " + time(one);
      case NO_TAKEOVER -> "no other node did the work of " + one.node() + " within " + time(one);
      case UNNOTICED -> "the clients of the other nodes noticed no pause of a node";
      case UNMEASURED -> "the reaction time was not measured";
      case OUTLASTED -> "outlasted the reaction time of " + time(one);
    };
  }

  private static String time(Reaction one) {
    return String.format(Locale.ROOT, "%.1f s", one.time().toMillis() / 1e3);
  }
}
