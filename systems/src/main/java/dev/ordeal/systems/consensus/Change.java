package dev.ordeal.systems.consensus;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The change function of CASPaxos, which a client submits to a register. It also computes the
 * response.
 *
 * <p>The function may be applied several times, including to states that are never chosen. Only the
 * response of the last application is returned.
 */
@FunctionalInterface
public interface Change {

  /**
   * Computes the new state and the response.
   *
   * @param state the register's state, or null if it was never written
   */
  Decision apply(@Nullable Map<String, @Nullable Object> state);

  /** The effect of a change on the register, and the response to the client. */
  sealed interface Decision {
    /** Returns the response to the client. */
    Map<String, @Nullable Object> answer();
  }

  /** Gives the register a new state. The response is sent once that state is chosen. */
  record Become(Map<String, @Nullable Object> state, Map<String, @Nullable Object> answer)
      implements Decision {}

  /**
   * Leaves the register unchanged. The response reveals the state, so it is sent only once that
   * state is known to be chosen.
   */
  record Keep(Map<String, @Nullable Object> answer) implements Decision {}

  /**
   * Leaves the register unchanged and responds that nothing happened. That is true whether the
   * state was chosen or only proposed, so no write-back is needed.
   */
  record Refuse(Map<String, @Nullable Object> answer) implements Decision {}
}
