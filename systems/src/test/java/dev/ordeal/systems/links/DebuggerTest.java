package dev.ordeal.systems.links;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.contentOf;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.VMDisconnectedException;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.event.BreakpointEvent;
import com.sun.jdi.event.ClassPrepareEvent;
import com.sun.jdi.request.EventRequest;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.internal.classpath.HelperJvm;
import dev.ordeal.harness.internal.time.CpuShare;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Holds breakpoints with a real debugger, for longer than the timeouts of a trial. */
@Tag("ci")
@Timeout(600)
@Execution(CONCURRENT)
class DebuggerTest {
  private static final Duration TIMEOUTS = Duration.ofSeconds(8);
  private static final Duration AMPLE = Duration.ofMinutes(3);
  private static final Pattern PORT =
      Pattern.compile("(?:debugger at 127.0.0.1:|at address: )(\\d+)\\R");

  @TempDir private Path folder;
  private @Nullable Process test;

  /** Runs a correct application, which is killed once. */
  static final class Main {
    public static void main(String[] arguments) {
      Trial.named("debugged")
          .on(Forwarders.stack().with("app", app -> app.startTimeout(CpuShare.stretched(TIMEOUTS))))
          .workload(Forwarders.orders())
          .allExperiments()
          .copies(Integer.getInteger("copies", 1))
          .recovery(TIMEOUTS.dividedBy(2))
          .run()
          .assertValid();
    }
  }

  @AfterEach
  void endTheTest() {
    Optional.ofNullable(test).ifPresent(Process::destroyForcibly);
  }

  @Test
  void a_node_is_held_during_its_start_and_during_the_check_after_its_restart() throws Exception {
    start("-Dordeal.debug=app", "-Dcopies=2");
    VirtualMachine first = attach();
    hold(first, Forwarder.class, "main", EventRequest.SUSPEND_ALL);
    assertThatThrownBy(
            () -> {
              while (true) {
                first.eventQueue().remove().resume();
              }
            })
        .isInstanceOf(VMDisconnectedException.class);
    VirtualMachine second = attach();
    hold(second, Forwarder.class, "send", EventRequest.SUSPEND_EVENT_THREAD);
    second.dispose();
    assertValid();
    assertThat(output()).contains("starts again");
  }

  @Test
  void a_restart_does_not_wait_for_a_debugger_that_has_left() throws Exception {
    start("-Dordeal.debug=app");
    VirtualMachine jvm = attach();
    jvm.eventQueue().remove();
    jvm.dispose();
    assertThat(Objects.requireNonNull(test).waitFor()).as(this::output).isZero();
    assertThat(output()).doesNotContain("starts again");
  }

  @ParameterizedTest
  @ValueSource(ints = {EventRequest.SUSPEND_ALL, EventRequest.SUSPEND_EVENT_THREAD})
  void an_observer_is_held_in_the_jvm_of_the_test(int policy) throws Exception {
    start("-agentlib:jdwp=transport=dt_socket,server=y,suspend=y,address=127.0.0.1:0");
    VirtualMachine jvm = attach();
    hold(jvm, Forwarders.class, "ids", policy);
    jvm.dispose();
    assertValid();
  }

  @Test
  void an_unknown_service_is_rejected() throws Exception {
    start("-Dordeal.debug=typo");
    assertThat(Objects.requireNonNull(test).waitFor()).isNotZero();
    assertThat(output()).contains("-Dordeal.debug=typo must name", "[app, ledger]");
  }

  private void start(String... options) throws IOException {
    var flags = new ArrayList<>(List.of(options));
    flags.addAll(
        List.of(
            "-Xmx256m", "-Dordeal.results=" + folder, "-Dordeal.experiment=app: kill before *"));
    test =
        new HelperJvm(Main.class, System.getProperty("java.class.path"), flags)
            .process(List.of(), List.of())
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("output").toFile())
            .start();
  }

  private String output() {
    return contentOf(folder.resolve("output").toFile());
  }

  /** Attaches at the first port that was printed. */
  private VirtualMachine attach() throws Exception {
    var port =
        await()
            .atMost(AMPLE)
            .until(() -> PORT.matcher(output()).results().findFirst(), Optional::isPresent);
    var connector =
        Bootstrap.virtualMachineManager().attachingConnectors().stream()
            .filter(one -> one.name().endsWith("SocketAttach"))
            .findFirst()
            .orElseThrow();
    var arguments = connector.defaultArguments();
    Objects.requireNonNull(arguments.get("hostname")).setValue("127.0.0.1");
    Objects.requireNonNull(arguments.get("port")).setValue(port.orElseThrow().group(1));
    return connector.attach(arguments);
  }

  /**
   * Runs a JVM from its start to a method, and shows that the trial waits while it is held there.
   */
  private void hold(VirtualMachine jvm, Class<?> type, String method, int policy)
      throws InterruptedException {
    var requests = jvm.eventRequestManager();
    var loading = requests.createClassPrepareRequest();
    loading.addClassFilter(type.getName());
    loading.enable();
    for (boolean isDone = false; !isDone; ) {
      var events = jvm.eventQueue().remove();
      for (var event : events) {
        if (event instanceof ClassPrepareEvent loaded) {
          var breakpoint =
              requests.createBreakpointRequest(
                  loaded.referenceType().methodsByName(method).get(0).location());
          breakpoint.setSuspendPolicy(policy);
          breakpoint.addCountFilter(1);
          breakpoint.enable();
        } else if (event instanceof BreakpointEvent) {
          assertThat(
                  Objects.requireNonNull(test).waitFor(TIMEOUTS.toSeconds() + 2, TimeUnit.SECONDS))
              .as(this::output)
              .isFalse();
          isDone = true;
        }
      }
      events.resume();
    }
  }

  private void assertValid() throws InterruptedException {
    assertThat(Objects.requireNonNull(test).waitFor()).as(this::output).isZero();
    assertThat(output())
        .contains("is VALID")
        .containsPattern("a debugger stopped the run for ([5-9]|\\d\\d+) s");
  }
}
