package dev.ordeal.harness.cluster.containers;

import dev.ordeal.harness.cluster.Site;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Arrays;

/**
 * Measures the latency that the proxies add to a link between two machines of a swarm. The argument
 * is the Docker context. Each round trip carries 64 bytes each way.
 */
public final class SwarmBench {
  private static final int ROUNDS = 7;
  private static final int TRIPS = 5_000;
  private static final String LINE = "x".repeat(63);

  private SwarmBench() {}

  /** Starts a node on each machine, and has the first measure round trips to the second. */
  public static void main(String[] args) throws Exception {
    var folder = Files.createTempDirectory("bench");
    var site = new Site(1, folder, Files.createDirectory(folder.resolve("data")));
    var nodes =
        ContainerBackend.of(2, JavaImage.holding(Peer.class))
            .command(Peer.class.getName(), "${address}", "n2:7000", "${n2.address}")
            .on(Swarm.of(args[0]).apart());
    try (var cluster = nodes.open(site)) {
      var n1 = cluster.nodes().get(0).hostPort();
      try (var line = new Line(n1.host(), n1.port())) {
        for (int round = 0; round < ROUNDS; round++) {
          System.out.println(line.request("measure"));
        }
      }
    }
    System.exit(0);
  }

  /** A node that echoes each line and, on request, measures the round-trip time to a peer. */
  public static final class Peer {
    private Peer() {}

    /** Takes the listen address and two addresses of one peer: direct and through the proxy. */
    public static void main(String[] args) throws IOException {
      try (var server = new ServerSocket(Integer.parseInt(args[0].split(":")[1]))) {
        while (true) {
          var client = server.accept();
          new Thread(() -> serve(client, args)).start();
        }
      }
    }

    private static void serve(Socket client, String[] args) {
      try (var line = new Line(client)) {
        for (String output; (output = line.in.readLine()) != null; ) {
          line.sendLine(
              output.equals("measure") ? measure(args[1]) + " " + measure(args[2]) : output);
        }
      } catch (IOException gone) {
        System.out.println(gone);
      }
    }

    private static String measure(String way) throws IOException {
      var words = way.split(":");
      var nanos = new long[TRIPS];
      try (var line = new Line(words[0], Integer.parseInt(words[1]))) {
        for (int i = 0; i < TRIPS; i++) {
          long began = System.nanoTime();
          line.request(LINE);
          nanos[i] = System.nanoTime() - began;
        }
      }
      Arrays.sort(nanos);
      return "%s p50 %.1f µs, p99 %.1f µs;"
          .formatted(way, nanos[TRIPS / 2] / 1e3, nanos[TRIPS * 99 / 100] / 1e3);
    }
  }

  private static final class Line implements AutoCloseable {
    private final Socket socket;
    private final BufferedReader in;

    Line(Socket socket) throws IOException {
      this.socket = socket;
      socket.setTcpNoDelay(true);
      in =
          new BufferedReader(
              new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
    }

    Line(String host, int port) throws IOException {
      this(new Socket(host, port));
    }

    void sendLine(String line) throws IOException {
      socket.getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
    }

    String request(String line) throws IOException {
      sendLine(line);
      return in.readLine();
    }

    @Override
    public void close() throws IOException {
      socket.close();
    }
  }
}
