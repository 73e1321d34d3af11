package dev.ordeal.bench;

import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.formats.HistoryFormat;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * The history of a correct store, as an ordinary client logs it. Operations take about a
 * millisecond, and each client begins its next one soon after.
 *
 * @param tick the resolution of the clock, in nanoseconds
 * @param values the number of different values, with compare-and-set; 0 for unique values
 * @param timeouts the share of indeterminate operations
 */
public record OrdinaryLog(
    int operations, int clients, int keys, long tick, int values, double timeouts) {
  private static final double MILLISECOND = 1e6;

  private record Span(int process, double start, double effect, double end, boolean isTimeout) {}

  /** Prints JSON Lines. The arguments are the components, and then "valid" or "invalid". */
  public static void main(String[] a) throws IOException {
    var log =
        new OrdinaryLog(
            Integer.parseInt(a[0]),
            Integer.parseInt(a[1]),
            Integer.parseInt(a[2]),
            Long.parseLong(a[3]),
            Integer.parseInt(a[4]),
            Double.parseDouble(a[5]));
    HistoryFormat.JSON_LINES.write(log.history(1, a[6].equals("invalid")), System.out);
  }

  /** Returns a history, in which a read near the end may return a value that was never written. */
  public History history(long seed, boolean isInvalid) {
    var random = new SplittableRandom(seed);
    var store = new HashMap<Long, Long>();
    var ops = new ArrayList<Op>();
    boolean isPlanted = !isInvalid;
    for (Span span : spans(random)) {
      long key = random.nextInt(keys);
      long value = values == 0 ? ops.size() : random.nextInt(values);
      long expected = random.nextInt(Math.max(1, values));
      String f = List.of("read", "write", "cas").get(random.nextInt(values == 0 ? 2 : 3));
      Object input = f.equals("read") ? null : f.equals("write") ? value : List.of(expected, value);
      Op invocation = Op.invoke(f, Arrays.asList(key, input)).withProcess(span.process);
      Op completion = invocation.ok();
      boolean applies = !span.isTimeout || random.nextBoolean();
      if (f.equals("read")) {
        boolean isWrong = !isPlanted && !span.isTimeout && ops.size() > 1.9 * operations;
        isPlanted |= isWrong;
        completion = invocation.ok(Arrays.asList(key, isWrong ? Long.valueOf(-1) : store.get(key)));
      } else if (applies && f.equals("write")) {
        store.put(key, value);
      } else if (applies && !store.replace(key, expected, value)) {
        completion = invocation.fail("mismatch");
      }
      ops.add(invocation.withTime((long) span.start));
      ops.add((span.isTimeout ? invocation.info("timeout") : completion).withTime((long) span.end));
    }
    ops.sort(Comparator.comparingLong(Op::time));
    ops.replaceAll(op -> op.withTime(op.time() / tick * tick));
    // Within a tick, the lines do not give away the order between clients.
    ops.sort(Comparator.comparingLong(Op::time).thenComparingInt(Op::process));
    var history = History.builder();
    ops.forEach(history::add);
    return history.build();
  }

  /** Returns the operations' times, in the order of their effects. */
  private List<Span> spans(SplittableRandom random) {
    double[] free = new double[clients];
    int[] processes = IntStream.range(0, clients).toArray();
    var spans = new ArrayList<Span>();
    while (spans.size() < operations) {
      int client = 0;
      for (int other = 1; other < clients; other++) {
        client = free[other] < free[client] ? other : client;
      }
      double start = free[client] + 1 + random.nextDouble(MILLISECOND / 5);
      double effect = start + 1 + random.nextExponential() * MILLISECOND / 2;
      free[client] = effect + 1 + random.nextExponential() * MILLISECOND / 2;
      boolean isTimeout = random.nextDouble() < timeouts;
      spans.add(new Span(processes[client], start, effect, free[client], isTimeout));
      processes[client] += isTimeout ? clients : 0;
    }
    spans.sort(Comparator.comparingDouble(Span::effect));
    return spans;
  }
}
