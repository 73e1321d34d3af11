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

  /**
   * The result of a CASPaxos change function: its effect on the register, and the response to the
   * client.
   */
  sealed interface Decision {
    /** Returns the response to the client. */
    Map<String, @Nullable Object> answer();
  }

  /**
   * The result of a change function that gives the CASPaxos register a new state. The response is
   * sent to the client once that state is chosen, that is, accepted by a majority.
   */
  record Become(Map<String, @Nullable Object> state, Map<String, @Nullable Object> answer)
      implements Decision {}

  /**
   * The result of a change function that leaves the CASPaxos register unchanged, as a read does.
   * The response reveals the register's state, so it is sent only once that state is known to be
   * chosen, that is, accepted by a majority.
   */
  record Keep(Map<String, @Nullable Object> answer) implements Decision {}

  /**
   * The result of a change function that rejects the request and leaves the CASPaxos register
   * unchanged. The response reports only that the request had no effect. That is true whether the
   * state that the function saw was chosen or only proposed, so the state need not be written back
   * to a majority first.
   */
  record Refuse(Map<String, @Nullable Object> answer) implements Decision {}
}
