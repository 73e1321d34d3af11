package dev.ordeal.checkers.logs;

import dev.ordeal.history.History;
import java.util.List;

/**
 * A move of a consumer or a group over the offsets between two others.
 *
 * @param after the offset that it had passed
 * @param origin the position of the op that shows this
 * @param next the offset that it received next
 * @param poll the completion that returned that offset
 */
record Jump(long after, int origin, long next, int poll) {

  /** Returns a clause such as {@code p1 went from offset 0 to 2}. */
  String text(String who, History history) {
    return history.f(origin).matches("seek|commit|subscribe")
        ? "%s was to start at offset %d and got %d first".formatted(who, after + 1, next)
        : "%s went from offset %d to %d".formatted(who, after, next);
  }

  String text(History history) {
    return text("p" + history.process(poll), history);
  }

  /** Returns the proof that a record lies within this jump. */
  Violations.Proof over(Placement placed, String because, int showsRecord) {
    return new Violations.Proof(
        because,
        placed.record.log.key,
        List.of(after, next, placed.offset),
        List.of(poll, origin, showsRecord));
  }
}
