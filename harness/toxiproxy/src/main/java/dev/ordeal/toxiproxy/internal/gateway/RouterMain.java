package dev.ordeal.toxiproxy.internal.gateway;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * Listens on the ports of some services in a container network, and passes each connection on to an
 * address that depends on its port and on the container that it comes from. Several routes with the
 * same port and sender take turns.
 */
public final class RouterMain {
  /** The line that is printed when all ports are open. */
  public static final String READY = "routing";

  /** The line of input that closes all ports and connections. */
  public static final String CLOSE = "close";

  private final Sockets sockets = new Sockets();
  private final List<Router> routers = new ArrayList<>();

  private final Map<InetAddress, String> lastSeen = new ConcurrentHashMap<>();
  private final List<Route> routes = new CopyOnWriteArrayList<>();

  private record Route(int port, String sender, String host, int hostPort, AtomicLong uses) {
    static Route parse(String argument) {
      var words = argument.split(",", -1);
      return new Route(
          Integer.parseInt(words[0]),
          words[1],
          words[2],
          Integer.parseInt(words[3]),
          new AtomicLong());
    }
  }

  private RouterMain() {}

  private void add(String... arguments) throws IOException {
    var added = Stream.of(arguments).map(Route::parse).toList();
    routes.addAll(added);
    for (int port : added.stream().map(Route::port).distinct().toList()) {
      routers.add(new Router(new InetSocketAddress(port), this::next));
    }
  }

  /** Returns the argument for a route from a sender's host name and a port to an address. */
  public static String route(int port, String sender, String host, int hostPort) {
    return port + "," + sender + "," + host + "," + hostPort;
  }

  /**
   * Runs until the container is removed. Each argument is a {@link #route}. Each line of the input
   * has the routes of further ports, separated by spaces, or is {@link #CLOSE}. It is confirmed
   * with {@link #READY}.
   */
  public static void main(String[] args) throws IOException, InterruptedException {
    GatewayMain.disableDnsCache();
    var router = new RouterMain();
    router.add(args);
    System.out.println(READY);
    var input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line; (line = input.readLine()) != null; ) {
      if (line.equals(CLOSE)) {
        router.routers.forEach(Router::close);
      } else {
        router.add(line.split(" ", -1));
      }
      System.out.println(READY);
    }
    new CountDownLatch(1).await();
  }

  private Optional<Router.Hop> next(Socket client) {
    var sender = sender(client.getInetAddress());
    var route =
        routes.stream()
            .filter(one -> one.port() == client.getLocalPort() && one.sender().equals(sender))
            .min(Comparator.comparingLong(one -> one.uses().get()));
    route.ifPresent(chosen -> chosen.uses().incrementAndGet());
    return route.map(chosen -> new Router.Hop(chosen.host(), chosen.hostPort(), false));
  }

  /**
   * Returns the host name that has an address now, or an empty string. The names are looked up in
   * parallel, because the lookup of a stopped container takes a second to fail.
   */
  private String sender(InetAddress address) {
    var known = lastSeen.get(address);
    if (known != null && has(known, address)) {
      return known;
    }
    var names = routes.stream().map(Route::sender).distinct().toList();
    var found = new CompletableFuture<String>();
    var pending = new AtomicInteger(names.size());
    for (String name : names) {
      sockets.run(() -> {
        if (has(name, address)) {
          lastSeen.put(address, name);
          found.complete(name);
        } else if (pending.decrementAndGet() == 0) {
          found.complete("");
        }
      });
    }
    return found.join();
  }

  private static boolean has(String name, InetAddress address) {
    try {
      return List.of(InetAddress.getAllByName(name)).contains(address);
    } catch (UnknownHostException stopped) {
      return false;
    }
  }
}
