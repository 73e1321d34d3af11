package dev.ordeal.results.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.results.RunStore;
import dev.ordeal.results.Samples;
import dev.ordeal.results.StoredRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the {@code merge} command, which combines the run stores of several machines. */
class MergeTest extends StoreCommands {
  @TempDir private Path other;

  @Test
  void the_runs_of_another_store_are_copied_once() throws IOException {
    finished("lock", SOUND);
    RunStore shard = RunStore.at(other);
    Samples.store(shard, "lock", VIOLATION).conclude(Samples.judge(VIOLATION));
    Path theirs = Samples.store(shard, "ring", SOUND).directory();
    Files.writeString(theirs.resolve("run.json"), "{}");

    assertThat(ordeal("merge", other.toString())).isEqualTo(ExitCode.VALID);
    assertThat(out.toString()).contains(other + ": 2 runs, 1 of them new in " + temp);
    assertThat(store().runs()).hasSize(2);
    assertThat(ordeal("merge", other.toString())).isEqualTo(ExitCode.VALID);
    assertThat(store().runs()).hasSize(2);
  }

  @Test
  void two_runs_of_one_moment_are_both_kept_and_can_be_read() throws IOException {
    Path mine = finished("lock", SOUND).directory();
    Path theirs = Samples.store(RunStore.at(other), "lock", VIOLATION).directory();
    assertThat(theirs.getFileName()).isEqualTo(mine.getFileName());
    String info = Files.readString(theirs.resolve("run.json"));
    Files.writeString(theirs.resolve("run.json"), info.replace("8837465012", "7"));

    ordeal("merge", other.toString());
    ordeal("merge", other.toString());
    assertThat(store().runs()).hasSize(2);
    StoredRun copied = StoredRun.open(store().find("lock/latest"));
    assertThat(copied.info().seed()).isEqualTo(7);
    assertThat(copied.history()).isEqualTo(VIOLATION);
  }

  @Test
  void a_store_that_is_not_there_is_refused() {
    assertThat(ordeal("merge", other + "/none")).isEqualTo(ExitCode.USAGE);
    assertThat(err.toString()).contains("no such directory: " + other + "/none");
  }
}
