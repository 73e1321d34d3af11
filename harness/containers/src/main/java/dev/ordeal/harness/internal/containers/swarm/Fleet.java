package dev.ordeal.harness.internal.containers.swarm;

import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.Machines;
import dev.ordeal.harness.internal.containers.engine.Engine;
import dev.ordeal.harness.internal.containers.engine.Images;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.testcontainers.containers.GenericContainer;

/**
 * The container engines that run a cluster, and the assignment of each node to one of those
 * engines.
 */
public final class Fleet implements Machines, AutoCloseable {
  private static final int ATTEMPTS = 5;
  private static final int TIMEOUT_MILLIS = 1_000;

  private final List<Machine> machines;
  private final Map<String, Machine> places;
  private final Map<String, Duration> distances = new ConcurrentHashMap<>();
  private final @Nullable SwarmEngines swarm;
  private final @Nullable MachineWatch watch;

  private Fleet(List<Machine> machines, Map<String, Machine> places, @Nullable SwarmEngines swarm) {
    this.machines = List.copyOf(machines);
    this.places = new LinkedHashMap<>(places);
    this.swarm = swarm;
    this.watch = swarm == null ? null : new MachineWatch(used());
  }

  /** Returns a fleet with all nodes on one engine. */
  public static Fleet of(Engine engine, Collection<String> nodes) {
    var machine = new Machine("", engine, "", Map.of());
    var places = new LinkedHashMap<String, Machine>();
    nodes.forEach(node -> places.put(node, machine));
    return new Fleet(List.of(machine), places, null);
  }

  /** Returns a fleet with the nodes spread over a swarm. */
  public static Fleet of(Placement swarm, List<String> nodes) {
    var engines = SwarmEngines.connect(swarm.engines());
    try {
      return new Fleet(engines.machines(), swarm.place(nodes, engines.machines()), engines);
    } catch (RuntimeException failure) {
      engines.close();
      throw failure;
    }
  }

  /** Returns the {@link Machines} capability if this fleet is a swarm. */
  public Optional<Machines> machines() {
    return isSwarm() ? Optional.of(this) : Optional.empty();
  }

  public boolean isSwarm() {
    return swarm != null;
  }

  /** Returns all engines, beginning with {@link #first}. */
  public List<Engine> engines() {
    return machines.stream().map(Machine::engine).toList();
  }

  /** Returns the engine that creates networks and images for the whole fleet. */
  public Engine first() {
    return machines.get(0).engine();
  }

  /** Returns the machines that run at least one node. */
  public Set<Machine> used() {
    return new LinkedHashSet<>(places.values());
  }

  /** Returns the machine that runs a node. */
  public Machine of(String node) {
    return Objects.requireNonNull(places.get(node), node);
  }

  /** Returns the engines' endpoints for the reaper, or an empty string for the default engine. */
  public String access() {
    return String.join(",", machines.stream().map(Machine::access).toList());
  }

  /** Copies a container's image from the first engine to a machine's engine if necessary. */
  public void provide(GenericContainer<?> container, Machine machine) {
    if (isSwarm()) {
      var image = container.withImagePullPolicy(name -> false).getDockerImageName();
      new Images(first()).obtainNamed(image);
      new Images(machine.engine()).copyFrom(first(), image);
    }
  }

  @Override
  public SortedMap<String, Set<String>> nodes() {
    var nodes = new TreeMap<String, Set<String>>();
    places.forEach((node, machine) ->
        nodes.computeIfAbsent(machine.name(), name -> new TreeSet<>()).add(node));
    return nodes;
  }

  /**
   * Measures the shortest time to connect from this JVM to a machine. This is the extra latency of
   * a client compared with one that runs next to the nodes.
   *
   * @param port a port on the machine that accepts connections
   */
  public void measure(Machine machine, HostPort port) {
    if (!isSwarm()) {
      return;
    }
    long best = Long.MAX_VALUE;
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      long begin = System.nanoTime();
      try (var connection = new Socket()) {
        connection.connect(new InetSocketAddress(port.host(), port.port()), TIMEOUT_MILLIS);
        best = Math.min(best, System.nanoTime() - begin);
      } catch (IOException failure) {
        return;
      }
    }
    distances.put(machine.name(), Duration.ofNanos(best));
  }

  /**
   * Describes which nodes run on which machine, with the measured time to open a TCP connection to
   * each machine. An example with two machines is {@code e1: n1 n3 (0.2 ms away), e2: n2 (0.3 ms
   * away)}.
   */
  @Override
  public String words() {
    return nodes().entrySet().stream()
        .map(machine ->
            machine.getKey()
                + ": "
                + String.join(" ", machine.getValue())
                + Optional.ofNullable(distances.get(machine.getKey()))
                    .map(away -> " (%.1f ms away)".formatted(away.toNanos() / 1e6))
                    .orElse(""))
        .collect(Collectors.joining(", ", "", missing()));
  }

  private String missing() {
    var missing = new ArrayList<>(down());
    if (swarm != null) {
      missing.addAll(swarm.drained());
    }
    return missing.isEmpty() ? "" : "; not used: " + String.join(" ", missing);
  }

  @Override
  public List<String> down() {
    return swarm == null ? List.of() : swarm.down();
  }

  @Override
  public Optional<Lost> lost() {
    return watch == null ? Optional.empty() : watch.lost();
  }

  @Override
  public boolean areAllThere() {
    return watch == null || watch.areAllThere();
  }

  @Override
  public void close() {
    if (watch != null) {
      watch.close();
    }
    if (swarm != null) {
      swarm.close();
    }
  }
}
