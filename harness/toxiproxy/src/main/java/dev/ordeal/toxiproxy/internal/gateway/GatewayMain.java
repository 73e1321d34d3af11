package dev.ordeal.toxiproxy.internal.gateway;

import dev.ordeal.toxiproxy.ToxiproxyServer;
import dev.ordeal.toxiproxy.internal.certificates.TlsIdentity;
import dev.ordeal.toxiproxy.internal.http.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;

/**
 * The program that runs a {@link Gateway}: in a proxy container, with a proxy server behind it, or
 * alone in a network namespace, where it needs only the JDK.
 */
public final class GatewayMain {
  /** The gateway's port in the container. */
  public static final int PORT = 8473;

  /** The proxy server's API, which listens on the container's loopback interface only. */
  public static final Target API = new Target("127.0.0.1", 8474, false);

  /** Where the original Toxiproxy must listen, if it runs beside the gateway. */
  public static final Target ORIGINAL = new Target(API.host(), 8475, false);

  /** The file with a certificate and its key in PEM format. If it exists, the gateway encrypts. */
  public static final String IDENTITY = "/ordeal-gateway.pem";

  /** The first argument of a gateway on a Unix socket. */
  public static final String ON_SOCKET = "--socket";

  /** The line that a gateway prints when it listens on its Unix socket. */
  public static final String READY = "the gateway is ready";

  private GatewayMain() {}

  /**
   * Runs until it is killed, or on a Unix socket until standard input ends.
   *
   * @param args the digest of the secret, and the proxy server's seed; without a seed, {@link #API}
   *     leads to {@link #ORIGINAL}. Alternatively, {@link #ON_SOCKET}, the socket's path and the
   *     digest.
   */
  public static void main(String[] args) throws IOException, InterruptedException {
    if (args[0].equals(ON_SOCKET)) {
      Gateway.start(UnixDomainSocketAddress.of(args[1]), args[2], Optional.empty());
      System.out.println(READY);
      System.in.transferTo(OutputStream.nullOutputStream());
      return;
    }
    disableDnsCache();
    if (args.length > 1) {
      ToxiproxyServer.builder()
          .host(API.host())
          .port(API.port())
          .seed(Long.parseLong(args[1]))
          .probeSource(InetAddress.getByName(Gateway.PROBE_SOURCE))
          .secretDigest(args[0])
          .start();
    } else {
      HttpServer.guard(
          new InetSocketAddress(API.host(), API.port()),
          new InetSocketAddress(ORIGINAL.host(), ORIGINAL.port()),
          args[0]);
    }
    Gateway.start(new InetSocketAddress(PORT), args[0], identity());
    new CountDownLatch(1).await();
  }

  private static Optional<TlsIdentity> identity() throws IOException {
    var file = Path.of(IDENTITY);
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    var pem = Files.readString(file);
    return Optional.of(TlsIdentity.ofPem(pem, pem));
  }

  /** In a container network, a name can move to another address at any time. */
  static void disableDnsCache() {
    Security.setProperty("networkaddress.cache.ttl", "0");
    Security.setProperty("networkaddress.cache.negative.ttl", "0");
  }
}
