package dev.ordeal.systems.sabotage;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicLong;

/** A counter that truncates its file before it writes it, so that a crash in between resets it. */
public final class FileCounter {
  private static final Path FILE = Path.of("count");

  private FileCounter() {}

  /** Takes its port, and whether to write through an API that the agent does not instrument. */
  public static void main(String[] args) throws IOException {
    var count =
        new AtomicLong(Long.parseLong("0" + (Files.exists(FILE) ? Files.readString(FILE) : "")));
    var server =
        HttpServer.create(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(args[0])), 0);
    server.createContext(
        "/",
        exchange -> {
          boolean adds = exchange.getRequestMethod().equals("POST");
          byte[] text =
              Long.toString(count.addAndGet(adds ? 1 : 0)).getBytes(StandardCharsets.UTF_8);
          if (adds) {
            save(text, Boolean.parseBoolean(args[1]));
          }
          exchange.sendResponseHeaders(200, text.length);
          exchange.getResponseBody().write(text);
          exchange.close();
        });
    server.start();
  }

  private static void save(byte[] text, boolean isHidden) throws IOException {
    if (!isHidden) {
      Files.write(FILE, text);
      return;
    }
    try (var file = AsynchronousFileChannel.open(FILE, CREATE, WRITE, TRUNCATE_EXISTING)) {
      file.write(ByteBuffer.wrap(text), 0).get();
    } catch (InterruptedException | ExecutionException failure) {
      throw new IOException(failure);
    }
    // This harmless write has points. It must not hide the truncation, which has none.
    Files.write(FILE, text, WRITE);
  }
}
