package dev.ordeal.toxiproxy.internal.proxy;

import dev.ordeal.toxiproxy.internal.model.Obstacle;
import dev.ordeal.toxiproxy.internal.model.Obstacle.Kind;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Records why HTTP faults could not affect the connections of one proxy. */
final class Obstacles {
  /** A fault or a timeout can explain a few. */
  private static final int SUSPICIOUS_CLOSES = 3;

  private final Map<Kind, String> errors = new EnumMap<>(Kind.class);
  private final Map<Kind, Long> closes = new EnumMap<>(Kind.class);
  private final Set<Kind> working = EnumSet.noneOf(Kind.class);
  private final Set<Kind> protocols = EnumSet.noneOf(Kind.class);
  private final GrpcMethods grpcMethods = new GrpcMethods();
  private boolean hasHttp;

  /** Records an HTTP request. */
  void sawHttp() {
    hasHttp = true;
  }

  GrpcMethods grpcMethods() {
    return grpcMethods;
  }

  /** Records a connection that the proxy cannot follow as HTTP/1.1 or HTTP/2. */
  void unknownProtocol(Kind kind) {
    protocols.add(kind);
  }

  /** Records that the handshake with one side has failed with an error. */
  void handshakeFailed(Kind side, String error) {
    errors.put(side, error);
  }

  /** Records that one side has closed a connection on which it may have sent no plaintext. */
  void closedEarly(Kind side) {
    if (closes.merge(side, 1L, Long::sum) >= SUSPICIOUS_CLOSES) {
      errors.putIfAbsent(side, "it closed the connection");
    }
  }

  /** Records that one side has sent plaintext. Its failures then have other causes than TLS. */
  void handshakeWorked(Kind side) {
    working.add(side);
  }

  /** Returns the most specific obstacle; empty if there is none and no HTTP request either. */
  Optional<Obstacle> report() {
    return Stream.of(Kind.values())
        .filter(this::applies)
        .findFirst()
        .map(kind -> new Obstacle(kind, errors.getOrDefault(kind, ""), hasHttp));
  }

  private boolean applies(Kind kind) {
    return switch (kind) {
      case SERVER_HANDSHAKE, CLIENT_HANDSHAKE ->
          errors.containsKey(kind) && !working.contains(kind);
      case TLS_HTTP2, TLS, OPAQUE_SESSION, NOT_HTTP -> protocols.contains(kind);
      case GRPC_STREAMS -> grpcMethods.mayHaveStreams();
      case NONE -> hasHttp;
    };
  }
}
