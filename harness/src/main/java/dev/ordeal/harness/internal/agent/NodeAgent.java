package dev.ordeal.harness.internal.agent;

import dev.ordeal.agent.Link;
import dev.ordeal.agent.Protocol;
import dev.ordeal.results.internal.shared.Daemons;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * The connections to the agents of one node. There is one for each incarnation, or several if a
 * script starts more JVMs. Each gets the node's current settings before its main method runs.
 */
final class NodeAgent {
  private final String name;
  private final Path folder;
  private final ServerSocketChannel server;
  private final BiConsumer<Link, String[]> receiver;
  private final List<Link> links = new ArrayList<>();
  private final Map<Object, List<Object[]>> settings = new LinkedHashMap<>();
  private int starts;

  /** Starts to listen in the folder, and passes all messages to the receiver. */
  NodeAgent(String name, Path folder, BiConsumer<Link, String[]> receiver) throws IOException {
    this.name = name;
    this.folder = folder;
    this.receiver = receiver;
    server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    try {
      server.bind(UnixDomainSocketAddress.of(folder.resolve(Protocol.SOCKET)));
      AgentFiles.open(folder);
    } catch (IOException failure) {
      server.close();
      throw failure;
    }
    start(this::accept);
  }

  private void start(Runnable work) {
    Daemons.start("ordeal-agent-of-" + name, work);
  }

  private void accept() {
    try {
      while (true) {
        var link = new Link(server.accept());
        welcome(link);
        start(() -> read(link));
      }
    } catch (IOException closed) {
      // The cluster has closed.
    }
  }

  private synchronized void welcome(Link link) {
    starts++;
    links.add(link);
    settings.values().forEach(messages -> messages.forEach(link::send));
    link.send(Protocol.GO);
    if (!server.isOpen()) {
      link.close();
    }
  }

  private void read(Link link) {
    try (link) {
      for (String[] message; (message = link.receive()).length > 0; ) {
        receiver.accept(link, message);
      }
    } finally {
      synchronized (this) {
        links.remove(link);
      }
    }
  }

  Path folder() {
    return folder;
  }

  synchronized boolean hasConnected() {
    return starts > 0;
  }

  /** Returns how many JVMs have connected. */
  synchronized int starts() {
    return starts;
  }

  /** Sends a message to the running JVMs, and returns whether there is one. */
  synchronized boolean send(Object... message) {
    links.forEach(link -> link.send(message));
    return !links.isEmpty();
  }

  /** Sends a message to the running JVMs, and to all later ones until its key is forgotten. */
  synchronized void add(Object key, Object... message) {
    settings.computeIfAbsent(key, any -> new ArrayList<>()).add(message);
    send(message);
  }

  synchronized void forget(Object key) {
    settings.remove(key);
  }

  synchronized void replace(Object key, Object... message) {
    forget(key);
    add(key, message);
  }

  synchronized void close() throws IOException {
    server.close();
    links.forEach(Link::close);
  }
}
