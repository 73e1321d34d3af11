package dev.ordeal.harness.cluster.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Roles;
import dev.ordeal.harness.cluster.Services;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.containers.NeedsEngine;
import dev.ordeal.harness.internal.containers.engine.Engine;
import dev.ordeal.harness.internal.containers.engine.Labels;
import dev.ordeal.harness.internal.reaper.Ownership;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Needs Docker Compose, which reads the files. */
@NeedsEngine
@Tag("ci")
class ComposeIT {
  @TempDir private Path folder;

  private Compose compose(String text) throws IOException {
    return Compose.file(Files.writeString(folder.resolve("compose.yaml"), text));
  }

  @Test
  void the_services_of_a_file_reach_each_other_by_name_through_proxies() throws IOException {
    Files.writeString(folder.resolve("seed.txt"), "seeded");
    Files.writeString(folder.resolve("app.env"), "FROM_FILE=yes\n");
    Files.writeString(
        folder.resolve("Dockerfile"), "FROM " + Callers.IMAGE.build() + "\nEXPOSE 5432\n");
    var stack =
        compose(
                """
                name: ordeal-compose-test
                services:
                  app:
                    image: ${IMAGE}
                    command: ["${MAIN}", app, 0.0.0.0, "8080"]
                    ports: ["80:8080"]
                    deploy: {replicas: 2}
                    environment: {NEEDS: "db:5432", PRICE: "$$5 $${name}"}
                    env_file: app.env
                    volumes: ["./seed.txt:/seed.txt:ro"]
                    restart: always
                    depends_on:
                      db: {condition: service_healthy}
                      pay: {condition: service_started}
                      migrate: {condition: service_completed_successfully}
                  migrate:
                    image: ${IMAGE}
                    entrypoint: [java, -version]
                  db:
                    build: .
                    command: ${MAIN} db db 5432
                    container_name: database
                    volumes: ["data:/data"]
                    tmpfs: /tmp
                    mem_limit: 256m
                    ulimits: {nofile: 1024}
                    cap_drop: [ALL]
                    healthcheck: {test: [CMD, java, -version]}
                  seed:
                    image: ${IMAGE}
                    entrypoint: [java, -version]
                    restart: on-failure
                  pay:
                    image: example/never-pulled
                    expose: ["8080"]
                volumes:
                  data:
                """)
            .environment("IMAGE", Callers.IMAGE.build())
            .environment("MAIN", Caller.class.getName())
            .stack("app");

    try (var stub = new Caller("pay", "127.0.0.1", 0);
        var cluster = Callers.open(stack.with(Service.running("pay", stub::address)), folder)) {
      assertThat(Roles.serving(cluster)).extracting(Node::name).containsExactly("app-1", "app-2");
      assertThat(cluster.capability(Services.class).orElseThrow().all())
          .filteredOn(Services.Member::isJob)
          .extracting(Services.Member::name)
          .containsExactlyInAnyOrder("migrate", "seed");
      assertThat(Callers.request(cluster, "app-1", "env PRICE")).isEqualTo("$5 ${name}");
      assertThat(Callers.request(cluster, "app-1", "env FROM_FILE")).isEqualTo("yes");
      assertThat(Callers.request(cluster, "app-1", "read /seed.txt")).isEqualTo("seeded");
      Callers.request(cluster, "app-1", "exit");
      Awaitility.await("restart: always")
          .atMost(Duration.ofMinutes(1))
          .until(() -> Callers.request(cluster, "app-1", "name").equals("app"));
      Callers.assertProxied(cluster, "app-1", "db:5432", "db");
      Callers.assertProxied(cluster, "app-2", "database:5432", "db");
      Callers.assertProxied(cluster, "app-2", "pay:8080", "pay");
    }
  }

  @Test
  void a_trial_changes_only_its_own_copy_of_a_bind_mount() throws IOException {
    Path data = Files.createDirectories(folder.resolve("files/inner")).getParent();
    Files.writeString(data.resolve("inner/kept.txt"), "original");
    Files.createSymbolicLink(data.resolve("link"), Path.of("inner/kept.txt"));
    Files.writeString(folder.resolve("single.txt"), "original");
    var stack =
        compose(
                """
                services:
                  app:
                    image: ${IMAGE}
                    command: ["${MAIN}", app, 0.0.0.0, "8080"]
                    expose: ["8080"]
                    volumes: ["./files:/data", "./single.txt:/single.txt", "./absent:/absent"]
                  reader:
                    image: ${IMAGE}
                    command: ["${MAIN}", reader, 0.0.0.0, "8080"]
                    expose: ["8080"]
                    volumes: ["./files/inner:/inner:ro"]
                """)
            .environment("IMAGE", Callers.IMAGE.build())
            .environment("MAIN", Caller.class.getName())
            .stack("app");
    var volumes = Engine.find().client().listVolumesCmd();
    String copy;

    try (var cluster = Callers.open(stack, folder)) {
      assertThat(Callers.request(cluster, "app", "read /data/link")).isEqualTo("original");
      for (String file : List.of("/data/inner/kept.txt", "/single.txt", "/absent/new.txt")) {
        Callers.request(cluster, "app", "write " + file);
        assertThat(Callers.request(cluster, "app", "read " + file)).isEqualTo("app");
      }
      assertThat(Callers.request(cluster, "reader", "read /inner/kept.txt")).isEqualTo("app");
      var own = List.of(Labels.OWNER + "=" + Ownership.ofThisJvm());
      copy = volumes.withFilter("label", own).exec().getVolumes().get(0).getName();
    }

    assertThat(data.resolve("inner/kept.txt")).hasContent("original");
    assertThat(folder.resolve("single.txt")).hasContent("original");
    assertThat(folder.resolve("absent")).doesNotExist();
    assertThat(volumes.exec().getVolumes()).noneMatch(one -> one.getName().equals(copy));
  }

  @Test
  void a_bind_mount_that_is_too_large_to_copy_is_rejected() throws IOException {
    try (var sparse = new RandomAccessFile(folder.resolve("large").toFile(), "rw")) {
      sparse.setLength(2L << 30);
    }
    String service = "{image: '%s', expose: [80], volumes: ['./large:/large']}";
    var stack = compose("services: {app: " + service.formatted(Callers.IMAGE.build()) + "}");

    assertThatThrownBy(() -> Callers.open(stack.stack("app"), folder))
        .isInstanceOf(SetupFailure.class)
        .hasMessageContainingAll("large cannot be copied", "1 GiB", ":ro");
  }

  @Test
  void each_unsupported_setting_has_a_reason_and_a_fix() throws IOException {
    var compose =
        compose(
            """
            services:
              app:
                image: app
                network_mode: host
                pid: host
                extra_hosts: ["db:10.0.0.9"]
                secrets: [token]
              db:
                image: db
                volumes_from: [app]
                networks: {outer: {ipv4_address: 10.0.0.9}}
                deploy: {resources: {reservations: {devices: [{capabilities: [gpu]}]}}}
            networks: {outer: {external: true}}
            secrets: {token: {external: true}}
            """);

    assertThatThrownBy(() -> compose.stack("app"))
        .isInstanceOf(SetupFailure.class)
        .hasMessageContainingAll(
            "services.app.network_mode: Ordeal injects network faults only",
            "services.app.pid: Ordeal does not apply this key; unset it with !reset",
            "services.app.extra_hosts: an entry hides the name of a service",
            "secrets.token.external: only a swarm",
            "services.db.volumes_from: list the same named volumes",
            "services.db.networks.outer.ipv4_address: traffic to a fixed address",
            "networks.outer.external: a trial has a network of its own",
            "services.db.deploy.resources.reservations.devices: a trial must not");
  }

  @Test
  void a_missing_source_of_a_mount_is_named() throws IOException {
    for (String mount :
        List.of(
            "volumes: ['./absent:/a:ro']",
            "volumes: [{type: bind, source: ./absent, target: /a}]",
            "configs: [settings]")) {
      var text =
          "{services: {app: {image: x, expose: [80], %s}}, configs: {settings: {file: absent}}}";
      var stack = compose(text.formatted(mount)).stack("app");

      assertThatThrownBy(() -> Callers.open(stack, folder))
          .isInstanceOf(SetupFailure.class)
          .hasMessageContainingAll(
              "services.app.", folder.resolve("absent") + ", which does not exist");
    }
  }

  @Test
  void mistakes_are_reported_with_their_cause() throws IOException {
    assertThatThrownBy(() -> Compose.file(folder.resolve("absent.yaml")).stack("app"))
        .hasMessageContaining("there is no Compose file");
    assertThatThrownBy(() -> compose("services: {app: {imag: x}}").stack("app"))
        .hasMessageContainingAll("docker compose config failed", "imag");
    assertThatThrownBy(() -> compose("services: {app: {image: '${ORDEAL_UNSET:?}'}}").stack("app"))
        .hasMessageContainingAll("ORDEAL_UNSET", "Compose.environment");
    var portless = compose("services: {app: {image: '" + Callers.IMAGE.build() + "'}}");
    assertThatThrownBy(() -> portless.stack("shop")).hasMessageContaining("the services are [app]");
    assertThatThrownBy(() -> Callers.open(portless.stack("app"), folder))
        .hasMessageContaining("its port is not known");
  }
}
