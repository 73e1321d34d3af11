package dev.ordeal.harness.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/**
 * Tests that {@link Outcomes} correctly classifies the exceptions that the JDK's real sockets
 * throw.
 */
class OutcomesOfSocketsTest {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
  private static final int SHORT_MILLIS = 100;
  private static final int LONG_MILLIS = 20_000;

  @Test
  void the_connection_is_refused() throws IOException {
    try (var taken = new Socket()) {
      taken.bind(new InetSocketAddress(LOOPBACK, 0));
      var node = taken.getLocalSocketAddress();
      isFail(catchThrowable(() -> connected(node, LONG_MILLIS).close()));
      isFail(catchThrowable(() -> SocketChannel.open(node).close()));
      isFail(catchThrowable(() -> request(taken.getLocalPort(), LONG_MILLIS)));
    }
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void the_connect_times_out() throws IOException {
    var waiting = new ArrayList<SocketChannel>();
    try (var full = new ServerSocket(0, 1, LOOPBACK)) {
      for (int i = 0; i < 8; i++) {
        var channel = SocketChannel.open();
        waiting.add(channel);
        channel.configureBlocking(false);
        channel.connect(full.getLocalSocketAddress());
      }
      var node = full.getLocalSocketAddress();
      var thrown = catchThrowable(() -> connected(node, SHORT_MILLIS).close());
      assertThat(thrown).isInstanceOf(SocketTimeoutException.class);
      isFail(thrown);
      isFail(catchThrowable(() -> request(full.getLocalPort(), SHORT_MILLIS)));
    } finally {
      closeAll(waiting);
    }
  }

  @Test
  void the_response_times_out() throws IOException {
    try (var silent = new ServerSocket(0, 50, LOOPBACK);
        var client = connected(silent.getLocalSocketAddress(), LONG_MILLIS)) {
      client.setSoTimeout(SHORT_MILLIS);
      client.getOutputStream().write(1);
      var thrown = catchThrowable(() -> client.getInputStream().read());
      assertThat(thrown).isInstanceOf(SocketTimeoutException.class);
      isInfo(thrown);
    }
  }

  @Test
  void the_connection_is_reset() throws IOException {
    try (var server = new ServerSocket(0, 50, LOOPBACK);
        var client = connected(server.getLocalSocketAddress(), LONG_MILLIS)) {
      client.getOutputStream().write(1);
      try (var there = server.accept()) {
        assertThat(there.getInputStream().read()).isEqualTo(1);
        there.setSoLinger(true, 0);
      }
      isInfo(catchThrowable(() -> client.getInputStream().read()));
    }
  }

  private static void isFail(Throwable thrown) {
    assertThat(thrown).isInstanceOf(IOException.class);
    assertThat(Outcomes.standard().isFail(thrown)).as("%s is fail", thrown).isTrue();
  }

  private static void isInfo(Throwable thrown) {
    assertThat(thrown).isInstanceOf(IOException.class);
    assertThat(Outcomes.standard().isFail(thrown)).as("%s is fail", thrown).isFalse();
  }

  private static Socket connected(SocketAddress node, int millis) throws IOException {
    var socket = new Socket();
    try {
      socket.connect(node, millis);
      return socket;
    } catch (IOException failure) {
      socket.close();
      throw failure;
    }
  }

  private static int request(int port, int millis) throws IOException {
    var url = URI.create("http://" + LOOPBACK.getHostAddress() + ":" + port + "/").toURL();
    var connection = (HttpURLConnection) url.openConnection(Proxy.NO_PROXY);
    connection.setConnectTimeout(millis);
    return connection.getResponseCode();
  }

  private static void closeAll(List<SocketChannel> channels) throws IOException {
    for (var channel : channels) {
      channel.close();
    }
  }
}
