package dev.ordeal.harness.internal.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousSocketChannel;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ExecutionException;

/**
 * A node with I/O that is hard or impossible for the agent to see. Its arguments are its own
 * address and those of two HTTP services. It takes commands like an {@link AgentNode}, including
 * those of a {@link FileNode}.
 */
public final class IoNode {
  private final HttpClient http = HttpClient.newHttpClient();
  private final HttpRequest post;
  private final InetSocketAddress other;
  private OutputStream open = OutputStream.nullOutputStream();

  private IoNode(String first, String second) {
    post =
        HttpRequest.newBuilder(URI.create("http://" + first))
            .POST(HttpRequest.BodyPublishers.noBody())
            .build();
    other = address(second);
  }

  private static InetSocketAddress address(String text) {
    var uri = URI.create("tcp://" + text);
    return new InetSocketAddress(uri.getHost(), uri.getPort());
  }

  public static void main(String[] arguments) throws IOException, InterruptedException {
    var node = new IoNode(arguments[1], arguments[2]);
    try (var server = new ServerSocket()) {
      server.bind(address(arguments[0]));
      while (true) {
        try (var client = server.accept()) {
          var line =
              new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8)).readLine();
          if (line != null) {
            client.getOutputStream().write(node.respond(line).getBytes(UTF_8));
          }
        } catch (IOException lost) {
          // A probe has gone.
        }
      }
    }
  }

  private String respond(String command) throws InterruptedException {
    try {
      switch (command) {
        case "send" -> http.send(post, BodyHandlers.discarding());
        case "sendAsync" -> http.sendAsync(post, BodyHandlers.discarding()).get();
        case "channel" -> useAsynchronousChannel();
        case "rename" -> rename();
        case "append" -> open.write(1);
        case "spawn" -> new ProcessBuilder("true").start().waitFor();
        case "hide" -> hideWrites();
        default -> {
          return FileNode.respond(".", command.split(" "));
        }
      }
      return "ok";
    } catch (IOException failure) {
      return failure.getClass().getSimpleName();
    } catch (ExecutionException failure) {
      return failure.getCause().getClass().getSimpleName();
    }
  }

  private void useAsynchronousChannel()
      throws IOException, InterruptedException, ExecutionException {
    try (var channel = AsynchronousSocketChannel.open()) {
      channel.connect(other).get();
      channel.write(UTF_8.encode("GET / HTTP/1.0\r\n\r\n")).get();
      channel.read(ByteBuffer.allocate(1)).get();
    }
  }

  private void rename() throws IOException {
    open = Files.newOutputStream(Files.createDirectory(Path.of("draft")).resolve("log"));
    open.write(1);
    Files.move(Path.of("draft"), Path.of("current"));
    Files.createLink(Path.of("link"), Path.of("current", "log"));
    Files.copy(Path.of("link"), Path.of("copy"));
    Files.writeString(Path.of("segment-17"), "header");
    System.gc();
  }

  private static void hideWrites() throws IOException, InterruptedException {
    new ProcessBuilder("/bin/sh", "-c", "echo more | tee -a segment-17 segment-17-wal")
        .start()
        .waitFor();
    try (var file = FileChannel.open(Path.of("mapped"), CREATE, READ, WRITE)) {
      file.write(ByteBuffer.allocate(1));
      file.map(FileChannel.MapMode.READ_WRITE, 0, 1).put((byte) 1);
    }
  }
}
