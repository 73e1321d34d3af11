package shop;

import static java.time.Duration.ofMinutes;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Seeds;
import dev.ordeal.harness.Trial;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.results.run.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Measures how often the trial finds each bug. The example's README lists the settings. */
class DetectionTable {
  private static final double REQUIRED_SHARE = 0.9;

  /** A bug counts as found only if an anomaly, as "name: explanation", is typical of that bug. */
  private static final Map<Bug, String> SYMPTOMS =
      Map.of(
          Bug.DUAL_WRITE, "missing from shipments",
          Bug.NO_IDEMPOTENCY_KEY, "is in charges",
          Bug.RETRIED_COMMIT, "is in sales more than once|failed, but is in sales",
          Bug.EARLY_ACK, "missing from shipments|cachedAsUnshipped",
          Bug.LOST_INVALIDATION, "cachedAsUnshipped",
          Bug.CHECK_THEN_ACT, "^invariant-violation",
          Bug.UNFENCED_LEASE, "is in invoices more than once",
          Bug.NO_SOCKET_TIMEOUT, "^hung-call",
          Bug.NO_COMPENSATION, "missing from sales|is in charges");

  /** The lines at which a fault exposes each bug. A sweep must name one of them. */
  private static final Map<Bug, String> CULPRITS =
      Map.of(
          Bug.DUAL_WRITE, "after Connection.commit at Orders|at Events.java:51",
          Bug.RETRIED_COMMIT, "after Connection.commit at Orders",
          Bug.EARLY_ACK, "at (Inbox.java:38|Shipping.java:28|StatusCache.java:37)",
          Bug.NO_COMPENSATION, "at (Payments.java:33|Orders.java:(41|47|55)|Stock|Events.java:38)");

  private static final boolean SWEEPS = Boolean.getBoolean("shop.sweep");

  private record Result(Bug bug, long seed, boolean expected, String found, String where) {
    @Override
    public String toString() {
      return "%s seed %d: %s%s %s".formatted(bug, seed, expected ? "" : "MISS ", found, where);
    }
  }

  @Test
  void finds_each_bug_and_passes_the_correct_shop() {
    var pool = Executors.newFixedThreadPool(Integer.getInteger("shop.parallel", 3));
    var runs = new ArrayList<CompletableFuture<Result>>();
    for (Bug bug : bugs()) {
      for (long seed : Seeds.configured(bug == Bug.NONE ? 20 : 10).list()) {
        runs.add(CompletableFuture.supplyAsync(() -> print(run(bug, seed)), pool));
      }
    }
    pool.shutdown();
    var results = runs.stream().map(CompletableFuture::join).toList();
    System.out.println("Misses:");
    results.stream().filter(result -> !result.expected).forEach(DetectionTable::print);
    System.out.println("Runs with the expected result:");
    var failed = bugs().stream().filter(bug -> !printRow(bug, results)).toList();
    assertThat(failed).as("modes with too many misses").isEmpty();
  }

  private static List<Bug> bugs() {
    String names = System.getProperty("shop.bugs", "");
    return names.isEmpty()
        ? Stream.of(Bug.values())
            .filter(bug -> !SWEEPS || bug == Bug.NONE || CULPRITS.containsKey(bug))
            .toList()
        : Stream.of(names.split(",")).map(Bug::valueOf).toList();
  }

  private static Result run(Bug bug, long seed) {
    try {
      Trial trial = Trial.named("shop-" + bug).seed(seed).quiet();
      Run run = SWEEPS ? sweep(trial, bug) : ShopTest.shop(trial, bug).allExperiments().run();
      boolean expected =
          bug == Bug.NONE
              ? run.outcome() == Outcome.VALID
              : SWEEPS
                  ? run.outcome() == Outcome.INVALID && isCulprit(culprit(run), bug)
                  : run.verdict().anomalies().stream().anyMatch(one -> isSymptom(one, bug));
      String found = run.outcome() + " " + run.verdict().counts().keySet() + culprit(run);
      return new Result(bug, seed, expected, found, "" + run.directory());
    } catch (Exception | AssertionError failure) {
      return new Result(bug, seed, false, failure.getClass().getSimpleName(), failure.getMessage());
    }
  }

  private static Run sweep(Trial trial, Bug bug) {
    var stack = ShopServices.stack(bug);
    // Two replicas relay most messages twice, which often hides the loss of one.
    var single = stack.with("app", app -> app.replicas(1));
    var sweep = trial.on(single).workload(ShopInvariants.ORDERS).faults(Plan.sweep());
    // A violation needs no complete sweep, but a valid verdict does.
    int minutes = bug == Bug.NONE ? 25 : bug == Bug.NO_COMPENSATION ? 5 : 3;
    return sweep.pace(0.3).time(ofMinutes(minutes)).run();
  }

  /** Returns the fault and the line of code that a sweep blames. */
  private static String culprit(Run run) {
    var line = Pattern.compile("(?:culprit|suspect): +([^,]*)").matcher(run.text());
    return line.find() ? " " + line.group(1) : "";
  }

  private static boolean isCulprit(String culprit, Bug bug) {
    return Pattern.compile(CULPRITS.getOrDefault(bug, "")).matcher(culprit).find();
  }

  private static boolean isSymptom(Anomaly anomaly, Bug bug) {
    String text = anomaly.name() + ": " + anomaly.because();
    return Pattern.compile(SYMPTOMS.get(bug)).matcher(text).find();
  }

  /** Prints the results of one mode, and returns whether enough of them are as expected. */
  private static boolean printRow(Bug bug, List<Result> all) {
    var results = all.stream().filter(result -> result.bug == bug).toList();
    long expected = results.stream().filter(Result::expected).count();
    var found = results.stream().collect(groupingBy(Result::found, TreeMap::new, counting()));
    System.out.printf("%-18s %2d of %2d  %s%n", bug, expected, results.size(), found);
    return expected >= results.size() * (bug == Bug.NONE ? 1 : REQUIRED_SHARE);
  }

  private static Result print(Result result) {
    System.out.println(result);
    return result;
  }
}
