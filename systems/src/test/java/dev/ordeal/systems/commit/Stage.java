package dev.ordeal.systems.commit;

import static dev.ordeal.systems.commit.TxnClient.append;
import static dev.ordeal.systems.commit.TxnClient.r;

import dev.ordeal.systems.Systems;
import dev.ordeal.systems.port.Bodies;
import dev.ordeal.systems.port.Message;
import dev.ordeal.systems.world.World;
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
  private final World world;
  private final Shards shards;

  /** Two keys on different nodes. Neither is on n1. */
  final Object left = 6L;

  final Object right = 7L;

  /**
   * A key on the same node as {@link #right}: their hashes are equal modulo four and modulo five.
   */
  final Object neighbour = 27L;

  Stage(String system) {
    world = new World(17, 5, Systems.named(system, Map.of()));
    List<String> nodes = List.of("n1", "n2", "n3", "n4", "n5");
    shards = new Shards(system.equals("2pc-replicated") ? nodes : nodes.subList(1, 5));
    world.run(Duration.ofMillis(50));
  }

  World world() {
    return world;
  }

  String leftNode() {
    return shards.of(left);
  }

  String rightNode() {
    return shards.of(right);
  }

  /** Starts the transaction with a new client, which is named after the element. */
  TxnClient begin(long element) {
    var client = new TxnClient(world, "writer-" + element, "n1");
    client.begin(List.of(append(left, element), append(right, element)));
    return client;
  }

  /** Returns a new client of a node, named after the current time. */
  TxnClient client(String node) {
    return new TxnClient(world, "client-" + world.now(), node);
  }

  /** A message from one node to another. */
  record Sent(String from, String to, Map<String, @Nullable Object> body) {}

  /**
   * Returns a list that records matching messages from now on, in sending order. They are still
   * delivered.
   */
  List<Sent> watch(World.Filter like) {
    return watch(like, (from, to, body) -> true);
  }

  /**
   * Returns a list that records matching messages from now on. Only messages accepted by {@code
   * passes} are delivered.
   */
  List<Sent> watch(World.Filter like, World.Filter passes) {
    var noted = new ArrayList<Sent>();
    world.filter(
        (from, to, body) -> {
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
  List<Sent> keepBack(World.Filter like) {
    return watch(like, (from, to, body) -> !like.passes(from, to, body));
  }

  /** Returns the messages of the given type. */
  static List<Sent> ofType(List<Sent> sent, String type) {
    return sent.stream().filter(message -> World.is(message.body, type)).toList();
  }

  /** Delays all further messages of the given type to a node. */
  void delay(String type, String node, Duration by) {
    world.filter(
        (from, to, body) -> {
          boolean late = World.is(body, type) && to.equals(node);
          if (late) {
            world.after(by, () -> world.request(from, to, body));
          }
          return !late;
        });
  }

  /** Delivers a withheld message, or a duplicate of a delivered one. */
  void deliver(Sent message) {
    world.request(message.from, message.to, message.body);
  }

  /** Delivers a message immediately, before any other event. */
  void deliverAtOnce(Sent message) {
    world.program(message.to).receive(new Message(message.from, message.body));
  }

  /** Crashes a node and restarts it. */
  void restart(String node) {
    world.kill(node);
    world.start(node);
  }

  /** Drops the first message of the given type to or from a node, and runs the action instead. */
  void instead(String type, String node, Runnable happens) {
    var done = new boolean[1];
    world.filter(
        (from, to, body) -> {
          boolean first =
              !done[0] && World.is(body, type) && (from.equals(node) || to.equals(node));
          if (first) {
            done[0] = true;
            world.after(Duration.ZERO, happens);
          }
          return !first;
        });
  }

  /** Drops all further messages of the given type to or from a node. */
  void lose(String type, String node) {
    world.filter(
        (from, to, body) -> !(World.is(body, type) && (from.equals(node) || to.equals(node))));
  }

  /** Restores the network, resumes and starts all nodes, and gives them time to recover. */
  void heal() {
    world.filter((from, to, body) -> true);
    world.mend();
    for (int node = 1; node <= 5; node++) {
      world.resume("n" + node);
      world.start("n" + node);
    }
    world.run(Duration.ofSeconds(2));
  }

  /** Reads both keys in a transaction that must commit. */
  List<@Nullable Object> lists() {
    return new TxnClient(world, "reader-" + world.now(), "n2").must(r(left), r(right));
  }

  /** Returns the in-doubt transactions of the given nodes. */
  List<Object> doubts(String... nodes) {
    var doubts = new ArrayList<Object>();
    for (String node : nodes) {
      doubts.addAll(new TxnClient(world, "asking-" + world.now(), node).doubts());
    }
    return doubts;
  }

  /** Returns the error code or type of the client's first response, or null if there is none. */
  static @Nullable Object told(TxnClient client) {
    return client
        .answer(1)
        .map(answer -> answer.get("code") == null ? Bodies.type(answer) : answer.get("code"))
        .orElse(null);
  }
}
