package dev.ordeal.systems.demo;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.systems.reference.ReferenceSystem;
import java.io.PrintStream;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.function.Function;

/** The demo that {@code mvn -q -Pdemo} runs: each {@link Scenario} once, as processes. */
public final class Demo {
  private final Function<ReferenceSystem, Backend> backend;
  private final PrintStream out;

  Demo(Function<ReferenceSystem, Backend> backend, PrintStream out) {
    this.backend = backend;
    this.out = out;
  }

  /** Runs the demo, and exits with status 1 if a verdict is not the expected one. */
  public static void main(String[] arguments) {
    System.out.printf(
        "A distributed lock, a hash ring and two-phase commit run as processes, under partitions"
            + " and crashes.%nEach buggy version must be INVALID, and each correct version"
            + " VALID.%n%n");
    var demo = new Demo(ReferenceSystem::processes, System.out);
    System.exit(demo.run(List.of(Scenario.values())) ? 0 : 1);
  }

  /** Runs the scenarios, and returns whether every verdict was the expected one. */
  boolean run(List<Scenario> scenarios) {
    // A trial mostly waits, so both versions of a system run at the same time.
    var threads = Executors.newFixedThreadPool(2);
    try {
      return report(
          scenarios.stream()
              .map(scenario -> CompletableFuture.supplyAsync(() -> run(scenario), threads))
              .toList());
    } finally {
      threads.shutdownNow();
    }
  }

  private Result run(Scenario scenario) {
    return scenario.run(Trial.named("demo-" + scenario.system()).quiet(), backend);
  }

  private boolean report(List<CompletableFuture<Result>> results) {
    int unexpected = 0;
    for (var pending : results) {
      Result result = pending.join();
      print(result);
      try {
        result.assertExpected();
      } catch (AssertionError failure) {
        out.print(("NOT AS EXPECTED: " + failure.getMessage()).indent(2));
        unexpected++;
      }
    }
    out.println();
    out.println(
        unexpected == 0 ? "All verdicts are as expected." : "Unexpected verdicts: " + unexpected);
    return unexpected == 0;
  }

  private void print(Result result) {
    var found = result.run().verdict().anomalies().stream().map(Anomaly::name).distinct().toList();
    out.printf(
        "%s is %s%s%n  report: %s%n",
        result.title(),
        result.run().outcome(),
        found.isEmpty() ? "" : ": " + String.join(", ", found),
        result.report().toUri());
  }
}
