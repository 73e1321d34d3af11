package dev.ordeal.harness.internal.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.internal.events.IoMeasure;
import dev.ordeal.checkers.internal.events.IoMeasure.Kind;
import dev.ordeal.checkers.internal.events.IoMeasure.Result;
import dev.ordeal.harness.cluster.processes.JavaCommand;
import dev.ordeal.harness.cluster.processes.ProcessBackend;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the audit of files that have seen writes. Each case lists steps of a {@link FileNode}. */
@Tag("ci")
@EnabledOnOs(OS.LINUX)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class FileAuditTrial {
  private AgentCluster on;

  ProcessBackend backend(JavaCommand command) {
    return ProcessBackend.of(1, command).readyWhenLogged(AgentNode.READY);
  }

  @BeforeAll
  void start(@TempDir Path folder) throws IOException {
    var command =
        JavaCommand.of(FileNode.class)
            .classPath(AgentCluster.CLASS_PATH)
            .archived(false)
            // By default, the JVM does not verify the classes of the JDK that the agent rewrites.
            .flags("-Xverify:all")
            .arguments("${host}", "${port}", "${data}");
    on = new AgentCluster(backend(command), folder);
    on.discover(List.of());
    assertThat(on.brokenHooks()).isEmpty();
  }

  @AfterAll
  void close() {
    if (on != null) {
      on.close();
    }
  }

  private List<String> unseen() {
    return on.points.audit(List.of(on.node), List.of()).stream()
        .filter(measure -> measure.kind() == Kind.FILE && measure.result() == Result.UNSEEN)
        .map(IoMeasure::subject)
        .toList();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "append async",
        "append async append",
        "append async overwrite",
        "append async touch",
        "append async rename",
        "append async replace",
        "append async delete",
        "async-while-open",
        "append child-append append",
        "append child-truncate append",
        "append touch child-overwrite",
        "append child-replace",
        "replace async",
        "append throw async"
      })
  void a_seen_call_does_not_hide_an_unseen_change(String steps) throws IOException {
    String file = steps.replaceAll("\\W", "_");

    assertThat(on.send(file + " " + steps)).isEqualTo("ok");

    assertThat(unseen()).contains("n1/" + file);
  }

  @Test
  void an_open_file_outside_the_data_folder_is_compared_too(@TempDir Path other)
      throws IOException {
    String file = other.resolve("elsewhere").toString();
    for (String steps : List.of(" append hold", " append rotate replace append")) {
      assertThat(on.send(file + steps)).isEqualTo("ok");
      assertThat(unseen()).noneMatch(name -> name.contains(".."));
    }

    assertThat(on.send(file + " async")).isEqualTo("ok");

    assertThat(unseen()).contains("n1/../elsewhere");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "append dot symlink link append",
        "append overwrite replace copy append",
        "append delete temp append rename append",
        "append touch",
        "append throw append",
        "resize",
        "rotate",
        "log",
        "close append",
        "race"
      })
  void seen_calls_are_not_reported_even_during_audits(String steps) throws IOException {
    List<String> before = unseen();

    try (var request = on.begin(steps.replace(' ', '_') + " " + steps)) {
      AgentCluster.await(
          "the steps end",
          () -> !unseen().equals(before) || request.getInputStream().available() > 0);
      assertThat(AgentCluster.response(request)).isEqualTo("ok");
    }

    assertThat(unseen()).isEqualTo(before);
  }
}
