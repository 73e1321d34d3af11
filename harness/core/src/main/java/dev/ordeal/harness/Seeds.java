package dev.ordeal.harness;

import dev.ordeal.checkers.internal.experiments.Shard;
import dev.ordeal.checkers.internal.judge.VerdictPolicy;
import dev.ordeal.harness.internal.ConfiguredShard;
import dev.ordeal.results.internal.environment.Setting;
import dev.ordeal.results.run.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Runs one trial with many seeds. Use it to measure how reliably a trial detects a bug, or to show
 * that it reports no violation for a correct system.
 *
 * <pre>{@code
 * @Test
 * @Tag("long")
 * void whatever_the_seed(Trial trial) {
 *   Seeds.configured().assertAnomaly(LockTrials.lease(trial.on(backend)), "stale-token-write");
 * }
 * }</pre>
 *
 * <p>One line per seed is printed to standard output. If there are several seeds, runs with the
 * expected outcome are deleted, and all others stay in the store. {@code -Dordeal.shard} splits the
 * seeds among several machines; on a machine that gets no seeds, the test is skipped.
 */
public final class Seeds {
  /** The system property that selects the seeds: a count such as 200, or a list such as 1-20,77. */
  public static final String PROPERTY = "ordeal.seeds";

  /**
   * The system property that splits the seeds among several machines. For example, {@code 3/8}
   * selects the third of eight shards.
   */
  public static final String SHARD = "ordeal.shard";

  /** The system property that gives the seed at which a count of seeds begins. The default is 1. */
  public static final String FIRST = "ordeal.seeds.first";

  /** The default number of seeds. */
  public static final int STANDARD = 20;

  private static final int SEEDS_MAX = 1_000_000;

  /** In doubles, 20 * (1 - 0.95) is slightly more than 1. */
  private static final double ROUNDING = 1e-9;

  private final List<Long> seeds;

  /** The number of seeds in all shards together. */
  private final int sweepSize;

  private final int attempts;

  private Seeds(List<Long> seeds, int sweepSize, int attempts) {
    this.attempts = attempts;
    this.seeds = List.copyOf(seeds);
    this.sweepSize = sweepSize;
  }

  /**
   * Returns the seeds that {@code -Dordeal.seeds} specifies: {@code 200} means the seeds 1 to 200,
   * and {@code 1-20,77} lists seeds and ranges. Without that property, returns the seed in {@code
   * -Dordeal.seed}, or else the seeds 1 to {@value #STANDARD}. {@code -Dordeal.seeds.first} makes a
   * count begin at another seed than 1.
   *
   * @throws IllegalArgumentException if a property is malformed
   */
  public static Seeds configured() {
    return configured(STANDARD);
  }

  /**
   * Returns the seeds that the system properties specify, as {@link #configured()} does, or else
   * the seeds 1 to {@code defaultCount}. {@code -Dordeal.shard} selects a part of these seeds: for
   * example, {@code 3/8} selects every eighth seed, starting with the third.
   *
   * @throws IllegalArgumentException if a property is malformed
   */
  public static Seeds configured(int defaultCount) {
    String text =
        Setting.SEEDS
            .find()
            .or(() -> Setting.SEED.find().map(one -> one + "-" + one))
            .orElse(Integer.toString(defaultCount));
    Seeds all = of(text, Setting.SEEDS_FIRST.find().map(Seeds::parseFirst).orElse(1L));
    return ConfiguredShard.find().map(all::shard).orElse(all);
  }

  /**
   * Returns one shard, which may be empty: {@code 3/8} is the third seed, the eleventh, and so on.
   */
  Seeds shard(String text) {
    var shard = Shard.parse(text);
    return new Seeds(
        IntStream.range(0, seeds.size()).filter(shard::has).mapToObj(seeds::get).toList(),
        sweepSize,
        attempts);
  }

  /** Returns the position of this machine's shard, counted from 0. */
  static int shardIndex() {
    return ConfiguredShard.find().map(text -> Shard.parse(text).index() - 1).orElse(0);
  }

  /**
   * Parses a count or a list of seeds. A list keeps its order.
   *
   * @param text a count ({@code 200} means the seeds 1 to 200), or a list of seeds and ranges such
   *     as {@code 1-20,77}
   * @throws IllegalArgumentException if the text is malformed, or a count or range is empty or
   *     exceeds 1,000,000 seeds
   */
  public static Seeds of(String text) {
    return of(text, 1);
  }

  private static Seeds of(String text, long first) {
    try {
      var seeds =
          text.matches("\\d+") ? range(first, first + Long.parseLong(text) - 1) : named(text);
      if (!seeds.isEmpty()) {
        return new Seeds(seeds, seeds.size(), 1);
      }
    } catch (NumberFormatException tooLong) {
      // Reported below.
    }
    throw new IllegalArgumentException(
        "-D"
            + PROPERTY
            + "="
            + text
            + " is not valid: use a count (200) or a list (1-20,77) of at most "
            + SEEDS_MAX
            + " seeds");
  }

  private static long parseFirst(String text) {
    if (!text.matches("\\d{1,18}")) {
      throw new IllegalArgumentException(
          "-D" + FIRST + "=" + text + " is not valid: use a number of at most 18 digits");
    }
    return Long.parseLong(text);
  }

  private static List<Long> named(String text) {
    var seeds = new ArrayList<Long>();
    for (String part : text.split(",", -1)) {
      var ends = part.strip().split("(?<=\\d)-", -1);
      long from = Long.parseLong(ends[0].strip());
      seeds.addAll(
          switch (ends.length) {
            case 1 -> List.of(from);
            case 2 -> range(from, Long.parseLong(ends[1].strip()));
            default -> throw new NumberFormatException(part);
          });
    }
    return seeds;
  }

  private static List<Long> range(long from, long to) {
    if (from > to || to - from >= SEEDS_MAX) {
      throw new NumberFormatException(from + "-" + to);
    }
    return LongStream.rangeClosed(from, to).boxed().toList();
  }

  /**
   * Returns a copy that runs each seed up to {@code attempts} times. The default is once. Use it on
   * real nodes, where timing decides whether a race occurs or a fault takes effect.
   *
   * <p>{@code assertAnomaly} repeats a run that found no violation. {@link #assertValid} repeats an
   * inconclusive run only if all that it lacks is the effect of a fault. An invalid run is final,
   * and so is one that is undecided or did not recover. The trial must start its own cluster.
   *
   * @throws IllegalArgumentException if {@code attempts} is less than 1
   */
  public Seeds attempts(int attempts) {
    if (attempts < 1) {
      throw new IllegalArgumentException("attempts must be at least 1, but was " + attempts);
    }
    return new Seeds(seeds, sweepSize, attempts);
  }

  /** Returns the seeds, in the order in which they are run. */
  public List<Long> list() {
    return seeds;
  }

  /**
   * Runs the trial with each seed, and asserts that every run is valid.
   *
   * @throws AssertionError if a run is not valid; the message lists the seeds of such runs and
   *     shows the first of their verdicts
   */
  public void assertValid(Trial trial) {
    new SeedSweep(
            trial,
            attempts,
            run -> VerdictPolicy.isRepeatable(run.verdict()),
            "valid",
            run -> run.outcome() == Outcome.VALID)
        .run(seeds)
        .demand(0);
  }

  /**
   * Runs the trial with each seed, and asserts that every run has an anomaly with exactly this
   * name.
   *
   * @throws AssertionError if a run lacks the anomaly; the message lists the seeds of such runs and
   *     shows the first of their verdicts
   */
  public void assertAnomaly(Trial trial, String anomaly) {
    assertAnomaly(trial, anomaly, 1);
  }

  /**
   * Runs the trial with each seed, and asserts that at least a given share of the runs has an
   * anomaly with exactly this name.
   *
   * @param share from 0 to 1; 0.95 means 19 of 20 seeds. If the seeds are split among machines with
   *     {@code -Dordeal.shard}, each shard rounds up the number of runs that may lack the anomaly.
   *     That number never exceeds the number allowed for all shards together. Unless the share is
   *     0, at least one run of each shard must have the anomaly.
   * @throws IllegalArgumentException if the share is not from 0 to 1
   * @throws AssertionError if too few runs have the anomaly; the message lists the seeds of the
   *     other runs and shows the first of their verdicts
   */
  public void assertAnomaly(Trial trial, String anomaly, double share) {
    assertAnomaly(trial, Set.of(anomaly), share);
  }

  /**
   * Runs the trial with each seed, and asserts that at least a given share of the runs has an
   * anomaly with one of these names. Use it for a bug that can show in several ways.
   *
   * @param share from 0 to 1; 0.95 means 19 of 20 seeds
   * @throws IllegalArgumentException if the set is empty, or the share is not from 0 to 1
   * @throws AssertionError if too few runs have such an anomaly; the message lists the seeds of the
   *     other runs and shows the first of their verdicts
   */
  public void assertAnomaly(Trial trial, Set<String> anomalies, double share) {
    var expected = new ExpectedAnomalies(anomalies);
    int tolerated = toleratedMisses(share);
    new SeedSweep(
            trial,
            attempts,
            run -> run.outcome() != Outcome.INVALID,
            expected.text(),
            expected::areMetBy)
        .run(seeds)
        .demand(tolerated);
  }

  /** Returns how many of these seeds may miss the anomaly. */
  int toleratedMisses(double share) {
    if (!(share >= 0 && share <= 1)) {
      throw new IllegalArgumentException("share must be from 0 to 1, but was " + share);
    }
    int ofSweep = (int) Math.floor(sweepSize * (1 - share) + ROUNDING);
    int ofShard = (int) Math.ceil(seeds.size() * (1 - share) - ROUNDING);
    return Math.min(Math.min(ofSweep, ofShard), seeds.size() - (share > 0 ? 1 : 0));
  }
}
