package dev.ordeal.harness.cluster.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.ordeal.harness.cluster.Grudge;
import dev.ordeal.harness.cluster.Traffic;
import dev.ordeal.harness.cluster.containers.NeedsEngine;
import dev.ordeal.harness.internal.disks.Fuse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.wait.strategy.AbstractWaitStrategy;
import org.testcontainers.containers.wait.strategy.Wait;

@NeedsEngine
@Tag("ci")
class StackIT {
  @TempDir private Path folder;

  @Test
  void a_container_keeps_its_changes_to_given_files() throws IOException {
    Fuse.required();
    var app = Callers.container("app", 8080);
    ServiceFilesTest.assertChangesAreKept(
        app, "/data/db/rows", "/app.conf", folder.resolve("plain"));
    ServiceFilesTest.assertChangesAreKept(
        app.withDisks(), "/data/db/rows", "/app.conf", folder.resolve("disks"));
  }

  @Test
  void containers_processes_and_running_services_reach_each_other_through_proxies()
      throws IOException {
    try (var stub = new Caller("pay", "127.0.0.1", 0)) {
      var pay = Service.running("pay", stub::address).port(8080);
      var db = Callers.container("db", 5432);
      var cache = Callers.process("cache").dependsOn(db).environment("NEEDS", "${db.address}");
      var app =
          Callers.container("app", 8080)
              .replicas(2)
              .dependsOn(db, cache, pay)
              .environment("NEEDS", "${cache.address}")
              .environment("OTHERS", "${db.address} ${pay.address}");

      try (var cluster = Callers.open(Stack.of(app), folder)) {
        assertThat(Callers.request(cluster, "app-1", "env OTHERS")).isEqualTo("db:5432 pay:8080");
        assertThat(Callers.request(cluster, "app-1", "env NEEDS")).startsWith("cache:");
        Callers.assertProxied(cluster, "cache", "$NEEDS", "db");
        Callers.assertProxied(cluster, "app-1", "$NEEDS", "cache");
        Callers.assertProxied(cluster, "app-1", "pay:8080", "pay");
        assertThat(
                List.of(
                    Callers.request(cluster, "db", "call app:8080"),
                    Callers.request(cluster, "db", "call app:8080")))
            .containsExactlyInAnyOrder("app-1", "app-2");
        assertThat(Callers.request(cluster, "db", "call db:5432")).isEqualTo("db");

        Callers.restart(cluster, "db");
        Callers.restart(cluster, "app-1");
        assertThat(Callers.request(cluster, "cache", "call $NEEDS")).isEqualTo("db");
        Callers.assertProxied(cluster, "app-1", "db:5432", "db");
        var cut = Callers.refuse(cluster, "app-1", "db");
        assertThat(Callers.request(cluster, "app-2", "call db:5432")).isEqualTo("db");

        // A port that opens during a fault gets proxies, which have that fault.
        var traffic = cluster.capability(Traffic.class).orElseThrow();
        Callers.request(cluster, "db", "listen 6000");
        await()
            .atMost(Duration.ofMinutes(2))
            .until(() -> Callers.request(cluster, "app-2", "call db:6000").equals("db"));
        assertThat(Callers.request(cluster, "app-1", "call db:6000")).isEqualTo(Caller.UNREACHABLE);
        cut.lift();
        var link = new Grudge.Link("app-1", "db");
        long before = traffic.requests().getOrDefault(link, 0L);
        assertThat(Callers.request(cluster, "app-1", "call db:6000")).isEqualTo("db");
        assertThat(traffic.requests().get(link)).isGreaterThan(before);
      }
    }
  }

  @Test
  void a_testcontainers_object_is_started_by_each_trial_or_used_as_it_runs() throws IOException {
    try (var container = new GenericContainer<>(Callers.IMAGE.build())) {
      container
          .withCommand(Caller.class.getName(), "db", "0.0.0.0", "5432")
          .withExposedPorts(5432)
          .waitingFor(Wait.forLogMessage("listening\\s*", 1));
      var db = Service.container("db", container);
      var stack =
          Stack.of(Callers.process("app").dependsOn(db).environment("NEEDS", "${db.address}"));
      assertThatThrownBy(() -> Callers.open(Stack.of(db.replicas(2)), folder))
          .hasMessageContaining("supplier");

      try (var cluster = Callers.open(stack, folder)) {
        var mapped = container.getHost() + ":" + container.getFirstMappedPort();
        Callers.assertProxied(cluster, "app", "$NEEDS", "db");
        Callers.restart(cluster, "db");
        Callers.assertProxied(cluster, "app", mapped, "db");
      }
      assertThat(container.isRunning()).isFalse();

      container.start();
      try (var cluster = Callers.open(stack, folder)) {
        Callers.restart(cluster, "db");
        Callers.assertProxied(cluster, "app", "$NEEDS", "db");
      }
      var mapped = container.getHost() + ":" + container.getFirstMappedPort();
      assertThat(Caller.request(mapped, "name")).isEqualTo("db");
    }
  }

  @Test
  void a_restart_runs_the_wait_strategy_and_a_failed_wait_keeps_the_log() throws IOException {
    var responses = new CopyOnWriteArrayList<String>();
    var strategy =
        new AbstractWaitStrategy() {
          @Override
          protected void waitUntilReady() {
            Wait.forLogMessage("listening\\s*", 1).waitUntilReady(waitStrategyTarget);
            var mapped =
                waitStrategyTarget.getHost() + ":" + waitStrategyTarget.getFirstMappedPort();
            responses.add(Caller.request(mapped, "name"));
            if (responses.size() == 3) {
              throw new IllegalStateException("the schema is missing");
            }
          }
        };
    try (var container = new GenericContainer<>(Callers.IMAGE.build())) {
      container.withCommand(Caller.class.getName(), "db", "0.0.0.0", "5432");
      var stack =
          Stack.of(Service.container("db", container.withExposedPorts(5432).waitingFor(strategy)));
      try (var cluster = Callers.open(stack, folder)) {
        Callers.restart(cluster, "db");
      }
      assertThat(responses).containsExactly("db", "db");

      var second = Files.createDirectory(folder.resolve("second"));
      assertThatThrownBy(() -> Callers.open(stack, second))
          .hasMessageContainingAll("the schema is missing", "listening");
      assertThat(second.resolve("db.log")).content().contains("listening");
    }
  }

  @Test
  void a_jvm_is_dumped_in_an_image_without_tools() throws IOException {
    var reduced = Callers.container("reduced", 8081).environment("JAVA_TOOL_OPTIONS", "-Xrs");
    var stack = Stack.of(Callers.container("app", 8080), reduced);
    ThreadDumpsTest.assertOnlyAppIsDumped(stack, folder);
  }
}
