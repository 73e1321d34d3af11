package dev.ordeal.systems.consensus;

import dev.ordeal.systems.port.ErrorCode;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The outcome of a change that was submitted to a CASPaxos register. */
public sealed interface Outcome {

  /**
   * Returns the response for the client: the result, or an error that is either definite or
   * indeterminate.
   */
  Map<String, @Nullable Object> answer();

  /**
   * Returns the number of nodes known to have accepted the change to the CASPaxos register, or 0 if
   * the change needed no accept phase or was not chosen.
   */
  default int votes() {
    return 0;
  }

  /** The outcome in which CASPaxos chose the change, so the response to the client is final. */
  record Chosen(Map<String, @Nullable Object> answer, int votes) implements Outcome {

    /**
     * Creates the outcome of a change that needed no accept phase, because its response follows
     * from a state that was already chosen.
     */
    public Chosen(Map<String, @Nullable Object> answer) {
      this(answer, 0);
    }
  }

  /**
   * The change failed before anything was proposed, because no majority responded. It will never
   * take effect.
   */
  record Untouched(String why) implements Outcome {
    @Override
    public Map<String, @Nullable Object> answer() {
      return ErrorCode.TEMPORARILY_UNAVAILABLE.body(why);
    }
  }

  /**
   * The outcome is indeterminate: the new state was sent to acceptors, and may have been chosen or
   * may be chosen later.
   */
  record Unknown(String why) implements Outcome {
    @Override
    public Map<String, @Nullable Object> answer() {
      return ErrorCode.TIMEOUT.body(why);
    }
  }
}
