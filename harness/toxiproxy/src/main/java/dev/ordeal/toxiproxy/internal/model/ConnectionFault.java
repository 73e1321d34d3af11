package dev.ordeal.toxiproxy.internal.model;

import dev.ordeal.toxiproxy.model.Fields;
import dev.ordeal.toxiproxy.model.Refusal;
import java.util.Locale;

/**
 * A fault that affects whole connections, or single requests on them, rather than a byte stream.
 *
 * @param probability the share of the requests or responses that it affects
 * @param status the HTTP status, for the two HTTP kinds
 */
public record ConnectionFault(Kind kind, double probability, int status) {
  /** What the fault does. */
  public enum Kind {
    /** Discards a response, and resets its connection or its HTTP/2 stream. */
    LOSE_AND_RESET,
    /** Discards a response, and silences its connection or its HTTP/2 stream. */
    LOSE_AND_SILENCE,
    /** Silences the connections that are open when the fault is added, or else the next one. */
    SILENCE,
    /** Like {@link #SILENCE}, but takes only the next request of an HTTP/2 connection. */
    SILENCE_REQUESTS,
    /** Like {@link #SILENCE}, but makes the sessions of a database read-only. */
    DEMOTE,
    /** Like {@link #SILENCE}, but resets the connections, or else those of named requests. */
    DISCONNECT,
    /** Responds to an HTTP or gRPC request with an error, and does not forward it. */
    HTTP_BEFORE,
    /** Replaces the response to an HTTP or gRPC request with an error. */
    HTTP_AFTER,
    /** Holds requests before the server until the fault is removed. */
    HOLD_REQUESTS,
    /** Holds responses before the client until the fault is removed. */
    HOLD_RESPONSES,
    /** Like {@link #HOLD_REQUESTS}, but delivers and counts those whose client has gone. */
    HOLD_PAST_CLOSE;

    /** Returns the kind that selects the same messages. */
    public Kind selecting() {
      return this == HOLD_PAST_CLOSE ? HOLD_REQUESTS : this;
    }
  }

  /**
   * Returns the fault that the fields of an API request describe.
   *
   * @throws Refusal with status 400 if a value is invalid
   */
  public static ConnectionFault of(Fields fields) {
    Kind kind = kind(fields.text("type").orElse(""));
    double probability = fields.fraction("probability").orElse(1.0);
    if (!(probability > 0 && probability <= 1)) {
      throw Refusal.badRequest("probability must be above 0 and at most 1, but was " + probability);
    }
    long status = fields.whole("status").orElse(503L);
    if (status < 400 || status > 599) {
      throw Refusal.badRequest("status must be from 400 to 599, but was " + status);
    }
    return new ConnectionFault(kind, probability, (int) status);
  }

  /** Returns whether the fault affects what is open when it is added, rather than at random. */
  public boolean isOfOpenConnections() {
    return kind == Kind.SILENCE
        || kind == Kind.SILENCE_REQUESTS
        || kind == Kind.DEMOTE
        || kind == Kind.DISCONNECT;
  }

  private static Kind kind(String word) {
    for (Kind kind : Kind.values()) {
      if (kind.name().toLowerCase(Locale.ROOT).equals(word)) {
        return kind;
      }
    }
    throw Refusal.badRequest(
        "type must be one of lose_and_reset, lose_and_silence, silence, silence_requests,"
            + " demote, disconnect, http_before, http_after, hold_requests, hold_responses,"
            + " hold_past_close, but was '"
            + word
            + "'");
  }
}
