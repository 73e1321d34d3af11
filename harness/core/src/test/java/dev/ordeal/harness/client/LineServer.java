package dev.ordeal.harness.client;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.ToNumberPolicy;
import com.google.gson.reflect.TypeToken;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import java.util.function.Function;

/** A test server for newline-delimited JSON whose responses each test configures. */
final class LineServer implements AutoCloseable {
  private static final Gson JSON =
      new GsonBuilder()
          .serializeNulls()
          .setObjectToNumberStrategy(ToNumberPolicy.LONG_OR_DOUBLE)
          .create();
  private static final TypeToken<Map<String, Object>> OBJECT = new TypeToken<>() {};

  private final ServerSocket listener = new ServerSocket(0, 50, loopback());
  private final List<Socket> sockets = new CopyOnWriteArrayList<>();
  private final BlockingQueue<Map<String, Object>> messages = new LinkedBlockingQueue<>();
  private volatile Consumer<Map<String, Object>> behaviour = message -> {};

  private final Thread accepting;

  LineServer() throws IOException {
    accepting = daemon(this::accept);
  }

  static InetAddress loopback() throws IOException {
    return InetAddress.getByName("127.0.0.1");
  }

  InetSocketAddress address() {
    return new InetSocketAddress(listener.getInetAddress(), listener.getLocalPort());
  }

  /** Returns the messages received, oldest first. */
  BlockingQueue<Map<String, Object>> messages() {
    return messages;
  }

  void respond(Function<Map<String, Object>, Map<String, Object>> response) {
    behaviour = message -> send(message, response.apply(body(message)));
  }

  /** Collects {@code batch} requests at a time and responds to them in random order. */
  void respondShuffled(
      int batch, long seed, Function<Map<String, Object>, Map<String, Object>> response) {
    var random = new Random(seed);
    var waiting = new ArrayList<Map<String, Object>>();
    behaviour =
        message -> {
          waiting.add(message);
          if (waiting.size() == batch) {
            Collections.shuffle(waiting, random);
            waiting.forEach(one -> send(one, response.apply(body(one))));
            waiting.clear();
          }
        };
  }

  void respondWith(String line) {
    behaviour = message -> write(line);
  }

  void swallow() {
    messages.clear();
    behaviour = message -> {};
  }

  void awaitSwallowed() throws InterruptedException {
    messages.take();
  }

  /** Sends a response to {@code message} with the given body. */
  void send(Map<String, Object> message, Map<String, Object> response) {
    var body = new LinkedHashMap<String, Object>(response);
    body.put("in_reply_to", body(message).get("msg_id"));
    var reply = new LinkedHashMap<String, Object>();
    reply.put("src", message.get("dest"));
    reply.put("dest", message.get("src"));
    reply.put("body", body);
    write(JSON.toJson(reply));
  }

  void dropConnections() throws IOException {
    for (var socket : sockets) {
      socket.close();
    }
    sockets.clear();
  }

  @Override
  public void close() throws IOException {
    listener.close();
    try {
      // Wait for the acceptor, so that its last connection is dropped too.
      accepting.join();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
    dropConnections();
  }

  @SuppressWarnings("unchecked")
  private static Map<String, Object> body(Map<String, Object> message) {
    return (Map<String, Object>) message.get("body");
  }

  private void accept() {
    try {
      while (true) {
        var socket = listener.accept();
        sockets.add(socket);
        daemon(() -> read(socket));
      }
    } catch (IOException closed) {
      // The test is over.
    }
  }

  private void read(Socket socket) {
    try (var lines =
        new BufferedReader(
            new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8))) {
      for (String line; (line = lines.readLine()) != null; ) {
        var message = JSON.fromJson(line, OBJECT);
        messages.add(message);
        behaviour.accept(message);
      }
    } catch (IOException closed) {
      // The test is over.
    }
  }

  private synchronized void write(String line) {
    try {
      var last = sockets.get(sockets.size() - 1);
      last.getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
    } catch (IOException closed) {
      // The client sees the loss.
    }
  }

  private static Thread daemon(Runnable task) {
    var thread = new Thread(task, "line-server");
    thread.setDaemon(true);
    thread.start();
    return thread;
  }
}
