package dev.ordeal.harness.cluster.testnode;

import dev.ordeal.harness.cluster.NodePlace;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A test node with separate client and peer ports. On the client port, it reads a peer's address,
 * contacts that peer and returns its response. On the peer port, it responds with its own name.
 */
public final class TwoPortsMain {
  /** A request whose response is aborted with a reset. */
  public static final String ABORT = "abort";

  /** A request that gets its response after the sender has half-closed the connection. */
  public static final String AFTER_EOF = "after-eof";

  /** A request whose response begins, and does not end while the sender is connected. */
  public static final String STREAM = "stream";

  /** The request {@code via ADDRESS REQUEST} makes the node send a request to a peer. */
  public static final String VIA = "via";

  private static final int RESPONSE_MILLIS = (int) TimeUnit.SECONDS.toMillis(20);

  private TwoPortsMain() {}

  /** Computes the response to a line. */
  private interface Responder {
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
    serve(args[1], TwoPortsMain::request);
  }

  private static void serve(String address, Responder responder) {
    int colon = address.lastIndexOf(':');
    int port = Integer.parseInt(address.substring(colon + 1));
    try (var server =
        new ServerSocket(port, 50, InetAddress.getByName(address.substring(0, colon)))) {
      while (true) {
        try (var socket = server.accept()) {
          var line = reader(socket).readLine();
          if (line != null) {
            respond(socket, line, responder);
          }
        } catch (SocketException reset) {
          // The other side has reset this connection; the next one is unaffected.
        }
      }
    } catch (IOException failure) {
      throw new IllegalStateException(address, failure);
    }
  }

  private static void respond(Socket socket, String line, Responder responder) throws IOException {
    switch (line.split(" ", 2)[0]) {
      case ABORT -> {
        sendLine(socket, "partial");
        socket.setSoLinger(true, 0);
      }
      case AFTER_EOF -> {
        socket.getInputStream().readAllBytes();
        sendLine(socket, "complete");
      }
      case STREAM -> {
        sendLine(socket, "partial");
        socket.getInputStream().readAllBytes();
      }
      case VIA -> sendLine(socket, exchange(line.split(" ", 3)[1], line.split(" ", 3)[2]));
      default -> sendLine(socket, responder.to(line));
    }
  }

  /** Sends a request. Returns the whole response, or "reset" after a reset. */
  public static String exchange(String address, String request) throws IOException {
    int colon = address.lastIndexOf(':');
    try (var socket =
        new Socket(address.substring(0, colon), Integer.parseInt(address.substring(colon + 1)))) {
      socket.setSoTimeout(RESPONSE_MILLIS);
      sendLine(socket, request);
      if (request.equals(AFTER_EOF)) {
        socket.shutdownOutput();
      }
      try {
        return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
      } catch (SocketException reset) {
        return "reset";
      }
    }
  }

  /** Sends a line to the address and returns the response, or "nobody" if the connection fails. */
  public static String request(String address) {
    int colon = address.lastIndexOf(':');
    try (var socket =
        new Socket(address.substring(0, colon), Integer.parseInt(address.substring(colon + 1)))) {
      socket.setSoTimeout(RESPONSE_MILLIS);
      sendLine(socket, "who?");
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
  public static void sendLine(Socket socket, String line) throws IOException {
    socket.getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
  }
}
