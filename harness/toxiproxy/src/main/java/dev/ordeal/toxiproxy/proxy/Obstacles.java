package dev.ordeal.toxiproxy.proxy;

import dev.ordeal.toxiproxy.model.Obstacle;
import dev.ordeal.toxiproxy.model.Obstacle.Kind;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Records why HTTP faults could not affect the connections of one proxy. */
final class Obstacles {
  /** A fault or a timeout can explain a few. */
  private static final int SUSPICIOUS_CLOSES = 3;

  private final Map<Kind, String> errors = new EnumMap<>(Kind.class);
  private final Map<Kind, Long> closes = new EnumMap<>(Kind.class);
  private final Set<Kind> working = EnumSet.noneOf(Kind.class);
  private @Nullable Obstacle protocol;
  private boolean hasHttp;

  /** Records an HTTP request. */
  void sawHttp() {
    hasHttp = true;
  }

  /** Returns the URL scheme that the connections use or may use; empty for other protocols. */
  Optional<String> scheme() {
    boolean isEncrypted = protocol != null && protocol.kind() == Kind.TLS;
    return hasHttp ? Optional.of("http") : Optional.of("https").filter(any -> isEncrypted);
  }

  /** Records a connection that the proxy cannot follow as HTTP/1.1 or HTTP/2. */
  void unknownProtocol(boolean isEncrypted) {
    if (protocol == null || (isEncrypted && protocol.kind() != Kind.TLS)) {
      protocol = new Obstacle(isEncrypted ? Kind.TLS : Kind.NOT_HTTP, "");
    }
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

  Optional<Obstacle> worst() {
    return Stream.of(Kind.SERVER_HANDSHAKE, Kind.CLIENT_HANDSHAKE)
        .filter(side -> !working.contains(side))
        .flatMap(side -> Stream.ofNullable(errors.get(side)).map(text -> new Obstacle(side, text)))
        .findFirst()
        .or(() -> Optional.ofNullable(protocol));
  }
}
