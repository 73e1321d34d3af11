package dev.ordeal.benchmark;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.time.Duration.ofSeconds;

import dev.ordeal.benchmark.Case.Variant;
import dev.ordeal.checkers.Gap;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.results.RunStore;
import dev.ordeal.results.run.Outcome;
import dev.ordeal.workloads.Actions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * One run of a case.
 *
 * @param plan {@link #DEFAULT}, {@link #HAND}, or the text of another plan
 * @param time the length of a trial of another plan
 */
record Attempt(Case bug, Variant variant, String plan, Duration time, long seed) {
  static final String DEFAULT = "default";
  static final String HAND = "hand";

  private static final int ACTIONS_PER_SECOND = 10;

  /** Limits the clusters that start at once, because a start needs far more CPU than the load. */
  private static final Semaphore STARTS = new Semaphore(Runtime.getRuntime().availableProcessors());

  private static final Duration RECOVERY = ofSeconds(20);

  /** Applies the plan. The default is the benchmark's one configuration, which knows no case. */
  private Trial configured(Trial trial) {
    return switch (plan) {
      case DEFAULT -> trial.allExperiments().failFast().recovery(RECOVERY);
      case HAND -> trial.faults(Plan.parse(bug.plan)).time(bug.time).recovery(RECOVERY);
      default -> trial.faults(Plan.parse(plan)).time(time).recovery(RECOVERY);
    };
  }

  Result.Key key() {
    return new Result.Key(bug.name, "" + variant, plan.replaceAll("\\s+", " "), seed);
  }

  String classPath() {
    return Libraries.compile(bug.application, bug.artifacts(variant));
  }

  private Stack stack(Fixture fixture) {
    var command =
        Fixture.java(bug.application, classPath())
            .flags("-Dsafe=" + (variant != Variant.BUGGY), "-Dledger=" + fixture.ledger);
    var app =
        Service.java("app", command)
            .environment("NODE", "${name}")
            .environment("LISTEN", "${address}")
            .readyAt("/health")
            .startTimeout(ofSeconds(30));
    for (var dependency : bug.dependencies) {
      Service server = dependency.apply(fixture);
      app = app.dependsOn(server).environment(server.name(), "${" + server.name() + ".addresses}");
    }
    return Stack.of(bug.options.apply(app));
  }

  Result run(RunStore store) throws IOException, InterruptedException {
    STARTS.acquire();
    var isStarting = new AtomicBoolean(true);
    Runnable started = () -> STARTS.release(isStarting.getAndSet(false) ? 1 : 0);
    try {
      return run(store, started);
    } finally {
      started.run();
    }
  }

  private Result run(RunStore store, Runnable started) throws IOException {
    try (var fixture = new Fixture()) {
      var actions = Actions.of("do", (http, id) -> http.post("/do/" + id)).rate(ACTIONS_PER_SECOND);
      var stack = stack(fixture);
      long began = System.nanoTime();
      var trial =
          Trial.named(bug.name + "." + variant)
              .on(stack)
              .workload(bug.invariants.apply(fixture, actions))
              .setup(nodes -> started.run())
              .seed(seed)
              .store(store)
              .quiet();
      Run run = configured(trial).run();
      return result(run, (System.nanoTime() - began) / 1e9);
    } catch (RuntimeException | AssertionError failure) {
      System.err.println(key() + ": " + failure);
      var outcome =
          failure instanceof SetupFailure ? Outcome.SETUP_FAILURE : Outcome.HARNESS_FAILURE;
      return new Result(key(), outcome.word(), failure.getClass().getSimpleName(), false, 0, "-");
    }
  }

  private Result result(Run run, double seconds) throws IOException {
    var anomalies = run.verdict().counts().keySet();
    var codes =
        anomalies.isEmpty()
            ? run.verdict().evidence().causes().stream().map(Gap::code).distinct().toList()
            : anomalies;
    boolean matches = !Collections.disjoint(anomalies, bug.anomalies) && shows(run.directory());
    String folder = "" + run.directory().toAbsolutePath();
    return new Result(
        key(), run.outcome().word(), String.join(",", codes), matches, seconds, folder);
  }

  private boolean shows(Path folder) throws IOException {
    try (var files = Files.list(folder)) {
      for (Path file : files.filter(one -> ("" + one).matches(".*\\.(log|txt)")).toList()) {
        if (bug.evidence.matcher(Files.readString(file, ISO_8859_1)).find()) {
          return true;
        }
      }
      return false;
    }
  }
}
