package dev.ordeal.nemesis;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.cluster.Probes;
import dev.ordeal.harness.cluster.Probes.Answer;
import dev.ordeal.harness.cluster.Processes;
import dev.ordeal.harness.cluster.Question;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.processes.JavaCommand;
import dev.ordeal.harness.cluster.processes.ProcessBackend;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("ci")
@EnabledOnOs(OS.LINUX)
class RealProcessFaultsTest extends RealFaults {

  @TempDir private Path store;

  @Override
  ProcessBackend backend() {
    return ProcessBackend.of(
        3,
        JavaCommand.of(EchoNode.class)
            .arguments(place -> List.of(place.listen().toString(), place.data())));
  }

  @Override
  List<Fault> more() {
    var one = Targets.named("n2");
    return List.of(
        Fault.starveFiles(Targets.named("n3"), 0),
        Fault.corruptFile(one, "here", 1),
        Fault.truncateFile(one, "here"),
        Fault.deleteFile(one, "here"));
  }

  @Test
  void an_older_version_is_confirmed_at_the_heal_if_the_file_has_changed() throws Exception {
    Fault change = Fault.truncateFile(Targets.named("n2"), "here");
    var reverting = nemesis(REVERSION);
    var changing = nemesis(change);
    try {
      Testbed.inject(reverting, REVERSION, 0, cluster());
      Testbed.inject(changing, change, 0, cluster());

      assertThat(Testbed.takeBack(reverting, REVERSION, cluster()))
          .asString()
          .contains("bit=true", "n2: reverted here");
    } finally {
      changing.heal(cluster());
      reverting.heal(cluster());
    }
  }

  /** Each connection costs the node a file descriptor and a thread stack. */
  @ParameterizedTest
  @ValueSource(strings = {"starve-files n1 5", "starve-memory n1 16 MiB"})
  void a_limit_that_a_node_reaches_under_load_is_confirmed(String text) throws Exception {
    var fault = Plan.parse(text).faults().get(0);
    var nemesis = nemesis(fault);
    var processes = cluster().capability(Processes.class).orElseThrow();
    var connections = new ArrayList<Socket>();
    try {
      var injected = Testbed.inject(nemesis, fault, 0, cluster());
      while (connections.size() < 200 && isServed(connections)) {
        continue;
      }
      var healed = Testbed.takeBack(nemesis, fault, cluster());
      assertThat(injected + " " + healed).contains("bit=true");
    } finally {
      for (Socket connection : connections) {
        connection.close();
      }
      processes.kill(node(1));
      processes.start(node(1));
    }
  }

  private boolean isServed(List<Socket> connections) {
    var socket = new Socket();
    connections.add(socket);
    try {
      socket.connect(node(1).address());
      socket.setSoTimeout(1_500);
      socket.getOutputStream().write('\n');
      return socket.getInputStream().read() >= 0;
    } catch (IOException starved) {
      return false;
    }
  }

  @Test
  void a_trial_whose_cuts_its_probes_would_not_see_does_not_begin() {
    var trial =
        Rehearsal.in(store)
            .trial(Fault.partition(Shape.HALVES).every(ofSeconds(1)))
            .on(backend().probe(Question.none()));
    assertThatThrownBy(trial::run)
        .isInstanceOf(SetupFailure.class)
        .hasMessageStartingWith("the processes backend cannot cut links and confirm the effect: ")
        .hasMessageContaining("Use a probe that gets a response");
  }

  @Test
  void a_crash_loop_kills_again_and_again() throws Exception {
    var fault = Fault.crashLoop(Targets.named("n1"));
    var nemesis = nemesis(fault);
    Testbed.inject(nemesis, fault, 0, cluster());
    var processes = cluster().capability(Processes.class).orElseThrow();
    for (int incarnation = 0; incarnation < 2; incarnation++) {
      Awaitility.await().atMost(ofSeconds(60)).until(() -> processes.alive(node(1)));
      Awaitility.await().atMost(ofSeconds(60)).until(() -> !processes.alive(node(1)));
    }
    var reported = (Map<?, ?>) Testbed.takeBack(nemesis, fault, cluster());
    assertThat(reported.get("crashes").toString()).matches("n1: \\d+").isNotEqualTo("n1: 1");
    assertThat(processes.alive(node(1))).isTrue();
  }

  @Test
  void a_stalled_node_resumes_by_itself_and_its_jvm_reports_the_pause_time() throws Exception {
    var fault = Fault.stall(Targets.named("n1"), Duration.ofMillis(700));
    var nemesis = nemesis(fault);
    Testbed.inject(nemesis, fault, 0, cluster());
    var probes = cluster().capability(Probes.class).orElseThrow();
    Awaitility.await()
        .atMost(ofSeconds(60))
        .until(() -> probes.node(node(1)).answer() == Answer.ANSWERED);
    var reported = (Map<?, ?>) Testbed.takeBack(nemesis, fault, cluster());
    var pauseTime =
        Pattern.compile("n1 was stalled at a safepoint for (\\d+\\.\\d{3}) s, according to its JVM")
            .matcher(String.valueOf(reported.get("stood")));
    assertThat(pauseTime.matches()).as("%s", reported).isTrue();
    assertThat(Double.parseDouble(pauseTime.group(1))).isGreaterThan(0.5);
  }

  @Test
  void a_full_heap_is_empty_again_when_it_is_released() throws Exception {
    var fault = Fault.exhaustHeap(Targets.named("n1"));
    var nemesis = nemesis(fault);
    Testbed.inject(nemesis, fault, 0, cluster());
    nemesis.heal(cluster());
    assertThat(Testbed.inject(nemesis, fault, 0, cluster()))
        .as("it was empty before it was filled again")
        .asInstanceOf(InstanceOfAssertFactories.MAP)
        .containsEntry("bit", true);
    var reported = (Map<?, ?>) Testbed.takeBack(nemesis, fault, cluster());
    assertThat(reported.get("heap").toString()).matches("n1 holds \\d+ of \\d+ MiB");
  }

  @Test
  void a_starved_node_that_is_paused_stays_paused() throws Exception {
    var starve = Fault.starveCpu(Targets.named("n1"), 0.5);
    var nemesis = nemesis(starve);
    Testbed.inject(nemesis, starve, 0, cluster());
    var processes = cluster().capability(Processes.class).orElseThrow();
    var probes = cluster().capability(Probes.class).orElseThrow();
    processes.pause(node(1));
    for (int probe = 0; probe < 4; probe++) {
      assertThat(probes.node(node(1)).answer()).isEqualTo(Answer.SILENT);
    }
    nemesis.heal(cluster());
    assertThat(probes.node(node(1)).answer()).isEqualTo(Answer.SILENT);
    processes.resume(node(1));
    Awaitility.await()
        .atMost(ofSeconds(60))
        .until(() -> probes.node(node(1)).answer() == Answer.ANSWERED);
  }

  @Test
  void a_starved_node_that_is_killed_restarts_and_survives_the_heal() throws Exception {
    var starve = Fault.starveCpu(Targets.named("n1"), 0.3);
    var nemesis = nemesis(starve);
    Testbed.inject(nemesis, starve, 0, cluster());
    var processes = cluster().capability(Processes.class).orElseThrow();
    processes.kill(node(1));
    processes.start(node(1));
    nemesis.heal(cluster());
    var probes = cluster().capability(Probes.class).orElseThrow();
    Awaitility.await()
        .atMost(ofSeconds(60))
        .until(() -> probes.node(node(1)).answer() == Answer.ANSWERED);
  }
}
