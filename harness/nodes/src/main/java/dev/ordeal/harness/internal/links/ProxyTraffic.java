package dev.ordeal.harness.internal.links;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.Traffic;
import dev.ordeal.harness.internal.supervision.RequestTimes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The traffic over the links' proxies, as reported by Ordeal's Toxiproxy server. Data from one node
 * to another flows upstream on connections that the sender opened, and downstream on connections
 * that the receiver opened.
 */
final class ProxyTraffic implements Traffic {
  private static final String WHAT = "querying the traffic on the links";

  /** The fastest of these queries of the server's clock gives the best estimate. */
  private static final int CLOCK_QUERIES = 3;

  private final ControlApi control;
  private final OrdealApi api;
  private final Function<String, @Nullable Link> links;
  private final Supplier<Set<Link>> direct;

  /**
   * Creates a view of the traffic over the given links.
   *
   * @param links finds a link by the name of its proxy, which may be added later
   * @param direct finds the pairs of nodes whose connections bypass the proxies
   */
  ProxyTraffic(
      ControlApi control,
      OrdealApi api,
      Function<String, @Nullable Link> links,
      Supplier<Set<Link>> direct) {
    this.control = control;
    this.api = api;
    this.links = links;
    this.direct = direct;
  }

  @Override
  public Ear since(Duration ago) {
    var from = time(query(), "now").minus(ago);
    return () -> usedSince(from);
  }

  @Override
  public Set<Link> ever() {
    return usedSince(Instant.MIN);
  }

  @Override
  public boolean isAvoidable() {
    return true;
  }

  @Override
  public Set<Link> pastTheNetwork() {
    return direct.get();
  }

  @Override
  public Map<Link, List<Duration>> unanswered() {
    var response = query();
    var ages = new HashMap<Link, List<Duration>>();
    for (JsonElement one : response.getAsJsonArray("proxies")) {
      var use = one.getAsJsonObject();
      var link = links.apply(use.get("proxy").getAsString());
      if (link != null && use.has("unanswered")) {
        for (JsonElement since : use.getAsJsonArray("unanswered")) {
          ages.computeIfAbsent(link, any -> new ArrayList<>())
              .add(Duration.between(Instant.parse(since.getAsString()), time(response, "now")));
        }
      }
    }
    return ages;
  }

  @Override
  public Set<Link> undetectablySilent() {
    var silent = new LinkedHashSet<Link>();
    for (JsonElement one : query().getAsJsonArray("proxies")) {
      var use = one.getAsJsonObject();
      var link = links.apply(use.get("proxy").getAsString());
      if (link != null && use.has("undetectable") && use.get("undetectable").getAsLong() > 0) {
        silent.add(link);
      }
    }
    return silent;
  }

  @Override
  public Map<Link, Long> requests() {
    var counts = new LinkedHashMap<Link, Long>();
    for (JsonElement one : query().getAsJsonArray("proxies")) {
      var use = one.getAsJsonObject();
      var link = links.apply(use.get("proxy").getAsString());
      if (link != null) {
        counts.merge(link, use.get("requests").getAsLong(), Long::sum);
      }
    }
    return counts;
  }

  private JsonObject query() {
    return control.one(WHAT, () -> api.get("/ordeal/traffic")).getAsJsonObject();
  }

  private Set<Link> usedSince(Instant from) {
    var used = new LinkedHashSet<Link>();
    for (JsonElement one : query().getAsJsonArray("proxies")) {
      var use = one.getAsJsonObject();
      var link = links.apply(use.get("proxy").getAsString());
      if (link != null) {
        addIf(used, link, time(use, "upstream").isAfter(from));
        addIf(used, new Link(link.to(), link.from()), time(use, "downstream").isAfter(from));
      }
    }
    return used;
  }

  private static void addIf(Set<Link> used, Link link, boolean isUsed) {
    if (isUsed) {
      used.add(link);
    }
  }

  private static Instant time(JsonObject use, String key) {
    return use.has(key) && !use.get(key).isJsonNull()
        ? Instant.parse(use.get(key).getAsString())
        : Instant.MIN;
  }

  Map<Link, Instant> lastData(boolean isOfOpener) {
    String stream = isOfOpener ? "upstream" : "downstream";
    var times = new HashMap<Link, Instant>();
    for (JsonElement one : query().getAsJsonArray("proxies")) {
      var link = links.apply(one.getAsJsonObject().get("proxy").getAsString());
      var time = time(one.getAsJsonObject(), stream);
      if (link != null && time.isAfter(times.getOrDefault(link, Instant.MIN))) {
        times.put(link, time);
      }
    }
    return times;
  }

  Map<Link, Map<Integer, Long>> sentByPort() {
    var sent = new HashMap<Link, Map<Integer, Long>>();
    for (JsonElement one : control.one(WHAT, () -> api.get("/ordeal/recent")).getAsJsonArray()) {
      var connection = one.getAsJsonObject();
      var link = links.apply(connection.get("proxy").getAsString());
      long bytes = connection.getAsJsonObject("upstream").get("received").getAsLong();
      String client = connection.get("client").getAsString();
      if (link != null && bytes > 0 && !client.isEmpty()) {
        int port = Integer.parseInt(client.substring(client.lastIndexOf(':') + 1));
        sent.computeIfAbsent(link, any -> new HashMap<>()).put(port, bytes);
      }
    }
    return sent;
  }

  /** Returns when the clients used each of their proxies since the previous call. */
  List<RequestTimes> takeClientRequests() {
    var names = new JsonArray();
    for (JsonElement one : query().getAsJsonArray("proxies")) {
      String name = one.getAsJsonObject().get("proxy").getAsString();
      var link = links.apply(name);
      if (link != null && link.from().equals(Network.CLIENTS)) {
        names.add(name);
      }
    }
    if (names.isEmpty()) {
      return List.of();
    }
    Offset offset =
        Stream.generate(this::offset)
            .limit(CLOCK_QUERIES)
            .min(Comparator.comparingLong(Offset::error))
            .orElseThrow();
    var all = new ArrayList<RequestTimes>();
    for (JsonElement one : arrivals(names).getAsJsonArray("proxies")) {
      var proxy = one.getAsJsonObject();
      var times = new ArrayList<Long>();
      proxy.getAsJsonArray("times").forEach(time -> times.add(time.getAsLong() + offset.nanos));
      long until = proxy.get("full").getAsBoolean() ? times.get(times.size() - 1) : Long.MAX_VALUE;
      all.add(new RequestTimes(times, until, offset.error));
    }
    return all;
  }

  /** What to add to a time of the server, and by how much that may be too large. */
  private record Offset(long nanos, long error) {}

  /** A server in this JVM has the same clock, and so has one in a container on this kernel. */
  private Offset offset() {
    long before = System.nanoTime();
    long server = arrivals(new JsonArray()).get("now").getAsLong();
    long after = System.nanoTime();
    return before <= server && server <= after
        ? new Offset(0, 0)
        : new Offset(after - server, after - before);
  }

  private JsonObject arrivals(JsonArray proxies) {
    var body = new JsonObject();
    body.add("proxies", proxies);
    return control.one(WHAT, () -> api.post("/ordeal/arrivals", body)).getAsJsonObject();
  }

  /** Tells the server that connections from exactly these source ports are probes. */
  void probesComeFrom(Collection<Integer> ports) {
    var array = new JsonArray();
    ports.forEach(array::add);
    control.one("announcing probes", () -> api.post("/ordeal/probes", array));
  }
}
