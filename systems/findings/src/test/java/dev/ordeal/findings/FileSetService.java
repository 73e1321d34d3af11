package dev.ordeal.findings;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;

/** A small HTTP service that keeps a set of numbers in a file, with or without fsync. */
public final class FileSetService {
  private final List<Long> elements = new ArrayList<>();
  private final FileChannel log;
  private final boolean syncs;

  private FileSetService(Path folder, boolean syncs) throws IOException {
    this.syncs = syncs;
    Path file = folder.resolve("elements");
    log = FileChannel.open(file, CREATE, WRITE);
    try (var directory = FileChannel.open(folder, READ)) {
      directory.force(true);
    }
    // A killed predecessor may have left unsynced elements, which reads are about to show.
    log.force(true);
    var stored = ByteBuffer.wrap(Files.readAllBytes(file));
    while (stored.remaining() >= Long.BYTES) {
      elements.add(stored.getLong());
    }
    log.position(stored.position());
  }

  /** The arguments are the host, the port, the data folder, and whether to sync each element. */
  public static void main(String[] args) throws IOException {
    var service = new FileSetService(Path.of(args[2]), Boolean.parseBoolean(args[3]));
    var server = HttpServer.create(new InetSocketAddress(args[0], Integer.parseInt(args[1])), 0);
    server.setExecutor(Executors.newCachedThreadPool());
    server.createContext("/elements", service::serve);
    server.start();
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      if (exchange.getRequestMethod().equals("POST")) {
        add(Long.parseLong(new String(exchange.getRequestBody().readAllBytes(), US_ASCII)));
        exchange.sendResponseHeaders(204, -1);
      } else {
        byte[] body = read().getBytes(US_ASCII);
        exchange.getResponseHeaders().add("Content-Type", "application/json");
        exchange.sendResponseHeaders(200, body.length);
        exchange.getResponseBody().write(body);
      }
    }
  }

  private synchronized void add(long element) throws IOException {
    log.write(ByteBuffer.allocate(Long.BYTES).putLong(element).flip());
    if (syncs) {
      log.force(true);
    }
    elements.add(element);
  }

  private synchronized String read() {
    return elements.toString();
  }
}
