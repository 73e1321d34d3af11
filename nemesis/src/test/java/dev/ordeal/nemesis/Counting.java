package dev.ordeal.nemesis;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * A server that sends each connection the next number, which it keeps in a file. The buggy version
 * overwrites that file in place, and starts again from zero if it finds the file empty.
 */
public final class Counting {
  private static final Path FILE = Path.of("count");

  private Counting() {}

  /** The arguments are the port, and whether to have the bug. */
  public static void main(String[] arguments) throws IOException {
    String stored = Files.exists(FILE) ? Files.readString(FILE) : "";
    long count = stored.isEmpty() ? 0 : Long.parseLong(stored);
    remove("draft");
    remove("lock");
    try (var server =
        new ServerSocket(Integer.parseInt(arguments[0]), 50, InetAddress.getLoopbackAddress())) {
      while (true) {
        try (Socket client = server.accept()) {
          if (client.getInputStream().read() == '+') {
            store(++count, Boolean.parseBoolean(arguments[1]));
            client.getOutputStream().write(Long.toString(count).getBytes(UTF_8));
          }
        } catch (IOException lost) {
          // The client has gone.
        }
      }
    }
  }

  private static void remove(String name) throws IOException {
    Files.deleteIfExists(Path.of(name));
  }

  private static void store(long count, boolean isBuggy) throws IOException {
    Path written = isBuggy ? FILE : Path.of("draft");
    try (var file = Files.newOutputStream(written)) {
      file.write(Long.toString(count).getBytes(UTF_8));
    }
    if (!isBuggy) {
      Files.move(written, FILE, StandardCopyOption.ATOMIC_MOVE);
    }
  }
}
