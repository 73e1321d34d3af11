package dev.ordeal.harness.internal.links;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dev.ordeal.checkers.Role;
import dev.ordeal.checkers.internal.events.SilencedCall;
import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.internal.capabilities.LeftoverConnections;
import dev.ordeal.harness.cluster.internal.capabilities.LinkRequests;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * The requests on the links, and the leftovers of faults, as Ordeal's proxy servers report them.
 */
public final class ProxyRequests implements LinkRequests, LeftoverConnections {
  /** One proxy server. */
  record Server(ControlApi control, OrdealApi api, LinkProxies proxies) {}

  private record Report(Server server, Link link, JsonObject fields) {
    String proxy() {
      return fields.get("proxy").getAsString();
    }

    int number(String key) {
      return fields.get(key).getAsInt();
    }

    Stream<JsonObject> objects(String key) {
      return StreamSupport.stream(fields.getAsJsonArray(key).spliterator(), false)
          .map(JsonElement::getAsJsonObject);
    }

    String id(JsonObject call) {
      return proxy() + "#" + call.get("id");
    }

    void end(String how, Stream<JsonObject> calls) {
      var ids = new JsonArray();
      calls.forEach(call -> ids.add(call.get("id").getAsString()));
      var body = new JsonObject();
      body.addProperty("proxy", proxy());
      body.addProperty("action", how);
      body.add("ids", ids);
      server.control.one(
          "ending silent connections", () -> server.api.post("/ordeal/leftovers", body));
    }
  }

  private final List<Server> servers;

  ProxyRequests(List<Server> servers) {
    this.servers = servers;
  }

  private List<Report> reports() {
    var reports = new ArrayList<Report>();
    for (Server server : servers) {
      for (JsonElement one :
          server
              .control
              .one("querying the requests", () -> server.api.get("/ordeal/requests"))
              .getAsJsonArray()) {
        Link link = server.proxies.linkOf(one.getAsJsonObject().get("proxy").getAsString());
        if (link != null) {
          reports.add(new Report(server, link, one.getAsJsonObject()));
        }
      }
    }
    return reports;
  }

  @Override
  public void beginLoad() {
    for (Server server : servers) {
      server.control.one(
          "beginning the load", () -> server.api.post("/ordeal/load", new JsonObject()));
    }
  }

  @Override
  public List<Request> seen() {
    var all = new LinkedHashMap<List<Object>, Request>();
    reports().stream()
        .flatMap(report -> report.objects("requests").map(row -> Map.entry(report.link, row)))
        .sorted(Comparator.comparingLong(row -> row.getValue().get("first").getAsLong()))
        .map(row -> request(row.getKey(), row.getValue()))
        .forEach(one -> all.merge(List.of(one.link(), one.name()), one, ProxyRequests::sum));
    return List.copyOf(all.values());
  }

  private static Request request(Link link, JsonObject row) {
    return new Request(
        link,
        row.get("name").getAsString(),
        Role.valueOf(constant(row, "role")),
        row.get("response").getAsBoolean(),
        row.get("count").getAsLong(),
        texts(row, "tables"),
        row.get("unreadable").getAsString(),
        row.get("follows_write").getAsBoolean());
  }

  private static List<String> texts(JsonObject object, String key) {
    return StreamSupport.stream(object.getAsJsonArray(key).spliterator(), false)
        .map(JsonElement::getAsString)
        .toList();
  }

  @Override
  public List<Held> held() {
    return reports().stream()
        .flatMap(report ->
            report
                .objects("held")
                .map(one ->
                    new Held(
                        report.link,
                        one.get("request").getAsString(),
                        one.get("response").getAsBoolean())))
        .toList();
  }

  private static String constant(JsonObject object, String key) {
    return object.get(key).getAsString().toUpperCase(Locale.ROOT);
  }

  private static Request sum(Request one, Request other) {
    return new Request(
        one.link(),
        one.name(),
        Collections.max(List.of(one.role(), other.role())),
        one.hasResponse() || other.hasResponse(),
        one.count() + other.count(),
        union(one.tables(), other.tables()),
        one.unreadable().isEmpty() ? other.unreadable() : one.unreadable(),
        one.alwaysFollowsWrite() && other.alwaysFollowsWrite());
  }

  private static List<String> union(List<String> some, List<String> others) {
    return Stream.concat(some.stream(), others.stream()).distinct().toList();
  }

  @Override
  public int mostConnections(Predicate<Link> links) {
    var byLink = new HashMap<Link, Integer>();
    reports().stream()
        .filter(one -> links.test(one.link))
        .forEach(one -> byLink.merge(one.link, one.number("most_connections"), Integer::sum));
    return byLink.values().stream().reduce(0, Math::max);
  }

  /** The timeouts of the test's own clients are not under test. */
  private static boolean isOfNode(Report report) {
    return !report.link.from().equals(Network.CLIENTS);
  }

  @Override
  public State state() {
    var reports = reports();
    return new State(
        reports.stream().mapToInt(one -> one.number("leftovers")).sum(),
        reports.stream()
            .filter(ProxyRequests::isOfNode)
            .flatMap(one -> one.objects("unanswered").map(call -> pending(one, call)))
            .toList());
  }

  private static Pending pending(Report report, JsonObject call) {
    return new Pending(
        report.id(call),
        new SilencedCall(
            report.link.from(),
            report.link.to(),
            call.get("protocol").getAsString(),
            call.get("request").getAsString(),
            SilencedCall.Wait.valueOf(constant(call, "wait")),
            Duration.ofMillis(call.get("millis").getAsLong()),
            call.get("undetectable").getAsBoolean()));
  }

  private Stream<Report> withLeftovers() {
    return reports().stream().filter(one -> one.number("leftovers") > 0);
  }

  @Override
  public void hangUp(Collection<Pending> calls) {
    end("hang_up", calls);
  }

  @Override
  public void reset(Collection<Pending> calls) {
    end("reset", calls);
  }

  private void end(String how, Collection<Pending> calls) {
    var ids = calls.stream().map(Pending::id).toList();
    withLeftovers()
        .forEach(one ->
            one.end(how, one.objects("unanswered").filter(call -> ids.contains(one.id(call)))));
  }

  @Override
  public void resetIdle() {
    withLeftovers()
        .forEach(
            one -> one.end("reset_others", one.objects("unanswered").filter(any -> isOfNode(one))));
  }
}
