package dev.ordeal.harness.internal.agent;

import static dev.ordeal.harness.internal.agent.AgentCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.Protocol.Ending;
import dev.ordeal.harness.cluster.NodePlace;
import dev.ordeal.harness.cluster.internal.capabilities.JvmPoints.Hit;
import dev.ordeal.harness.cluster.processes.JavaCommand;
import dev.ordeal.harness.cluster.processes.ProcessBackend;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests how nodes get the agent, and what remains of it when the harness ends. */
@Tag("ci")
class AgentLaunchTest {
  private static final JavaCommand NODE =
      JavaCommand.of(AgentNode.class)
          .classPath(AgentCluster.CLASS_PATH)
          .arguments(place -> List.of(place.data(), place.listen().toString()));

  @TempDir private Path folder;

  private static List<String> script(NodePlace place, String first) {
    var words = new ArrayList<>(List.of("/bin/sh", "-c", first + "exec \"$@\"", "script"));
    words.addAll(NODE.archived(false).apply(place));
    return words;
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs /bin/sh")
  void a_jvm_that_a_script_starts_has_the_agent_and_another_program_has_an_obstacle()
      throws IOException {
    // Like any program that is not a JVM, the second node does not read the variable.
    var backend =
        ProcessBackend.of(2, place -> script(place, ""))
            .program(place -> script(place, "unset " + Agents.VARIABLE + "; "), "n2")
            .environment(place -> Map.of(Agents.VARIABLE, "-Dusers.option=kept"))
            .readyWhenLogged(AgentNode.READY);

    try (var on = new AgentCluster(backend, folder)) {
      var other = on.cluster.nodes().get(1);
      // The hooks are turned off after the self-test, until a point is armed.
      assertThat(on.brokenHooks()).isEmpty();
      var _ = on.arm("before file sync", false, Ending.THROW);

      assertThat(on.run(SampleCall.NIO_FORCE, "").outcome()).isEqualTo("java.io.IOException");
      assertThat(folder.resolve("n1.log")).content().contains("-Dusers.option=kept");
      assertThat(on.points.obstacle(on.node)).isEmpty();
      assertThat(on.points.obstacle(other).orElseThrow()).startsWith("n2 is not a JVM");
      assertThat(on.clocks.obstacle(other).orElseThrow()).contains("not a JVM", "libfaketime");
      assertThat(on.clocks.skew(other)).isEmpty();
    }
  }

  @Test
  void a_class_that_cannot_be_changed_is_reported_even_after_the_self_test() throws IOException {
    var backend = ProcessBackend.of(1, NODE.archived(false)).readyWhenLogged(AgentNode.READY);

    try (var on = new AgentCluster(backend, folder)) {
      assertThat(on.brokenHooks()).isEmpty();
      on.send("future");
      on.sync();

      assertThat(on.brokenHooks()).singleElement().asString().startsWith("Future (");
    }
  }

  @Test
  void class_data_sharing_stays_on_and_nothing_is_left_after_close() throws IOException {
    var backend =
        ProcessBackend.of(1, NODE.flags("-Xlog:class+load")).readyWhenLogged(AgentNode.READY);
    Path agent;

    try (var on = new AgentCluster(backend, folder)) {
      assertThat(on.brokenHooks()).isEmpty();
      agent = Path.of(on.send("agent"));
      assertThat(agent).isNotEmptyDirectory();
    }

    assertThat(Files.readAllLines(folder.resolve("n1.log")))
        .anyMatch(line -> line.contains(" java.lang.Object source: shared objects file"));
    assertThat(Files.readString(folder.resolve("n1.log")).contains("shared objects file (top)"))
        .as("the node has an archive of its own")
        .isEqualTo(!OS.WINDOWS.isCurrentOs());
    assertThat(agent.getParent()).doesNotExist();
  }

  @Test
  void a_held_thread_continues_with_a_correct_clock_when_the_harness_goes_away() throws Exception {
    var agents = new Agents(folder::resolve, any -> Optional.empty());
    var node = new AgentProcess.Named("orphan");
    var held = new CompletableFuture<Hit>();
    agents.add(node.name(), true, true);
    agents.clocks().bump(node, Duration.ofDays(1));
    agents.points().arm(List.of(node), held::complete).add("before file create");
    var program = new AgentProcess(agents.folder(node.name()), folder);
    try (program) {
      await(held).end(Ending.KEEP_WAITING);
      assertThat(folder).isEmptyDirectory();

      agents.close();

      assertThat(program.receive()).isEqualTo(AgentLoad.READY);
      long earliest = System.currentTimeMillis();
      assertThat(Long.parseLong(program.send("time")))
          .isBetween(earliest, System.currentTimeMillis());
      await("the threads of the harness end", () -> !hasThread("ordeal-agent-of-" + node.name()));
    } finally {
      agents.close();
    }
  }

  private static boolean hasThread(String name) {
    return Thread.getAllStackTraces().keySet().stream().anyMatch(one -> one.getName().equals(name));
  }
}
