package dev.ordeal.toxiproxy.internal.toxic;

import java.util.Optional;

/**
 * The {@code reset_peer} toxic: resets both sides of the connection (RST) {@code timeout}
 * milliseconds after the first chunk or the end of the stream arrives. That chunk is discarded, and
 * nothing after it is read. An idle connection is unaffected. There are two differences from the
 * original Toxiproxy. This toxic also resets connections that were opened before it was added.
 * Removing it during the timeout resets the connection immediately, instead of blocking the API
 * call.
 */
final class ResetPeer implements Behaviour {
  static final ToxicType TYPE =
      ToxicType.of(
          "reset_peer",
          (attributes, random, now) -> new ResetPeer(attributes),
          Attribute.whole("timeout"));

  private static final long NOT_YET = -1;

  private long timeout;
  private long triggeredAt = NOT_YET;

  private ResetPeer(Attributes attributes) {
    timeout = attributes.millisToNanos("timeout");
  }

  @Override
  public long run(ChunkQueue in, ChunkQueue out, long now) {
    if (in.isEmpty() && !in.atEnd()) {
      return NEVER;
    }
    if (triggeredAt == NOT_YET) {
      triggeredAt = now;
    }
    if (now - triggeredAt >= timeout) {
      in.clear();
      out.end(End.RESET);
      return NEVER;
    }
    return Nanos.sum(triggeredAt, timeout);
  }

  @Override
  public void update(Attributes attributes, ChunkQueue in, ChunkQueue out, long now) {
    timeout = attributes.millisToNanos("timeout");
  }

  @Override
  public Optional<End> endWhenRemoved() {
    return triggeredAt == NOT_YET ? Optional.empty() : Optional.of(End.RESET);
  }
}
