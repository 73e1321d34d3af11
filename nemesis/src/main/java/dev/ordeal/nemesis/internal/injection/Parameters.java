package dev.ordeal.nemesis.internal.injection;

import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.checkers.internal.events.Impact;
import dev.ordeal.checkers.internal.events.RunEvent.FaultRequest;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.ForwardingCluster;
import dev.ordeal.harness.cluster.Grudge;
import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.history.Op;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The parameters of one fault injection, read from the value of its nemesis operation. They include
 * the seed for the injection's random choices.
 *
 * @param request the injection
 * @param selector resolves targets and shapes
 * @param isEligible whether the fault may target a node
 */
public record Parameters(
    FaultRequest request, Selector selector, BiPredicate<Node, Cluster> isEligible) {
  private static final int DRAWS = 20;

  /** The key of the nodes that a fault affects. */
  public static final String TARGETS = "targets";

  /** The key of the links that a fault affects. */
  public static final String SHAPE = "shape";

  /** The key of the nodes, separated by commas, that a fault must not target. */
  public static final String EXEMPT = "exempt";

  static Parameters of(Op op, Selector selector, BiPredicate<Node, Cluster> isEligible) {
    if (op.value() instanceof Map) {
      return new Parameters(EventCodec.request(op), selector, isEligible);
    }
    throw new IllegalArgumentException(
        "nemesis op "
            + op.f()
            + " must have a map of parameters as its value, but had "
            + op.value());
  }

  /** Returns the value of a required key. */
  public String text(String key) {
    var values = request.parameters();
    String text = values.get(key);
    if (text != null) {
      return text;
    }
    throw new IllegalArgumentException("a nemesis op lacks the parameter " + key + ": " + values);
  }

  /** Returns whether the key has a value. */
  public boolean has(String key) {
    return request.parameters().containsKey(key);
  }

  /** Returns all parameters except the given one, in their order. */
  public Map<String, String> without(String key) {
    var others = new LinkedHashMap<>(request.parameters());
    others.remove(key);
    return others;
  }

  /** Returns the impact of a link fault whose shape selected this grudge. */
  public Impact impactOn(Grudge grudge) {
    var senders = new TreeMap<String, List<String>>();
    grudge.plain().forEach((to, from) -> senders.put(to, List.copyOf(from)));
    return Impact.onLinks(Map.of(text(SHAPE), senders), without(SHAPE));
  }

  /** Returns a generator seeded by the operation. Every call yields the same sequence. */
  public RandomGenerator random() {
    return new SplittableRandom(request.seed().orElse(0L));
  }

  /** Returns the target nodes, without exempt ones. */
  public List<Node> nodes(Cluster cluster) {
    Cluster targeted = targeted(cluster, node -> isEligible.test(node, cluster));
    var eligible = targeted.nodes().stream().map(Node::name).toList();
    // Skipping nodes must not turn a fault of a minority into no fault at all.
    boolean isTooFew = eligible.size() <= 2 && eligible.size() < cluster.nodes().size();
    String targets = isTooFew && text(TARGETS).equals("minority") ? "one" : text(TARGETS);
    return selector.nodes(targets, targeted, random()).stream()
        .filter(node -> eligible.contains(node.name()))
        .toList();
  }

  /** Returns every node that the targets can select, eligible or not. */
  List<Node> candidates(Cluster cluster) {
    return selector.candidates(text(TARGETS), targeted(cluster, any -> true));
  }

  /** Returns every node that the targets can select, except those of exempt services. */
  public List<Node> possibleNodes(Cluster cluster) {
    return candidates(cluster).stream().filter(node -> isEligible.test(node, cluster)).toList();
  }

  boolean namesItsNodes() {
    return selector.isNamed(text(TARGETS));
  }

  /** Returns the links of several random choices, of which an injection takes one in use. */
  public Set<Link> someLinks(Cluster cluster) {
    return someChoices(cluster).stream().flatMap(Set::stream).collect(Collectors.toSet());
  }

  /** Returns some of the sets of links that the shape can select. */
  public List<Set<Link>> someChoices(Cluster cluster) {
    return Stream.generate(links(cluster)).limit(DRAWS).map(Grudge::links).distinct().toList();
  }

  /** Returns whether the shape refers to the node that currently leads. */
  boolean needsLeader(Cluster cluster) {
    return has(SHAPE) && selector.needsLeader(text(SHAPE), cluster);
  }

  /** Returns a copy in whose shape the given node is the leader. */
  Parameters ledBy(Node leader) {
    return new Parameters(request, selector.ledBy(leader), isEligible);
  }

  boolean isExempt(String node) {
    return has(EXEMPT) && List.of(text(EXEMPT).split(",")).contains(node);
  }

  private Cluster targeted(Cluster cluster, Predicate<Node> isKept) {
    return new ForwardingCluster(cluster) {
      @Override
      public List<Node> nodes() {
        return cluster.nodes().stream()
            .filter(node -> !isExempt(node.name()))
            .filter(isKept)
            .toList();
      }
    };
  }

  /**
   * Returns a supplier of successive random evaluations of the shape. Every call yields the same
   * sequence.
   */
  public Supplier<Grudge> links(Cluster cluster) {
    var shape = text(SHAPE);
    var random = random();
    Supplier<Grudge> drawn =
        () -> spared(selector.links(shape, targeted(cluster, any -> true), random));
    if (selector.isRandom(shape)) {
      return drawn;
    }
    Grudge fixed = drawn.get();
    return () -> fixed;
  }

  /** A shape that names a service may include its exempt nodes. */
  private Grudge spared(Grudge grudge) {
    var blocked = new TreeMap<>(grudge.deaf());
    blocked.keySet().removeIf(this::isExempt);
    blocked.replaceAll(
        (to, from) -> from.stream().filter(node -> !isExempt(node)).collect(Collectors.toSet()));
    return new Grudge(blocked);
  }
}
