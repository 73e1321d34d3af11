package dev.ordeal.harness.junit;

import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.results.run.Outcome;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Store;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.platform.commons.support.AnnotationSupport;
import org.opentest4j.TestAbortedException;

/**
 * The JUnit extension's state for one test. It holds the injected trial and collects its runs, so
 * that the extension can check the verdict of any run on which the test called no assertion.
 */
final class TestSession implements Trial.Observer {
  private final ExtensionContext context;
  private final Store store;
  private final List<Run> runs = new CopyOnWriteArrayList<>();
  private final List<Runnable> explorations = new CopyOnWriteArrayList<>();
  private Trial trial;
  private @Nullable Cluster cluster;
  private boolean injected;
  private volatile boolean begun;

  TestSession(ExtensionContext context, Optional<Backend> backend, Store store) {
    this.context = context;
    this.store = store;
    var test = TestName.of(context);
    var build = Build.here();
    var named =
        Trial.named(test.trial()).again(settings -> build.again(test, settings)).observed(this);
    this.cluster = OpenCluster.in(store).map(OpenCluster::cluster).orElse(null);
    this.trial = cluster == null ? backend.map(named::on).orElse(named) : named.on(cluster);
    context.publishReportEntry(Trial.SEED_PROPERTY, Long.toString(trial.seed()));
  }

  /** Returns the trial to inject. After this call, its cluster can no longer change. */
  Trial trial() {
    injected = true;
    return trial;
  }

  /** Returns the cluster to inject, and makes the trial run on it. */
  Cluster cluster() {
    if (cluster == null) {
      if (injected) {
        throw new ParameterResolutionException(
            "the Trial was injected before the Cluster, so it would run on a different cluster:"
                + " declare both as parameters of the same method, or inject the Cluster first");
      }
      var open = OpenCluster.open(trial, store);
      cluster = open.cluster();
      trial = trial.on(cluster, open.folder());
    }
    return cluster;
  }

  @Override
  public void began(Path directory) {
    begun = true;
    context.publishReportEntry("ordeal.run", directory.toString());
  }

  @Override
  public void ended(Run run) {
    runs.add(run);
    context.publishReportEntry("ordeal.outcome", run.outcome().name());
  }

  @Override
  public void explored(Runnable check) {
    begun = true;
    explorations.add(check);
  }

  /** Called after the test method. Fails the test if an injected trial was never run. */
  void afterTest(Optional<Throwable> thrown) {
    if (thrown.isEmpty() && injected && !begun) {
      throw new AssertionError(
          "the injected trial was never run: call .run(), or remove the parameter");
    }
    settle(thrown);
  }

  /**
   * Asserts the runs since the last call that the test did not assert, and attaches their reports
   * if the test fails. A failed assumption skips a test, but does not hide a violation.
   */
  void settle(Optional<Throwable> thrown) {
    List<Run> fresh = List.copyOf(runs);
    runs.removeAll(fresh);
    List<Runnable> checks = List.copyOf(explorations);
    explorations.removeAll(checks);
    if (thrown.isPresent() && !(thrown.get() instanceof TestAbortedException)) {
      fresh.forEach(run -> AttachedPage.publish(context, run));
      return;
    }
    try {
      if (thrown.isEmpty()) {
        checks.forEach(Runnable::run);
      }
      fresh.stream()
          .filter(run -> !run.isAsserted())
          .filter(run -> thrown.isEmpty() || run.outcome() == Outcome.INVALID)
          .forEach(Run::assertValid);
      if (AnnotationSupport.isAnnotated(context.getTestMethod(), TestFactory.class)) {
        // The failure of a dynamic test is not one of its factory.
        fresh.stream()
            .filter(run -> run.outcome() != Outcome.VALID)
            .forEach(run -> AttachedPage.publish(context, run));
      }
    } catch (AssertionError forgotten) {
      fresh.forEach(run -> AttachedPage.publish(context, run));
      throw forgotten;
    }
  }
}
