package dev.ordeal.harness.cluster.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.model.Container;
import com.github.dockerjava.api.model.Frame;
import dev.ordeal.harness.internal.Waiting;
import dev.ordeal.harness.internal.containers.engine.Engine;
import dev.ordeal.harness.internal.containers.engine.Labels;
import dev.ordeal.harness.trials.KilledTrials;
import dev.ordeal.harness.trials.RunningTrial;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;

/**
 * Tests that a container trial with disk, clock and packet faults leaves nothing behind when a
 * signal ends it during a fault window.
 */
@NeedsEngine
@Tag("ci")
class KilledContainersIT extends KilledTrials {
  @Override
  protected void assertNothingIsLeftAfter(String signal) throws Exception {
    var docker = Engine.find().client();
    try (var trial = new RunningTrial("containers", folder)) {
      trial.awaitFaults();
      assertThat(left(trial, docker))
          .as("three nodes, one of them dead, their sidecars, and the proxies")
          .filteredOn(trace -> trace.startsWith("container "))
          .hasSize(7);
      assertThat(left(trial, docker))
          .anyMatch(trace -> trace.startsWith("network "))
          .anyMatch(trace -> trace.contains(" fuse"))
          .anyMatch(trace -> trace.endsWith("/clocks"))
          .anyMatch(trace -> trace.contains("Reaper"));
      var filtered =
          await("namespaces whose packets are dropped")
              .atMost(RunningTrial.TIMEOUT)
              .until(() -> filteredNamespaces(trial, docker), found -> !found.isEmpty());
      // The kernel reuses the number of a namespace, so identify each by its processes.
      var processes = processesIn(filtered);
      assertThat(processes).isNotEmpty();
      trial.end(signal);
      await()
          .atMost(RunningTrial.TIMEOUT)
          .untilAsserted(() -> assertThat(left(trial, docker)).isEmpty());
      assertThat(processes).noneMatch(ProcessHandle::isAlive);
    }
  }

  private static List<Container> containers(RunningTrial trial, DockerClient docker) {
    var label = Map.of(Labels.OWNER, trial.label());
    return docker.listContainersCmd().withShowAll(true).withLabelFilter(label).exec();
  }

  private static Set<String> left(RunningTrial trial, DockerClient docker) throws IOException {
    var left = trial.traces();
    containers(trial, docker).forEach(container -> left.add("container " + container.getId()));
    docker
        .listNetworksCmd()
        .withFilter("label", List.of(Labels.OWNER + "=" + trial.label()))
        .exec()
        .forEach(network -> left.add("network " + network.getId()));
    return left;
  }

  private static Set<String> filteredNamespaces(RunningTrial trial, DockerClient docker)
      throws IOException {
    var filtered = new TreeSet<String>();
    for (var container : containers(trial, docker)) {
      var state = docker.inspectContainerCmd(container.getId()).exec().getState();
      long pid = state.getPidLong() == null ? 0 : state.getPidLong();
      if (pid > 0 && dropsPackets(docker, container)) {
        filtered.add(namespace(Path.of("/proc/" + pid)));
      }
    }
    return filtered;
  }

  private static boolean dropsPackets(DockerClient docker, Container container) {
    if (!container.getLabels().get(Labels.NODE).endsWith("-network")) {
      return false;
    }
    var save = docker.execCreateCmd(container.getId()).withAttachStdout(true);
    var rules = new StringBuffer();
    var output =
        new ResultCallback.Adapter<Frame>() {
          @Override
          public void onNext(Frame frame) {
            rules.append(new String(frame.getPayload(), StandardCharsets.UTF_8));
          }
        };
    docker.execStartCmd(save.withCmd("iptables-save").exec().getId()).exec(output);
    Waiting.uninterruptibly(RunningTrial.TIMEOUT.toNanos(), output::awaitCompletion);
    return rules.indexOf("-j DROP") >= 0;
  }

  private static String namespace(Path process) throws IOException {
    return Files.readSymbolicLink(process.resolve("ns/net")).toString();
  }

  /**
   * Returns the processes in some network namespaces. Filter rules disappear with their namespace,
   * and a namespace disappears with its last process.
   */
  private static List<ProcessHandle> processesIn(Set<String> namespaces) {
    var found = new ArrayList<ProcessHandle>();
    for (ProcessHandle process : ProcessHandle.allProcesses().toList()) {
      try {
        if (namespaces.contains(namespace(Path.of("/proc/" + process.pid())))) {
          found.add(process);
        }
      } catch (IOException gone) {
        // The process has exited.
      }
    }
    return found;
  }
}
