package dev.ordeal.nemesis;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.ExecutionException;

/**
 * A server that sends each connection the next number, which it keeps in a file. The buggy version
 * overwrites that file in place, and starts again from zero if it finds the file empty.
 */
public final class Counting {
  private static final Path FILE = Path.of("count");

  /** How the number is stored. */
  public enum Mode {
    CORRECT,
    BUGGY,
    /** The same bug, behind an asynchronous channel, which the agent does not see. */
    HIDDEN_BUG
  }

  private Counting() {}

  /** The arguments are the port and the mode. */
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
            store(++count, Mode.valueOf(arguments[1]));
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

  private static void storeUnseen(long count) throws IOException {
    try (var file =
        AsynchronousFileChannel.open(FILE, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      file.truncate(0).write(UTF_8.encode(Long.toString(count)), 0).get();
    } catch (InterruptedException | ExecutionException failure) {
      throw new IOException(failure);
    }
  }

  private static void store(long count, Mode mode) throws IOException {
    if (mode == Mode.HIDDEN_BUG) {
      storeUnseen(count);
      return;
    }
    boolean isBuggy = mode == Mode.BUGGY;
    Path written = isBuggy ? FILE : Path.of("draft");
    try (var file = Files.newOutputStream(written)) {
      file.write(Long.toString(count).getBytes(UTF_8));
    }
    if (!isBuggy) {
      Files.move(written, FILE, StandardCopyOption.ATOMIC_MOVE);
    }
  }
}
