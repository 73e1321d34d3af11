package dev.ordeal.harness.internal.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeLogTest {
  @Test
  void a_marker_does_not_continue_an_unfinished_line(@TempDir Path folder) throws IOException {
    var log = new NodeLog(folder.resolve("n1.log"));

    log.mark("start");
    log.append("panic".getBytes(StandardCharsets.UTF_8));
    log.mark("killed");
    log.mark("start");

    assertThat(Files.readAllLines(log.file()))
        .hasSize(4)
        .filteredOn(line -> !LogLines.isMark(line))
        .containsExactly("panic");
  }
}
