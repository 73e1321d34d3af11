package dev.ordeal.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataFolderTest {
  @Test
  void the_files_of_the_self_test_are_not_unseen_writes_of_the_node(@TempDir Path root)
      throws IOException {
    var folder = new DataFolder(root.toString());
    folder.begin();
    for (String name : new String[] {"ordeal-self-test-1f", "journal"}) {
      Files.writeString(Files.createDirectory(root.resolve(name)).resolve("first"), "data");
    }
    assertThat(folder.audit())
        .contains(Path.of("journal", "first"))
        .doesNotContain(Path.of("ordeal-self-test-1f", "first"));
  }
}
