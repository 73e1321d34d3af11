package dev.ordeal.harness.internal.agent;

import dev.ordeal.agent.Link;
import dev.ordeal.agent.Protocol;
import dev.ordeal.agent.Protocol.Ending;
import dev.ordeal.agent.Protocol.Failure;
import dev.ordeal.checkers.internal.events.IoMeasure;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.internal.capabilities.JvmPoints;
import dev.ordeal.harness.internal.time.RunClock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The points of the nodes that have an agent. */
final class AgentPoints implements JvmPoints {

  /** How long a node waits for its fault. */
  private static final long HOLD_SECONDS = 5;

  private final Agents agents;
  private final AtomicLong ids = new AtomicLong();
  private final Map<String, Arming> armed = new ConcurrentHashMap<>();
  private final Map<String, Consumer<List<String>>> discovering = new ConcurrentHashMap<>();
  private final Map<String, BiConsumer<Link, List<String>>> changing = new ConcurrentHashMap<>();
  private final Map<String, Set<String>> broken = new ConcurrentHashMap<>();
  private final Set<String> tested = ConcurrentHashMap.newKeySet();
  private final Set<String> starting = ConcurrentHashMap.newKeySet();

  AgentPoints(Agents agents) {
    this.agents = agents;
  }

  void starting(String node, boolean isStarting) {
    if (isStarting) {
      starting.add(node);
    } else {
      starting.remove(node);
    }
  }

  @Override
  public Optional<String> obstacle(Node node) {
    return agents.obstacle(node);
  }

  @Override
  public void discover(
      List<Node> nodes, List<String> packages, List<String> methods, Consumer<Point> listener) {
    Object[] discover = Stream.concat(Stream.of(Protocol.DISCOVER), packages.stream()).toArray();
    each(
        nodes,
        (node, agent) -> {
          discovering.put(node.name(), fields -> listener.accept(point(node, fields)));
          agent.replace(Protocol.DISCOVER, discover);
          methods.forEach(method -> agent.add(Protocol.DISCOVER, Protocol.METHOD, method));
        });
  }

  private Point point(Node node, List<String> fields) {
    int library = 5 + Integer.parseInt(fields.get(4));
    int stack = library + 1 + Integer.parseInt(fields.get(library));
    return new Point(
        fields.get(0),
        node,
        Failure.valueOf(fields.get(1)),
        starting.contains(node.name()),
        fields.get(2),
        Boolean.parseBoolean(fields.get(3)),
        fields.subList(5, library),
        fields.subList(library + 1, stack),
        fields.subList(stack, fields.size()));
  }

  private void each(List<Node> nodes, BiConsumer<Node, NodeAgent> action) {
    nodes.forEach(node -> agents.of(node.name()).ifPresent(agent -> action.accept(node, agent)));
  }

  @Override
  public Armed arm(List<Node> nodes, Consumer<Hit> listener) {
    var arming = new Arming(Long.toString(ids.incrementAndGet()), nodes, listener);
    armed.put(arming.id, arming);
    return arming;
  }

  @Override
  public Runnable watchChanges(List<Node> nodes, Consumer<Change> listener) {
    each(
        nodes,
        (node, agent) -> {
          changing.put(node.name(), (link, fields) -> listener.accept(change(node, link, fields)));
          agent.replace(Protocol.WATCH_CHANGES, Protocol.WATCH_CHANGES);
        });
    return () ->
        each(
            nodes,
            (node, agent) -> {
              changing.remove(node.name());
              agent.forget(Protocol.WATCH_CHANGES);
              agent.send(Protocol.IGNORE_CHANGES);
            });
  }

  private static Change change(Node node, Link link, List<String> fields) {
    var held = new Held(node, link, fields.get(0), fields.get(1), Failure.NONE);
    held.expireLater();
    return new Change(held, fields.get(2), fields.subList(3, fields.size()));
  }

  private void changed(String node, Link link, List<String> fields) {
    var listener = changing.get(node);
    if (listener != null && starting.contains(node)) {
      listener.accept(link, fields);
    } else {
      link.send(Protocol.END, fields.get(0), Ending.CONTINUE);
    }
  }

  @Override
  public Optional<List<String>> brokenHooks(Node node) {
    return Optional.of(node.name()).filter(tested::contains).map(name -> List.copyOf(broken(name)));
  }

  @Override
  public boolean hasRejectedAgent(Node node) {
    return obstacle(node).isPresent() && agents.complaint(node.name()).isPresent();
  }

  @Override
  public List<IoMeasure> audit(List<Node> nodes, List<String> packages) {
    return agents.audit().run(nodes.stream().map(Node::name).toList(), packages);
  }

  private Set<String> broken(String node) {
    return broken.computeIfAbsent(node, any -> new ConcurrentSkipListSet<>());
  }

  void receive(String node, Link link, String[] message) {
    var fields = List.of(message).subList(1, message.length);
    switch (message[0]) {
      case Protocol.POINT -> discovering.getOrDefault(node, any -> {}).accept(fields);
      case Protocol.BROKEN -> broken(node).addAll(fields);
      case Protocol.TESTED -> {
        broken(node).addAll(fields);
        tested.add(node);
      }
      case Protocol.HIT -> hit(node, link, fields);
      case Protocol.CHANGE -> changed(node, link, fields);
      default -> throw new IllegalStateException("the agent of " + node + " sent " + message[0]);
    }
  }

  private void hit(String name, Link link, List<String> fields) {
    Arming arming = armed.remove(fields.get(0));
    if (arming == null) {
      // Another node was first.
      link.send(Protocol.END, fields.get(1), Ending.CONTINUE);
      return;
    }
    arming.close();
    Node node =
        arming.nodes.stream().filter(one -> one.name().equals(name)).findFirst().orElseThrow();
    var held = new Held(node, link, fields.get(1), fields.get(2), Failure.valueOf(fields.get(3)));
    held.expireLater();
    arming.listener.accept(held);
  }

  private final class Arming implements Armed {
    private final String id;
    private final List<Node> nodes;
    private final Consumer<Hit> listener;
    private boolean isClosed;

    Arming(String id, List<Node> nodes, Consumer<Hit> listener) {
      this.id = id;
      this.nodes = nodes;
      this.listener = listener;
    }

    @Override
    public void add(String point) {
      arm(point, false, List.of());
    }

    @Override
    public void addExact(String point, List<String> otherCallers) {
      arm(point, true, otherCallers);
    }

    private synchronized void arm(String point, boolean isExact, List<String> otherCallers) {
      if (!isClosed) {
        Object[] command =
            Stream.concat(Stream.of(Protocol.ARM, id, point, "" + isExact), otherCallers.stream())
                .toArray();
        each(nodes, (node, agent) -> agent.add(this, command));
      }
    }

    @Override
    public synchronized void close() {
      armed.remove(id);
      if (!isClosed) {
        isClosed = true;
        each(
            nodes,
            (node, agent) -> {
              agent.forget(this);
              agent.send(Protocol.DISARM, id);
            });
      }
    }
  }

  private static final class Held implements Hit {
    private final Node node;
    private final Link link;
    private final String number;
    private final String point;
    private final Failure failure;
    private boolean isKept;
    private boolean isOver;

    Held(Node node, Link link, String number, String point, Failure failure) {
      this.node = node;
      this.link = link;
      this.number = number;
      this.point = point;
      this.failure = failure;
    }

    @Override
    public Node node() {
      return node;
    }

    @Override
    public String point() {
      return point;
    }

    @Override
    public Failure failure() {
      return failure;
    }

    @Override
    public synchronized boolean isHeld() {
      return !isOver;
    }

    @Override
    public synchronized boolean end(Ending ending) {
      if (isOver) {
        return false;
      }
      isKept = ending == Ending.KEEP_WAITING;
      isOver = !isKept;
      link.send(Protocol.END, number, ending);
      return true;
    }

    void expireLater() {
      RunClock.after(TimeUnit.SECONDS.toNanos(HOLD_SECONDS), this::expire);
    }

    private synchronized void expire() {
      if (!isKept) {
        end(Ending.CONTINUE);
      }
    }
  }
}
