package dev.ordeal.systems.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.linearizable.Linearizable;
import dev.ordeal.checkers.models.CasRegister;
import dev.ordeal.history.History;
import dev.ordeal.history.HistoryBuilder;
import dev.ordeal.history.Op;
import dev.ordeal.systems.Systems;
import dev.ordeal.systems.port.Bodies;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Runs clients against a five-node key-value store under random message loss, duplication,
 * partitions, crashes, pauses and membership changes. Records one history per key and checks it for
 * linearizability.
 */
public final class StoreFuzzer {
  private static final int NODES = 5;
  private static final int CLIENTS = 6;
  private static final int HOT_KEYS = 4;
  private static final int COLD_KEYS = 40;
  private static final int STEPS = 1_500;
  private static final int HEALED = 1_000;
  private static final Duration STEP = Duration.ofMillis(4);

  private final Simulator simulator;
  private final boolean cas;
  private final TreeMap<Long, HistoryBuilder> histories = new TreeMap<>();
  private final List<Worker> workers = new ArrayList<>();
  private int processes;
  private long lastValue;
  private int completed;
  private int unknown;

  /**
   * Creates the clients for a newly started cluster.
   *
   * @param cas whether the store supports compare-and-set
   */
  public StoreFuzzer(Simulator simulator, boolean cas) {
    this.simulator = simulator;
    this.cas = cas;
    for (int i = 0; i < CLIENTS; i++) {
      workers.add(new Worker("n" + (1 + i % NODES)));
    }
  }

  /** Returns the number of operations that received a response. */
  public int completed() {
    return completed;
  }

  /** Returns the number of indeterminate operations. */
  public int unknown() {
    return unknown;
  }

  /** Runs the faults, heals them, and lets the pending operations finish. */
  public StoreFuzzer run() {
    simulator.unreliable(0.02, 0.02, Duration.ofMillis(1 + simulator.random().nextInt(10)));
    for (int step = 0; step < STEPS; step++) {
      if (step < HEALED) {
        fault();
      } else if (step == HEALED) {
        heal();
      }
      workers.forEach(Worker::poll);
      simulator.run(STEP);
    }
    for (int step = 0; step < HEALED && workers.stream().anyMatch(Worker::isBusy); step++) {
      workers.forEach(Worker::finish);
      simulator.run(STEP);
    }
    return this;
  }

  private void fault() {
    RandomGenerator random = simulator.random();
    String node = "n" + (1 + random.nextInt(NODES));
    switch (random.nextInt(120)) {
      case 0 -> simulator.kill(node);
      case 1, 2 -> simulator.start(node);
      case 3 -> simulator.pause(node);
      case 4, 5 -> simulator.resume(node);
      case 6, 7 -> member("join", node, random);
      case 8, 9 -> member("leave", node, random);
      case 10 -> partition(random);
      case 11, 12 -> simulator.healAll();
      default -> {}
    }
  }

  private void member(String what, String node, RandomGenerator random) {
    var requester =
        new KeyClient(simulator, "m" + simulator.now(), "n" + (1 + random.nextInt(NODES)));
    requester.send("type", what, "node", node);
  }

  /** Splits the nodes into two sides. Sometimes only one direction is cut. */
  private void partition(RandomGenerator random) {
    int side = 1 + random.nextInt((1 << NODES) - 2);
    boolean bothWays = random.nextBoolean();
    for (int from = 0; from < NODES; from++) {
      for (int to = 0; to < NODES; to++) {
        boolean out = (side >> from & 1) == 1 && (side >> to & 1) == 0;
        boolean in = (side >> from & 1) == 0 && (side >> to & 1) == 1;
        if (out || (bothWays && in)) {
          simulator.cut("n" + (from + 1), "n" + (to + 1));
        }
      }
    }
  }

  private void heal() {
    simulator.healAll();
    simulator.unreliable(0, 0, Duration.ofMillis(3));
    for (int node = 1; node <= NODES; node++) {
      simulator.resume("n" + node);
      simulator.start("n" + node);
    }
  }

  /** Returns the combined verdict for all keys with at least one successful operation. */
  public Verdict verdict() {
    Map<String, Verdict> parts = new TreeMap<>();
    histories.forEach((key, builder) -> {
      History history = builder.build();
      if (history.clientOps().anyMatch(op -> op.type() == Op.Type.OK)) {
        parts.put("key " + key, Linearizable.of(new CasRegister()).check(history));
      }
    });
    return Verdict.compose(parts);
  }

  /** A client that repeatedly reads, writes and performs compare-and-set. */
  private final class Worker {
    private final String node;
    private KeyClient client;
    private int process;
    private @Nullable Op pending;
    private long pendingId;
    private long key;
    private @Nullable Object lastSeen;

    Worker(String node) {
      this.node = node;
      this.process = processes++;
      this.client = new KeyClient(simulator, "c" + process, node);
    }

    boolean isBusy() {
      return pending != null;
    }

    void poll() {
      finish();
      if (pending == null) {
        sendRequest();
      }
    }

    void finish() {
      Op op = pending;
      if (op != null) {
        Map<String, @Nullable Object> response = client.response(pendingId).orElse(null);
        if (response != null) {
          completed++;
          note(completion(op, response));
        } else if (simulator.now() - op.time() > Duration.ofSeconds(2).toNanos()) {
          note(op.info("no answer"));
        }
      }
    }

    private Op completion(Op op, Map<String, @Nullable Object> response) {
      if (!"error".equals(response.get("type"))) {
        return op.f().equals("read") ? op.ok(response.get("value")) : op.ok();
      }
      long code = Bodies.number(response, "code");
      if (code == 20 || code == 22) {
        return op.ok(false);
      }
      return code == 11 ? op.fail("unavailable") : op.info("code " + code);
    }

    private void note(Op completion) {
      if (completion.type() == Op.Type.OK && completion.f().equals("read")) {
        lastSeen = completion.value();
      }
      record(completion.withTime(simulator.now()));
      pending = null;
      if (completion.type() == Op.Type.INFO) {
        unknown++;
        process = processes++;
        client = new KeyClient(simulator, "c" + process, node);
      }
    }

    private void record(Op op) {
      histories.computeIfAbsent(key, which -> History.builder()).add(op);
    }

    private void sendRequest() {
      RandomGenerator random = simulator.random();
      long before = key;
      key = random.nextInt(3) > 0 ? random.nextInt(HOT_KEYS) : 100 + random.nextInt(COLD_KEYS);
      if (random.nextInt(3) == 0) {
        key = before;
      }
      Op op = next(random).withProcess(process).withTime(simulator.now());
      record(op);
      pending = op;
      pendingId =
          switch (op.f()) {
            case "read" -> client.send("type", "read", "key", key);
            case "write" -> client.send("type", "write", "key", key, "value", op.value());
            default -> {
              var pair = (List<?>) op.value();
              yield client.send("type", "cas", "key", key, "from", pair.get(0), "to", pair.get(1));
            }
          };
    }

    private Op next(RandomGenerator random) {
      int which = random.nextInt(10);
      if (which < 4) {
        return Op.invoke("read");
      }
      return cas && which < 7 && lastSeen != null
          ? Op.invoke("cas", List.of(lastSeen, ++lastValue))
          : Op.invoke("write", ++lastValue);
    }
  }

  /**
   * Runs a system with each seed, and asserts that every key is linearizable and that enough
   * operations received a response.
   */
  public static void assertValid(
      String system, Map<String, String> options, long first, long seeds) {
    long completed = 0;
    for (long seed = first; seed < first + seeds; seed++) {
      var fuzzer =
          new StoreFuzzer(new Simulator(seed, NODES, Systems.named(system, options)), true);
      try {
        fuzzer.run();
      } catch (RuntimeException | AssertionError e) {
        throw new AssertionError("seed " + seed, e);
      }
      Verdict verdict = fuzzer.verdict();
      assertThat(isValid(verdict)).as("seed %d: %s", seed, verdict).isTrue();
      completed += fuzzer.completed();
    }
    assertThat(completed).as("answers").isGreaterThan(300 * seeds);
  }

  /** Returns whether the verdict is valid. */
  public static boolean isValid(Verdict verdict) {
    return verdict.validity() == Validity.VALID;
  }
}
