package dev.ordeal.findings;

import static dev.ordeal.nemesis.Targets.all;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Processes;
import dev.ordeal.harness.cluster.Question;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.harness.cluster.processes.ProcessBackend;
import dev.ordeal.harness.internal.platform.Platform;
import dev.ordeal.harness.junit.RequiresFaketime;
import dev.ordeal.history.Op;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.nemesis.Shape;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** On third-party servers, a fault is confirmed if and only if the server is affected. */
@Tag("benchmark")
@Needs(Need.LINUX)
class FaultEffectsTrial {
  private static final Fault BUMP = Fault.bumpClock(all(), ofHours(1));
  private static final String AS_UNPRIVILEGED =
      "setpriv --reuid=nobody --regid=nogroup --clear-groups";

  @TempDir private Path folder;

  @Test
  @RequiresFaketime
  @Requires(program = "nats-server", debian = "nats-server")
  void clock_faults_on_a_go_program_are_rejected_or_left_out() {
    try (var cluster = open(nats(1).withClocks())) {
      var notes = new ArrayList<String>();
      var fitted = Plan.everything().fittedTo(cluster, notes::add);

      assertThat(fitted.kinds()).doesNotContainKey("bump-clock");
      assertThat(notes).anyMatch(note -> note.contains("on n1, nats-server is a Go program"));
      assertThatThrownBy(() -> inject(BUMP, cluster))
          .isInstanceOf(SetupFailure.class)
          .hasMessageContaining("nats-server is a Go program");
    }
  }

  @Test
  @RequiresFaketime
  @Requires(program = "redis-server", debian = "redis-server")
  void clock_faults_on_a_server_that_lost_the_library_are_rejected() {
    try (var cluster = open(redis("env -u LD_PRELOAD").withClocks())) {
      assertThatThrownBy(() -> inject(BUMP, cluster))
          .isInstanceOf(SetupFailure.class)
          .hasMessageContaining("has not loaded libfaketime");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", AS_UNPRIVILEGED})
  @RequiresFaketime
  @Requires(program = "redis-server", debian = "redis-server")
  void redis_starts_and_sees_its_clock_jump_also_after_a_restart(String wrapper) throws Exception {
    assumeTrue(wrapper.isEmpty() || Platform.current().isRoot(), "only root can switch users");
    try (var cluster = open(redis(wrapper).withClocks())) {
      assertThat(inject(BUMP, cluster).get("bit")).isEqualTo(true);
      assertThat(secondsAhead(cluster)).isCloseTo(3_600, within(60L));

      var processes = cluster.capability(Processes.class).orElseThrow();
      processes.kill(cluster.nodes().get(0));
      processes.start(cluster.nodes().get(0));
      assertThat(secondsAhead(cluster)).isCloseTo(3_600, within(60L));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @Requires(program = "nats-server", debian = "nats-server")
  void a_one_way_fault_is_confirmed_on_a_server_that_sends_a_greeting(boolean isSlow)
      throws Exception {
    var fault = isSlow ? Fault.slow(Shape.ONE_WAY, ofMillis(500)) : Fault.partition(Shape.ONE_WAY);
    try (var cluster = open(nats(2))) {
      var completion = inject(fault.withoutTraffic(), cluster);
      assertThat(completion.get("bit")).as("%s", completion).isEqualTo(true);
    }
  }

  @Test
  @Requires(program = "redis-server", debian = "redis-server")
  void a_power_loss_without_disks_is_recorded_as_a_kill() throws Exception {
    try (var cluster = open(redis(""))) {
      assertThat(inject(Fault.powerLoss(), cluster).get("applied-as")).isEqualTo("kill");
    }
  }

  private Cluster open(Backend backend) {
    return backend.open(new Site(7, folder, folder.resolve("data")));
  }

  /** The shell stays, so the node has a process that does load libfaketime. */
  private static ProcessBackend nats(int nodes) {
    String program = Programs.find("nats-server").orElseThrow().toString();
    return ProcessBackend.of(nodes, "sh", "-c", program + " -a ${host} -p ${port}; true");
  }

  private static ProcessBackend redis(String wrapper) {
    String command = "cd /; exec " + wrapper + " redis-server --bind ${host} --port ${port}";
    return ProcessBackend.of(1, "sh", "-c", command + " --save '' --dbfilename ordeal-none.rdb")
        .probe(Question.redis());
  }

  private static Map<?, ?> inject(Fault fault, Cluster cluster) throws Exception {
    var nemesis = fault.once(ofSeconds(1)).nemesis();
    nemesis.requireSupport(cluster);
    Object completion = nemesis.invoke(Op.invoke(fault.inject(), fault.aim()), cluster);
    return completion instanceof Map<?, ?> fields ? fields : Map.of();
  }

  /** Reads the clock from Redis itself. */
  private static long secondsAhead(Cluster cluster) throws IOException {
    var address = cluster.nodes().get(0).address();
    try (var socket = new Socket(address.getHostString(), address.getPort())) {
      socket.getOutputStream().write("TIME\r\n".getBytes(StandardCharsets.US_ASCII));
      var in = new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII);
      List<String> response = new BufferedReader(in).lines().limit(3).toList();
      return Long.parseLong(response.get(2)) - Instant.now().getEpochSecond();
    }
  }
}
