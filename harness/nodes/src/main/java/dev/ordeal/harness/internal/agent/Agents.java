package dev.ordeal.harness.internal.agent;

import dev.ordeal.agent.Link;
import dev.ordeal.agent.Protocol;
import dev.ordeal.harness.cluster.Clocks;
import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.internal.capabilities.JvmPoints;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The agents of a cluster's nodes. A node that is not a JVM ignores its agent. */
public final class Agents {

  /** The variable from which the {@code java} command reads options, even if a script runs it. */
  public static final String VARIABLE = "JDK_JAVA_OPTIONS";

  private final Function<String, Path> logs;
  private final Map<String, NodeAgent> nodes = new ConcurrentHashMap<>();
  private final AgentPoints points = new AgentPoints(this);
  private final AgentClocks clocks = new AgentClocks(this);
  private final IoAudit audit;
  private @Nullable AgentFiles files;

  /** An address at which a node reaches a service, or on which it listens if that is empty. */
  public record Route(String service, HostPort address) {}

  /** Creates the agents, given the log file of each node. No node has one yet. */
  public Agents(Function<String, Path> logs, IoAudit.Proxies proxies) {
    this.logs = logs;
    this.audit = new IoAudit(this, proxies);
  }

  /** Prepares the agent of a node that has not been started yet. */
  public synchronized void add(String node, boolean hasPoints, boolean hasClock) {
    try {
      files = files == null ? new AgentFiles() : files;
      var agent =
          new NodeAgent(node, files.newFolder(), (link, message) -> receive(node, link, message));
      nodes.put(node, agent);
      if (hasPoints) {
        agent.add(Protocol.POINTS, Protocol.POINTS);
      }
      if (hasClock) {
        clocks.add(node, agent);
      }
    } catch (IOException failure) {
      throw new SetupFailure(
          "cannot prepare the agent of %s in java.io.tmpdir: %s".formatted(node, failure), failure);
    }
  }

  private void receive(String node, Link link, String[] message) {
    switch (message[0]) {
      case Protocol.TIME -> clocks.receive(message);
      case Protocol.SAW, Protocol.AUDITED -> audit.receive(node, message);
      default -> points.receive(node, link, message);
    }
  }

  /** Gives a node's agent, if any, the data folder and the addresses as the node sees them. */
  public void place(String node, String data, List<Route> routes) {
    var message = new ArrayList<Object>(List.of(Protocol.PLACE, data));
    for (Route route : routes) {
      message.addAll(List.of(route.service, route.address.host(), route.address.port()));
    }
    of(node).ifPresent(agent -> agent.replace(Protocol.PLACE, message.toArray()));
  }

  /** Returns whether agents connect to a loopback port, which is then no undeclared server. */
  public boolean listenOn(int port) {
    return nodes.values().stream().anyMatch(agent -> agent.listensOn(port));
  }

  IoAudit audit() {
    return audit;
  }

  /** Returns the folder with the files of a node's agent, if it has one. */
  public Optional<Path> folder(String node) {
    return of(node).map(NodeAgent::folder);
  }

  /**
   * Returns the JVM option that adds the agent, given the path at which the node sees its folder.
   */
  public static String option(String folder) {
    return "-javaagent:" + folder + "/" + AgentFiles.PREMAIN_JAR + "=" + folder;
  }

  /** Returns a value of {@link #VARIABLE} that adds the agent to the user's options, if any. */
  public static String options(String folder, @Nullable String own) {
    return "'" + option(folder) + "'" + (own == null ? "" : " " + own);
  }

  /** Records whether a node is starting, or has become ready. */
  public void starting(String node, boolean isStarting) {
    points.starting(node, isStarting);
  }

  public JvmPoints points() {
    return points;
  }

  public Clocks clocks() {
    return clocks;
  }

  Optional<NodeAgent> of(String node) {
    return Optional.ofNullable(nodes.get(node));
  }

  /** Returns why no agent has run in a node. */
  Optional<String> obstacle(Node node) {
    String name = node.name();
    if (of(name).isEmpty()) {
      return Optional.of(
          name + " has no Java agent, because it is exempt or Ordeal did not start it");
    }
    return of(name)
        .filter(agent -> !agent.hasConnected())
        .map(agent ->
            complaint(name)
                .map(line ->
                    "on "
                        + name
                        + ", "
                        + line
                        + "; it needs Java 17 or later, on this machine's kernel")
                .orElse(
                    name
                        + " is not a JVM that the java command has started, so it has no Java"
                        + " agent"));
  }

  /** Returns the line in which a JVM of the node reported that it runs without the agent. */
  Optional<String> complaint(String node) {
    try (var lines = Files.lines(logs.apply(node), StandardCharsets.ISO_8859_1)) {
      return lines.filter(line -> line.contains(Protocol.CANNOT_START)).findFirst();
    } catch (IOException | UncheckedIOException unreadable) {
      return Optional.empty();
    }
  }

  /** Ends all connections, and deletes the files. */
  public synchronized void close() {
    try {
      for (NodeAgent agent : nodes.values()) {
        agent.close();
      }
      if (files != null) {
        files.delete();
        files = null;
      }
    } catch (IOException failure) {
      throw new UncheckedIOException("cannot delete the files of the Java agent", failure);
    }
  }
}
