package dev.ordeal.harness.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.ViolationError;
import dev.ordeal.results.RunStore;
import dev.ordeal.results.StoredRun;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineExecutionResults;
import org.junit.platform.testkit.engine.EngineTestKit;

/**
 * Tests that the extension gives every kind of JUnit test (inherited, nested, parameterized,
 * repeated, dynamic, parallel) its own trial, run and cluster.
 */
@Tag("ci")
class LifecycleTest {
  private static final String STORE = "ordeal.results";

  @TempDir private Path store;

  @BeforeEach
  void runs_are_stored_here() {
    System.setProperty(STORE, store.toString());
    System.setProperty(Trial.SEED_PROPERTY, "7");
    LifecycleSamples.SEEN.clear();
  }

  @AfterEach
  void nothing_stays_set() {
    System.clearProperty(STORE);
    System.clearProperty(Trial.SEED_PROPERTY);
    System.clearProperty(TestName.INVOCATION);
  }

  @Test
  void every_kind_of_test_has_a_trial_and_a_run_by_its_own_name() {
    var tests = execute(LifecycleSamples.EveryKind.class).testEvents();
    tests.assertStatistics(all -> all.started(8).succeeded(8));
    assertThat(LifecycleSamples.SEEN)
        .containsExactly(
            "LifecycleSamples.EveryKind.Inner.nested",
            "LifecycleSamples.EveryKind.inherited",
            "LifecycleSamples.EveryKind.made",
            "LifecycleSamples.EveryKind.parameterized-1",
            "LifecycleSamples.EveryKind.parameterized-2",
            "LifecycleSamples.EveryKind.repeated-1",
            "LifecycleSamples.EveryKind.repeated-2");
    var stored = RunStore.at(store).runs().stream().map(run -> StoredRun.open(run).info().trial());
    assertThat(stored).hasSize(8).containsAll(LifecycleSamples.SEEN);
  }

  @Test
  void one_invocation_of_a_test_can_be_selected() {
    System.setProperty(TestName.INVOCATION, "2");
    execute(LifecycleSamples.EveryKind.class);
    assertThat(LifecycleSamples.SEEN)
        .contains("LifecycleSamples.EveryKind.parameterized-2")
        .noneMatch(name -> name.endsWith("-1"));
  }

  @Test
  void a_run_that_a_dynamic_test_forgets_to_assert_fails_its_factory() {
    assertThat(failure(execute(LifecycleSamples.ForgetfulFactory.class)))
        .isInstanceOf(ViolationError.class);
  }

  @Test
  void a_trial_may_be_prepared_before_each_test() {
    var backend = LifecycleSamples.BeforeEachTest.BACKEND;
    var tests = execute(LifecycleSamples.BeforeEachTest.class).testEvents();
    tests.assertStatistics(all -> all.started(2).succeeded(2));
    assertThat(backend.opened()).as("one for each").isEqualTo(2);
    assertThat(backend.closed()).isEqualTo(2);
  }

  @Test
  void a_cluster_requested_after_the_trial_is_rejected() {
    assertThat(failure(execute(LifecycleSamples.ClusterAfterTrial.class)))
        .hasMessageContaining("declare both as parameters of the same method");
  }

  @Test
  void a_cluster_requested_before_all_tests_is_shared_by_all_trials() {
    var tests = execute(LifecycleSamples.OneForAll.class).testEvents();
    tests.assertStatistics(all -> all.started(2).succeeded(2));
    assertThat(LifecycleSamples.OneForAll.BACKEND.opened()).isEqualTo(1);
    assertThat(LifecycleSamples.OneForAll.BACKEND.closed()).isEqualTo(1);
  }

  @Test
  void a_trial_outside_a_test_is_rejected_with_a_hint() {
    assertThat(failure(execute(LifecycleSamples.TrialBeforeAll.class)))
        .hasMessage(
            "a Trial cannot be injected into @BeforeAll: declare it as a parameter of the test"
                + " method or of @BeforeEach");
    assertThat(failure(execute(LifecycleSamples.InConstructor.class)))
        .hasMessage(
            "a Cluster cannot be injected into a constructor: declare it as a parameter of the test"
                + " method or of @BeforeEach");
  }

  @Test
  void a_nested_class_may_have_a_backend_of_its_own() {
    execute(LifecycleSamples.TwoBackends.class)
        .testEvents()
        .assertStatistics(all -> all.started(2).succeeded(2));
    assertThat(LifecycleSamples.TwoBackends.OUTER.opened()).isEqualTo(1);
    assertThat(LifecycleSamples.TwoBackends.INNER.opened()).isEqualTo(1);
    assertThat(LifecycleSamples.TwoBackends.INNER.closed()).isEqualTo(1);
  }

  @Test
  void tests_that_run_side_by_side_have_clusters_and_runs_of_their_own() {
    EngineTestKit.engine("junit-jupiter")
        .selectors(selectClass(LifecycleSamples.SideBySide.class))
        .configurationParameter("junit.jupiter.execution.parallel.enabled", "true")
        .configurationParameter("junit.jupiter.execution.parallel.mode.default", "concurrent")
        .configurationParameter("junit.jupiter.execution.parallel.config.strategy", "fixed")
        .configurationParameter("junit.jupiter.execution.parallel.config.fixed.parallelism", "3")
        .execute()
        .testEvents()
        .assertStatistics(all -> all.started(6).succeeded(6));
    assertThat(LifecycleSamples.SEEN).hasSize(6);
    assertThat(RunStore.at(store).runs()).hasSize(6);
    assertThat(LifecycleSamples.SideBySide.BACKEND.closed()).isEqualTo(6);
  }

  private static EngineExecutionResults execute(Class<?> sample) {
    return EngineTestKit.engine("junit-jupiter").selectors(selectClass(sample)).execute();
  }

  private static Throwable failure(EngineExecutionResults results) {
    return results.allEvents().failed().stream()
        .map(event -> event.getRequiredPayload(TestExecutionResult.class))
        .findFirst()
        .flatMap(TestExecutionResult::getThrowable)
        .orElseThrow();
  }
}
