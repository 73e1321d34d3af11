package dev.ordeal.systems.commit;

import static dev.ordeal.systems.commit.TxnClient.append;
import static dev.ordeal.systems.commit.TxnClient.r;

import dev.ordeal.systems.Systems;
import dev.ordeal.systems.port.Bodies;
import dev.ordeal.systems.port.Message;
import dev.ordeal.systems.simulator.Simulator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A fixture for scripted two-phase commit scenarios. It starts a transaction that appends to two
 * keys on different shards, and lets a test drop, delay or replay messages. The client connects to
 * n1, which is the coordinator in every variant.
 */
final class Stage {
  private final Simulator simulator;
  private final Shards shards;

  /** Two keys on different nodes. Neither is on n1. */
  final Object left = 6L;

  final Object right = 7L;

  /**
   * A key on the same node as {@link #right}: their hashes are equal modulo four and modulo five.
   */
  final Object neighbour = 27L;

  Stage(String system) {
    simulator = new Simulator(17, 5, Systems.named(system, Map.of()));
    List<String> nodes = List.of("n1", "n2", "n3", "n4", "n5");
    shards = new Shards(system.equals("2pc-replicated") ? nodes : nodes.subList(1, 5));
    simulator.run(Duration.ofMillis(50));
  }

  Simulator simulator() {
    return simulator;
  }

  String leftNode() {
    return shards.of(left);
  }

  String rightNode() {
    return shards.of(right);
  }

  /** Starts the transaction with a new client, which is named after the element. */
  TxnClient begin(long element) {
    var client = new TxnClient(simulator, "writer-" + element, "n1");
    client.begin(List.of(append(left, element), append(right, element)));
    return client;
  }

  /** Returns a new client of a node, named after the current time. */
  TxnClient client(String node) {
    return new TxnClient(simulator, "client-" + simulator.now(), node);
  }

  /** A message from one node to another. */
  record Sent(String from, String to, Map<String, @Nullable Object> body) {}

  /**
   * Returns a list that records matching messages from now on, in sending order. They are still
   * delivered.
   */
  List<Sent> watch(Simulator.Filter like) {
    return watch(like, (from, to, body) -> true);
  }

  /**
   * Returns a list that records matching messages from now on. Only messages accepted by {@code
   * passes} are delivered.
   */
  List<Sent> watch(Simulator.Filter like, Simulator.Filter passes) {
    var noted = new ArrayList<Sent>();
    simulator.filter((from, to, body) -> {
      if (like.passes(from, to, body)) {
        noted.add(new Sent(from, to, body));
      }
      return passes.passes(from, to, body);
    });
    return noted;
  }

  /**
   * Withholds matching messages from now on, and collects them in the returned list in sending
   * order.
   */
  List<Sent> keepBack(Simulator.Filter like) {
    return watch(like, (from, to, body) -> !like.passes(from, to, body));
  }

  /** Returns the messages of the given type. */
  static List<Sent> ofType(List<Sent> sent, String type) {
    return sent.stream().filter(message -> Simulator.is(message.body, type)).toList();
  }

  /** Delays all further messages of the given type to a node. */
  void delay(String type, String node, Duration by) {
    simulator.filter((from, to, body) -> {
      boolean late = Simulator.is(body, type) && to.equals(node);
      if (late) {
        simulator.after(by, () -> simulator.request(from, to, body));
      }
      return !late;
    });
  }

  /** Delivers a withheld message, or a duplicate of a delivered one. */
  void deliver(Sent message) {
    simulator.request(message.from, message.to, message.body);
  }

  /** Delivers a message immediately, before any other event. */
  void deliverAtOnce(Sent message) {
    simulator.program(message.to).receive(new Message(message.from, message.body));
  }

  /** Crashes a node and restarts it. */
  void restart(String node) {
    simulator.kill(node);
    simulator.start(node);
  }

  /** Drops the first message of the given type to or from a node, and runs the action instead. */
  void instead(String type, String node, Runnable happens) {
    var done = new boolean[1];
    simulator.filter((from, to, body) -> {
      boolean first =
          !done[0] && Simulator.is(body, type) && (from.equals(node) || to.equals(node));
      if (first) {
        done[0] = true;
        simulator.after(Duration.ZERO, happens);
      }
      return !first;
    });
  }

  /** Drops all further messages of the given type to or from a node. */
  void lose(String type, String node) {
    simulator.filter(
        (from, to, body) -> !(Simulator.is(body, type) && (from.equals(node) || to.equals(node))));
  }

  /** Restores the network, resumes and starts all nodes, and gives them time to recover. */
  void heal() {
    simulator.filter((from, to, body) -> true);
    simulator.healAll();
    for (int node = 1; node <= 5; node++) {
      simulator.resume("n" + node);
      simulator.start("n" + node);
    }
    simulator.run(Duration.ofSeconds(2));
  }

  /** Reads both keys in a transaction that must commit. */
  List<@Nullable Object> lists() {
    return new TxnClient(simulator, "reader-" + simulator.now(), "n2").must(r(left), r(right));
  }

  /** Returns the in-doubt transactions of the given nodes. */
  List<Object> doubts(String... nodes) {
    var doubts = new ArrayList<Object>();
    for (String node : nodes) {
      doubts.addAll(new TxnClient(simulator, "asking-" + simulator.now(), node).doubts());
    }
    return doubts;
  }

  /** Returns the error code or type of the client's first response, or null if there is none. */
  static @Nullable Object outcomeOf(TxnClient client) {
    return client
        .response(1)
        .map(
            response -> response.get("code") == null ? Bodies.type(response) : response.get("code"))
        .orElse(null);
  }
}
