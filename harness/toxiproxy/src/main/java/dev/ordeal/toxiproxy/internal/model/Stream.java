package dev.ordeal.toxiproxy.internal.model;

import dev.ordeal.toxiproxy.model.Refusal;

/** One of the two directions of a connection. */
public enum Stream {
  /** Bytes from the client to the server. */
  UPSTREAM,
  /** Bytes from the server to the client. */
  DOWNSTREAM;

  /**
   * Parses {@code upstream} or {@code downstream}, ignoring case.
   *
   * @throws Refusal with status 400 for any other text
   */
  public static Stream parse(String text) {
    for (Stream stream : values()) {
      if (stream.name().equalsIgnoreCase(text)) {
        return stream;
      }
    }
    throw Refusal.badRequest("stream was invalid, can be either upstream or downstream");
  }
}
