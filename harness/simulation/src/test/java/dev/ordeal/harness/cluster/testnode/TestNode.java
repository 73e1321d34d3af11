package dev.ordeal.harness.cluster.testnode;

import dev.ordeal.harness.client.ErrorCodes;
import dev.ordeal.harness.cluster.simulated.SimulatedHost;
import dev.ordeal.harness.cluster.simulated.SimulatedNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The node program that the conformance tests run. Its requests include {@code ping}, {@code put}
 * (synced before the response), {@code write} (not synced), {@code get}, {@code tell} (forwards a
 * text to a peer) and {@code heard} (returns the texts received since the node started).
 */
public final class TestNode implements SimulatedNode {
  private final List<String> received = new ArrayList<>();
  private @Nullable SimulatedHost host;

  @Override
  public void start(SimulatedHost host) {
    this.host = host;
    host.log("serving");
  }

  @Override
  public void receive(String src, Map<String, @Nullable Object> body) {
    switch (String.valueOf(body.get("type"))) {
      case "ping" -> respond(src, body, Map.of("type", "ping_ok"));
      case "put" -> put(src, body);
      case "write" -> write(src, body);
      case "get" -> get(src, body);
      case "tell" -> sendMessage(src, body);
      case "told" -> received.add(String.valueOf(body.get("text")));
      case "heard" ->
          respond(src, body, Map.of("type", "heard_ok", "texts", List.copyOf(received)));
      case "wall" ->
          respond(
              src, body, Map.of("type", "wall_ok", "millis", host().wallClock().toEpochMilli()));
      case "probe" ->
          respond(
              src, body, Map.of("type", "probe_ok", "clock", host().wallClock().toEpochMilli()));
      case "crash" -> throw new IllegalStateException("told to crash");
      default -> error(src, body, ErrorCodes.NOT_SUPPORTED, "no such request");
    }
  }

  private void write(String src, Map<String, @Nullable Object> body) {
    record(body);
    respond(src, body, Map.of("type", "write_ok"));
  }

  private void record(Map<String, @Nullable Object> body) {
    var record = new LinkedHashMap<String, @Nullable Object>();
    record.put("value", body.get("value"));
    host().disk().write(String.valueOf(body.get("key")), record);
  }

  private void put(String src, Map<String, @Nullable Object> body) {
    record(body);
    host().disk().sync(() -> respond(src, body, Map.of("type", "put_ok")));
  }

  private void get(String src, Map<String, @Nullable Object> body) {
    var record = host().disk().read(String.valueOf(body.get("key")));
    if (record.isEmpty()) {
      error(src, body, ErrorCodes.KEY_DOES_NOT_EXIST, "no such key");
      return;
    }
    var found = new LinkedHashMap<String, @Nullable Object>();
    found.put("type", "get_ok");
    found.put("value", record.get().get("value"));
    respond(src, body, found);
  }

  private void sendMessage(String src, Map<String, @Nullable Object> body) {
    var message = Map.<String, @Nullable Object>of("type", "told", "text", body.get("text"));
    host().send(String.valueOf(body.get("to")), message);
    respond(src, body, Map.of("type", "tell_ok"));
  }

  private void error(String src, Map<String, @Nullable Object> body, int code, String text) {
    respond(src, body, Map.of("type", "error", "code", (long) code, "text", text));
  }

  private void respond(String src, Map<String, @Nullable Object> request, Map<String, ?> response) {
    var body = new LinkedHashMap<String, @Nullable Object>(response);
    body.put("in_reply_to", request.get("msg_id"));
    host().send(src, body);
  }

  private SimulatedHost host() {
    if (host == null) {
      throw new IllegalStateException("not started");
    }
    return host;
  }
}
