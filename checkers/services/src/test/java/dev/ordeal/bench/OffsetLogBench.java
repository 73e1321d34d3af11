package dev.ordeal.bench;

import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.logs.LogCheckers;
import dev.ordeal.history.History;
import dev.ordeal.history.HistoryBuilder;
import dev.ordeal.history.Op;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * Checks a generated history of logs with offsets. The arguments are the number of operations, and
 * optionally {@code lossy} for a broker that drops every other record.
 *
 * <p>About three operations in four are sends to eight keys, whose offsets have gaps. Two consumers
 * poll every record, and one of them commits as a member of the group.
 */
public final class OffsetLogBench {
  private static final int KEYS = 8;
  private static final int BATCH = 100;

  private final HistoryBuilder history = History.builder();
  private final boolean isLossy;
  private final int[] sent = new int[KEYS];
  private final int[][] polled = new int[2][KEYS];
  private final Map<String, Long> committed = new HashMap<>();
  private long time;

  private OffsetLogBench(boolean isLossy) {
    this.isLossy = isLossy;
  }

  public static void main(String[] arguments) {
    int operations = Integer.parseInt(arguments[0].replace("_", ""));
    History history = new OffsetLogBench(arguments.length > 1).history(operations);
    var threads = ManagementFactory.getThreadMXBean();
    long cpu = threads.getCurrentThreadCpuTime();
    long began = System.nanoTime();
    Verdict verdict = LogCheckers.offsetLog().check(history);
    System.out.printf(
        "%d operations: %s %s in %.2f s, %.2f s of the thread's CPU%n",
        history.size() / 2,
        verdict.validity(),
        verdict.counts(),
        (System.nanoTime() - began) / 1e9,
        (threads.getCurrentThreadCpuTime() - cpu) / 1e9);
  }

  private History history(int operations) {
    var random = new SplittableRandom(1);
    var keys = List.of("k0", "k1", "k2", "k3", "k4", "k5", "k6", "k7");
    add(0, "seek", keys, keys);
    add(1, "subscribe", keys, keys);
    while (history.size() < 2 * operations) {
      int key = random.nextInt(KEYS);
      if (random.nextInt(5) > 0) {
        List<Long> record = record(sent[key]++);
        add(
            2 + random.nextInt(8),
            "send",
            List.of(List.of("send", keys.get(key), record.get(1))),
            List.of(List.of("send", keys.get(key), record)));
      } else {
        poll(random.nextInt(2), key);
      }
    }
    for (int key = 0; key < KEYS; key++) {
      while (polled[0][key] < sent[key]) {
        poll(0, key);
      }
    }
    add(1, "committed", keys, committed);
    return history.build();
  }

  private static List<Long> record(int number) {
    return List.of(2L * number, 1_000L + number);
  }

  private void poll(int consumer, int key) {
    var records = new ArrayList<List<Long>>();
    for (int left = BATCH; left > 0 && polled[consumer][key] < sent[key]; left--) {
      int number = polled[consumer][key]++;
      if (!isLossy || number % 2 == 0) {
        records.add(record(number));
      }
    }
    var result = List.of(List.of("poll", Map.of("k" + key, records)));
    add(consumer, "poll", List.of(List.of("poll")), result);
    if (consumer == 1 && !records.isEmpty()) {
      var offsets = Map.of("k" + key, records.get(records.size() - 1).get(0) + 1);
      committed.putAll(offsets);
      add(consumer, "commit", offsets, offsets);
    }
  }

  private void add(int process, String f, Object input, Object result) {
    Op op = Op.invoke(f, input).withProcess(process);
    history.add(op.withTime(++time)).add(op.ok(result).withTime(++time));
  }
}
