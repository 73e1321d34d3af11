package dev.ordeal.toxiproxy.internal.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.toxiproxy.internal.loop.EventLoop;
import dev.ordeal.toxiproxy.internal.toxic.Holdings;
import dev.ordeal.toxiproxy.proxy.ListenAddress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the event loop sleeps while one direction of a connection has ended. */
class HalfCloseTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void no_socket_of_a_half_closed_connection_stays_ready(boolean byClient) throws Exception {
    try (var loop = EventLoop.start("test");
        var resolver = new Resolver();
        var listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        var client = new Socket()) {
      var proxies =
          new Proxies(
              new Resources(
                  loop,
                  resolver,
                  new Holdings.Total(1 << 20),
                  new EventLog(loop),
                  new Traffic(false),
                  new Resources.Settings(1, TIMEOUT, true)));
      var listen = ListenAddress.resolve("127.0.0.1:0");
      String upstream = "127.0.0.1:" + listener.getLocalPort();
      var proxy = loop.call(() -> proxies.create("p", listen, upstream, true), TIMEOUT);
      client.connect(ListenAddress.resolve(proxy.listen()).socket().orElseThrow());
      try (var server = listener.accept()) {
        Socket closing = byClient ? client : server;
        Socket other = byClient ? server : client;
        closing.shutdownOutput();
        assertThat(other.getInputStream().read()).isEqualTo(-1);

        assertThat(loop.call(() -> readySockets(loop), TIMEOUT)).isZero();

        other.getOutputStream().write(7);
        assertThat(closing.getInputStream().read()).isEqualTo(7);
      }
    }
  }

  private static int readySockets(EventLoop loop) {
    try (var unconnected = SocketChannel.open()) {
      return loop.register(unconnected.configureBlocking(false), 0, null)
          .selector()
          .selectNow(key -> {});
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }
}
