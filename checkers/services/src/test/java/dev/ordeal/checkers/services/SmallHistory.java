package dev.ordeal.checkers.services;

import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Generates small random histories of three concurrent clients from a seed. They include equal
 * timestamps and operations that fail, are indeterminate or never complete.
 */
final class SmallHistory {
  private static final int CLIENTS = 3;
  private static final long MS = 1_000_000;

  private SmallHistory() {}

  /**
   * A simulated system that chooses the requests and computes their results. It is mutable and may
   * be buggy.
   */
  interface SimulatedSystem {
    Op invocation(RandomGenerator random, int number);

    @Nullable Object happen(RandomGenerator random, Op invoke);

    /** Returns an operation of the final phase. */
    default Op finalRead(RandomGenerator random) {
      throw new UnsupportedOperationException("this world has no final phase");
    }
  }

  private record Open(Op invoke, boolean hasHappened, @Nullable Object returned) {}

  /**
   * Returns a history that ends with a final heal and up to ten final reads, some of them at the
   * end of a recovery time of 50 ms. The heal lists two nodes, lists none, or has no input.
   */
  static History concluded(long seed, int operations, SimulatedSystem system) {
    var ops = new ArrayList<>(of(seed, operations, system).stream().toList());
    var random = new SplittableRandom(~seed);
    long time = ops.get(ops.size() - 1).time() + MS;
    int kind = random.nextInt(4);
    var input = Map.of("clients", kind > 1 ? List.of("n1", "n2") : List.of(), "recovery-ms", 50);
    ops.add(Op.invoke("heal", kind == 0 ? null : input).withProcess(Op.NEMESIS).withTime(time));
    ops.add(new Op(Op.UNPLACED, time, Op.NEMESIS, Op.Type.INFO, "heal", null, null));
    int[] processes = {100, 101, 102};
    for (int left = 1 + random.nextInt(10); left > 0; left--) {
      int client = random.nextInt(CLIENTS);
      time += (1 + random.nextInt(15)) * MS;
      Op invoke = system.finalRead(random).withProcess(processes[client]).withTime(time);
      Object result = system.happen(random, invoke);
      boolean isLost = random.nextInt(10) == 0;
      ops.add(invoke);
      ops.add(isLost ? invoke.info("lost") : invoke.ok(result));
      processes[client] += isLost ? 2 * CLIENTS : 0;
    }
    return History.of(ops);
  }

  static History of(long seed, int operations, SimulatedSystem system) {
    var random = new SplittableRandom(seed);
    var ops = new ArrayList<Op>();
    var open = new ArrayList<@Nullable Open>(List.of());
    int[] processes = new int[CLIENTS];
    for (int i = 0; i < CLIENTS; i++) {
      processes[i] = i;
      open.add(null);
    }
    int next = CLIENTS;
    long time = 0;
    for (int invoked = 0; invoked < operations; ) {
      time += random.nextInt(3) * MS;
      int client = random.nextInt(CLIENTS);
      Open now = open.get(client);
      if (now == null) {
        Op invoke =
            system.invocation(random, invoked++).withProcess(processes[client]).withTime(time);
        ops.add(invoke);
        boolean atOnce = random.nextInt(4) == 0;
        open.set(client, new Open(invoke, atOnce, atOnce ? system.happen(random, invoke) : null));
        continue;
      }
      int end = random.nextInt(10);
      boolean happens = end > 1 && !now.hasHappened();
      Object returned = happens ? system.happen(random, now.invoke()) : now.returned();
      Op completion =
          end == 0 && !now.hasHappened()
              ? now.invoke().fail("no")
              : end < 3 ? now.invoke().info("lost") : now.invoke().ok(returned);
      ops.add(completion.withTime(time));
      if (completion.type() == Op.Type.INFO) {
        processes[client] = next++;
      }
      open.set(client, null);
    }
    return History.of(ops);
  }
}
