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
 * What a nemesis op says of the fault that it injects: its values by their keys, and the draw that
 * decides what chance decides.
 *
 * @param values as the op has them
 * @param selector finds the nodes and links that they mean
 */
public record Parameters(Map<?, ?> values, Selector selector) {
  /** The key of the nodes that a fault hits. */
  public static final String TARGETS = "targets";

  /** The key of the links that a fault hits. */
  public static final String SHAPE = "shape";

  /** The key of the nodes, separated by commas, that a fault must not target. */
  public static final String EXEMPT = "exempt";

  static Parameters of(Op op, Selector selector) {
    if (op.value() instanceof Map<?, ?> values) {
      return new Parameters(values, selector);
    }
    throw new IllegalArgumentException("nemesis op " + op.f() + " says not what it aims at");
  }

  /** The value of a key that it must have. */
  public String text(String key) {
    if (values.get(key) instanceof String text) {
      return text;
    }
    throw new IllegalArgumentException("a nemesis op lacks its " + key + ": " + values);
  }

  /** Whether it has a value for this key. */
  public boolean has(String key) {
    return values.containsKey(key);
  }

  /** The name of this injection, by which it is healed; null if it has none. */
  @Nullable Object id() {
    return values.get("id");
  }

  /** All values but that of this key, in their order. */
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

  /** The same numbers each time. */
  public RandomGenerator random() {
    return new SplittableRandom(values.get("draw") instanceof Long draw ? draw : 0);
  }

  /** The nodes that it hits. */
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

  /** The links that it hits: one draw of them after the other, the same draws each time. */
  public Supplier<Grudge> links(Cluster cluster) {
    var shape = text(SHAPE);
    var random = random();
    return () -> selector.links(shape, targeted(cluster), random);
  }
}
