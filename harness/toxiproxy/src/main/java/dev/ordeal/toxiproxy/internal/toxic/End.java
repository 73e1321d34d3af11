package dev.ordeal.toxiproxy.internal.toxic;

/** How a stream of bytes ends. */
public enum End {
  /** The sender has closed its output (FIN). */
  FINISHED,
  /** The whole connection is closed in an orderly way, after the data already forwarded. */
  CLOSED,
  /** The connection is reset (RST). */
  RESET
}
