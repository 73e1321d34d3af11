package dev.ordeal.systems.port;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The errors with which a node can respond to a request. The numbers are the <a
 * href="https://github.com/jepsen-io/maelstrom/blob/main/doc/protocol.md">error codes of the
 * Maelstrom protocol</a>.
 */
public enum ErrorCode {
  /** The request timed out. It may have taken effect, or may take effect later. */
  TIMEOUT(0, false),
  /** The node does not support the request type. */
  NOT_SUPPORTED(10, true),
  /** The node cannot serve the request now. The request had no effect. */
  TEMPORARILY_UNAVAILABLE(11, true),
  /** A field of the request is missing or has the wrong type. */
  MALFORMED_REQUEST(12, true),
  /** The node failed while it handled the request. The request may have taken effect. */
  CRASH(13, false),
  /** The request was aborted and had no effect. */
  ABORT(14, true),
  /** The key does not exist. */
  KEY_DOES_NOT_EXIST(20, true),
  /** The key already exists. */
  KEY_ALREADY_EXISTS(21, true),
  /** The state of the system does not allow the request. */
  PRECONDITION_FAILED(22, true),
  /** The transaction conflicted with another one and was rolled back. */
  TXN_CONFLICT(30, true);

  private final long code;
  private final boolean definite;

  ErrorCode(long code, boolean definite) {
    this.code = code;
    this.definite = definite;
  }

  /** Returns the numeric code that is sent in messages. */
  public long code() {
    return code;
  }

  /** Returns whether the error is definite: the request did not take effect and never will. */
  public boolean definite() {
    return definite;
  }

  /** Returns a response body that reports this error with the given text. */
  public Map<String, @Nullable Object> body(String text) {
    return Bodies.of("type", "error", "code", code, "text", text);
  }
}
