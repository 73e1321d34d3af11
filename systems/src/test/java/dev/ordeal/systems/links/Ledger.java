package dev.ordeal.systems.links;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;

/**
 * A server that stores ids, with one line per request: {@code add ID}, {@code append ID}, which is
 * not idempotent, {@code ids}, and {@code ports}, which advertises its main port and a second one
 * that Ordeal does not know.
 */
public final class Ledger {
  private final Set<String> ids = ConcurrentHashMap.newKeySet();
  private final Queue<String> appended = new ConcurrentLinkedQueue<>();
  private final List<ServerSocket> servers;

  Ledger(int port) throws IOException {
    var host = InetAddress.getLoopbackAddress();
    servers = List.of(new ServerSocket(port, 200, host), new ServerSocket(0, 200, host));
    servers.forEach(server -> new Thread(() -> accept(server)).start());
  }

  /** Takes the main port, and optionally whether to open it for UDP too, which is the default. */
  public static void main(String[] args) throws IOException {
    var ledger = new Ledger(Integer.parseInt(args[0]));
    if (args.length == 1 || Boolean.parseBoolean(args[1])) {
      awaitDatagram(ledger.port());
    }
  }

  /** Keeps a UDP port open. */
  static void awaitDatagram(int port) throws IOException {
    try (var socket = new DatagramSocket(port, InetAddress.getLoopbackAddress())) {
      socket.receive(new DatagramPacket(new byte[1], 1));
    }
  }

  int port() {
    return servers.get(0).getLocalPort();
  }

  List<String> ids() {
    return Stream.concat(ids.stream(), appended.stream()).toList();
  }

  void stop() throws IOException {
    for (ServerSocket server : servers) {
      server.close();
    }
  }

  private void accept(ServerSocket server) {
    while (!server.isClosed()) {
      try {
        var socket = server.accept();
        new Thread(() -> serve(socket)).start();
      } catch (IOException closed) {
        // The ledger has been stopped, or Windows reports a client that has reset its connection.
      }
    }
  }

  private void serve(Socket socket) {
    try (socket) {
      var in = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
      for (String line; (line = in.readLine()) != null; ) {
        socket.getOutputStream().write((response(line) + "\n").getBytes(UTF_8));
      }
    } catch (IOException reset) {
      // The client sees the connection end.
    }
  }

  private String response(String request) {
    if (request.startsWith("add ")) {
      ids.addAll(List.of(request.substring("add ".length()).split(" ")));
    } else if (request.startsWith("append ")) {
      appended.add(request.substring("append ".length()));
    }
    return switch (request) {
      case "ids" -> String.join(" ", ids());
      case "ports" -> port() + " " + servers.get(1).getLocalPort();
      default -> "ok";
    };
  }

  /** Sends a request to a ledger, and returns the words of its response. */
  static List<String> call(Socket socket, String request) throws IOException {
    socket.getOutputStream().write((request + "\n").getBytes(UTF_8));
    String line =
        new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8)).readLine();
    if (line == null) {
      throw new EOFException();
    }
    return line.isEmpty() ? List.of() : List.of(line.split(" "));
  }
}
