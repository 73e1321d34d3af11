package dev.ordeal.harness.cluster.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.internal.services.LaunchSteps;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which arguments of a local server also apply when its data is created. */
class FixedOptionsTest {
  @TempDir private Path data;

  /** Returns the folder that a start creates, and then the command that creates it. */
  private List<String> creation(LaunchSteps steps, String command) {
    var all = new ArrayList<String>();
    steps.prepare(
        data,
        List.of(command.split(" ")),
        new HashMap<>(),
        (folder, words) -> {
          all.add(folder);
          all.addAll(words);
        });
    return all;
  }

  @Test
  void mysql_passes_on_only_the_options_that_are_fixed_in_its_data() {
    String command =
        "mysqld --port=1 --lower_case_table_names=1 --log-bin --innodb-data-file-path a:12M"
            + " --loose-innodb-page-size=8k --read-only";
    assertThat(creation(new MysqlLaunchSteps(InstalledPrograms.local(), false), command))
        .endsWith(
            "--initialize-insecure",
            "--lower_case_table_names=1",
            "--innodb-data-file-path",
            "a:12M",
            "--loose-innodb-page-size=8k");
  }

  @Test
  void kafka_formats_the_folders_that_an_override_names() throws IOException {
    var steps = new KafkaLaunchSteps(List.of("format"));
    Files.writeString(data.resolve("server.properties"), "node.id=1\nlog.dirs=log\n");
    assertThat(creation(steps, "kafka --override num.partitions=3"))
        .containsExactly("log", "format", "server.properties");

    var moved =
        creation(steps, "kafka --override log.dirs=k/a,k/b --override=metadata.log.dir=k/m");
    assertThat(moved).startsWith("k", "format");
    assertThat(Files.readAllLines(data.resolve(moved.get(2))))
        .contains("node.id=1", "log.dirs=k/a,k/b", "metadata.log.dir=k/m");

    for (String outside : List.of("metadata.log.dir=m", "log.dirs=../log", "log.dirs=.")) {
      assertThatThrownBy(() -> creation(steps, "kafka --override " + outside))
          .hasMessageContaining("within one subfolder");
    }
  }
}
