package dev.ordeal.toxiproxy.model;

import org.apiguardian.api.API;

/**
 * A reason why HTTP faults could not affect some connections of a proxy.
 *
 * @param error the message of a failed handshake, or "" if there is none
 * @hidden
 */
@API(status = API.Status.INTERNAL)
public record Obstacle(Kind kind, String error) {
  /**
   * What the proxy has observed.
   *
   * @hidden
   */
  public enum Kind {
    /** A client used TLS, and the proxy has no certificate. */
    TLS,
    /** A client used neither HTTP/1.1 nor HTTP/2. */
    NOT_HTTP,
    /** No client has accepted the proxy's TLS, and some have broken off the handshake. */
    CLIENT_HANDSHAKE,
    /** The server has never accepted the proxy's TLS, and has broken off the handshake. */
    SERVER_HANDSHAKE
  }
}
