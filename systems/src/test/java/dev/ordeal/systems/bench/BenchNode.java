package dev.ordeal.systems.bench;

import dev.ordeal.systems.Main;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Helps benchmarks to start nodes in child JVMs. A node exits when its standard input is closed.
 */
final class BenchNode {
  private BenchNode() {}

  /** Returns free ports from 24,000 upwards, below the range of ephemeral ports. */
  static List<Integer> freePorts(int count) {
    var ports = new ArrayList<Integer>();
    for (int port = 24_000; ports.size() < count; port++) {
      try (var free = new ServerSocket(port)) {
        ports.add(free.getLocalPort());
      } catch (IOException e) {
        // The port is in use.
      }
    }
    return ports;
  }

  /** Returns the command that starts the node that listens on {@code ports.get(node)}. */
  static ProcessBuilder command(String system, int node, List<Integer> ports, Path data) {
    var peers = new ArrayList<String>();
    for (int other = 0; other < ports.size(); other++) {
      if (other != node) {
        peers.add("n" + (other + 1) + "=127.0.0.1:" + ports.get(other));
      }
    }
    return new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xmx512m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"),
            Main.class.getName(),
            "--system",
            system,
            "--name",
            "n" + (node + 1),
            "--listen",
            "127.0.0.1:" + ports.get(node),
            "--peers",
            String.join(",", peers),
            "--data",
            data.toString(),
            "--until-stdin-ends")
        .redirectError(ProcessBuilder.Redirect.INHERIT);
  }
}
