package dev.ordeal.toxiproxy.toxic;

import org.apiguardian.api.API;

/**
 * How a stream of bytes ends.
 *
 * @hidden
 */
@API(status = API.Status.INTERNAL)
public enum End {
  /** The sender has closed its output (FIN). */
  FINISHED,
  /** The whole connection is closed in an orderly way, after the data already forwarded. */
  CLOSED,
  /** The connection is reset (RST). */
  RESET
}
