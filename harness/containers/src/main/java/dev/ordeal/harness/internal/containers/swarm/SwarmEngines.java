package dev.ordeal.harness.internal.containers.swarm;

import com.github.dockerjava.api.model.LocalNodeState;
import com.github.dockerjava.api.model.SwarmInfo;
import com.github.dockerjava.api.model.SwarmNode;
import com.github.dockerjava.api.model.SwarmNodeAvailability;
import com.github.dockerjava.api.model.SwarmNodeState;
import dev.ordeal.harness.cluster.SetupFailure;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The connections to the Docker engines of a Docker Swarm. The first engine is a swarm manager. */
public final class SwarmEngines implements AutoCloseable {
  private final List<SwarmEngine> open = new ArrayList<>();
  private final List<Machine> machines = new ArrayList<>();
  private final List<String> drained = new ArrayList<>();
  private final List<String> down = new ArrayList<>();

  private SwarmEngines() {}

  /**
   * Connects to the engines.
   *
   * @param words the engines' endpoints, as passed to {@code Swarm.of}
   * @throws SetupFailure if an engine is not usable; the message gives the cause and a fix
   */
  public static SwarmEngines connect(List<String> words) {
    var engines = new SwarmEngines();
    try {
      engines.connectAll(words.stream().map(EngineAccess::of).toList());
      return engines;
    } catch (RuntimeException failure) {
      engines.close();
      throw failure;
    }
  }

  public List<Machine> machines() {
    return List.copyOf(machines);
  }

  /** Returns the names of the machines that are drained or paused. */
  List<String> drained() {
    return List.copyOf(drained);
  }

  /** Returns the names of the machines that are active in the swarm but down. */
  List<String> down() {
    return List.copyOf(down);
  }

  private void connectAll(List<EngineAccess> configured) {
    var manager = open(configured.get(0));
    var swarm = swarm(manager);
    if (!Boolean.TRUE.equals(swarm.getControlAvailable())) {
      throw new SetupFailure(
          "the engine of "
              + manager.access().words()
              + " is a swarm worker and cannot create networks: pass a manager as the first"
              + " argument of Swarm.of");
    }
    var nodes = new HashMap<String, SwarmNode>();
    var listed =
        manager
            .engine()
            .call(
                "listing the machines of the swarm",
                () -> manager.engine().client().listSwarmNodesCmd().exec());
    listed.forEach(node -> nodes.put(String.valueOf(node.getId()), node));
    if (configured.size() == 1) {
      connectAlike(manager, swarm, listed);
    }
    configured.stream().skip(1).forEach(this::open);
    for (SwarmEngine engine : open) {
      var id = String.valueOf(swarm(engine).getNodeID());
      machines.add(machine(engine, found(nodes.get(id), engine, manager)));
    }
  }

  private SwarmEngine open(EngineAccess access) {
    var engine = SwarmEngine.connect(access);
    open.add(engine);
    return engine;
  }

  /** Connects to the other machines with the manager's user, port and certificates. */
  private void connectAlike(SwarmEngine manager, SwarmInfo swarm, List<SwarmNode> nodes) {
    for (SwarmNode node : nodes) {
      boolean isUp =
          node.getStatus() != null && node.getStatus().getState() == SwarmNodeState.READY;
      boolean isActive =
          node.getSpec() != null
              && node.getSpec().getAvailability() == SwarmNodeAvailability.ACTIVE;
      boolean isUsable = isUp && isActive;
      if (!isUsable) {
        (isActive ? down : drained).add(attributes(node).getOrDefault("node.hostname", "?"));
      }
      if (!isUsable || Objects.equals(node.getId(), swarm.getNodeID())) {
        continue;
      }
      if (!manager.access().leadsElsewhere()) {
        throw new SetupFailure(
            "%s reaches only one of the swarm's %d machines: list the others too, as in"
                    .formatted(manager.access().words(), nodes.size())
                + " Swarm.of(\"%s\", \"ssh://user@%s\")"
                    .formatted(manager.access().words(), node.getStatus().getAddress()));
      }
      open(manager.access().to(String.valueOf(node.getStatus().getAddress())));
    }
  }

  private static SwarmInfo swarm(SwarmEngine engine) {
    return Optional.ofNullable(engine.info().getSwarm())
        .filter(swarm -> swarm.getLocalNodeState() == LocalNodeState.ACTIVE)
        .orElseThrow(() ->
            new SetupFailure(
                "the engine of "
                    + engine.access().words()
                    + " is not in a swarm: create one with docker swarm init, and join it with"
                    + " the command that is printed"));
  }

  private static SwarmNode found(
      @Nullable SwarmNode node, SwarmEngine engine, SwarmEngine manager) {
    if (node == null) {
      throw new SetupFailure(
          "the engine of "
              + engine.access().words()
              + " is not in the same swarm as "
              + manager.access().words());
    }
    return node;
  }

  private Machine machine(SwarmEngine engine, SwarmNode node) {
    var attributes = attributes(node);
    var name = attributes.getOrDefault("node.hostname", engine.engine().host());
    boolean isTaken = machines.stream().anyMatch(other -> other.name().equals(name));
    return new Machine(
        isTaken ? engine.engine().host() : name,
        engine.engine(),
        engine.access().words(),
        attributes);
  }

  /** Returns a machine's attributes under the names that Docker's placement constraints use. */
  private static Map<String, String> attributes(SwarmNode node) {
    var attributes = new HashMap<String, String>();
    attributes.put("node.id", String.valueOf(node.getId()));
    var spec = node.getSpec();
    if (spec != null) {
      attributes.put("node.role", lowerCase(spec.getRole()));
      attributes.put(Machine.AVAILABILITY, lowerCase(spec.getAvailability()));
      Objects.requireNonNullElse(spec.getLabels(), Map.<String, String>of())
          .forEach((label, value) -> attributes.put("node.labels." + label, value));
    }
    var description = node.getDescription();
    if (description != null) {
      attributes.put("node.hostname", String.valueOf(description.getHostname()));
      if (description.getPlatform() != null) {
        attributes.put("node.platform.os", String.valueOf(description.getPlatform().getOs()));
        attributes.put(
            "node.platform.arch", String.valueOf(description.getPlatform().getArchitecture()));
      }
      if (description.getEngine() != null && description.getEngine().getLabels() != null) {
        description
            .getEngine()
            .getLabels()
            .forEach((label, value) -> attributes.put("engine.labels." + label, value));
      }
    }
    return attributes;
  }

  private static String lowerCase(@Nullable Object value) {
    return String.valueOf(value).toLowerCase(Locale.ROOT);
  }

  @Override
  public void close() {
    Collections.reverse(open);
    open.forEach(SwarmEngine::close);
    open.clear();
  }
}
