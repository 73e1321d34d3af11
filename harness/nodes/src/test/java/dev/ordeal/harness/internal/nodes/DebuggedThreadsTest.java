package dev.ordeal.harness.internal.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.internal.Command;
import dev.ordeal.harness.internal.InParallel;
import dev.ordeal.harness.internal.classpath.HelperJvm;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that a run can see a breakpoint in an action that runs for several nodes at once. */
class DebuggedThreadsTest {
  static final class Main {
    void main() {
      var threads = ManagementFactory.getThreadMXBean();
      InParallel.run(
          "starting",
          List.of("n1"),
          _ -> System.out.print(threads.getThreadInfo(Thread.currentThread().threadId()) != null));
    }
  }

  @Test
  void a_debugged_jvm_knows_the_state_of_its_thread() throws IOException {
    String agent =
        "-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,quiet=y,address=127.0.0.1:0";
    var jvm = new HelperJvm(Main.class, System.getProperty("java.class.path"), List.of(agent));

    var result = Command.run(Duration.ofMinutes(2), jvm.process(List.of(), List.of()).command());

    assertThat(result.text()).isEqualTo("true");
  }
}
