package dev.ordeal.toxiproxy.internal.gateway;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;

/** Listens on some loopback ports, and passes the connections to each on to a fixed address. */
public final class ForwarderMain {
  /** The line that is printed when all ports are open. */
  public static final String READY = "forwarding";

  private ForwarderMain() {}

  /** Returns the argument for a route from a loopback port to an address. */
  public static String route(int port, String host, int hostPort) {
    return port + "," + host + "," + hostPort;
  }

  /** Runs until the container is removed. Each argument is a {@link #route}. */
  public static void main(String[] args) throws IOException, InterruptedException {
    for (String route : args) {
      String[] words = route.split(",", -1);
      var hop = Optional.of(new Router.Hop(words[1], Integer.parseInt(words[2]), false));
      var _ = new Router(new InetSocketAddress("127.0.0.1", Integer.parseInt(words[0])), _ -> hop);
    }
    System.out.println(READY);
    new CountDownLatch(1).await();
  }
}
