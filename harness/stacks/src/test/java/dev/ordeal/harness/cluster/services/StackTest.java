package dev.ordeal.harness.cluster.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.cluster.Deaths;
import dev.ordeal.harness.cluster.Disks;
import dev.ordeal.harness.cluster.Grudge;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Probes;
import dev.ordeal.harness.cluster.Processes;
import dev.ordeal.harness.cluster.Roles;
import dev.ordeal.harness.cluster.Services;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.harness.cluster.Storage;
import dev.ordeal.harness.internal.supervision.FirstStartHook;
import dev.ordeal.harness.internal.supervision.Supervision;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class StackTest {
  @TempDir private Path folder;

  @Test
  void services_start_after_their_dependencies_and_reach_them_through_their_own_links()
      throws IOException {
    try (var stub = new Caller("pay", "127.0.0.1", 0)) {
      var pay = Service.running("pay", stub::address).exemptFromFaults();
      var db = Callers.process("db").readyWhenLogged("listening");
      var app =
          Callers.process("app")
              .replicas(2)
              .dependsOn(db, pay)
              .environment("NEEDS", "${db.address}")
              .environment("PAY", "${pay.host}:${pay.port}")
              .environment("NUMBER", "${number}");

      try (var cluster = Callers.open(Stack.of(app), folder)) {
        assertThat(cluster.nodes())
            .extracting(Node::name)
            .containsExactly("db", "pay", "app-1", "app-2");
        assertThat(Roles.serving(cluster)).extracting(Node::name).containsExactly("app-1", "app-2");
        assertThat(cluster.capability(Services.class).orElseThrow().named("pay"))
            .contains(
                new Services.Member("pay", "running", List.of("pay"), List.of(), true, false));
        assertThat(folder.resolve("app-1.log")).content().doesNotContain("missing");
        assertThat(Callers.request(cluster, "app-2", "env NUMBER")).isEqualTo("2");
        Callers.assertProxied(cluster, "app-1", "$PAY", "pay");

        Callers.restart(cluster, "db");
        Callers.assertProxied(cluster, "app-1", "$NEEDS", "db");
        Callers.refuse(cluster, "app-1", "db");
        assertThat(Callers.request(cluster, "app-2", "call $NEEDS")).isEqualTo("db");
      }
      assertThat(Caller.request("127.0.0.1:" + stub.address().getPort(), "name")).isEqualTo("pay");
    }
  }

  @Test
  void each_service_has_its_own_capabilities() throws IOException {
    try (var stub = new Caller("pay", "127.0.0.1", 0);
        var cluster =
            Callers.open(
                Stack.of(Callers.process("app"), Service.running("pay", stub::address))
                    .role("edge", "pay"),
                folder)) {
      var app = Callers.node(cluster, "app");
      var pay = Callers.node(cluster, "pay");
      var processes = cluster.capability(Processes.class).orElseThrow();
      var storage = cluster.capability(Storage.class).orElseThrow();

      assertThat(processes.objection(Processes.Deed.KILL, app)).isEmpty();
      assertThat(processes.objection(Processes.Deed.KILL, pay))
          .get()
          .asString()
          .contains(".kills(");
      assertThat(storage.obstacle(app)).isEmpty();
      assertThat(storage.obstacle(pay)).get().asString().contains("pay", "did not start it");
      assertThatThrownBy(() -> storage.erase(pay)).hasMessageContaining("did not start it");
      assertThatThrownBy(() -> storage.erase(app)).hasMessageContaining("app is running");
      assertThat(cluster.capability(Disks.class)).isEmpty();
      assertThat(cluster.capability(Roles.class).orElseThrow().nodes())
          .containsOnlyKeys("app", "pay", "edge");
      assertThat(Roles.serving(cluster)).containsExactly(app);
    }
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "pauses a process")
  void a_worker_without_a_port_is_probed_by_its_process() throws IOException {
    var db = Callers.process("db");
    var worker =
        Service.java("worker", Caller.class)
            .arguments("worker", "127.0.0.1", "0")
            .environment("NEEDS", "${db.address}")
            .withoutPort()
            .readyWhenLogged("listening")
            .dependsOn(db);
    try (var cluster = Callers.open(Stack.of(db, worker), folder)) {
      var node = Callers.node(cluster, "worker");
      var probes = cluster.capability(Probes.class).orElseThrow();
      var processes = cluster.capability(Processes.class).orElseThrow();

      assertThat(probes.node(node, Duration.ofSeconds(30)).answer())
          .isEqualTo(Probes.Answer.ANSWERED);
      processes.pause(node);
      assertThat(probes.node(node).answer()).isEqualTo(Probes.Answer.SILENT);
      processes.kill(node);
      assertThat(probes.node(node).answer()).isEqualTo(Probes.Answer.REFUSED);
      assertThatThrownBy(node::address).hasMessageContaining("worker has no port");
    }
  }

  @Test
  void a_busy_machine_extends_the_timeout_of_the_first_start_up_to_a_limit() {
    var db = Callers.process("db").readyWhen(node -> false).startTimeout(Duration.ofMillis(500));
    var busy =
        new FirstStartHook() {
          @Override
          public double slowdown() {
            return 1e6;
          }
        };
    var site = new Site(1, folder, folder).with(FirstStartHook.class, busy);
    long began = System.nanoTime();

    assertThatThrownBy(() -> Stack.of(db).open(site)).hasMessageContaining("db was not ready");

    assertThat(Duration.ofNanos(System.nanoTime() - began)).isGreaterThan(Duration.ofSeconds(2));
  }

  @Test
  void a_service_that_cannot_start_is_named_and_its_dependents_are_never_launched() {
    var db = Callers.process("db").readyWhen(node -> false).startTimeout(Duration.ofMillis(300));

    assertThatThrownBy(() -> Callers.open(Stack.of(Callers.process("app").dependsOn(db)), folder))
        .isInstanceOf(SetupFailure.class)
        .hasMessageContaining("db was not ready within 0.3 s");
    assertThat(folder.resolve("app.log")).doesNotExist();
  }

  @Test
  void a_job_must_succeed_before_its_dependents_start() throws IOException {
    var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    var db = Callers.process("db");
    var job = Service.process("migrate", java, "-version").dependsOn(db).runsOnce();
    var stack = Stack.of(Callers.process("app").dependsOn(job));

    try (var cluster = Callers.open(stack, folder)) {
      assertThat(
              cluster
                  .capability(Services.class)
                  .orElseThrow()
                  .named("app")
                  .orElseThrow()
                  .dependencies())
          .containsExactly("db");
      assertThat(cluster.capability(Services.class).orElseThrow().all())
          .filteredOn(Services.Member::isJob)
          .extracting(Services.Member::name)
          .containsExactly("migrate");
      var supervision = cluster.capability(Supervision.class).orElseThrow();
      supervision.beginFinalHeal(Duration.ZERO);
      assertThat(supervision.settle()).isEmpty();
      assertThat(supervision.newCrashes()).isEmpty();
      assertThat(folder.resolve("migrate.log")).content().doesNotContain("start 2");
    }
    var failing = Service.process("migrate", java, "NoSuchMigration").runsOnce();
    assertThatThrownBy(() -> Callers.open(stack.with(failing), folder))
        .hasMessageContainingAll("migrate ended with exit code 1", "NoSuchMigration");
  }

  @Test
  void a_service_can_be_restarted_when_it_exits_but_not_when_a_fault_kills_it() throws IOException {
    var app = Callers.process("app").replicas(2).restartsOnExit().environment("KEPT", "$${HOME}");
    try (var cluster = Callers.open(Stack.of(app), folder)) {
      var processes = cluster.capability(Processes.class).orElseThrow();
      processes.kill(Callers.node(cluster, "app-1"));

      Callers.request(cluster, "app-2", "exit");

      Awaitility.await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> Callers.request(cluster, "app-2", "env KEPT").equals("${HOME}"));
      assertThat(processes.alive(Callers.node(cluster, "app-1"))).isFalse();
      assertThat(cluster.capability(Deaths.class).orElseThrow().unasked())
          .singleElement()
          .asString()
          .contains("app-2", "exit code 4");
    }
  }

  @Test
  void an_unknown_placeholder_lists_the_services() {
    var app = Callers.process("app").environment("DB", "${database.address}");

    assertThatThrownBy(() -> Callers.open(Stack.of(app), folder))
        .isInstanceOf(SetupFailure.class)
        .hasMessageContainingAll("${database.address}", "the services with ports are [app]");
  }

  @Test
  void a_fault_link_forwards_outside_trials_and_keeps_no_fault() throws IOException {
    try (var app = new Caller("app", "127.0.0.1", 0);
        var db = new Caller("db", "127.0.0.1", 0);
        var link = FaultLink.between("app", Service.running("db", db::address))) {
      var stack = Stack.of(Service.running("app", app::address).dependsOn(link));
      assertThatThrownBy(() -> Callers.open(stack, folder)).hasMessageContaining("never requested");
      var address = link.address();

      for (int trial = 0; trial < 2; trial++) {
        assertThat(Caller.request(address, "name")).isEqualTo("db");
        try (var cluster = Callers.open(stack, folder)) {
          assertThatThrownBy(() -> Callers.open(stack, folder.resolve("other")))
              .hasMessageContaining("in use by another cluster");
          Callers.assertProxied(cluster, "app", address.toString(), "db");
          Callers.refuse(cluster, "app", "db");
        }
      }
      assertThat(Caller.request(link.address(), "name")).isEqualTo("db");
    }
  }

  @Test
  void a_fault_between_running_services_without_a_link_is_rejected() throws IOException {
    try (var stub = new Caller("stub", "127.0.0.1", 0);
        var cluster =
            Callers.open(
                Stack.of(Service.running("a", stub::address), Service.running("b", stub::address)),
                folder)) {
      var links = Set.of(new Grudge.Link("a", "b"));

      assertThat(
              cluster
                  .capability(Network.class)
                  .orElseThrow()
                  .objection(links, new Network.Disturbance.Resetting()))
          .get()
          .asString()
          .contains("FaultLink");
    }
  }

  @Test
  void invalid_definitions_are_rejected_at_once() {
    var db = Service.process("db", "db");
    var app = Service.process("app", "app");
    var stub = Service.running("pay", () -> "127.0.0.1:1");

    assertThatThrownBy(() -> Service.process("my db", "x")).hasMessageContaining("'my db'");
    assertThatThrownBy(() -> Service.process("leader", "x")).hasMessageContaining("reserved");
    assertThatThrownBy(() -> Stack.of(app.withoutPort(), db))
        .hasMessageContaining("list another first");
    assertThatThrownBy(() -> db.replicas(0)).hasMessageContaining("at least 1");
    assertThatThrownBy(() -> db.port(70_000)).hasMessageContaining("70000");
    assertThatThrownBy(() -> stub.replicas(2)).hasMessageContaining("running service");
    assertThatThrownBy(() -> stub.dependsOn(db)).hasMessageContaining("FaultLink");
    assertThatThrownBy(() -> Stack.of(db, db.replicas(2))).hasMessageContaining("two different");
    assertThatThrownBy(() -> Stack.of(app.dependsOn(db), db.dependsOn(app)))
        .hasMessageContaining("cyclic");
    assertThatThrownBy(() -> Stack.of(app.replicas(2), Service.process("app-1", "x")))
        .hasMessageContaining("app-1 is both");
    assertThatThrownBy(() -> Stack.of(app).with("db", same -> same)).hasMessageContaining("[app]");
  }

  @Test
  void a_listed_service_replaces_the_dependency_of_its_name() {
    var db = Service.process("db", "db");

    assertThat(Stack.of(Service.process("app", "app").dependsOn(db), db.replicas(3)).describe())
        .isEqualTo("db (3 processes), app (a process)");
  }

  @Test
  void a_failed_start_shows_no_password() {
    var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    var app =
        Service.process("app", java, "echoed4711", "--password", "stack-4712")
            .environment("APP_SECRET", "echoed4711");
    assertThatThrownBy(() -> Callers.open(Stack.of(app), folder))
        .hasMessageContaining("--password ***")
        .hasMessageNotContainingAny("stack-4712", "echoed4711");
  }
}
