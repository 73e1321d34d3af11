package dev.ordeal.harness.internal.run;

import dev.ordeal.checkers.internal.events.RunEvent;
import dev.ordeal.checkers.internal.experiments.Symptom;
import dev.ordeal.checkers.internal.judge.ControlledChecker;
import dev.ordeal.checkers.internal.judge.ControlledChecker.Need;
import dev.ordeal.harness.HarnessFailure;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Roles;
import dev.ordeal.harness.cluster.Services;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.internal.Terminal;
import dev.ordeal.harness.internal.run.configure.TrialSettings;
import dev.ordeal.harness.internal.run.execute.Execution;
import dev.ordeal.harness.internal.run.store.NoOutput;
import dev.ordeal.harness.internal.run.store.RunOutput;
import dev.ordeal.harness.internal.run.store.StoredOutput;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.results.RunFolder;
import dev.ordeal.results.internal.contents.SessionFolders;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The fault-free control of a trial: its workload on a fresh cluster. It runs when a verdict first
 * depends on it, and again only if a longer one is needed. The sessions of a list of experiments
 * share it. Thread-safe.
 */
public final class Control {
  /** The shortest load, in which every client gets its turn. */
  private static final Need SHORTEST = new Need(Duration.ofSeconds(1), Map.of());

  private final TrialSettings settings;
  private final RunOutput owner;
  private final TrialRun.@Nullable Opener opener;
  private int count;
  private Optional<Finished> longest = Optional.empty();

  /**
   * A control that has ended.
   *
   * @param folder where it is stored, relative to the run; empty if it is not stored
   * @param error why it has no verdict; otherwise empty
   */
  public record Finished(
      Need need, String folder, Optional<TrialRun.Result> result, String error) {}

  /**
   * Prepares the control.
   *
   * @param owner the output of the run in which it is stored
   * @param opener provides its cluster; null for the backend of the settings
   */
  public Control(TrialSettings settings, RunOutput owner, TrialRun.@Nullable Opener opener) {
    this.settings = settings;
    this.owner = owner;
    this.opener = opener;
  }

  /** Returns why a cluster can have no control, if it cannot be started again. */
  public static Optional<String> obstacle(TrialSettings settings, Cluster cluster) {
    var serving = Roles.serving(cluster).stream().map(Node::name).toList();
    boolean isRunning =
        cluster.backend().equals("running")
            || cluster.capability(Services.class).stream()
                .flatMap(all -> all.all().stream())
                .anyMatch(one ->
                    one.kind().equals("running") && !Collections.disjoint(serving, one.nodes()));
    return Optional.of("the trial did not start the system")
        .filter(any -> settings.cluster().isPresent() || isRunning);
  }

  /**
   * Returns a history that ends with the result of the control, or the same history if its verdict
   * does not depend on one. The request is stored first, in case the JVM is killed meanwhile.
   */
  History appendedTo(Execution execution, Optional<String> obstacle, RunOutput output) {
    History history = execution.history();
    if (!(settings.workload().checker() instanceof ControlledChecker checker)) {
      return history;
    }
    long end = history.time(history.size() - 1);
    Op request =
        execution
            .controlRequest()
            .op()
            .withProcess(Op.NEMESIS)
            .withTime(end)
            .withIndex(history.size());
    Optional<Need> need =
        checker.need(
            followedBy(history, request, RunEvent.Control.missing("")), settings.accepted());
    if (need.isEmpty() && execution.controlRequest().equals(RunEvent.RunControl.PLAIN)) {
      return history;
    }
    output.append(request);
    var result = RunEvent.Control.missing(obstacle.orElse(""));
    Optional<Need> met = Optional.empty();
    while (obstacle.isEmpty() && need.isPresent() && !covers(met, need.get())) {
      Finished control = atLeast(need.get(), Duration.ofNanos(end));
      met = Optional.of(control.need);
      result = summary(control, checker);
      need = checker.need(followedBy(history, request, result), settings.accepted());
    }
    History whole = followedBy(history, request, result);
    output.append(whole.get(whole.size() - 1));
    return whole;
  }

  private static boolean covers(Optional<Need> met, Need need) {
    return met.filter(one -> one.covers(need)).isPresent();
  }

  private static History followedBy(History history, Op request, RunEvent.Control result) {
    var copy = History.builder();
    history.forEach(copy::add);
    copy.add(request);
    copy.add(
        new Op(
            copy.size(),
            request.time(),
            Op.NEMESIS,
            Op.Type.INFO,
            request.f(),
            result.value(),
            null));
    return copy.build();
  }

  private RunEvent.Control summary(Finished control, ControlledChecker checker) {
    String problem = control.result.map(this::problem).orElse("it failed: " + control.error);
    return new RunEvent.Control(
        control.folder,
        problem.isEmpty()
            ? checker.summary(control.result.orElseThrow().execution().history())
            : Map.of(),
        problem);
  }

  /**
   * A control that ends early proves nothing by what it lacks, and a damaged one excuses nothing.
   */
  private String problem(TrialRun.Result control) {
    return control.verdict().anomalies().stream()
        .filter(one -> settings.accepted().stream().noneMatch(accepted -> accepted.covers(one)))
        .findFirst()
        .map(one -> "it has " + Symptom.of(one).text() + " even without faults")
        .or(() ->
            control.execution().facts().interruption().map(why -> "it ended early: " + why.text()))
        .orElse("");
  }

  private synchronized Finished atLeast(Need need, Duration ofRun) {
    if (!covers(longest.map(Finished::need), need)) {
      longest = Optional.of(run(longest.map(Finished::need).orElse(SHORTEST).and(need), ofRun));
    }
    return longest.orElseThrow();
  }

  /** Runs the shortest control now, to show whether the system still works without faults. */
  public synchronized Finished now() {
    return run(SHORTEST, Duration.ZERO);
  }

  /** A slow machine gets several times as long for the actions as the run had. */
  private Finished run(Need need, Duration ofRun) {
    if (!settings.isQuiet()) {
      Terminal.printAbove(
          "  running a fault-free control for at least %d s".formatted(need.time().toSeconds()));
    }
    Duration limit = need.time().plus(settings.recovery()).plus(ofRun.multipliedBy(4));
    Optional<RunFolder> folder = Optional.empty();
    try {
      folder = owner.controlFolder(++count);
      var load = new ControlLoad(need);
      TrialSettings own = settings.ofControl(load, load::paced, limit, folder);
      TrialRun.Result result =
          TrialRun.ofControl(
                  own,
                  problems ->
                      own.folder().isPresent()
                          ? new StoredOutput(own, Instant.now(), problems)
                          : new NoOutput(own, problems),
                  opener)
              .run(any -> {});
      return new Finished(need, name(folder), Optional.of(result), "");
    } catch (SetupFailure | HarnessFailure | UncheckedIOException failure) {
      String error = String.valueOf(failure.getMessage()).lines().findFirst().orElse("it failed");
      return new Finished(need, name(folder), Optional.empty(), error);
    }
  }

  private String name(Optional<RunFolder> folder) {
    return folder.map(any -> SessionFolders.CONTROLS + "/" + count).orElse("");
  }
}
