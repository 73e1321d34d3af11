package dev.ordeal.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import com.sun.net.httpserver.HttpServer;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.ViolationError;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.harness.junit.Experiments;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.results.RunStore;
import dev.ordeal.workloads.Actions;
import dev.ordeal.workloads.Effect;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/**
 * Tests that the method that calls {@link Experiments#of} fails on an invalid verdict, whatever
 * becomes of the dynamic tests. The samples do not use an injected trial, which the extension
 * asserts anyway. They run in parallel, so JUnit may close a stream before its tests begin.
 */
@Tag("ci")
class HiddenVerdictTest {

  static class WithoutExtension {
    @TempDir private Path store;

    @TestFactory
    Stream<DynamicTest> whole() throws IOException {
      return invalid();
    }

    @TestFactory
    Stream<DynamicTest> all_filtered_out() throws IOException {
      return invalid().filter(test -> false);
    }

    Stream<DynamicTest> invalid() throws IOException {
      var twice = new CopyOnWriteArrayList<String>();
      var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
      server.createContext(
          "/",
          exchange -> {
            String id = exchange.getRequestURI().getPath().substring(1);
            twice.addAll(List.of(id, id));
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
          });
      server.start();
      try {
        return Experiments.of(
            Trial.named("twice")
                .store(RunStore.at(store))
                .on(Stack.of(Service.running("app", server::getAddress)))
                .workload(
                    Actions.of("order", (http, id) -> http.post("/" + id))
                        .eventually(Effect.exactlyOnce(node -> List.copyOf(twice)))
                        .quietPeriod(Duration.ofMillis(100)))
                .concurrency(1)
                .failFast());
      } finally {
        server.stop(0);
      }
    }
  }

  @ExtendWith(OrdealExtension.class)
  static class WithExtension extends WithoutExtension {
    @Test
    void never_consumed() throws IOException {
      assertThat(invalid()).isNotNull();
    }

    @TestFactory
    List<DynamicTest> collected_and_cut_short() throws IOException {
      return invalid().toList().subList(0, 0);
    }

    @TestFactory
    Stream<DynamicTest> aborted() throws IOException {
      assertThat(invalid()).isNotNull();
      return abort("no reason to hide a violation");
    }
  }

  @ExtendWith(OrdealExtension.class)
  static class WithoutVerdict {
    @TestFactory
    Stream<DynamicTest> cannot_start() {
      throw new SetupFailure("app did not start");
    }
  }

  @Test
  void a_setup_failure_of_a_factory_fails_its_class() {
    var listener = new SummaryGeneratingListener();
    LauncherFactory.create()
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectClass(WithoutVerdict.class))
                .build(),
            listener);

    assertThat(listener.getSummary().getFailures())
        .extracting(
            failure -> failure.getTestIdentifier().getUniqueIdObject().getLastSegment().getType())
        .containsExactly("test-factory", "class");
  }

  @Test
  void the_calling_method_fails_and_with_the_extension_its_class() {
    Map<String, TestExecutionResult> methods = new ConcurrentHashMap<>();
    LauncherFactory.create()
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(
                    DiscoverySelectors.selectClass(WithoutExtension.class),
                    DiscoverySelectors.selectClass(WithExtension.class))
                .configurationParameters(
                    Map.of(
                        "junit.jupiter.execution.parallel.enabled", "true",
                        "junit.jupiter.execution.parallel.mode.default", "concurrent",
                        "junit.jupiter.execution.parallel.mode.classes.default", "concurrent",
                        "junit.jupiter.execution.parallel.config.strategy", "fixed",
                        "junit.jupiter.execution.parallel.config.fixed.parallelism", "7"))
                .build(),
            new TestExecutionListener() {
              @Override
              public void executionFinished(TestIdentifier test, TestExecutionResult result) {
                if (test.getUniqueId().matches(".*(\\(\\)|WithExtension)]")) {
                  methods.put(test.getUniqueId(), result);
                }
              }
            });
    assertThat(methods)
        .hasSize(8)
        .allSatisfy((method, result) ->
            assertThat(result.getThrowable()).containsInstanceOf(ViolationError.class));
  }
}
