package dev.ordeal.nemesis;

import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Grudge;
import dev.ordeal.harness.cluster.Node;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Selects the links that a network fault affects. A link is a one-way network path between two
 * nodes, or between a node and the clients. A shape is immutable, prints as {@linkplain #word text}
 * such as {@code halves}, and can be {@linkplain #of parsed} from that text.
 */
@SuppressWarnings("ClassInitializationDeadlock") // Other classes initialize Shape before a subtype.
public sealed interface Shape permits DrawnShape, PairShape, LinkShape, ApartShape, CompoundShape {
  /** Separates one node from all others. The node is chosen at random for each injection. */
  Shape ISOLATE_ONE = new DrawnShape(ShapePattern.ISOLATE_ONE);

  /**
   * Separates the node that leads at the injection from all others. The backend must be configured
   * to find the leader. Wherever a shape names a node, {@code "leader"} has this meaning, as in
   * {@code link("leader", "rest")}, unless a node, service or role has that name.
   */
  Shape ISOLATE_LEADER = new ApartShape(Side.LEADER);

  /**
   * Separates the nodes of one machine from the rest. The machine is chosen at random for each
   * injection; see {@link Backend#machine}.
   */
  Shape ISOLATE_MACHINE = new DrawnShape(ShapePattern.ISOLATE_MACHINE);

  /**
   * Separates the first half of the nodes from the second half. If the number of nodes is odd, the
   * second half is larger.
   */
  Shape HALVES = new DrawnShape(ShapePattern.HALVES);

  /** Splits the nodes into two halves, chosen at random for each injection. */
  Shape RANDOM_HALVES = new DrawnShape(ShapePattern.RANDOM_HALVES);

  /**
   * Separates a third of the nodes (rounded down, but at least one) from the rest. They are chosen
   * at random for each injection.
   */
  Shape MINORITY_THIRD = new DrawnShape(ShapePattern.MINORITY_THIRD);

  /**
   * Partitions the network so that every node receives messages from a majority of the nodes, but
   * no two nodes receive from the same majority. For each injection, the nodes are placed on a ring
   * in random order, and each receives only from the nodes nearest to it.
   */
  Shape MAJORITIES_RING = new DrawnShape(ShapePattern.MAJORITIES_RING);

  /**
   * Selects the links between neighbours on a ring of the nodes. The order of the ring is random
   * for each injection.
   */
  Shape RING_CUTS = new DrawnShape(ShapePattern.RING_CUTS);

  /**
   * Splits the nodes into two halves, except for one bridge node that still communicates with both.
   */
  Shape BRIDGE = new DrawnShape(ShapePattern.BRIDGE);

  /**
   * Selects only the outgoing links of one node, which still receives from all others. The node is
   * chosen at random for each injection.
   */
  Shape ONE_WAY = new DrawnShape(ShapePattern.ONE_WAY);

  /**
   * Selects only the links between two nodes. For each injection, the pair is chosen at random
   * among the pairs that communicate.
   */
  Shape ONE_PAIR = new DrawnShape(ShapePattern.ONE_PAIR);

  /**
   * Separates the largest minority of the nodes (at least one) from all clients. The nodes are
   * chosen at random for each injection, and links between nodes are not affected.
   */
  Shape CLIENTS = new DrawnShape(ShapePattern.CLIENTS);

  /** Selects all links between nodes. Links to and from clients are not affected. */
  Shape EVERYBODY = new DrawnShape(ShapePattern.EVERYBODY);

  /** Returns a shape that selects only the links between the two named nodes. */
  static Shape pair(String one, String other) {
    return new PairShape(one, other);
  }

  /**
   * Returns the one-way links from a node or service to another, written {@code app->db}. For a
   * fault of connections, such as {@link Fault#silence}, {@code from} is the side that connects.
   *
   * @param from a node, a service, or {@code clients}
   */
  static Shape link(String from, String to) {
    return new LinkShape(from, to);
  }

  /** Returns a shape that separates the named node from all other nodes. */
  static Shape apart(String node) {
    return new ApartShape(node);
  }

  /**
   * Returns a shape that picks one of the given shapes at random for each injection. Use it to
   * limit faults to the relevant links of a large topology: {@code oneOf(pair("n1", "n2"),
   * pair("n2", "n3"))}.
   */
  static Shape oneOf(Shape first, Shape... others) {
    return others.length == 0
        ? first
        : new AnyShape(Stream.concat(Stream.of(first), Stream.of(others)).toList());
  }

  /**
   * Returns the names by which this shape refers to nodes. Names joined by {@code +} are one
   * element, because only a cluster shows whether that is the name of a single node.
   */
  default List<String> named() {
    return List.of();
  }

  /** Returns whether this shape makes a random choice of links for each injection. */
  default boolean isRandom() {
    return false;
  }

  /**
   * Returns the links that this shape selects among the given nodes.
   *
   * @param nodes the names of the nodes, in the cluster's order
   */
  Grudge grudge(List<String> nodes, RandomGenerator random);

  /** Returns the links that this shape selects in the given cluster. */
  default Grudge grudge(Cluster cluster, RandomGenerator random) {
    return grudge(cluster.nodes().stream().map(Node::name).toList(), random);
  }

  /**
   * Checks, before the trial starts, that this shape can be applied to the cluster.
   *
   * @throws dev.ordeal.harness.cluster.SetupFailure if it cannot; the message names what is missing
   */
  default void requireSupport(Cluster cluster) {}

  /**
   * Returns this shape as plan text, such as {@code random-halves}, {@code n1|n2} or {@code
   * n1|n2,n2|n3}. {@link #of} parses it.
   */
  String word();

  /**
   * Parses a shape from the text that {@link #word} returns.
   *
   * <p>If the cluster has a node whose name contains {@code +} or {@code &}, such as {@code a+b},
   * that text means this node, and not a combination.
   *
   * @throws IllegalArgumentException if the shape is unknown; the message lists the valid shapes
   */
  static Shape of(String word) {
    return ShapeParser.parse(word, List.of());
  }
}
