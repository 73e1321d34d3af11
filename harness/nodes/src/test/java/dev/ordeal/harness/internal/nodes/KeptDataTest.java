package dev.ordeal.harness.internal.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.results.internal.contents.DataArchives;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeptDataTest {
  @TempDir private Path run;
  @TempDir private Path data;
  private final List<String> problems = new ArrayList<>();

  @Test
  void the_data_of_the_first_failed_start_is_kept() throws IOException {
    var kept = new KeptData(run);
    for (String state : List.of("torn", "overwritten")) {
      Files.writeString(data.resolve("log"), state);
      kept.startFailed("n1", () -> data);
    }
    kept.keep(DataArchives.END, problems::add);
    kept.close(Map.of("n1", data));

    try (var zip = new ZipFile(run.resolve("n1.failed-start.zip").toFile())) {
      assertThat(zip.getInputStream(zip.getEntry("log"))).hasContent("torn");
    }
    assertThat(run.resolve("n1.data.zip")).doesNotExist();
  }

  @Test
  void a_run_that_is_not_invalid_keeps_nothing() throws IOException {
    var kept = new KeptData(run);
    Files.writeString(data.resolve("log"), "torn");
    kept.startFailed("n1", () -> data);
    kept.close(Map.of("n1", data));

    assertThat(run).isEmptyDirectory();
  }

  @Test
  void data_beyond_the_limit_is_reported_and_not_kept() throws IOException {
    try (var sparse = new RandomAccessFile(data.resolve("log").toFile(), "rw")) {
      sparse.setLength(513L << 20);
    }
    var kept = new KeptData(run);
    kept.keep(DataArchives.END, problems::add);
    kept.close(Map.of("n1", data));

    assertThat(run).isEmptyDirectory();
    assertThat(problems).singleElement().asString().contains("n1 was not kept", "512 MiB");
  }
}
