package dev.ordeal.bench;

import dev.ordeal.bench.histories.KeyValues;
import dev.ordeal.bench.histories.RunnerLines;
import dev.ordeal.bench.histories.Shape;
import dev.ordeal.bench.histories.Subject;
import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.linearizable.Linearizable;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.formats.HistoryFormat;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;

/**
 * Measures the time and memory needed to check generated histories, and prints one row per history
 * size.
 *
 * <p>The column {@code cold} is the first check of a row; in the first row, it is also the first
 * check in this JVM. It is followed by at least two seconds of warm-up and then by the timed
 * rounds, whose best, median and worst times are shown. Two more rounds measure memory including
 * garbage ({@code peak}) and excluding it ({@code live}); see {@link Peak}. The times cover the
 * whole check, from history to verdict.
 */
public final class CheckerBench {
  private static final long WARM_UP_NANOS = 2_000_000_000L;

  /** A check that takes longer than this is timed only once, in the cold round. */
  private static final long LONG_NANOS = 20_000_000_000L;

  /** The approximate number of garbage collections while live memory is measured. */
  private static final int COLLECTIONS = 25;

  private final BenchArguments parsed;
  private final Checker checker;

  private CheckerBench(BenchArguments parsed) {
    this.parsed = parsed;
    this.checker = checker(parsed.subject.model());
  }

  /** Prints a table; see {@link BenchArguments#USAGE}. */
  public static void main(String[] arguments) throws IOException {
    BenchArguments parsed;
    try {
      parsed = BenchArguments.of(arguments);
    } catch (IllegalArgumentException wrong) {
      System.err.println(wrong.getMessage());
      System.exit(2);
      return;
    }
    System.out.println(
        "| model | ops | clients | infos | verdict | algorithm | steps | cold ms | best ms | median"
            + " ms | worst ms | peak MB | history MB | generated ms | live MB |");
    System.out.println("|---|---|---|---|---|---|---|---|---|---|---|---|---|---|---|");
    var bench = new CheckerBench(parsed);
    for (Shape shape : parsed.shapes) {
      bench.row(shape);
    }
  }

  private <S> Checker checker(Model<S> model) {
    Linearizable<S> checker = Linearizable.of(model);
    if (parsed.budgetSteps.isPresent()) {
      checker = checker.budget(parsed.budgetSteps.get());
    }
    return parsed.search ? checker.bySearchAlone() : checker;
  }

  private void row(Shape shape) throws IOException {
    long before = Peak.retainedBytes();
    long start = System.nanoTime();
    History history = parsed.subject.history(shape);
    long generated = System.nanoTime() - start;
    if (parsed.directory.isPresent()) {
      write(history, shape, parsed.directory.get());
    }
    if (parsed.rounds == 0) {
      return;
    }
    long retained = Peak.retainedBytes() - before;
    start = System.nanoTime();
    Verdict verdict = checker.check(history);
    long cold = System.nanoTime() - start;
    long[] times = cold > LONG_NANOS ? new long[] {cold} : times(history);
    long median = times[times.length / 2];
    long peak = Peak.bytesOf(() -> checker.check(history));
    long live =
        Peak.liveBytesOf(() -> checker.check(history), Duration.ofNanos(median / COLLECTIONS));
    System.out.printf(
        "| %s | %d | %d | %d | %s | %s | %s | %.1f | %.1f | %.1f | %.1f | %.1f | %.1f | %.0f | %.1f"
            + " |%n",
        parsed.subject.name(),
        shape.operations(),
        shape.clients(),
        infos(history),
        verdict.validity().name().toLowerCase(Locale.ROOT),
        verdict.stats().get("algorithm"),
        verdict.stats().get("steps"),
        cold / 1e6,
        times[0] / 1e6,
        median / 1e6,
        times[times.length - 1] / 1e6,
        peak / 1e6,
        retained / 1e6,
        generated / 1e6,
        live / 1e6);
  }

  private void write(History history, Shape shape, Path directory) throws IOException {
    Files.createDirectories(directory);
    Path file = directory.resolve(fileName(parsed.subject, shape));
    if (parsed.format.isEmpty()) {
      RunnerLines.write(history, file);
      return;
    }
    boolean asKeyValues = parsed.format.get() == HistoryFormat.PORCUPINE_KV;
    try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file))) {
      parsed.format.get().write(asKeyValues ? KeyValues.of(history) : history, out);
    }
  }

  /** Warms up, then returns the times of the timed rounds in ascending order. */
  private long[] times(History history) {
    long warm = System.nanoTime();
    while (System.nanoTime() - warm < WARM_UP_NANOS) {
      checker.check(history);
    }
    long[] times = new long[parsed.rounds];
    for (int round = 0; round < times.length; round++) {
      long start = System.nanoTime();
      checker.check(history);
      times[round] = System.nanoTime() - start;
    }
    Arrays.sort(times);
    return times;
  }

  private static long infos(History history) {
    long infos = 0;
    for (int at = 0; at < history.size(); at++) {
      infos += history.type(at) == Op.Type.INFO ? 1 : 0;
    }
    return infos;
  }

  private static Path fileName(Subject subject, Shape shape) {
    String crashes = shape.crashed() >= 0 ? "-crashed" + shape.crashed() : "-info" + shape.infos();
    return Path.of(
        "%s-%dops-%dclients%s%s-seed%d.txt"
            .formatted(
                subject.name(),
                shape.operations(),
                shape.clients(),
                crashes,
                shape.violation() ? "-violation" : "",
                shape.seed()));
  }
}
