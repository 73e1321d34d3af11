package dev.ordeal.toxiproxy.internal.model;

/**
 * A reason why HTTP faults could not affect some connections of a proxy.
 *
 * @param error the message of a failed handshake, or "" if there is none
 * @param hasHttp whether the proxy has seen an HTTP request
 */
public record Obstacle(Kind kind, String error, boolean hasHttp) {
  /** What the proxy has observed. The first kind that applies is reported. */
  public enum Kind {
    /** The server has never accepted the proxy's TLS, and has broken off the handshake. */
    SERVER_HANDSHAKE,
    /** No client has accepted the proxy's TLS, and some have broken off the handshake. */
    CLIENT_HANDSHAKE,
    /** A client used TLS that may carry HTTP/2, and the proxy has no certificate. */
    TLS_HTTP2,
    /** A client used other TLS, and the proxy has no certificate. */
    TLS,
    /** A session of a database has switched to encryption or compression. */
    OPAQUE_SESSION,
    /** A client used neither HTTP/1.1 nor HTTP/2. */
    NOT_HTTP,
    /** A gRPC call without a deadline may have been a streaming call, which no silence takes. */
    GRPC_STREAMS,
    /** The proxy has followed all HTTP requests. */
    NONE
  }
}
