package dev.ordeal.nemesis;

import dev.ordeal.agent.PointName;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Disks;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.nemesis.internal.text.Quotes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A plan that discovers the I/O points of JVM nodes, and injects faults at each of them, one at a
 * time. {@link Plan#sweep()} creates it. The trial's time is its budget: the trial ends early when
 * no point is left, and is inconclusive if the time ends first.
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
     * Cuts the power after each file call. The default only if the nodes have fault-injecting
     * disks.
     */
    POWER_LOSS,
    /** Makes a socket or JDBC call throw, and ends its connection. */
    NETWORK_ERROR,
    /** Makes a file call throw before its effect. Not a default. */
    DISK_ERROR,
    /** Delays each call by 3 s, while the other threads run. Not a default. */
    DELAY;

    String word() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static Action of(String word) {
      return Stream.of(values())
          .filter(action -> action.word().equals(word))
          .findFirst()
          .orElseThrow(
              () ->
                  new IllegalArgumentException(
                      "the action of a sweep must be one of %s, but was '%s'"
                          .formatted(Stream.of(values()).map(Action::word).toList(), word)));
    }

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

  /** Returns a copy that has only the points that these packages and their subpackages reach. */
  public Sweep in(String... names) {
    return new Sweep(nodes, List.of(names), methods, actions);
  }

  /** Returns a copy in which the entry and exit of these methods are points too. */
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
        actions.equals(USUAL) ? List.of() : actions.stream().map(Action::word).toList(),
        words);
    return String.join(" ", words);
  }

  private static void list(String key, List<String> values, List<String> words) {
    if (!values.isEmpty()) {
      words.addAll(List.of(key, Quotes.value(String.join(",", values))));
    }
  }
}
