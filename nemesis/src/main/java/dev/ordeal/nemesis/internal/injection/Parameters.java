package dev.ordeal.nemesis.internal.injection;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.ForwardingCluster;
import dev.ordeal.harness.cluster.Grudge;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.history.Op;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The parameters of one fault injection, read from the value of its nemesis operation. They include
 * the seed for the injection's random choices.
 *
 * @param values the value of the operation
 * @param selector resolves targets and shapes
 */
public record Parameters(Map<?, ?> values, Selector selector) {
  /** The key of the nodes that a fault affects. */
  public static final String TARGETS = "targets";

  /** The key of the links that a fault affects. */
  public static final String SHAPE = "shape";

  /** The key of the nodes, separated by commas, that a fault must not target. */
  public static final String EXEMPT = "exempt";

  static Parameters of(Op op, Selector selector) {
    if (op.value() instanceof Map<?, ?> values) {
      return new Parameters(values, selector);
    }
    throw new IllegalArgumentException(
        "nemesis op "
            + op.f()
            + " must have a map of parameters as its value, but had "
            + op.value());
  }

  /** Returns the value of a required key. */
  public String text(String key) {
    if (values.get(key) instanceof String text) {
      return text;
    }
    throw new IllegalArgumentException("a nemesis op lacks the parameter " + key + ": " + values);
  }

  /** Returns whether the key has a value. */
  public boolean has(String key) {
    return values.containsKey(key);
  }

  /** Returns the id by which the injection is healed, or null if it has none. */
  @Nullable Object id() {
    return values.get("id");
  }

  /** Returns all text values except the id and the given key, in their order. */
  public Map<String, String> without(String key) {
    var others = new LinkedHashMap<String, String>();
    values.forEach(
        (name, value) -> {
          if (name instanceof String word && value instanceof String text && !word.equals(key)) {
            others.put(word, text);
          }
        });
    others.remove("id");
    return others;
  }

  /** Returns a generator seeded by the operation. Every call yields the same sequence. */
  public RandomGenerator random() {
    return new SplittableRandom(values.get("draw") instanceof Long draw ? draw : 0);
  }

  /** Returns the target nodes, without exempt ones. */
  public List<Node> nodes(Cluster cluster) {
    return selector.nodes(text(TARGETS), targeted(cluster), random()).stream()
        .filter(node -> !isExempt(node))
        .toList();
  }

  private boolean isExempt(Node node) {
    return has(EXEMPT) && List.of(text(EXEMPT).split(",")).contains(node.name());
  }

  private Cluster targeted(Cluster cluster) {
    return new ForwardingCluster(cluster) {
      @Override
      public List<Node> nodes() {
        return cluster.nodes().stream().filter(node -> !isExempt(node)).toList();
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
    return () -> selector.links(shape, targeted(cluster), random);
  }
}
