package dev.ordeal.nemesis;

import dev.ordeal.agent.PointName;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Disks;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.nemesis.internal.injection.ClusterNames;
import dev.ordeal.nemesis.internal.literals.Quotes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A plan that discovers the I/O points of JVM nodes, and injects faults at each of them, one at a
 * time. {@link Plan#sweep()} creates it. The trial's time is its budget: the trial ends early when
 * no point is left, and is inconclusive if the time ends first.
 *
 * <h2>Names of points</h2>
 *
 * <p>A point is named by the innermost line of the application that leads to its call. The
 * application is the project of the main class, such as {@code shop} or {@code
 * org.apache.zookeeper}. Behind a launcher with its own class loader, such as Spring Boot's, it is
 * the project whose main method the launcher calls. Opening a file to create or truncate it counts
 * as {@code file create}. A {@code truncate}, a {@code setLength}, and a {@code transferTo} or
 * {@code transferFrom} into a file count as {@code file write}. Writes that a full buffer causes
 * share the site {@code BufferedOutputStream.java}.
 *
 * <p>An event loop has no frame of the application, so its points are named by a line of the
 * library, or by the line that started its thread. On an outgoing connection they also name the
 * service, as in {@code before socket read at AbstractEpollChannel.java:349 with payments}. There,
 * {@code peers} are the nodes of a single backend, and {@code others} are addresses that Ordeal did
 * not assign. All requests to a service share these points, so a sweep only samples them. It can
 * miss any kind of request, and especially a rare one.
 *
 * <p>A helper such as {@code save(file)} may be safe for one caller and not for another. So a call
 * is a new point if one of its eight innermost callers in the application is new: {@code after file
 * create at Io.java:82 via Compactor.java:67}. A site has at most six such points, and further
 * callers share them.
 *
 * <p>One line such as {@code db.commit()} may make a library change files or a database in many
 * steps. So a file call, an update or a commit is also a new point if one of its eight innermost
 * lines in libraries is new. A site has at most 32 such points, and a library's line makes a point
 * at only one site. Socket calls and queries are not distinguished in this way.
 *
 * <p>The I/O of logging, of class loading and of a connection pool's own maintenance has no points.
 * Nor has a {@code transferTo} into a socket, a write to a stream that was created from a {@code
 * FileDescriptor}, or a {@code RandomAccessFile.setLength} that is called through a method
 * reference or on a variable of a subclass.
 *
 * <h2>Order of faults</h2>
 *
 * <p>A sweep lists the points of a fault-free period, and adds those of recovery and error handling
 * as they appear. At the end it restarts nodes to reach the points of their start-up. It ends early
 * when no point that needs a fault has been reached for a tenth of the trial's time. A node that
 * exits is started again. The order gets the most out of a short budget:
 *
 * <ol>
 *   <li>Exceptions and delays come first, because they need no restart. A node that is starting
 *       gets none. An exception is injected four times after an update, a commit or an HTTP
 *       request, and at eight different reads of an event loop from one service. Delays precede the
 *       call.
 *   <li>Crashes after an effect, which is any call except a query, go breadth first: the first step
 *       on each file and the first point of each other site, then the next two, the next four, and
 *       so on. The many appends to a log thus do not delay the few writes to the data file. A write
 *       that replaces data gets up to five more crashes, because the damage depends on the old
 *       data.
 *   <li>Crashes that probably leave the same state as another follow: after a sync, before a call,
 *       and at temporary files.
 * </ol>
 *
 * <p>A crash would also end the work of all other threads. So the thread waits at its point for 1
 * s, while the clients pause and the other threads finish. A crash after a socket write is
 * immediate instead, because the node may have acknowledged work that another thread has yet to do.
 * These crashes come last.
 *
 * <h2>Blind spots</h2>
 *
 * <p>A sweep compares the calls that its agent saw with independent measures between faults, and
 * every 2 s while it waits for a point. A link is blind if its proxy carried requests but the agent
 * saw no call on it: never, or in two periods between comparisons. Each connection is compared too,
 * so seen calls do not hide unseen ones. Child processes must also occur in two periods. Other
 * nodes, I/O outside the chosen packages, and I/O to which no chosen action applies are not
 * applicable.
 *
 * <p>The agent records a file's inode, size and modification time after each call, and compares
 * them before the next. Standard output and the JVM's own logs and recordings do not count. A file
 * is reported although its writes have points if two JVMs both write it. On systems other than
 * Linux, so is an open file that is written after a rename, if a new file has taken its old name.
 *
 * <p>The comparison misses connections of native code to a server outside the stack, files that
 * stay empty, and syncs and deletions that the agent cannot see. It misses a file outside the data
 * folder that is closed at each comparison, and a change between the last comparison and a crash. A
 * native write at the same time as a Java write, or so soon after one that neither the size nor the
 * modification time changes, is attributed to the Java call.
 *
 * @param nodes all nodes that are JVMs, or named nodes, services or roles
 * @param packages the packages whose lines name the points; none stands for the project of the main
 *     class
 * @param methods further methods, whose entry and exit are points
 * @param actions what happens at the points
 */
public record Sweep(Targets nodes, List<String> packages, List<String> methods, Set<Action> actions)
    implements Plan {

  /** What a sweep does at a point. */
  public enum Action {
    /** Kills the node after each call that has an effect, and where no exception is injected. */
    CRASH,
    /**
     * Cuts the power at the same points as {@link #CRASH}. The default only if the nodes have
     * fault-injecting disks.
     */
    POWER_LOSS,
    /** Makes a socket or JDBC call throw, and ends its connection. */
    NETWORK_ERROR,
    /** Makes a file call throw before its effect. Not a default. */
    DISK_ERROR,
    /** Delays each call by 3 s, while the other threads run. Not a default. */
    DELAY;

    Fault fault() {
      return switch (this) {
        case CRASH -> Fault.kill(Targets.it());
        case POWER_LOSS -> Fault.powerLoss(Targets.it());
        case NETWORK_ERROR, DISK_ERROR -> Fault.failCall();
        case DELAY -> Fault.delayCall();
      };
    }
  }

  static final Set<Action> USUAL = Set.of(Action.CRASH, Action.POWER_LOSS, Action.NETWORK_ERROR);

  /**
   * Creates a sweep.
   *
   * @throws IllegalArgumentException if the nodes are chosen at random, a name is malformed, or
   *     there is no action
   */
  public Sweep {
    if (!nodes.equals(Targets.all()) && !(nodes instanceof Targets.Named)) {
      throw new IllegalArgumentException(
          "a sweep needs all nodes or named nodes, but was given " + nodes.word());
    } else if (actions.isEmpty()) {
      throw new IllegalArgumentException("a sweep needs at least one action");
    }
    packages.forEach(name -> require(name + ".Class", name, "a package such as com.example.shop"));
    methods.forEach(
        name -> require(name, name, "a method outside the JDK, such as shop.Orders.confirm"));
    packages = List.copyOf(packages);
    methods = List.copyOf(methods);
    actions = Collections.unmodifiableSet(EnumSet.copyOf(actions));
  }

  private static void require(String qualified, String given, String what) {
    if (!PointName.isMethod(qualified)) {
      throw new IllegalArgumentException(
          "a sweep expected " + what + ", but was given '" + given + "'");
    }
  }

  /** Returns a copy that sweeps only these nodes, services or roles. */
  public Sweep of(String... names) {
    return new Sweep(Targets.named(names), packages, methods, actions);
  }

  /**
   * Returns a copy that has only the points that these packages and their subpackages reach.
   *
   * <p>The points of outgoing non-blocking connections stay too.
   */
  public Sweep in(String... names) {
    return new Sweep(nodes, List.of(names), methods, actions);
  }

  /**
   * Returns a copy in which the entry and exit of these methods are points too.
   *
   * <p>Only a normal return counts as an exit, and these points get no exceptions. If a named
   * method never runs, the sweep is inconclusive, with {@code sweep-incomplete}.
   */
  public Sweep methods(String... names) {
    return new Sweep(nodes, packages, List.of(names), actions);
  }

  /** Returns a copy with only these actions. */
  public Sweep with(Action first, Action... others) {
    return new Sweep(nodes, packages, methods, EnumSet.of(first, others));
  }

  /** Returns a copy without power losses if that is a default and no node has the disks for it. */
  @Override
  public Plan fittedTo(Cluster cluster, Consumer<String> leftOut) {
    if (nodes instanceof Targets.Named named) {
      var swept = ClusterNames.nodes(named.names(), cluster);
      var others =
          cluster.nodes().stream().map(Node::name).filter(name -> !swept.contains(name)).toList();
      if (!others.isEmpty()) {
        leftOut.accept("The sweep does not target " + String.join(", ", others) + ".");
      }
    }
    return actions.equals(USUAL) && cluster.capability(Disks.class).isEmpty()
        ? with(Action.CRASH, Action.NETWORK_ERROR)
        : this;
  }

  @Override
  public List<Fault> faults() {
    return actions.stream().map(Action::fault).distinct().toList();
  }

  @Override
  public boolean endsTrial() {
    return true;
  }

  @Override
  public String text() {
    var words = new ArrayList<>(List.of("sweep", Quotes.value(nodes.word())));
    list("in", packages, words);
    list("methods", methods, words);
    list(
        "with",
        actions.equals(USUAL) ? List.of() : actions.stream().map(Quotes::keyword).toList(),
        words);
    return String.join(" ", words);
  }

  private static void list(String key, List<String> values, List<String> words) {
    if (!values.isEmpty()) {
      words.addAll(List.of(key, Quotes.value(String.join(",", values))));
    }
  }
}
