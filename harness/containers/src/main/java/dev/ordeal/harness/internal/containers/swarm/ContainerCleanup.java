package dev.ordeal.harness.internal.containers.swarm;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.InspectVolumeResponse;
import com.github.dockerjava.api.exception.ConflictException;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.Container;
import com.github.dockerjava.api.model.Network;
import dev.ordeal.harness.internal.InParallel;
import dev.ordeal.harness.internal.Waiting;
import dev.ordeal.harness.internal.containers.engine.Engine;
import dev.ordeal.harness.internal.containers.engine.Labels;
import dev.ordeal.harness.internal.reaper.Cleanup;
import dev.ordeal.harness.internal.reaper.Ownership;
import dev.ordeal.harness.internal.reaper.ReaperHandle;
import dev.ordeal.results.internal.environment.Daemons;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Removes the containers, networks and volumes that a test JVM left behind when it exited, and
 * finds them by their Docker labels. This cleanup runs when the next cluster starts. If the test
 * JVM is killed, it also runs in the reaper, a companion process that outlives that JVM.
 */
public final class ContainerCleanup implements Cleanup {
  private static final System.Logger LOG = System.getLogger(ContainerCleanup.class.getName());
  private static final int ROUNDS = 5;
  private static final Duration PAUSE = Duration.ofSeconds(1);

  /** The clusters of this JVM that could not be removed completely from their engines. */
  private static final Set<String> KEPT = ConcurrentHashMap.newKeySet();

  /** The argument that was registered with the reaper for each cluster of this JVM. */
  private static final Map<String, String> ENTRUSTED = new ConcurrentHashMap<>();

  /**
   * Creates the cleanup task. The reaper, the companion process that cleans up after a killed test
   * JVM, calls this constructor.
   */
  public ContainerCleanup() {}

  /**
   * Registers a cluster with the reaper, which removes it if this JVM is killed.
   *
   * @param access the endpoints of the cluster's engines, or an empty string for the default engine
   */
  public static void entrust(String cluster, String access) {
    var argument = (cluster + " " + access).strip();
    ENTRUSTED.put(cluster, argument);
    ReaperHandle.shared().entrust(ContainerCleanup.class, argument);
  }

  /**
   * Removes the containers and networks of one cluster. Swarm engines that are unreachable are
   * retried.
   *
   * @param argument the cluster's label, followed by its engines' endpoints if it ran on a swarm
   */
  @Override
  public void clean(String argument) {
    var words = argument.split(" ");
    if (words.length == 1) {
      remove(List.of(Engine.find()), words[0]);
      return;
    }
    var left = new ArrayList<>(List.of(words[1].split(",")));
    for (boolean isAgain = false; !left.isEmpty(); isAgain = true) {
      if (isAgain) {
        Waiting.pause(PAUSE);
      }
      left.removeIf(access -> isRemoved(access, words[0]));
    }
  }

  private static boolean isRemoved(String access, String cluster) {
    try (var there = SwarmEngine.connect(EngineAccess.of(access))) {
      return remove(List.of(there.engine()), cluster);
    } catch (RuntimeException away) {
      LOG.log(
          Level.DEBUG,
          "cannot remove leftover containers yet, because their engine is not reachable",
          away);
      return false;
    }
  }

  /** Removes clusters that exited JVMs left behind. Clusters that are in use are not touched. */
  public static void sweep(List<Engine> engines) {
    var orphans = new TreeSet<String>();
    engines.forEach(engine -> orphans.addAll(orphans(engine.client())));
    for (String cluster : orphans) {
      LOG.log(Level.INFO, "removing the leftovers of an earlier trial: cluster " + cluster);
      remove(engines, cluster);
    }
  }

  private static Set<String> orphans(DockerClient client) {
    var owned = List.of(Labels.OWNER, Labels.CLUSTER);
    var labels =
        Stream.of(
                client.listContainersCmd().withShowAll(true).withLabelFilter(owned).exec().stream()
                    .map(Container::getLabels),
                client.listNetworksCmd().withFilter("label", owned).exec().stream()
                    .map(Network::getLabels),
                volumes(client, owned).stream().map(InspectVolumeResponse::getLabels))
            .flatMap(Function.identity());
    var orphans = new TreeSet<String>();
    labels
        .filter(label ->
            KEPT.contains(label.getOrDefault(Labels.CLUSTER, ""))
                || Ownership.parse(label.getOrDefault(Labels.OWNER, "")).ownerIsGone())
        .forEach(label -> orphans.add(label.getOrDefault(Labels.CLUSTER, "")));
    orphans.remove("");
    return orphans;
  }

  private static List<InspectVolumeResponse> volumes(DockerClient client, List<String> labels) {
    var found = client.listVolumesCmd().withFilter("label", labels).exec().getVolumes();
    return Objects.requireNonNullElse(found, List.of());
  }

  /**
   * Removes the containers of a cluster from the given engines, and then its network. It checks
   * again afterwards, because a request that was in flight when the JVM was killed may still create
   * a container.
   *
   * @return whether everything was removed; a later sweep cleans up engines that are unreachable
   */
  public static boolean remove(List<Engine> engines, String cluster) {
    var there = engines.stream().filter(engine -> !engine.isLost()).toList();
    boolean isEmpty = false;
    for (int round = 0; round < ROUNDS && !isEmpty; round++) {
      var removed = new ConcurrentLinkedQueue<String>();
      InParallel.run(
          "removing containers", there, engine -> removed.addAll(removeFrom(engine, cluster)));
      isEmpty = removed.isEmpty();
    }
    boolean isGone = isEmpty && there.size() == engines.size();
    if (isGone) {
      KEPT.remove(cluster);
      Optional.ofNullable(ENTRUSTED.remove(cluster))
          .ifPresent(argument -> ReaperHandle.shared().release(ContainerCleanup.class, argument));
    } else {
      KEPT.add(cluster);
    }
    return isGone;
  }

  /**
   * Returns the ids that were found. Networks and volumes can be removed only after their
   * containers.
   */
  private static List<String> removeFrom(Engine engine, String cluster) {
    return engine.call(
        "removing the containers of a cluster",
        () -> {
          var client = engine.client();
          var label = Map.of(Labels.CLUSTER, cluster);
          var containers =
              client.listContainersCmd().withShowAll(true).withLabelFilter(label).exec();
          var found = new ArrayList<>(containers.stream().map(Container::getId).toList());
          removeContainers(engine, found);
          var filter = List.of(Labels.CLUSTER + "=" + cluster);
          for (var network : client.listNetworksCmd().withFilter("label", filter).exec()) {
            found.add(network.getId());
            quietly(() -> client.removeNetworkCmd(network.getId()).exec());
          }
          for (var volume : volumes(client, filter)) {
            found.add(volume.getName());
            quietly(() -> client.removeVolumeCmd(volume.getName()).exec());
          }
          return found;
        });
  }

  /** Removes containers in parallel, because each removal takes almost a second. */
  public static void removeContainers(Engine engine, Collection<String> ids) {
    var threads = new ArrayList<Thread>();
    for (String id : ids) {
      var thread =
          Daemons.thread(
              "ordeal-remove",
              () ->
                  quietly(() ->
                      engine
                          .client()
                          .removeContainerCmd(id)
                          .withForce(true)
                          .withRemoveVolumes(true)
                          .exec()));
      thread.start();
      threads.add(thread);
    }
    engine.call(
        "removing containers",
        () -> {
          for (var thread : threads) {
            thread.join();
          }
          return true;
        });
  }

  /** Ignores a failed removal. The next round or the next sweep retries it if necessary. */
  private static void quietly(Runnable removal) {
    try {
      removal.run();
    } catch (NotFoundException | ConflictException inProgress) {
      LOG.log(
          Level.TRACE,
          "a leftover container or network is already being removed, or is gone",
          inProgress);
    } catch (DockerException failure) {
      LOG.log(Level.DEBUG, "not removed yet", failure);
    }
  }
}
