package dev.ordeal.history;

import java.util.Arrays;
import java.util.Optional;

/**
 * Why a client's operation failed or is indeterminate; see {@link Op#cause()}.
 *
 * <p>The cause is independent of the {@linkplain Op.Type type}. The type states whether the
 * operation took effect, and the cause states what the client observed. For example, a read that
 * times out is a {@code fail} and a write that times out is an {@code info}, both with the cause
 * {@link #NO_RESPONSE}.
 */
public enum FailureCause {
  /** The request was never sent, because the client could not connect. */
  NOT_SENT("not-sent"),
  /** The request may have been sent, but it timed out or the connection was lost. */
  NO_RESPONSE("no-response"),
  /** The system declined the request: a lock is held, a transaction conflicts, HTTP 4xx. */
  REJECTED("rejected"),
  /** The system responded with an error such as HTTP 5xx, or the client threw another exception. */
  ERROR("error"),
  /** The client's handler has a programming error, such as a {@code NullPointerException}. */
  CLIENT_DEFECT("client-defect");

  private final String key;

  FailureCause(String key) {
    this.key = key;
  }

  /** Returns the name of this cause in {@code history.jsonl}, such as {@code not-sent}. */
  public String key() {
    return key;
  }

  /** Returns the cause with the given {@link #key}, or empty if there is none. */
  public static Optional<FailureCause> ofKey(String key) {
    return Arrays.stream(values()).filter(cause -> cause.key.equals(key)).findFirst();
  }

  /** Returns whether this cause is neither {@link #NOT_SENT} nor {@link #NO_RESPONSE}. */
  public boolean isResponse() {
    return this != NOT_SENT && this != NO_RESPONSE;
  }
}
