package dev.ordeal.checkers.budget;

import dev.ordeal.checkers.budget.Service.Call;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** Ways to record the operations of a {@link Service} that make a check expensive. */
enum Scenario {
  /** Many clients overlap, and some operations are indeterminate. */
  CONCURRENT,
  /** Like {@link #CONCURRENT}, but some late operations return the result of an early one. */
  STALE,
  /** One client is listed after the other, so the order of the history is misleading. */
  CLIENT_AFTER_CLIENT;

  private static final int CLIENTS = 20;
  private static final long STEP = 10_000_000;

  History of(Service service, int operations) {
    var random = new SplittableRandom(service.ordinal());
    var state = new Service.State(random);
    int[] processes = IntStream.range(0, CLIENTS).toArray();
    var calls = new ArrayList<Call>();
    var ops = new ArrayList<Op>();
    for (int i = 0; i < operations; i++) {
      int client = i % CLIENTS;
      Call call = service.execute(state, client);
      calls.add(call);
      boolean isLate = i > operations * 0.7;
      if (this == STALE && isLate && random.nextInt(10) == 0) {
        call = stale(call, calls);
      }
      boolean isInfo =
          this != CLIENT_AFTER_CLIENT
              && service.allowsIndeterminate()
              && i > 0
              && !isLate
              && random.nextInt(15) == 0;
      long slot = this == CLIENT_AFTER_CLIENT ? (long) client * operations + i : i;
      long middle = (slot + (i == 0 ? CLIENTS : 2 * CLIENTS)) * STEP;
      long reach = this == CLIENT_AFTER_CLIENT ? STEP : CLIENTS / 2 * STEP;
      Op invocation = Op.invoke(call.f()).withValue(call.input()).withProcess(processes[client]);
      ops.add(invocation.withTime(middle - random.nextLong(1, reach)));
      ops.add(
          new Op(
              Op.UNPLACED,
              middle + random.nextLong(1, reach),
              processes[client],
              isInfo ? Type.INFO : call.outcome(),
              call.f(),
              isInfo ? call.input() : call.output(),
              null));
      processes[client] += isInfo ? CLIENTS : 0;
    }
    long heal = ops.stream().mapToLong(Op::time).max().orElseThrow() / 4 * 3;
    ops.add(new Op(Op.UNPLACED, heal, Op.NEMESIS, Type.INVOKE, "heal", null, null));
    ops.add(new Op(Op.UNPLACED, heal, Op.NEMESIS, Type.INFO, "heal", null, null));
    ops.sort(Comparator.comparingLong(Op::time));
    return History.of(ops);
  }

  /** Returns the first call of the same function that returned something, or the given one. */
  private static Call stale(Call call, List<Call> earlier) {
    return earlier.stream()
        .skip(CLIENTS)
        .filter(one -> one.f().equals(call.f()) && one.output() != null && isRead(one))
        .findFirst()
        .orElse(call);
  }

  private static boolean isRead(Call call) {
    return !call.f().equals("write")
        && (!call.f().equals("txn")
            || call.input() instanceof List<?> steps
                && steps.stream().allMatch(step -> ((List<?>) step).get(0).equals("r")));
  }
}
