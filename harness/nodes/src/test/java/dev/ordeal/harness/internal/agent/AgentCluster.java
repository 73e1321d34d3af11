package dev.ordeal.harness.internal.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.Protocol.Ending;
import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.cluster.Clocks;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.harness.cluster.internal.capabilities.JvmPoints;
import dev.ordeal.harness.cluster.internal.capabilities.JvmPoints.Hit;
import dev.ordeal.harness.cluster.internal.capabilities.JvmPoints.Point;
import dev.ordeal.harness.internal.classpath.CodeSources;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** A cluster with agents, whose first node is an {@link AgentNode}. */
final class AgentCluster implements AutoCloseable {
  static final String CLASS_PATH = CodeSources.classPath(AgentNode.class);

  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  final Cluster cluster;
  final Node node;
  final JvmPoints points;
  final Clocks clocks;

  /** The result of a {@link SampleCall}. The outcome is {@code ok} or an exception's class. */
  record Result(String site, String outcome, boolean isUsable) {}

  AgentCluster(Backend backend, Path folder) throws IOException {
    var site = new Site(1, folder, Files.createDirectory(folder.resolve("data")));
    cluster = backend.open(site.wanting(Set.of(JvmPoints.class, Clocks.class)));
    node = cluster.nodes().get(0);
    points = cluster.capability(JvmPoints.class).orElseThrow();
    clocks = cluster.capability(Clocks.class).orElseThrow();
  }

  static void await(String what, Callable<Boolean> condition) {
    Awaitility.await(what)
        .atMost(TIMEOUT)
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(5))
        .until(condition);
  }

  static <T> T await(CompletableFuture<T> future) {
    return future.orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
  }

  /** Waits until both sides have handled all earlier messages, which the link keeps in order. */
  void sync() {
    await("the agent responds", () -> clocks.skew(node).isPresent());
  }

  Socket begin(String command) throws IOException {
    var socket = new Socket(node.address().getHostString(), node.address().getPort());
    socket.setSoTimeout((int) TIMEOUT.toMillis());
    socket.getOutputStream().write((command + "\n").getBytes(StandardCharsets.UTF_8));
    return socket;
  }

  static String response(Socket socket) throws IOException {
    try (socket) {
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  String send(String command) throws IOException {
    return response(begin(command));
  }

  Result run(SampleCall call, String database) throws IOException {
    String[] fields = send("run " + call + " " + database).split("\t");
    assertThat(fields).as("the response to %s", call).hasSize(3);
    return new Result(fields[0], fields[1], Boolean.parseBoolean(fields[2]));
  }

  /** Returns the node's time in milliseconds, by the API that reported it. */
  Map<String, Long> times() throws IOException {
    return Stream.of(send("clocks").split(","))
        .map(pair -> pair.split("="))
        .collect(Collectors.toMap(pair -> pair[0], pair -> Long.parseLong(pair[1])));
  }

  /** Starts discovery, and returns the list to which its points are added. */
  List<Point> discover(List<String> packages, String... methods) {
    var found = new CopyOnWriteArrayList<Point>();
    points.discover(List.of(node), packages, List.of(methods), found::add);
    sync();
    return found;
  }

  /** Arms a point whose hit ends at once. */
  CompletableFuture<Hit> arm(String point, boolean isExact, Ending ending) {
    return arm(point, isExact, Optional.of(ending));
  }

  /** Arms a point whose hit the caller must end. */
  CompletableFuture<Hit> hold(String point) {
    return arm(point, false, Optional.empty());
  }

  private CompletableFuture<Hit> arm(String point, boolean isExact, Optional<Ending> ending) {
    var first = new CompletableFuture<Hit>();
    var armed =
        points.arm(
            List.of(node),
            hit -> {
              first.complete(hit);
              ending.ifPresent(hit::end);
            });
    if (isExact) {
      armed.addExact(point, List.of());
    } else {
      armed.add(point);
    }
    sync();
    return first;
  }

  List<String> brokenHooks() {
    await("the self-test ends", () -> points.brokenHooks(node).isPresent());
    return points.brokenHooks(node).orElseThrow();
  }

  @Override
  public void close() {
    cluster.close();
  }
}
