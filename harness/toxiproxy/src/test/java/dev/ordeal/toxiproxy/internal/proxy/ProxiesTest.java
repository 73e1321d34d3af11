package dev.ordeal.toxiproxy.internal.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordeal.toxiproxy.internal.loop.EventLoop;
import dev.ordeal.toxiproxy.internal.toxic.Holdings;
import dev.ordeal.toxiproxy.proxy.ListenAddress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ProxiesTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  @Test
  void a_probe_that_is_withdrawn_before_it_was_accepted_is_no_use() throws Exception {
    try (var loop = EventLoop.start("test");
        var resolver = new Resolver();
        var server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        var probe = new Socket()) {
      var proxies =
          new Proxies(
              new Resources(
                  loop,
                  resolver,
                  new Holdings.Total(1 << 20),
                  new EventLog(loop),
                  new Traffic(false),
                  new Resources.Settings(1, TIMEOUT, false)));
      var listen = ListenAddress.resolve("127.0.0.1:0");
      probe.bind(new InetSocketAddress(0));

      // The loop cannot accept the connection while it runs this task.
      loop.call(
          () -> {
            var proxy = proxies.create("p", listen, "127.0.0.1:" + server.getLocalPort(), true);
            proxies.probesComeFrom(Set.of(probe.getLocalPort()));
            connect(probe, proxy.listen());
            proxies.probesComeFrom(Set.of());
            return proxy;
          },
          TIMEOUT);

      await().atMost(TIMEOUT).until(() -> loop.call(proxies::connections, TIMEOUT).size() == 1);
      assertThat(loop.call(proxies::lastUses, TIMEOUT).get(0).upstream()).isEmpty();
    }
  }

  private static void connect(Socket socket, String address) {
    try {
      socket.connect(ListenAddress.resolve(address).socket().orElseThrow());
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }
}
