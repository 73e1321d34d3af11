package dev.ordeal.nemesis.internal.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.ordeal.harness.client.Rpc;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.internal.capabilities.DataFiles;
import dev.ordeal.harness.internal.nodes.LocalDataFiles;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests where damage goes in real files. */
class WrittenDataTest {
  private static final Node NODE =
      new Node() {
        @Override
        public String name() {
          return "n1";
        }

        @Override
        public InetSocketAddress address() {
          throw new UnsupportedOperationException();
        }

        @Override
        public Rpc rpc() {
          throw new UnsupportedOperationException();
        }
      };

  @TempDir private Path data;
  @TempDir private Path outside;

  private DataFiles files() {
    return new LocalDataFiles(node -> data, node -> outside, node -> false, (node, file) -> false);
  }

  @ParameterizedTest
  @CsvSource({"0, 64000000", "1, 64000000", "6234, 64000000", "3000001, 64000000", "70000, 70000"})
  void only_the_written_bytes_of_a_preallocated_file_are_chosen(int written, long size)
      throws IOException {
    var content = new byte[written];
    for (int at = written - 1; at >= 0; at -= 3) {
      content[at] = 7;
    }
    try (var file = new RandomAccessFile(data.resolve("wal").toFile(), "rw")) {
      file.write(content);
      file.setLength(size);
    }
    var found = new WrittenData(files(), NODE, "wal", size);

    assertThat(found.end()).isEqualTo(written);
    assertThat(found.choose(5, new SplittableRandom(1)))
        .hasSize(Math.min(written, 5))
        .allSatisfy((offset, value) -> assertThat(content[offset.intValue()]).isEqualTo((byte) 7));
  }

  @Test
  void a_copy_replaces_a_longer_file() throws IOException {
    Path log = Files.writeString(Files.createDirectory(data.resolve("a")).resolve("log"), "old");
    assertThat(files().save(NODE, "a/log")).isTrue();
    assertThat(files().save(NODE, "a/gone")).isFalse();
    Files.writeString(log, "newer");

    files().restore(NODE, "a/log");

    assertThat(log).hasContent("old");
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs symbolic links")
  void nothing_outside_the_data_folder_is_reached() throws IOException {
    Path other = Files.writeString(outside.resolve("other"), "intact");
    Files.createSymbolicLink(data.resolve("file"), other);
    Files.createSymbolicLink(data.resolve("folder"), outside);

    assertThat(files().list(NODE)).isEmpty();
    for (String path : new String[] {"file", "folder/other", data.relativize(other).toString()}) {
      assertThatIllegalStateException().isThrownBy(() -> files().truncate(NODE, path, 0));
      assertThatIllegalStateException().isThrownBy(() -> files().delete(NODE, path));
    }
    assertThat(other).hasContent("intact");
  }
}
