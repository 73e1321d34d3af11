package dev.ordeal.bench;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.transactions.Isolation;
import dev.ordeal.checkers.transactions.IsolationCheckers;
import dev.ordeal.history.History;
import dev.ordeal.history.formats.HistoryFormat;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.List;

/**
 * Measures the time needed to check large transaction histories against isolation levels, with and
 * without an injected anomaly.
 */
public final class IsolationBench {

  private IsolationBench() {}

  /**
   * Prints a line for each history and isolation level.
   *
   * @param arguments {@code lists} or {@code registers}, the number of transactions, and the
   *     levels. {@code --planted} repeats the measurement with each {@link Planted} anomaly. {@code
   *     --knot} uses transactions that nearly all contradict each other. {@code --write} prints the
   *     first history in EDN for another checker instead of measuring.
   */
  public static void main(String[] arguments) throws IOException {
    boolean isOfLists = arguments[0].equals("lists");
    int count = Integer.parseInt(arguments[1].replace("_", ""));
    List<String> rest = Arrays.asList(arguments).subList(2, arguments.length);
    List<Isolation> levels = rest.stream().flatMap(word -> Isolation.named(word).stream()).toList();
    if (rest.contains("--write")) {
      History history = TransactionLoad.of(1, count, isOfLists, Planted.NOTHING);
      HistoryFormat.EDN.write(history, System.out);
      return;
    }
    if (rest.contains("--knot")) {
      History contradictory = TransactionLoad.contradictory(1, count, isOfLists);
      levels.forEach(level -> measure(contradictory, level, Planted.NOTHING));
      return;
    }
    for (Planted planted : Planted.values()) {
      boolean isRequested = rest.contains("--planted") || planted == Planted.NOTHING;
      if (isRequested && (!isOfLists || planted.isOfLists())) {
        History history = TransactionLoad.of(1, count, isOfLists, planted);
        levels.forEach(level -> measure(history, level, planted));
      }
    }
  }

  private static void measure(History history, Isolation level, Planted planted) {
    for (int round = 1; round <= 3; round++) {
      long begin = cpuNanos();
      Verdict verdict = IsolationCheckers.any(level).check(history);
      long millis = (cpuNanos() - begin) / 1_000_000;
      if (round == 3) {
        System.out.printf(
            "%,d ops, %-27s %-16s %5d ms of CPU: %s %s%n",
            history.size(),
            level.word() + ",",
            planted + ",",
            millis,
            verdict.validity(),
            verdict.anomalies().stream().map(Anomaly::name).toList());
      }
    }
  }

  /** Returns the CPU time of this thread, because other processes may share the cores. */
  private static long cpuNanos() {
    return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
  }
}
