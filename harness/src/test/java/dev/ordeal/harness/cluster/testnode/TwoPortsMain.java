package dev.ordeal.harness.cluster.testnode;

import dev.ordeal.harness.cluster.NodePlace;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A test node with separate client and peer ports. On the client port, it reads a peer's address,
 * contacts that peer and returns its response. On the peer port, it responds with its own name.
 */
public final class TwoPortsMain {
  private static final int ANSWER_MILLIS = (int) TimeUnit.SECONDS.toMillis(20);

  private TwoPortsMain() {}

  /** Computes the response to a line. */
  private interface Answer {
    String to(String line);
  }

  /** Returns the command-line arguments of a node. */
  public static List<String> arguments(NodePlace place) {
    return List.of(place.name(), place.listen().toString(), place.listen("peer").toString());
  }

  /** Runs a node. The arguments are its name, its client address and its peer address. */
  public static void main(String[] args) throws IOException {
    var peers = new Thread(() -> serve(args[2], line -> args[0]));
    peers.start();
    serve(args[1], TwoPortsMain::ask);
  }

  private static void serve(String address, Answer answer) {
    int colon = address.lastIndexOf(':');
    int port = Integer.parseInt(address.substring(colon + 1));
    try (var server =
        new ServerSocket(port, 50, InetAddress.getByName(address.substring(0, colon)))) {
      while (true) {
        try (var socket = server.accept()) {
          var line = reader(socket).readLine();
          if (line != null) {
            say(socket, answer.to(line));
          }
        }
      }
    } catch (IOException failure) {
      throw new IllegalStateException(address, failure);
    }
  }

  /** Sends a line to the address and returns the response, or "nobody" if the connection fails. */
  public static String ask(String address) {
    int colon = address.lastIndexOf(':');
    try (var socket =
        new Socket(address.substring(0, colon), Integer.parseInt(address.substring(colon + 1)))) {
      socket.setSoTimeout(ANSWER_MILLIS);
      say(socket, "who?");
      return String.valueOf(reader(socket).readLine());
    } catch (IOException cut) {
      return "nobody";
    }
  }

  /** Returns a reader for the socket's incoming lines. */
  public static BufferedReader reader(Socket socket) throws IOException {
    return new BufferedReader(
        new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
  }

  /** Writes a line to the socket. */
  public static void say(Socket socket, String line) throws IOException {
    socket.getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
  }
}
