package dev.ordeal.harness.internal.agent;

import dev.ordeal.harness.client.Rpc;
import dev.ordeal.harness.cluster.Node;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A JVM that runs {@link AgentLoad} outside a cluster, so that it can outlive the harness. */
final class AgentProcess implements AutoCloseable {
  private final Process process;
  private final BufferedReader output;

  /** A node of which only the name is used. */
  record Named(String name) implements Node {
    @Override
    public InetSocketAddress address() {
      throw new UnsupportedOperationException();
    }

    @Override
    public Rpc rpc() {
      throw new UnsupportedOperationException();
    }
  }

  /** Starts the JVM, with the agent if its folder is given. */
  AgentProcess(Optional<Path> agent, Path data, String... flags) throws IOException {
    var command = new ArrayList<String>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    // The JVM's warnings would otherwise appear among the responses.
    command.addAll(List.of("-Xmx64m", "-XX:+UseSerialGC", "-XX:-UsePerfData", "-Xlog:disable"));
    command.addAll(List.of(flags));
    agent.ifPresent(folder -> command.add(Agents.option(folder.toString())));
    command.addAll(
        List.of("-cp", AgentCluster.CLASS_PATH, AgentLoad.class.getName(), data.toString()));
    process = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    output = process.inputReader(StandardCharsets.UTF_8);
  }

  String send(String command) throws IOException {
    process.getOutputStream().write((command + "\n").getBytes(StandardCharsets.UTF_8));
    process.getOutputStream().flush();
    return receive();
  }

  String receive() {
    return AgentCluster.await(
        CompletableFuture.supplyAsync(() -> {
          try {
            return output.readLine();
          } catch (IOException failure) {
            throw new UncheckedIOException(failure);
          }
        }));
  }

  Duration cpu() {
    return process.info().totalCpuDuration().orElseThrow();
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
