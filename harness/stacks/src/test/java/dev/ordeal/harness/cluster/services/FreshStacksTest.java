package dev.ordeal.harness.cluster.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.github.dockerjava.api.model.Bind;
import dev.ordeal.harness.cluster.internal.capabilities.Isolation;
import dev.ordeal.harness.internal.reaper.AbandonedData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.testcontainers.containers.GenericContainer;

/** Tests what makes further starts of one stack possible and cheap. */
@Tag("ci")
class FreshStacksTest {
  @TempDir private Path folder;
  private final @Nullable String cache = System.getProperty("ordeal.cache");

  @AfterEach
  void restoreCache() {
    if (cache == null) {
      System.clearProperty("ordeal.cache");
    } else {
      System.setProperty("ordeal.cache", cache);
    }
  }

  @Test
  void copies_that_open_at_once_are_independent() throws Exception {
    var stack =
        Stack.of(
            Callers.process("app")
                .dependsOn(Callers.process("db"))
                .environment("NEEDS", "${db.address}"));
    var opening = new FutureTask<>(() -> Callers.open(stack, folder.resolve("other")));
    new Thread(opening).start();
    try (var one = Callers.open(stack, folder.resolve("one"));
        var other = opening.get()) {
      assertThat(one.capability(Isolation.class).orElseThrow().obstacle()).isEmpty();
      Callers.refuse(one, "app", "db");
      assertThat(Callers.request(one, "app", "call $NEEDS")).isEqualTo(Caller.UNREACHABLE);
      assertThat(Callers.request(other, "app", "call $NEEDS")).isEqualTo("db");
    }
  }

  @Test
  void what_copies_would_share_is_named() throws IOException {
    try (var stub = new Caller("pay", "127.0.0.1", 0);
        var cluster = Callers.open(Stack.of(Service.running("pay", stub::address)), folder)) {
      assertThat(cluster.capability(Isolation.class).orElseThrow().obstacle())
          .get()
          .asString()
          .startsWith("pay is a running service")
          .contains("Service.stub");
    }
    assertThat(obstacle(one -> one.setPortBindings(List.of("5432:5432/tcp"))))
        .contains("fixed port");
    assertThat(obstacle(one -> one.setBinds(List.of(Bind.parse("shared:/data")))))
        .contains("write to shared");
    assertThat(obstacle(one -> one.setBinds(List.of(Bind.parse("shared:/data:ro"))))).isEmpty();
  }

  private static String obstacle(Consumer<GenericContainer<?>> change) {
    var container = new GenericContainer<>("postgres:17");
    change.accept(container);
    return Service.container("db", () -> container).spec().runner().obstacleToCopies().orElse("");
  }

  @Test
  void a_restart_shares_the_classes_of_the_first_start_and_keeps_its_class_path()
      throws IOException {
    // This JVM keeps the lock file of a cache open, so Windows could not delete a temporary one.
    Path own = Files.createTempDirectory("ordeal-cache");
    AbandonedData.entrust(own);
    System.setProperty("ordeal.cache", own.toString());
    var app = Callers.process("app").environment("JAVA_TOOL_OPTIONS", "-Xlog:class+load");
    String shared = "java.net.ServerSocket source: shared objects file";
    try (var cluster = Callers.open(Stack.of(app), folder)) {
      assertThat(folder.resolve("app.log")).content().doesNotContain(shared);
      await()
          .atMost(Duration.ofMinutes(3))
          .pollInterval(Duration.ofSeconds(1))
          .until(() -> {
            Callers.restart(cluster, "app");
            return Files.readString(folder.resolve("app.log")).contains(shared);
          });
    }
    assertThat(Files.readAllLines(folder.resolve("app.log")))
        .filteredOn(line -> line.contains(".Caller source:"))
        .hasSizeGreaterThan(1)
        .allMatch(line -> line.endsWith("test-classes/"));
  }
}
