package dev.ordeal.toxiproxy.internal.shared;

import dev.ordeal.toxiproxy.ToxiproxyServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.Security;
import java.util.concurrent.CountDownLatch;
import org.apiguardian.api.API;

/** The program of a proxy container: a {@link Gateway}, and a proxy server behind it. */
public final class GatewayMain {
  /** The gateway's port in the container. */
  public static final int PORT = 8473;

  /** The proxy server's API, which listens on the container's loopback interface only. */
  public static final Target API = new Target("127.0.0.1", 8474, false);

  private GatewayMain() {}

  /**
   * Runs until it is killed.
   *
   * @param args the digest of the secret, and the proxy server's seed; without a seed, only the
   *     gateway is started, and another program must serve {@link #API}
   */
  public static void main(String[] args) throws IOException, InterruptedException {
    disableDnsCache();
    if (args.length > 1) {
      ToxiproxyServer.builder()
          .host(API.host())
          .port(API.port())
          .seed(Long.parseLong(args[1]))
          .probeSource(InetAddress.getByName(Gateway.PROBE_SOURCE))
          .start();
    }
    Gateway.start(new InetSocketAddress(PORT), args[0]);
    new CountDownLatch(1).await();
  }

  /** In a container network, a name can move to another address at any time. */
  static void disableDnsCache() {
    Security.setProperty("networkaddress.cache.ttl", "0");
    Security.setProperty("networkaddress.cache.negative.ttl", "0");
  }
}
