package dev.ordeal.harness.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.internal.run.configure.NoFaults;
import dev.ordeal.harness.trials.OddBackend;
import dev.ordeal.harness.trials.Registers;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Sample test classes that use the extension with JUnit's lifecycle features. {@link LifecycleTest}
 * runs them.
 */
final class LifecycleSamples {
  private static final Duration SHORT = Duration.ofMillis(500);

  /** The names of the trials that ran. */
  static final Set<String> SEEN = new ConcurrentSkipListSet<>();

  private LifecycleSamples() {}

  static void run(Trial trial) {
    trial
        .workload(Registers.workload())
        .faults(NoFaults.PLAN)
        .time(SHORT)
        .quiet()
        .run()
        .assertValid();
    SEEN.add(trial.name());
  }

  /** A base class with an inherited test. */
  abstract static class Contract {
    @RegisterExtension
    static final OrdealExtension ORDEAL = OrdealExtension.on(Registers.backend());

    @Test
    void inherited(Trial trial) {
      run(trial);
    }
  }

  static final class EveryKind extends Contract {
    @ParameterizedTest
    @ValueSource(strings = {"a", "b"})
    void parameterized(String value, Trial trial) {
      assertThat(value).isNotEmpty();
      run(trial);
    }

    @RepeatedTest(2)
    void repeated(Trial trial) {
      run(trial);
    }

    @TestFactory
    Stream<DynamicTest> made(Trial trial) {
      return Stream.of("a", "b").map(name -> dynamicTest(name, () -> run(trial)));
    }

    @Nested
    final class Inner {
      @Test
      void nested(Trial trial) {
        run(trial);
      }
    }
  }

  /** A test factory whose tests forget to assert. */
  static final class ForgetfulFactory {
    @RegisterExtension
    static final OrdealExtension ORDEAL = OrdealExtension.on(Registers.brokenBackend());

    @TestFactory
    List<DynamicTest> made(Trial trial) {
      return List.of(
          dynamicTest(
              "forgets",
              () ->
                  trial
                      .workload(Registers.workload())
                      .faults(NoFaults.PLAN)
                      .time(Duration.ofMillis(500))
                      .quiet()
                      .run()));
    }
  }

  static final class BeforeEachTest {
    static final OddBackend BACKEND = OddBackend.counting(Registers.backend());
    @RegisterExtension static final OrdealExtension ORDEAL = OrdealExtension.on(BACKEND);

    private Trial prepared;

    @BeforeEach
    void prepare(Trial trial) {
      prepared = trial.workload(Registers.workload()).faults(NoFaults.PLAN).time(SHORT).quiet();
    }

    @Test
    void runs_what_was_prepared() {
      prepared.run().assertValid();
    }

    @Test
    void touches_the_cluster_that_it_runs_on(Cluster cluster) {
      assertThat(prepared.run().trial().backend()).isPresent();
      assertThat(cluster.nodes()).hasSize(3);
    }
  }

  static final class ClusterAfterTrial {
    @RegisterExtension
    static final OrdealExtension ORDEAL = OrdealExtension.on(Registers.backend());

    @Test
    void runs_elsewhere(Trial trial) {
      run(trial);
    }

    @AfterEach
    void looks(Cluster cluster) {
      assertThat(cluster).isNotNull();
    }
  }

  /** One cluster for all tests of a class. */
  static final class OneForAll {
    static final OddBackend BACKEND = OddBackend.counting(Registers.backend());
    @RegisterExtension static final OrdealExtension ORDEAL = OrdealExtension.on(BACKEND);

    @BeforeAll
    static void open(Cluster cluster) {
      assertThat(cluster.nodes()).hasSize(3);
    }

    @Test
    void one(Trial trial) {
      run(trial);
    }

    @Test
    void another(Cluster cluster) {
      assertThat(cluster.nodes()).hasSize(3);
    }
  }

  static final class TrialBeforeAll {
    @RegisterExtension
    static final OrdealExtension ORDEAL = OrdealExtension.on(Registers.backend());

    @BeforeAll
    static void too_early(Trial trial) {
      assertThat(trial).isNotNull();
    }

    @Test
    void is_not_reached() {}
  }

  static final class InConstructor {
    @RegisterExtension
    static final OrdealExtension ORDEAL = OrdealExtension.on(Registers.backend());

    InConstructor(Cluster cluster) {
      assertThat(cluster).isNotNull();
    }

    @Test
    void is_not_reached() {}
  }

  /** A nested class with a backend of its own. */
  static final class TwoBackends {
    static final OddBackend OUTER = OddBackend.counting(Registers.backend());
    static final OddBackend INNER = OddBackend.counting(Registers.backend());
    @RegisterExtension static final OrdealExtension ORDEAL = OrdealExtension.on(OUTER);

    @Test
    void outside(Trial trial) {
      run(trial);
    }

    @Nested
    final class Inside {
      @RegisterExtension final OrdealExtension ordeal = OrdealExtension.on(INNER);

      @Test
      void inside(Trial trial, Cluster cluster) {
        assertThat(cluster.nodes()).hasSize(3);
        run(trial);
      }
    }
  }

  @TestInstance(TestInstance.Lifecycle.PER_CLASS)
  static final class SideBySide {
    static final OddBackend BACKEND = OddBackend.counting(Registers.backend());
    @RegisterExtension final OrdealExtension ordeal = OrdealExtension.on(BACKEND);

    @RepeatedTest(6)
    void one_of_many(Trial trial, Cluster cluster) {
      assertThat(cluster.nodes()).hasSize(3);
      run(trial);
    }
  }
}
