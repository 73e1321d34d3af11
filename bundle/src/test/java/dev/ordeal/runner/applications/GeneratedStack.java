package dev.ordeal.runner.applications;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.ForwardingCluster;
import dev.ordeal.harness.cluster.Roles;
import dev.ordeal.harness.cluster.Services;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.harness.cluster.internal.capabilities.Isolation;
import dev.ordeal.harness.cluster.simulated.SimulatedBackend;
import dev.ordeal.harness.cluster.simulated.SimulatedHost;
import dev.ordeal.harness.cluster.simulated.SimulatedNode;
import dev.ordeal.harness.internal.json.PlainJson;
import dev.ordeal.runner.applications.Blueprint.Listing;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * A stack in virtual time, whose one application is an {@link OrderApp}. A real HTTP server returns
 * the list of the stack that was opened last.
 */
final class GeneratedStack implements Backend, AutoCloseable {
  private final Blueprint plan;
  private final SplittableRandom random;
  private final HttpServer server;
  private final List<OrderApp> opened = new CopyOnWriteArrayList<>();
  private final List<Object> charges = new CopyOnWriteArrayList<>();

  GeneratedStack(Blueprint plan) throws IOException {
    this.plan = plan;
    random = new SplittableRandom(plan.seed());
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::list);
    server.start();
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort() + "/orders";
  }

  OrderApp app() {
    return opened.get(opened.size() - 1);
  }

  List<OrderApp> opened() {
    return opened;
  }

  /** Returns the ids that the stub has received on all stacks. */
  List<Object> charges() {
    return charges;
  }

  private void list(HttpExchange exchange) throws IOException {
    try (exchange) {
      var all = new ArrayList<>(app().rows());
      if (plan.listing() == Listing.NEWEST_FIRST) {
        Collections.reverse(all);
      }
      String query = exchange.getRequestURI().getQuery();
      long page = query == null ? 1 : Long.parseLong(query.substring("page=".length()));
      long size = plan.listing() == Listing.WHOLE ? Integer.MAX_VALUE : plan.limit();
      var items = all.stream().skip((page - 1) * size).limit(size).map(OrderApp.Row::json);
      byte[] body =
          PlainJson.write(Map.of("data", items.toList())).getBytes(StandardCharsets.UTF_8);
      // Otherwise the body waits for a delayed TCP acknowledgement.
      exchange.getResponseHeaders().add("Connection", "close");
      exchange.sendResponseHeaders(200, body.length);
      exchange.getResponseBody().write(body);
    }
  }

  @Override
  public String name() {
    return "services";
  }

  @Override
  public String describe() {
    return plan.toString();
  }

  @Override
  public Cluster open(Site site) {
    var app = new OrderApp(plan, random.split(), charges::add);
    opened.add(app);
    var members = new ArrayList<Services.Member>();
    members.add(new Services.Member("app", "simulated", List.of("n1"), List.of(), false, false));
    if (plan.hasStub()) {
      members.add(new Services.Member("pay", "running", List.of("n2"), List.of(), true, true));
    }
    var own =
        Map.of(
            Services.class, new Services(members),
            Roles.class, new Roles(Map.of(), Set.of("n1")),
            Isolation.class,
                new Isolation(
                    Optional.of("pay is a running service").filter(any -> plan.hasStub())));
    return new ForwardingCluster(
        SimulatedBackend.of(members.size(), name -> new AppNode(app)).open(site)) {
      @Override
      public <C> Optional<C> capability(Class<C> kind) {
        return own.containsKey(kind)
            ? Optional.of(kind.cast(own.get(kind)))
            : super.capability(kind);
      }
    };
  }

  /** Responds to every request, so that clients and probes notice when the node is down. */
  private static final class AppNode implements SimulatedNode {
    private final OrderApp app;
    private @Nullable SimulatedHost host;

    AppNode(OrderApp app) {
      this.app = app;
    }

    @Override
    public void start(SimulatedHost newHost) {
      host = newHost;
      if (host.name().equals("n1")) {
        app.start(host);
      }
    }

    @Override
    public void receive(String src, Map<String, @Nullable Object> body) {
      host.send(src, Map.of("type", body.get("type") + "_ok", "in_reply_to", body.get("msg_id")));
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
