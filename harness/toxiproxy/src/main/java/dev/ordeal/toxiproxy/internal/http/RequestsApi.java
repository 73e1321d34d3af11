package dev.ordeal.toxiproxy.internal.http;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import dev.ordeal.toxiproxy.internal.proxy.Proxies;
import dev.ordeal.toxiproxy.model.Fields;
import dev.ordeal.toxiproxy.model.Refusal;
import dev.ordeal.toxiproxy.proxy.internal.requests.CallTable;
import dev.ordeal.toxiproxy.proxy.internal.requests.LinkReport;
import java.util.List;
import java.util.Locale;

/** Reports the named requests of the proxies, and ends the connections that faults have left. */
record RequestsApi(Calls calls, Proxies proxies) {
  void addTo(Api api) {
    api.on("GET", "/ordeal/requests", (request, names) -> reports());
    api.on("POST", "/ordeal/load", (request, names) -> beginLoad());
    api.on("POST", "/ordeal/leftovers", (request, names) -> end(request));
  }

  private Response beginLoad() {
    calls.run(proxies::beginLoad);
    return Response.empty(204);
  }

  private Response reports() {
    var all = new JsonArray();
    for (LinkReport report : calls.call(proxies::reports)) {
      var requests = new JsonArray();
      report.requests().forEach((name, row) -> requests.add(encode(name, row)));
      var unanswered = new JsonArray();
      report.unanswered().forEach(call -> unanswered.add(encode(call)));
      var object = new JsonObject();
      object.addProperty("proxy", report.proxy());
      object.add("requests", requests);
      object.addProperty("most_connections", report.mostConnections());
      object.addProperty("leftovers", report.leftovers());
      object.add("unanswered", unanswered);
      var held = new JsonArray();
      report.held().forEach(one -> held.add(encode(one)));
      object.add("held", held);
      all.add(object);
    }
    return Response.json(200, all);
  }

  private static JsonObject encode(String name, CallTable.Row row) {
    var object = new JsonObject();
    object.addProperty("name", name);
    object.addProperty("role", row.role().name().toLowerCase(Locale.ROOT));
    object.addProperty("response", row.hasResponse());
    object.addProperty("count", row.count());
    object.add("tables", encode(row.tables()));
    object.addProperty("unreadable", row.unreadable());
    object.addProperty("follows_write", row.alwaysFollowsWrite());
    object.addProperty("first", row.first());
    return object;
  }

  private static JsonArray encode(List<String> texts) {
    var array = new JsonArray();
    texts.forEach(array::add);
    return array;
  }

  private static JsonObject encode(LinkReport.Held held) {
    var object = new JsonObject();
    object.addProperty("request", held.request());
    object.addProperty("response", held.isResponse());
    return object;
  }

  private static JsonObject encode(LinkReport.Unanswered call) {
    var object = new JsonObject();
    object.addProperty("id", Long.toString(call.id()));
    object.addProperty("protocol", call.protocol());
    object.addProperty("request", call.request());
    object.addProperty("wait", call.waiting().name().toLowerCase(Locale.ROOT));
    object.addProperty("millis", call.millis());
    object.addProperty("undetectable", call.isUndetectable());
    return object;
  }

  private Response end(Request request) {
    Fields fields = Fields.of("the body", Json.firstValue(request.body()));
    fields.allowOnly("the body", List.of("proxy", "action", "ids"));
    String action = fields.text("action").orElse("");
    if (!List.of("hang_up", "reset", "reset_others").contains(action)) {
      throw Refusal.badRequest(
          "action must be hang_up, reset or reset_others, but was '" + action + "'");
    }
    String proxy = fields.text("proxy").orElse("");
    List<String> ids = fields.texts("ids");
    calls.run(() ->
        proxies.endLeftovers(
            proxy,
            id -> ids.contains(Long.toString(id)) != action.equals("reset_others"),
            !action.equals("hang_up")));
    return Response.empty(204);
  }
}
