package dev.ordeal.systems.ring;

import dev.ordeal.systems.port.Bodies;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The state of a key that a CASPaxos acceptor has accepted, and the ballot in which the acceptor
 * did so.
 */
record Accepted(long ballot, KeyState state) {
  /** The value for a key for which nothing has been accepted. */
  static final Accepted NONE = new Accepted(ViewBallot.NONE, KeyState.NONE);

  Map<String, @Nullable Object> body() {
    return Bodies.of("ballot", ballot, "state", state.body());
  }

  static Accepted of(Map<String, @Nullable Object> body) {
    return new Accepted(Bodies.number(body, "ballot"), KeyState.of(Bodies.fields(body, "state")));
  }
}
