package dev.ordeal.toxiproxy.internal.gateway;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.toxiproxy.ToxiproxyServer;
import dev.ordeal.toxiproxy.internal.access.Secret;
import dev.ordeal.toxiproxy.internal.certificates.SelfSigned;
import dev.ordeal.toxiproxy.internal.certificates.TlsIdentity;
import eu.rekawek.toxiproxy.ToxiproxyClient;
import eu.rekawek.toxiproxy.model.ToxicDirection;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the gateway behind a relay that, like Docker's port mapper, turns resets into closes. */
@Tag("ci")
class GatewayTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  private enum Transport {
    TCP,
    TLS,
    UNIX
  }

  private static final Optional<TlsIdentity> KEY = newKey();

  @TempDir private Path folder;
  private final Secret secret = Secret.random();
  private ToxiproxyServer proxies;
  private Gateway gateway;
  private InetSocketAddress published;
  private GatewayClient client;
  private ServerSocket server;

  @BeforeEach
  void start() throws IOException {
    proxies = ToxiproxyServer.builder().start();
    publish(Optional.empty());
    server = new ServerSocket(0, 0, LOOPBACK);
    server.setSoTimeout((int) TIMEOUT.toMillis());
  }

  private void publish(Optional<TlsIdentity> key) throws IOException {
    gateway = Gateway.start(new InetSocketAddress(LOOPBACK, 0), secret.digest(), key);
    var mapper =
        new ToxiproxyClient(LocalPort.HOST, proxies.port())
            .createProxy("mapper" + gateway.port(), "127.0.0.1:0", "127.0.0.1:" + gateway.port());
    published = new InetSocketAddress(LOOPBACK, Integer.parseInt(mapper.getListen().split(":")[1]));
    client = new GatewayClient(published, secret, key);
  }

  private void encrypt() throws IOException {
    client.close();
    gateway.close();
    publish(KEY);
  }

  private static Optional<TlsIdentity> newKey() {
    return Optional.of(SelfSigned.generate(List.of("gateway")));
  }

  @AfterEach
  void stop() throws IOException {
    client.close();
    gateway.close();
    proxies.close();
    server.close();
  }

  private static Target at(int port) {
    return new Target(LocalPort.HOST, port, false);
  }

  private static Socket connect(int port) throws IOException {
    var socket = new Socket(LOOPBACK, port);
    socket.setSoTimeout((int) TIMEOUT.toMillis());
    return socket;
  }

  private Socket tunnel() throws IOException {
    return connect(client.forward(0, at(server.getLocalPort())).port());
  }

  private Socket tunnel(Transport transport) throws IOException {
    if (transport == Transport.UNIX) {
      client.close();
      gateway.close();
      var socket = UnixDomainSocketAddress.of(folder.resolve("s"));
      gateway = Gateway.start(socket, secret.digest(), Optional.empty());
      client = new GatewayClient(socket, secret, Optional.empty());
    } else if (transport == Transport.TLS) {
      encrypt();
    }
    return tunnel();
  }

  /** Asserts a reset, which can arrive before the connection is reported as established. */
  private void assertTunnelIsReset(int port) {
    assertThatThrownBy(
            () -> {
              try (var socket = connect(port)) {
                assertThat(socket.getInputStream().read()).as("the read fails").isLessThan(-1);
              }
            })
        .isInstanceOf(SocketException.class);
  }

  @Test
  void the_stock_client_controls_the_proxies_through_a_local_port() throws IOException {
    var stock = new ToxiproxyClient(LocalPort.HOST, client.forward(0, at(proxies.port())).port());

    var proxy = stock.createProxy("db", "127.0.0.1:0", "127.0.0.1:" + server.getLocalPort());
    proxy.toxics().latency("slow", ToxicDirection.UPSTREAM, 5);

    assertThat(stock.getProxy("db").toxics().getAll()).hasSize(1);
  }

  @Test
  void a_port_beside_the_gateway_leads_back_to_this_side_and_is_reset_when_nothing_listens()
      throws IOException {
    int port;
    try (var free = new ServerSocket(0, 0, LOOPBACK)) {
      port = free.getLocalPort();
    }
    client.forwardBack(port, () -> new InetSocketAddress(LOOPBACK, server.getLocalPort()));

    try (var first = connect(port);
        var firstHere = server.accept();
        var second = connect(port);
        var secondHere = server.accept()) {
      second.getOutputStream().write(2);
      firstHere.getOutputStream().write(1);
      assertThat(secondHere.getInputStream().read()).isEqualTo(2);
      assertThat(first.getInputStream().read()).isEqualTo(1);
    }
    server.close();
    assertTunnelIsReset(port);
  }

  @Test
  void another_secret_cannot_control_the_proxies() throws IOException {
    try (var unauthorized = new GatewayClient(published, Secret.random(), Optional.empty())) {
      int port = unauthorized.forward(0, at(proxies.port())).port();

      assertThat(unauthorized.reaches(at(proxies.port()), TIMEOUT)).isFalse();
      assertThatThrownBy(() -> new ToxiproxyClient(LocalPort.HOST, port).getProxies())
          .isInstanceOf(IOException.class);
    }
    assertThat(client.reaches(at(proxies.port()), TIMEOUT)).isTrue();
  }

  @Test
  void an_encrypting_gateway_requires_the_secret_and_tls_and_its_client_requires_the_key()
      throws IOException {
    encrypt();
    var target = at(proxies.port());
    try (var wrongSecret = new GatewayClient(published, Secret.random(), KEY);
        var clearText = new GatewayClient(published, secret, Optional.empty());
        var ofAnotherKey = new GatewayClient(published, secret, newKey())) {
      assertThat(List.of(wrongSecret, clearText, ofAnotherKey))
          .noneMatch(other -> other.reaches(target, TIMEOUT));
    }
    assertThat(client.reaches(target, TIMEOUT)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void the_secret_and_the_data_can_be_read_on_the_way_only_without_a_key(boolean isEncrypted)
      throws IOException {
    if (isEncrypted) {
      encrypt();
    }
    var seen = new ByteArrayOutputStream();
    try (var tap = new ServerSocket(0, 0, LOOPBACK);
        var tapped =
            new GatewayClient(tap.getLocalSocketAddress(), secret, KEY.filter(_ -> isEncrypted));
        var near = connect(tapped.forward(0, at(server.getLocalPort())).port());
        var toClient = tap.accept();
        var toGateway = connect(gateway.port())) {
      Thread.startVirtualThread(() -> copy(toClient, toGateway, seen));
      Thread.startVirtualThread(() -> copy(toGateway, toClient, seen));
      near.getOutputStream().write("the payload".getBytes(UTF_8));
      try (var far = server.accept()) {
        assertThat(far.getInputStream().readNBytes(11)).asString(UTF_8).isEqualTo("the payload");
      }
    }

    var text = seen.toString(ISO_8859_1);
    assertThat(List.of(text.contains(secret.text()), text.contains("the payload")))
        .containsOnly(!isEncrypted);
  }

  private static void copy(Socket from, Socket to, ByteArrayOutputStream seen) {
    var data = new byte[1024];
    try {
      for (int length; (length = from.getInputStream().read(data)) >= 0; ) {
        seen.write(data, 0, length);
        to.getOutputStream().write(data, 0, length);
      }
    } catch (IOException closed) {
      Sockets.closeQuietly(to);
    }
  }

  @Test
  void the_published_port_does_not_serve_the_api() {
    var stock = new ToxiproxyClient(LocalPort.HOST, published.getPort());

    assertThatThrownBy(stock::getProxies).isInstanceOf(IOException.class);
  }

  @Test
  void an_unreachable_target_is_a_reset_and_not_an_end_of_stream() throws IOException {
    var target = at(server.getLocalPort());
    server.close();

    assertThat(client.reaches(target, TIMEOUT)).isFalse();
    assertTunnelIsReset(client.forward(0, target).port());
  }

  @Test
  void a_mapper_without_a_gateway_is_a_reset_and_not_an_end_of_stream() throws IOException {
    gateway.close();

    assertThat(client.reaches(at(server.getLocalPort()), TIMEOUT)).isFalse();
    assertTunnelIsReset(client.forward(0, at(server.getLocalPort())).port());
  }

  @ParameterizedTest
  @EnumSource
  void a_reset_arrives_as_a_reset(Transport transport) throws IOException {
    try (var near = tunnel(transport)) {
      try (var far = server.accept()) {
        far.setSoLinger(true, 0);
      }

      assertThatThrownBy(() -> near.getInputStream().read()).isInstanceOf(SocketException.class);
    }
  }

  @ParameterizedTest
  @EnumSource
  void a_reset_by_the_client_reaches_the_server(Transport transport) throws IOException {
    try (var near = tunnel(transport);
        var far = server.accept()) {
      near.setSoLinger(true, 0);
      Sockets.closeQuietly(near);

      assertThatThrownBy(() -> far.getInputStream().read()).isInstanceOf(SocketException.class);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_gateway_that_never_responds_is_given_up(boolean isEncrypted) {
    var address = new InetSocketAddress(LOOPBACK, server.getLocalPort());
    try (var waiting = new GatewayClient(address, secret, KEY.filter(_ -> isEncrypted))) {
      assertThat(waiting.reaches(at(1), Duration.ofMillis(50))).isFalse();
    }
  }

  @ParameterizedTest
  @EnumSource
  void a_response_follows_a_half_close(Transport transport) throws IOException {
    try (var near = tunnel(transport)) {
      near.getOutputStream().write("request".getBytes(UTF_8));
      near.shutdownOutput();
      try (var far = server.accept()) {
        assertThat(far.getInputStream().readAllBytes()).asString(UTF_8).isEqualTo("request");
        far.getOutputStream().write("response".getBytes(UTF_8));
      }

      assertThat(near.getInputStream().readAllBytes()).asString(UTF_8).isEqualTo("response");
    }
  }

  @ParameterizedTest
  @EnumSource
  void more_data_than_the_buffers_hold_arrives_intact(Transport transport) throws IOException {
    var data = new byte[16 << 20];
    new Random(35).nextBytes(data);
    try (var near = tunnel(transport);
        var far = server.accept()) {
      near.shutdownOutput();
      var sent = CompletableFuture.runAsync(() -> sendAndClose(far, data));

      assertThat(near.getInputStream().readAllBytes()).isEqualTo(data);
      sent.join();
    }
  }

  private static void sendAndClose(Socket socket, byte[] data) {
    try (socket) {
      socket.getOutputStream().write(data);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  @Test
  void a_local_port_refuses_until_it_listens_again() throws IOException {
    var local = client.forward(0, at(proxies.port()));
    var stock = new ToxiproxyClient(LocalPort.HOST, local.port());

    local.refuse();
    assertThatThrownBy(() -> connect(local.port()).close()).isInstanceOf(ConnectException.class);

    local.listen();
    assertThat(stock.getProxies()).hasSize(1);
  }

  @Test
  void closing_the_client_ends_its_connections_and_ports() throws IOException {
    try (var near = tunnel();
        var far = server.accept()) {
      far.setSoTimeout((int) TIMEOUT.toMillis());
      client.close();

      assertThatThrownBy(() -> far.getInputStream().read()).isInstanceOf(SocketException.class);
      assertThatThrownBy(() -> connect(near.getPort()).close())
          .isInstanceOf(ConnectException.class);
    }
  }
}
