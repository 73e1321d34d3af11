package dev.ordeal.toxiproxy.proxy.internal.tls;

import dev.ordeal.toxiproxy.proxy.internal.ByteQueue;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.function.Consumer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLEngineResult.Status;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Drives an {@link SSLEngine} without blocking, and keeps the data that it cannot take yet. */
public final class TlsEndpoint {
  private final Consumer<ByteBuffer> wire;
  private final ByteQueue received = new ByteQueue();
  private final ByteQueue decrypted = new ByteQueue();
  private final ByteQueue unsent = new ByteQueue();
  private ByteBuffer scratch = ByteBuffer.allocate(0);
  private @Nullable SSLEngine engine;
  private boolean isEstablished;
  private boolean isClosing;

  /** Creates an endpoint that passes its records to {@code wire}, which must copy them. */
  public TlsEndpoint(Consumer<ByteBuffer> wire) {
    this.wire = wire;
  }

  /** Begins the handshake. */
  public void start(SSLEngine newEngine) throws SSLException {
    engine = newEngine;
    newEngine.beginHandshake();
    advance();
  }

  public boolean isStarted() {
    return engine != null;
  }

  public boolean isEstablished() {
    return isEstablished;
  }

  /** Returns the negotiated application protocol, or "". */
  public String protocol() {
    return engine == null ? "" : Objects.requireNonNullElse(engine.getApplicationProtocol(), "");
  }

  /** Returns the received bytes that wait for {@link #start}. */
  public ByteBuffer waiting() {
    return received.content().slice();
  }

  /** Takes bytes from the peer, and returns the plaintext that is complete. */
  public ByteBuffer decrypt(ByteBuffer bytes) throws SSLException {
    received.add(bytes);
    advance();
    return decrypted.drain();
  }

  /** Sends plaintext to the peer, as soon as the handshake is complete. */
  public void encrypt(ByteBuffer plaintext) throws SSLException {
    unsent.add(plaintext);
    advance();
  }

  /** Sends close_notify after all plaintext. */
  public void close() throws SSLException {
    isClosing = true;
    advance();
  }

  /** Returns whether the peer has sent close_notify. */
  public boolean isClosedByPeer() {
    return engine != null && engine.isInboundDone();
  }

  private void advance() throws SSLException {
    boolean hasMoved = true;
    while (hasMoved && engine != null) {
      hasMoved = step(engine);
    }
    received.trim();
    unsent.trim();
  }

  private boolean step(SSLEngine tls) throws SSLException {
    Runnable task = tls.getDelegatedTask();
    if (task != null) {
      task.run();
      return true;
    }
    if (tls.isOutboundDone()) {
      unsent.drain();
    } else if (tls.getHandshakeStatus() == HandshakeStatus.NEED_WRAP
        || (isEstablished && !unsent.isEmpty())) {
      if (wrap(tls)) {
        return true;
      }
    } else if (isEstablished && isClosing) {
      tls.closeOutbound();
      return wrap(tls);
    }
    if (tls.isInboundDone()) {
      received.drain();
    }
    return !received.isEmpty() && unwrap(tls);
  }

  private boolean wrap(SSLEngine tls) throws SSLException {
    boolean hasMoved = note(tls.wrap(unsent.content(), scratch.clear()));
    if (scratch.flip().hasRemaining()) {
      wire.accept(scratch);
    }
    return hasMoved;
  }

  private boolean unwrap(SSLEngine tls) throws SSLException {
    boolean hasMoved = note(tls.unwrap(received.content(), scratch.clear()));
    decrypted.add(scratch.flip());
    return hasMoved;
  }

  /** Returns whether another step may succeed. */
  private boolean note(SSLEngineResult result) {
    boolean hasFinished = result.getHandshakeStatus() == HandshakeStatus.FINISHED;
    isEstablished |= hasFinished;
    if (result.getStatus() == Status.BUFFER_OVERFLOW) {
      int packet = Objects.requireNonNull(engine).getSession().getPacketBufferSize();
      scratch = ByteBuffer.allocate(scratch.capacity() + packet);
      return true;
    }
    return hasFinished || result.bytesConsumed() > 0 || result.bytesProduced() > 0;
  }
}
