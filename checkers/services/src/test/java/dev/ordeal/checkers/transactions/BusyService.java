package dev.ordeal.checkers.transactions;

import dev.ordeal.history.History;
import dev.ordeal.history.HistoryBuilder;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Records a correct bank or counter with concurrent clients, whose requests time out in bursts. */
final class BusyService {
  private static final List<String> ACCOUNTS = List.of("a", "b", "c", "d", "e", "f");
  private static final int PERIOD = 200;

  private final SplittableRandom random;
  private final boolean isBank;
  private final Map<String, Long> balances = new TreeMap<>();
  private final HistoryBuilder builder = History.builder();
  private long count;
  private long time;

  BusyService(long seed, boolean isBank) {
    random = new SplittableRandom(seed);
    this.isBank = isBank;
  }

  /**
   * Returns a history in which {@code burst} of every 200 operations time out.
   *
   * @param applied the share of those that take effect, a tenth of them late
   */
  History history(int operations, int clients, int burst, double applied) {
    return history(operations, clients, op -> op.process() % PERIOD >= PERIOD - burst, applied);
  }

  /**
   * Returns a history with one partial outage of {@code length} operations, in which every read and
   * a quarter of the updates time out.
   */
  History withOutage(int length, double applied) {
    Predicate<Op> timesOut =
        op ->
            op.process() > PERIOD
                && op.process() <= PERIOD + length
                && (op.f().equals("read") || op.process() % 4 == 0);
    return history(length + 2 * PERIOD, 10, timesOut, applied);
  }

  private History history(int operations, int clients, Predicate<Op> timesOut, double applied) {
    if (isBank) {
      ACCOUNTS.forEach(account -> balances.put(account, 100L));
      add(op(0, Type.INVOKE, "open", Map.copyOf(balances)));
      add(op(0, Type.OK, "open", Map.copyOf(balances)));
    }
    var open = new ArrayList<Op>();
    var late = new ArrayList<Op>();
    for (int begun = 0; begun < operations || !open.isEmpty(); ) {
      int client = random.nextInt(clients);
      if (!late.isEmpty() && random.nextInt(PERIOD) == 0) {
        execute(late.remove(0));
      } else if (client < open.size()) {
        Op op = open.remove(client);
        if (op.type() != Type.INVOKE) {
          add(op);
        } else if (!timesOut.test(op)) {
          open.add(execute(op));
        } else {
          double fate = random.nextDouble();
          if (fate < applied / 10) {
            late.add(op);
          } else if (fate < applied) {
            execute(op);
          }
          add(op(op.process(), Type.INFO, op.f(), op.value()));
        }
      } else if (begun < operations) {
        open.add(add(random.nextInt(4) == 0 ? read(++begun) : update(++begun)));
      }
    }
    add(execute(add(read(0))));
    return builder.build();
  }

  private Op read(int process) {
    return op(process, Type.INVOKE, "read", isBank ? ACCOUNTS : null);
  }

  private Op update(int process) {
    if (!isBank) {
      return op(process, Type.INVOKE, random.nextInt(5) == 0 ? "decrement" : "increment", null);
    }
    int from = random.nextInt(6);
    String to = ACCOUNTS.get((from + random.nextInt(1, 6)) % 6);
    var transfer = Map.of("from", ACCOUNTS.get(from), "to", to, "amount", random.nextLong(1, 41));
    return op(process, Type.INVOKE, "transfer", transfer);
  }

  private Op execute(Op op) {
    if (op.f().equals("read")) {
      return op(op.process(), Type.OK, "read", isBank ? Map.copyOf(balances) : count);
    }
    if (op.value() instanceof Map<?, ?> transfer) {
      long amount = (Long) transfer.get("amount");
      if (balances.get((String) transfer.get("from")) < amount) {
        return op(op.process(), Type.FAIL, op.f(), transfer);
      }
      balances.merge((String) transfer.get("from"), -amount, Long::sum);
      balances.merge((String) transfer.get("to"), amount, Long::sum);
    } else {
      count += op.f().equals("increment") ? 1 : -1;
    }
    return op(op.process(), Type.OK, op.f(), op.value());
  }

  private static Op op(int process, Type type, String f, Object value) {
    return new Op(Op.UNPLACED, 0, process, type, f, value, null);
  }

  private Op add(Op op) {
    builder.add(op.withTime(++time));
    return op;
  }
}
