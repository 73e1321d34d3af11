package dev.ordeal.systems.demo;

import static java.time.Duration.ofSeconds;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.verdict.internal.shared.VerdictPolicy;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.internal.platform.Platform;
import dev.ordeal.results.report.ReportPage;
import dev.ordeal.results.run.Outcome;
import dev.ordeal.systems.Clusters;
import dev.ordeal.systems.RealNodes;
import dev.ordeal.systems.commit.CommitTrials;
import dev.ordeal.systems.lock.LockTrials;
import dev.ordeal.systems.ring.RingTrials;
import java.io.PrintStream;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The demo that {@code mvn -q -Pdemo} runs: a buggy and a correct version of three systems, as real
 * processes under the same faults.
 */
public final class Demo {
  /**
   * One version of a system.
   *
   * @param anomalies how its bug can show; empty if it is correct
   */
  record Version(String system, String design, Set<String> anomalies) {
    boolean expects(Run run) {
      return anomalies.isEmpty()
          ? run.outcome() == Outcome.VALID
          : run.verdict().anomalies().stream().map(Anomaly::name).anyMatch(anomalies::contains);
    }
  }

  /** A workload with faults, and the versions that it runs against. */
  record Scenario(String title, UnaryOperator<Trial> trial, List<Version> versions) {}

  static final List<Scenario> SCENARIOS =
      List.of(
          new Scenario(
              "Distributed lock, with pauses that outlast the lease",
              trial -> LockTrials.lease(trial).time(ofSeconds(6)),
              List.of(
                  new Version("lock-lease", "no fencing", Set.of("stale-token-write")),
                  new Version("lock-fenced", "fencing tokens", Set.of()))),
          new Scenario(
              "Hash-ring store, with network partitions",
              RingTrials::sloppy,
              List.of(
                  new Version("ring-sloppy", "sloppy quorums", Set.of("stale-read")),
                  new Version("ring-atomic", "consensus per key", Set.of()))),
          new Scenario(
              "Two-phase commit, with crashes of the coordinator",
              CommitTrials::forgetful,
              List.of(
                  new Version("2pc-forgetful", "no log", Set.of("fractured-commit", "lost-append")),
                  new Version("2pc-durable", "write-ahead log", Set.of()))));

  private final Function<String, Backend> backends;
  private final PrintStream out;

  Demo(Function<String, Backend> backends, PrintStream out) {
    this.backends = backends;
    this.out = out;
  }

  /** Runs the demo, and exits with status 1 if a verdict is not the expected one. */
  public static void main(String[] arguments) {
    // Windows cannot pause a process.
    boolean isReal = Platform.current().isPosix();
    System.out.printf(
        "Each system runs as five %s. Its buggy version must be INVALID, and its correct"
            + " version VALID.%n",
        isReal ? "processes" : "simulated nodes");
    System.exit(
        new Demo(isReal ? Clusters::processes : Clusters::simulated, System.out).run(SCENARIOS)
            ? 0
            : 1);
  }

  /** Runs the scenarios, and returns whether every verdict was the expected one. */
  boolean run(List<Scenario> scenarios) {
    int unexpected = 0;
    for (Scenario scenario : scenarios) {
      out.printf("%n%s%n", scenario.title());
      for (Version version : scenario.versions()) {
        Trial trial = Trial.named("demo-" + version.system()).quiet();
        Run run = run(scenario.trial().apply(trial.on(backends.apply(version.system()))), version);
        print(version, run);
        unexpected += version.expects(run) ? 0 : 1;
      }
    }
    out.println();
    out.println(
        unexpected == 0 ? "All verdicts are as expected." : "Unexpected verdicts: " + unexpected);
    return unexpected == 0;
  }

  private Run run(Trial trial, Version version) {
    for (int attempt = 1; ; attempt++) {
      Run run = trial.run();
      if (version.expects(run)
          || !VerdictPolicy.isRepeatable(run.verdict())
          || attempt == RealNodes.ATTEMPTS) {
        return run;
      }
      out.printf("  %s: %s in attempt %d; repeating%n", version.system(), run.outcome(), attempt);
    }
  }

  private void print(Version version, Run run) {
    List<String> found = run.verdict().anomalies().stream().map(Anomaly::name).distinct().toList();
    out.printf(
        "  %s (%s, %s): %s, %s%s%n",
        version.system(),
        version.anomalies().isEmpty() ? "correct" : "buggy",
        version.design(),
        run.outcome(),
        version.expects(run) ? "as expected" : "NOT AS EXPECTED",
        found.isEmpty() ? "" : ": " + String.join(", ", found));
    if (!version.expects(run)) {
      run.text().lines().forEach(line -> out.println("    " + line));
    }
    out.println("    report: " + run.directory().resolve(ReportPage.FILE).toUri());
  }
}
