package dev.ordeal.harness.internal.links;

import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.Network.Disturbance;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Probes;
import dev.ordeal.harness.cluster.Probes.Answer;
import dev.ordeal.harness.cluster.Question;
import dev.ordeal.harness.internal.InParallel;
import dev.ordeal.harness.internal.time.RunClock;
import dev.ordeal.results.internal.environment.Daemons;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Probes links and nodes by opening a TCP connection, sending a request and waiting for the
 * response. A node that is paused or unreachable does not respond.
 */
public final class TcpProbes implements Probes {
  private final Function<String, Question> questions;
  private final Function<Link, Optional<HostPort>> links;
  private final Function<Node, HostPort> nodes;
  private final Consumer<Collection<Integer>> announcement;

  /** The ports of all link probes in flight; several faults may probe at the same time. */
  private final List<Integer> announced = new ArrayList<>();

  /** Whether each node sends a greeting before its response, by node name. */
  private final Map<String, Boolean> greets = new ConcurrentHashMap<>();

  /** The nodes that were too slow to show whether they send a greeting, by name. */
  private final Map<String, Node> undecided = new ConcurrentHashMap<>();

  /** The names of the nodes that have sent data in response to a probe. */
  private final Set<String> sendsData = ConcurrentHashMap.newKeySet();

  private final Predicate<String> mayBeRelayed;

  /**
   * Creates probes that connect from this JVM.
   *
   * @param question the request to send and the response to expect
   * @param links returns the address of a link's proxy, or empty if this JVM cannot reach it
   * @param nodes returns the address at which this JVM reaches a node directly
   */
  public TcpProbes(
      Question question, Function<Link, Optional<HostPort>> links, Function<Node, HostPort> nodes) {
    this(question, links, nodes, ports -> {});
  }

  /**
   * Creates probes that connect from this JVM and announce their source ports, so that they are not
   * mistaken for the system's own traffic.
   *
   * @param announcement receives the source ports of all link probes in flight whenever they change
   */
  public TcpProbes(
      Question question,
      Function<Link, Optional<HostPort>> links,
      Function<Node, HostPort> nodes,
      Consumer<Collection<Integer>> announcement) {
    this(node -> question, node -> false, links, nodes, announcement);
  }

  private TcpProbes(
      Function<String, Question> questions,
      Predicate<String> mayBeRelayed,
      Function<Link, Optional<HostPort>> links,
      Function<Node, HostPort> nodes,
      Consumer<Collection<Integer>> announcement) {
    this.questions = questions;
    this.links = links;
    this.nodes = nodes;
    this.announcement = announcement;
    this.mayBeRelayed = mayBeRelayed;
  }

  /**
   * Returns probes for nodes that differ from each other.
   *
   * @param questions returns the probe of a node, by name
   * @param mayBeRelayed whether a node may be behind a relay, such as Docker's port mapper. A relay
   *     accepts and closes connections while its node is down. Once such a node has responded with
   *     data, a connection that is closed without data therefore no longer counts as its response.
   */
  public static TcpProbes byNode(
      Function<String, Question> questions,
      Predicate<String> mayBeRelayed,
      Function<Link, Optional<HostPort>> links,
      Function<Node, HostPort> nodes,
      Consumer<Collection<Integer>> announcement) {
    return new TcpProbes(questions, mayBeRelayed, links, nodes, announcement);
  }

  @Override
  public Optional<String> objection(Collection<Link> disturbed, Disturbance disturbance) {
    return disturbed.stream()
        .map(link -> link.to().equals(Network.CLIENTS) ? link.from() : link.to())
        .flatMap(node -> questions.apply(node).objection(disturbance).stream())
        .findFirst();
  }

  @Override
  public Map<Link, Reply> links(Collection<Link> probed, int bytes, Duration timeout) {
    var replies = RunClock.measure(() -> probeOnce(probed, bytes, timeout));
    prepare(
        replies.entrySet().stream()
            .filter(one -> one.getValue().answer() == Answer.ANSWERED)
            .flatMap(one -> Stream.ofNullable(undecided.remove(one.getKey().to())))
            .toList());
    return replies;
  }

  private Map<Link, Reply> probeOnce(Collection<Link> probed, int bytes, Duration timeout) {
    var sockets = new LinkedHashMap<Link, Socket>();
    probed.stream()
        .filter(link -> links.apply(link).isPresent())
        .forEach(link -> sockets.put(link, bound()));
    var ports = sockets.values().stream().map(Socket::getLocalPort).toList();
    try {
      announce(all -> all.addAll(ports));
      return replies(sockets, bytes, timeout);
    } finally {
      announce(all -> ports.forEach(all::remove));
    }
  }

  private synchronized void announce(Consumer<List<Integer>> change) {
    change.accept(announced);
    announcement.accept(List.copyOf(announced));
  }

  /**
   * Finds out which nodes send a greeting as soon as a client connects, so that later probes can
   * skip the greeting. This is needed only for a probe that accepts any response, because such a
   * probe could mistake the greeting for a response.
   */
  @Override
  public void prepare(Collection<Node> all) {
    var unknown = all.stream().filter(node -> !greets.containsKey(node.name())).toList();
    InParallel.run(
        "probing",
        unknown,
        node ->
            sendsGreeting(node)
                .ifPresentOrElse(
                    sends -> greets.put(node.name(), sends),
                    () -> undecided.put(node.name(), node)));
  }

  private Optional<Boolean> sendsGreeting(Node node) {
    var question = questions.apply(node.name());
    return question.answer().isEmpty()
            && !question.says().isEmpty()
            && !question.equals(Question.http2())
        ? Greeting.precedesResponse(nodes.apply(node), question)
        : Optional.of(false);
  }

  @Override
  public boolean reachesDirectly(Node node) {
    var ofClients = links.apply(new Link(Network.CLIENTS, node.name()));
    return !ofClients.equals(Optional.of(nodes.apply(node)));
  }

  private static Socket bound() {
    var socket = new Socket();
    try {
      socket.bind(new InetSocketAddress(0));
      return socket;
    } catch (IOException failure) {
      throw new UncheckedIOException("cannot bind a local port to probe a link", failure);
    }
  }

  private Map<Link, Reply> replies(Map<Link, Socket> sockets, int bytes, Duration timeout) {
    var replies = new ConcurrentHashMap<Link, Reply>();
    var probing = new ArrayList<Thread>();
    sockets.forEach((link, socket) -> {
      var address = links.apply(link).orElseThrow();
      var to = new Destination(link.to(), address, greets.getOrDefault(link.to(), false));
      Runnable probe = () -> replies.put(link, sendProbe(socket, to, bytes, timeout));
      var thread = Daemons.thread("ordeal-probe-" + link, probe);
      thread.start();
      probing.add(thread);
    });
    probing.forEach(TcpProbes::join);
    return Map.copyOf(replies);
  }

  /** Waits without a limit, because each probe has its own timeout. */
  private static void join(Thread thread) {
    boolean interrupted = false;
    while (thread.isAlive()) {
      try {
        thread.join();
      } catch (InterruptedException early) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public Reply node(Node node) {
    return node(node, PATIENCE);
  }

  @Override
  public Reply node(Node node, Duration timeout) {
    var to = new Destination(node.name(), nodes.apply(node), false);
    return RunClock.measure(() -> sendProbe(new Socket(), to, 0, timeout));
  }

  /** The node that a probe is for, the address that leads to it, and whether to skip a greeting. */
  private record Destination(String node, HostPort address, boolean greeting) {}

  private Reply sendProbe(Socket socket, Destination to, int bytes, Duration timeout) {
    long start = System.nanoTime();
    Answer response = readResponse(socket, to, bytes, start + timeout.toNanos());
    return new Reply(response, Duration.ofNanos(System.nanoTime() - start));
  }

  private Answer readResponse(Socket socket, Destination to, int bytes, long deadline) {
    boolean isConnected = false;
    try (socket) {
      var address = new InetSocketAddress(to.address().host(), to.address().port());
      socket.connect(address, millisUntil(deadline));
      isConnected = true;
      socket.setTcpNoDelay(true);
      if (to.greeting() && !Greeting.skip(socket, millisUntil(deadline))) {
        return Answer.RESET;
      }
      var question = questions.apply(to.node());
      if (question.says().isEmpty()) {
        socket.shutdownOutput();
      } else {
        socket
            .getOutputStream()
            .write(payload(question, bytes).getBytes(StandardCharsets.ISO_8859_1));
      }
      return receives(socket, to.node(), bytes, deadline) ? Answer.ANSWERED : Answer.RESET;
    } catch (SocketTimeoutException late) {
      return Answer.SILENT;
    } catch (ConnectException refused) {
      return Answer.REFUSED;
    } catch (IOException broken) {
      return isConnected ? Answer.RESET : Answer.REFUSED;
    }
  }

  /**
   * Returns a request of about the given size. Ordeal's JSON request is padded with spaces, and
   * replaces an HTTP/2 preface that is too short. Any other request is repeated, and the same
   * number of responses is then expected.
   */
  private static String payload(Question question, int bytes) {
    var line = question.says();
    if (question.equals(Question.http2()) && bytes > line.length()) {
      return payload(Question.ours(), bytes);
    }
    return question.equals(Question.ours())
        ? " ".repeat(Math.max(0, bytes - line.length())) + line
        : line.repeat(times(question, bytes));
  }

  private static int times(Question question, int bytes) {
    int length = Math.max(1, question.says().length());
    return question.answer().isPresent() ? Math.max(1, (bytes + length - 1) / length) : 1;
  }

  /** Returns whether all expected responses arrived before the connection was closed. */
  private boolean receives(Socket socket, String node, int bytes, long deadline)
      throws IOException {
    var question = questions.apply(node);
    if (question.equals(Question.http2())) {
      return isResponse(node, Http2Preface.skip(socket, () -> millisUntil(deadline)));
    }
    var response = question.answer();
    int missing = times(question, bytes);
    var payload = new StringBuilder();
    var buffer = new byte[8192];
    while (missing > 0) {
      socket.setSoTimeout(millisUntil(deadline));
      int read = socket.getInputStream().read(buffer);
      if (response.isEmpty()) {
        return isResponse(node, read >= 0);
      } else if (read < 0) {
        return false;
      }
      payload.append(new String(buffer, 0, read, StandardCharsets.ISO_8859_1));
      for (int at; missing > 0 && (at = payload.indexOf(response.get())) >= 0; missing--) {
        payload.delete(0, at + response.get().length());
      }
    }
    return true;
  }

  private boolean isResponse(String node, boolean hasData) {
    if (hasData) {
      sendsData.add(node);
    }
    return hasData || !mayBeRelayed.test(node) || !sendsData.contains(node);
  }

  private static int millisUntil(long deadline) throws SocketTimeoutException {
    long left = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
    if (left <= 0) {
      throw new SocketTimeoutException("no response within the timeout");
    }
    return (int) left;
  }
}
