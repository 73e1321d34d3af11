package dev.ordeal.harness.cluster.containers;

import dev.ordeal.harness.cluster.Processes.Deed;
import dev.ordeal.harness.cluster.containers.internal.AdoptedContainers;
import dev.ordeal.harness.cluster.running.RunningBackend;
import dev.ordeal.harness.cluster.running.internal.RunningRunner;
import java.util.List;
import java.util.function.Supplier;
import org.testcontainers.containers.ContainerState;

/**
 * Creates a {@link RunningBackend} for containers that the test starts itself with Testcontainers,
 * individually or from a Compose file. The nodes can be killed, stopped, paused, and partitioned
 * from their clients.
 *
 * <pre>{@code
 * RunningContainers.at(5432, () -> postgres)
 * RunningContainers.at(6379, () -> compose.getContainerByServiceName("redis").orElseThrow())
 * }</pre>
 *
 * <p>A container with {@code AutoRemove} cannot be killed or stopped, because it could not be
 * started again.
 */
public final class RunningContainers {
  private RunningContainers() {}

  /**
   * Returns a backend whose nodes {@code n1}, {@code n2}, ... are the given containers.
   *
   * @param port the container port on which all nodes listen; it must be exposed
   * @param containers suppliers of the containers, which must be running when the cluster opens
   */
  @SafeVarargs
  @SuppressWarnings("varargs")
  public static RunningBackend at(int port, Supplier<? extends ContainerState>... containers) {
    var runner =
        new AdoptedContainers(port, List.of(containers), RunningRunner.START_TIMEOUT).runner();
    var kill = runner.way(Deed.KILL);
    var stop = runner.way(Deed.STOP);
    var pause = runner.way(Deed.PAUSE);
    return RunningBackend.at(runner.addresses())
        .readyWhen(runner.isUp())
        .kills(kill.there(), kill.back())
        .stops(stop.there(), stop.back())
        .pauses(pause.there(), pause.back());
  }
}
