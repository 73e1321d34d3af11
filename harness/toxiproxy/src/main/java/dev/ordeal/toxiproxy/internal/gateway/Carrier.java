package dev.ordeal.toxiproxy.internal.gateway;

import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketAddress;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.net.UnixDomainSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnresolvedAddressException;
import java.nio.channels.WritableByteChannel;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/** The connection between the two ends of a {@link Tunnel}, over TCP or a Unix socket. */
final class Carrier implements Closeable {
  private final SocketChannel channel;
  private ReadableByteChannel source;
  private WritableByteChannel sink;

  /** Work that may block on the connection. */
  interface Work<T> {
    T run() throws IOException;
  }

  Carrier(SocketChannel channel) {
    this.channel = channel;
    this.source = channel;
    this.sink = channel;
  }

  /** Returns a carrier that can connect to this address. */
  static Carrier open(SocketAddress address) throws IOException {
    return new Carrier(
        address instanceof UnixDomainSocketAddress
            ? SocketChannel.open(StandardProtocolFamily.UNIX)
            : SocketChannel.open());
  }

  void connect(SocketAddress address, Duration timeout) throws IOException {
    try {
      within(timeout, () -> channel.connect(address));
    } catch (UnresolvedAddressException unknown) {
      throw new UnknownHostException(address.toString());
    }
  }

  /** Performs a TLS handshake on a TCP connection that has carried nothing yet. */
  synchronized void encrypt(SSLContext tls, boolean isClient) throws IOException {
    disableDelay();
    var socket = channel.socket();
    var secure =
        (SSLSocket) tls.getSocketFactory().createSocket(socket, "gateway", socket.getPort(), true);
    secure.setUseClientMode(isClient);
    secure.startHandshake();
    source = Channels.newChannel(secure.getInputStream());
    sink = Channels.newChannel(secure.getOutputStream());
  }

  /** Closes the connection if the work takes too long. A Unix socket has no timeout of its own. */
  <T> T within(Duration timeout, Work<T> work) throws IOException {
    var done = new CompletableFuture<Boolean>();
    var _ =
        done.completeOnTimeout(false, timeout.toNanos(), TimeUnit.NANOSECONDS)
            .thenAccept(isInTime -> {
              if (!isInTime) {
                Sockets.closeQuietly(this);
              }
            });
    try {
      return work.run();
    } finally {
      done.complete(true);
    }
  }

  void disableDelay() throws IOException {
    if (channel.supportedOptions().contains(StandardSocketOptions.TCP_NODELAY)) {
      channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
    }
  }

  /** Returns an unbuffered stream, whose reads do not block writers. */
  DataInputStream input() {
    return new DataInputStream(
        new InputStream() {
          @Override
          public int read() throws IOException {
            var one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
          }

          @Override
          public int read(byte[] into, int offset, int length) throws IOException {
            return source.read(ByteBuffer.wrap(into, offset, length));
          }
        });
  }

  /** Writes all bytes, without interleaving them with those of another thread. */
  synchronized void send(ByteBuffer bytes) throws IOException {
    while (bytes.hasRemaining()) {
      sink.write(bytes);
    }
  }

  void signal(short signal) throws IOException {
    send(ByteBuffer.allocate(Short.BYTES).putShort(0, signal));
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
