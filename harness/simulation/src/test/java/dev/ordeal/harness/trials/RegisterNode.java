package dev.ordeal.harness.trials;

import dev.ordeal.harness.cluster.simulated.SimulatedHost;
import dev.ordeal.harness.cluster.simulated.SimulatedNode;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A simulated node that serves a register with {@code read} and {@code write {value}}. In the
 * correct variant, n1 holds the register and the other nodes forward requests to it. In the buggy
 * variant, each node has its own unreplicated copy.
 */
public final class RegisterNode implements SimulatedNode {
  private static final String HOME = "n1";

  private final boolean correct;
  private final Map<String, @Nullable Object> register = new LinkedHashMap<>();
  private @Nullable SimulatedHost host;

  private RegisterNode(boolean correct) {
    this.correct = correct;
  }

  /** Returns a factory of correct nodes, which share one register. */
  public static Factory correct() {
    return name -> new RegisterNode(true);
  }

  /** Returns a factory of buggy nodes, which each keep their own register. */
  public static Factory broken() {
    return name -> new RegisterNode(false);
  }

  @Override
  public void start(SimulatedHost newHost) {
    host = newHost;
    newHost.disk().read("register").ifPresent(register::putAll);
  }

  @Override
  public boolean leads() {
    return host().name().equals(HOME);
  }

  @Override
  public void receive(String src, Map<String, @Nullable Object> body) {
    switch (String.valueOf(body.get("type"))) {
      case "forwarded" -> serve(map(body.get("request")), response -> pass(src, body, response));
      case "answered" -> host().send(String.valueOf(body.get("client")), map(body.get("answer")));
      default -> {
        if (leads() || !correct) {
          serve(body, response -> host().send(src, response));
        } else {
          host().send(HOME, Map.of("type", "forwarded", "client", src, "request", body));
        }
      }
    }
  }

  private void pass(String via, Map<String, ?> forwarded, Map<String, @Nullable Object> response) {
    var client = String.valueOf(forwarded.get("client"));
    host().send(via, Map.of("type", "answered", "client", client, "answer", response));
  }

  private void serve(
      Map<String, @Nullable Object> request, Consumer<Map<String, @Nullable Object>> reply) {
    var response = new LinkedHashMap<String, @Nullable Object>();
    response.put("type", request.get("type") + "_ok");
    response.put("in_reply_to", request.get("msg_id"));
    if ("read".equals(request.get("type"))) {
      response.putAll(register);
      reply.accept(response);
      return;
    }
    var written = Map.<String, @Nullable Object>of("value", request.get("value"));
    host().disk().write("register", written);
    host()
        .disk()
        .sync(() -> {
          register.putAll(written);
          reply.accept(response);
        });
  }

  @SuppressWarnings("unchecked")
  private static Map<String, @Nullable Object> map(@Nullable Object value) {
    return (Map<String, @Nullable Object>) value;
  }

  private SimulatedHost host() {
    return java.util.Objects.requireNonNull(host, "not started");
  }
}
