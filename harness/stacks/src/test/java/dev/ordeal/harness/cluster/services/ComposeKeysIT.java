package dev.ordeal.harness.cluster.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.command.InspectVolumeResponse;
import com.github.dockerjava.api.model.HostConfig;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Processes;
import dev.ordeal.harness.cluster.containers.NeedsEngine;
import dev.ordeal.harness.internal.containers.engine.Engine;
import dev.ordeal.harness.internal.containers.engine.Labels;
import dev.ordeal.harness.internal.ports.LoopbackPorts;
import dev.ordeal.harness.internal.reaper.Ownership;
import dev.ordeal.results.internal.secrets.Secrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Tests the keys of a Compose file on the running containers of one cluster. */
@Tag("ci")
@NeedsEngine
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ComposeKeysIT {
  private static final String FILE =
      """
      x-caller: &caller {image: "${IMAGE}"}
      services:
        app:
          <<: *caller
          command: ${MAIN} app 0.0.0.0 8080
          ports: ["8000-8040:8080-8120"]
          platform: linux/${ARCHITECTURE}
          environment: {NEEDS: "broker:9092"}
          links: ["broker:queue"]
          extra_hosts: ["outside:127.0.0.9"]
          user: "1000"
          group_add: ["4321"]
          secrets:
            - password
            - {source: token, target: api-token, uid: "1000", mode: 0400}
            - {source: token, target: /root-only, mode: 0400}
          configs: [{source: inline, target: /etc/app/inline.conf}, plain]
          deploy:
            endpoint_mode: dnsrr
            resources:
              limits: {memory: 300m, cpus: "0.9", pids: 500}
              reservations: {memory: 100m, cpus: "0.1"}
          sysctls: {net.core.somaxconn: 777}
          security_opt: ["no-new-privileges:true"]
          dns: 127.0.0.53
          dns_search: example.test
          dns_opt: ["attempts:1"]
          volumes: ["shared:/shared:ro"]
        broker:
          <<: *caller
          hostname: kafka1
          command: ${MAIN} broker kafka1 9092 29092
          stop_signal: SIGINT
          stdin_open: true
          cpus: 0.8
          cpu_shares: 512
          cpuset: "0"
          mem_limit: 300m
          memswap_limit: 300m
          mem_reservation: 50m
          pids_limit: 400
          runtime: io.containerd.runc.v2
          volumes: ["shared:/shared", "outer:/outer", "bound:/bound"]
        second:
          <<: *caller
          command: ${MAIN} second 0.0.0.0 9093 29092
          expose: [9093]
          network_mode: bridge
          cpu_period: 50000
          cpu_quota: 45000
      secrets:
        password: {file: password.txt}
        token: {environment: TOKEN}
      configs:
        inline: {content: "price=$$5"}
        plain: {file: bound/kept.txt}
      volumes:
        shared:
        outer: {external: true, name: "${OUTER}"}
        bound: {driver_opts: {type: none, o: bind, device: "${BOUND}"}}
      """;

  private static final String OWNER = Ownership.ofThisJvm().toString();

  private final String outer = "ordeal-test-" + UUID.randomUUID();
  private Path folder;
  private Cluster cluster;

  @BeforeAll
  void open(@TempDir Path temporary) throws IOException {
    folder = temporary;
    var client = Engine.find().client();
    client.createVolumeCmd().withName(outer).withLabels(Labels.ofCluster(outer)).exec();
    Files.writeString(folder.resolve("password.txt"), "from-a-file-4711\n");
    Files.writeString(folder.resolve(".env"), "TOKEN=from-a-variable-4711\n");
    Files.writeString(
        Files.createDirectory(folder.resolve("bound")).resolve("kept.txt"), "original");
    String image = Callers.IMAGE.build();
    var compose =
        Compose.file(Files.writeString(folder.resolve("compose.yaml"), FILE))
            .environment("IMAGE", image)
            .environment(
                "ARCHITECTURE", String.valueOf(client.inspectImageCmd(image).exec().getArch()))
            .environment("MAIN", Caller.class.getName())
            .environment("OUTER", outer)
            .environment("BOUND", folder.resolve("bound").toString());
    cluster = Callers.open(compose.stack("app"), folder);
  }

  @AfterAll
  void close() {
    var client = Engine.find().client();
    try {
      if (cluster != null) {
        cluster.close();
      }
      var own = client.listVolumesCmd().withFilter("label", List.of(Labels.OWNER + "=" + OWNER));
      assertThat(own.exec().getVolumes())
          .extracting(InspectVolumeResponse::getName)
          .containsExactly(outer);
    } finally {
      client.removeVolumeCmd(outer).exec();
    }
  }

  private String read(String node, String file) {
    return Callers.request(cluster, node, "read " + file);
  }

  private static InspectContainerResponse inspect(String node) {
    var client = Engine.find().client();
    var labels = Map.of(Labels.OWNER, OWNER, Labels.NODE, node);
    var found = client.listContainersCmd().withShowAll(true).withLabelFilter(labels).exec();
    return client.inspectContainerCmd(found.get(0).getId()).exec();
  }

  @Test
  void a_port_that_no_file_or_image_declares_passes_through_the_link_of_its_sender() {
    Callers.assertProxied(cluster, "app", "broker:29092", "broker");
    Callers.assertProxied(cluster, "app", "second:29092", "second");
    Callers.assertProxied(cluster, "second", "kafka1:29092", "broker");

    var cut = Callers.refuse(cluster, "app", "broker");
    assertThat(Callers.request(cluster, "second", "call broker:29092")).isEqualTo("broker");
    cut.lift();
    assertThat(Callers.request(cluster, "app", "call broker:9093")).isEqualTo(Caller.UNREACHABLE);
  }

  @Test
  void the_alias_of_a_link_is_proxied_and_belongs_to_one_service() {
    Callers.assertProxied(cluster, "app", "queue:9092", "broker");

    assertThat(inspect("second").getHostConfig().getLinks()).isEmpty();
  }

  @Test
  void secrets_and_configs_are_files_with_their_owners_and_modes() {
    assertThat(read("app", "/run/secrets/password")).isEqualTo("from-a-file-4711");
    assertThat(read("app", "/run/secrets/api-token")).isEqualTo("from-a-variable-4711");
    assertThat(read("app", "/root-only")).isEqualTo(Caller.UNREACHABLE);
    assertThat(read("app", "/etc/app/inline.conf")).isEqualTo("price=$5");
    assertThat(read("app", "/plain")).isEqualTo("original");
    assertThat(read("app", "/proc/self/mounts")).containsPattern("/run/secrets/password \\S+ ro,");
    assertThat(Secrets.redact("from-a-file-4711 from-a-variable-4711")).doesNotContain("4711");
  }

  @Test
  void volumes_are_shared_by_containers_but_never_with_the_user() {
    Callers.request(cluster, "broker", "write /shared/file");
    assertThat(read("app", "/shared/file")).isEqualTo("broker");

    assertThat(inspect("broker").getMounts()).noneMatch(mount -> outer.equals(mount.getName()));
    assertThat(read("broker", "/bound/kept.txt")).isEqualTo("original");
    Callers.request(cluster, "broker", "write /bound/kept.txt");
    assertThat(read("broker", "/bound/kept.txt")).isEqualTo("broker");
    assertThat(folder.resolve("bound/kept.txt")).hasContent("original");
  }

  @Test
  void the_kernel_and_the_resolver_have_the_settings() {
    assertThat(read("app", "/etc/hosts")).containsPattern("127.0.0.9\\s+outside");
    assertThat(read("app", "/etc/resolv.conf")).contains("search example.test", "attempts:1");
    assertThat(inspect("app").getHostConfig().getDns()).containsExactly("127.0.0.53");
    assertThat(read("app", "/proc/sys/net/core/somaxconn")).isEqualTo("777");
    assertThat(read("app", "/proc/self/status"))
        .containsPattern("Groups:[\\s\\d]*4321")
        .containsPattern("NoNewPrivs:\\s+1");
    assertThat(read("broker", "/proc/self/status")).containsPattern("Cpus_allowed_list:\\s+0 ");
  }

  @Test
  void the_containers_have_their_limits() {
    assertThat(inspect("app").getHostConfig())
        .extracting(
            HostConfig::getMemory,
            HostConfig::getNanoCPUs,
            HostConfig::getPidsLimit,
            HostConfig::getMemoryReservation)
        .containsExactly(300L << 20, 900_000_000L, 500L, 100L << 20);
    assertThat(inspect("broker").getHostConfig())
        .extracting(
            HostConfig::getNanoCPUs,
            HostConfig::getCpuShares,
            HostConfig::getMemorySwap,
            HostConfig::getMemoryReservation,
            HostConfig::getPidsLimit)
        .containsExactly(800_000_000L, 512, 300L << 20, 50L << 20, 400L);
    assertThat(inspect("second").getHostConfig())
        .extracting(HostConfig::getCpuPeriod, HostConfig::getCpuQuota)
        .containsExactly(50_000L, 45_000L);
    assertThat(inspect("broker").getHostConfig().getRuntime()).isEqualTo("io.containerd.runc.v2");
    assertThat(inspect("broker").getConfig().getStdinOpen()).isTrue();
  }

  @Test
  void a_node_is_stopped_with_its_signal_and_keeps_its_ports_after_a_restart() {
    var processes = cluster.capability(Processes.class).orElseThrow();
    processes.stop(Callers.node(cluster, "broker"));
    long code = inspect("broker").getState().getExitCodeLong();
    processes.start(Callers.node(cluster, "broker"));

    assertThat(code).as("128 + SIGINT").isEqualTo(130);
    Callers.assertProxied(cluster, "app", "broker:29092", "broker");
  }

  @Test
  void an_image_of_another_platform_is_not_used() throws IOException {
    var text = "services: {app: {image: '%s', platform: linux/s390x, expose: [80]}}";
    var client = Engine.find().client();
    try (var unserved = new LoopbackPorts()) {
      String repository = unserved.take() + "/ordeal-test";
      var file = Files.writeString(folder.resolve("other.yaml"), text.formatted(repository + ":1"));
      client.tagImageCmd(Callers.IMAGE.build(), repository, "1").exec();
      try {

        assertThatThrownBy(() -> Callers.open(Compose.file(file).stack("app"), folder))
            .hasMessageContaining("for linux/s390x is not on the engine");
      } finally {
        client.removeImageCmd(repository + ":1").exec();
      }
    }
  }
}
