package dev.ordeal.harness.cluster.processes.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "class archives need SIGTERM")
class ArchiveCacheTest {
  @TempDir private Path folder;
  private ArchiveCache cache;

  @BeforeEach
  void anEmptyCache() {
    cache = new ArchiveCache(folder);
  }

  /** Creates a cache folder that was last used this long ago by a JVM that has since exited. */
  private void left(String name, Duration ago) throws IOException {
    var left = Files.createDirectory(folder.resolve(name));
    Files.writeString(left.resolve("classes.jsa"), name);
    Files.setLastModifiedTime(left, FileTime.from(Instant.now().minus(ago)));
  }

  private List<String> names() throws IOException {
    try (var all = Files.list(folder)) {
      return all.filter(Files::isDirectory)
          .map(one -> one.getFileName().toString())
          .sorted()
          .toList();
    }
  }

  private void make(String name) throws IOException {
    cache.use(name, () -> Files.writeString(cache.folder(name).resolve("classes.jsa"), name));
    cache.tidy(name);
  }

  @Test
  void of_each_program_the_newest_few_are_kept() throws IOException {
    left("shop-1", Duration.ofMinutes(4));
    left("shop-2", Duration.ofMinutes(1));
    left("shop-3", Duration.ofMinutes(3));
    left("shop-4", Duration.ofMinutes(2));
    left("stock-1", Duration.ofMinutes(5));
    make("shop-5");
    assertThat(names()).containsExactly("shop-2", "shop-4", "shop-5", "stock-1");
  }

  @Test
  void an_archive_is_kept_while_a_jvm_uses_it() throws IOException {
    for (int i = 1; i <= 5; i++) {
      make("shop-" + i);
    }
    assertThat(names()).hasSize(5);
  }

  @Test
  void an_archive_unused_for_two_weeks_is_deleted() throws IOException {
    left("shop-1", Duration.ofDays(13));
    left("stock-1", Duration.ofDays(15));
    left("d41d8cd98f00b204e9800998", Duration.ofDays(15));
    make("shop-2");
    assertThat(names()).containsExactly("shop-1", "shop-2");
  }
}
