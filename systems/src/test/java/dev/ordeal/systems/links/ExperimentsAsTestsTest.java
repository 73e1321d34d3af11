package dev.ordeal.systems.links;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.ViolationError;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.running.RunningBackend;
import dev.ordeal.harness.junit.Experiments;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.results.internal.environment.ShellSyntax;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.opentest4j.TestAbortedException;

/** Tests what JUnit reports for {@link Experiments#of} on a stack of real processes. */
@Tag("ci")
class ExperimentsAsTestsTest {
  private static final String FAILS = "app->ledger: refuse connections for 1500 ms";
  private static final String EXCLUDED = "app->ledger: refuse connections for 12 s";

  @TempDir private Path store;
  private final Map<String, String> ids = new HashMap<>();
  private final Properties original = (Properties) System.getProperties().clone();

  @ExtendWith(OrdealExtension.class)
  static class Lossy {
    private static Stream<DynamicTest> of(Trial trial) {
      return Experiments.of(
          trial
              .on(Forwarders.stack(Forwarder.Trait.LOSSY))
              .workload(Forwarders.orders())
              .recovery(Duration.ofSeconds(4))
              .exclude(EXCLUDED, "too long"));
    }

    @TestFactory
    Stream<DynamicTest> whole(Trial trial) {
      return of(trial);
    }

    @TestFactory
    Stream<DynamicTest> emptied(Trial trial) {
      return of(trial).limit(0);
    }

    @TestFactory
    Stream<DynamicTest> filtered() {
      return of(Trial.named("not injected")).limit(1);
    }
  }

  @BeforeEach
  void select() {
    System.setProperty("ordeal.results", store.toString());
    System.setProperty("ordeal.experiment", "app->ledger: refuse connections for 1*");
  }

  @AfterEach
  void restore() {
    System.setProperties(original);
  }

  @Test
  void each_selected_experiment_is_a_test_and_a_rerun_cannot_refute_its_failure() {
    var results = execute(DiscoverySelectors.selectMethod(Lossy.class, "whole", Trial.class));
    String whole = "ExperimentsAsTestsTest.Lossy.whole: all experiments";
    assertThat(results).containsOnlyKeys("baseline", FAILS, EXCLUDED, whole, "whole(Trial)");
    assertThat(results.get("baseline")).isNull();
    assertThat(results.get(EXCLUDED))
        .isInstanceOf(TestAbortedException.class)
        .hasMessageContaining("too long");
    assertThat(results.get(FAILS))
        .isInstanceOf(ViolationError.class)
        .hasMessageStartingWith(FAILS + " FAILED")
        .hasMessageContainingAll(
            "<- ", ShellSyntax.local().property("ordeal.experiment", FAILS), ".accept(");
    assertThat(results.get(whole)).isInstanceOf(ViolationError.class);
    assertThat(results.get("whole(Trial)"))
        .isInstanceOf(ViolationError.class)
        .hasMessageContainingAll("is INVALID", "verdict.txt");

    assertThat(execute(DiscoverySelectors.selectUniqueId(ids.get(FAILS))).values())
        .singleElement()
        .asString()
        .contains("not run again");
  }

  @ParameterizedTest
  @ValueSource(strings = {"emptied(dev.ordeal.harness.Trial)", "filtered()"})
  void a_filter_does_not_hide_the_verdict(String method) {
    assertThat(
            execute(DiscoverySelectors.selectMethod(Lossy.class.getName() + "#" + method)).values())
        .anyMatch(ViolationError.class::isInstance);
  }

  @Test
  void a_backend_that_supports_no_fault_is_rejected() {
    var trial = Trial.named("library").on(RunningBackend.inThisJvm()).workload(Forwarders.orders());
    assertThatThrownBy(() -> Experiments.of(trial))
        .isInstanceOf(SetupFailure.class)
        .hasMessageContaining("there are no network links");
  }

  /** Returns what each test and each failed container has thrown. */
  private Map<String, @Nullable Throwable> execute(DiscoverySelector selector) {
    var results = new HashMap<String, @Nullable Throwable>();
    LauncherFactory.create()
        .execute(
            LauncherDiscoveryRequestBuilder.request().selectors(selector).build(),
            new TestExecutionListener() {
              @Override
              public void executionFinished(TestIdentifier test, TestExecutionResult result) {
                if (test.isTest() || result.getThrowable().isPresent()) {
                  results.put(test.getDisplayName(), result.getThrowable().orElse(null));
                  ids.put(test.getDisplayName(), test.getUniqueId());
                }
              }
            });
    return results;
  }
}
