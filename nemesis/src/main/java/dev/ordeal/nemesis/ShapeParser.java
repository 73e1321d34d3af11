package dev.ordeal.nemesis;

import dev.ordeal.checkers.internal.events.FaultTargets.Link;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.nemesis.internal.injection.ClusterNames;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Parses the text of a {@link Shape}. The name of a node may contain {@code &}, so that sign joins
 * shapes only if it stands between shapes, and is not part of an existing name.
 */
final class ShapeParser {
  private ShapeParser() {}

  /** Parses a shape for a cluster. */
  static Shape parse(String word, Cluster cluster) {
    return parse(word, ClusterNames.all(cluster));
  }

  /** Parses a shape, given the names of the nodes that are known to exist. */
  static Shape parse(String word, List<String> nodes) {
    if (word.contains(AnyShape.OR)) {
      return new AnyShape(
          Stream.of(word.split(AnyShape.OR, -1)).map(part -> parse(part, nodes)).toList());
    }
    Optional<Shape> whole = single(word);
    return whole
        .filter(shape -> !shape.named().isEmpty() && nodes.containsAll(shape.named()))
        .or(() -> union(word))
        .or(() -> whole)
        .orElseThrow(() -> unknown(word));
  }

  private static Optional<Shape> union(String word) {
    String[] parts = word.split(UnionShape.AND, -1);
    var shapes = Stream.of(parts).flatMap(part -> single(part).stream()).toList();
    return parts.length > 1 && shapes.size() == parts.length
        ? Optional.of(new UnionShape(shapes))
        : Optional.empty();
  }

  private static Optional<Shape> single(String word) {
    if (word.equals(Side.LEADER)) {
      return Optional.of(Shape.ISOLATE_LEADER);
    } else if (word.endsWith(ApartShape.REST)) {
      return Optional.of(Shape.apart(word.substring(0, word.length() - ApartShape.REST.length())));
    }
    int bar = word.indexOf('|');
    if (bar > 0) {
      return Optional.of(Shape.pair(word.substring(0, bar), word.substring(bar + 1)));
    }
    Optional<Link> link = Link.parse(word);
    if (link.isPresent()) {
      return Optional.of(Shape.link(link.get().from(), link.get().to()));
    }
    return constants().stream()
        .filter(shape -> shape.word().equals(word.toLowerCase(Locale.ROOT)))
        .findFirst();
  }

  private static IllegalArgumentException unknown(String word) {
    return new IllegalArgumentException(
        "unknown shape '"
            + word
            + "'; the valid shapes are "
            + constants().stream().map(Shape::word).toList()
            + ", leader, n1|n2, n1->n2, n1|rest, and lists such as n1|n2,n2|n3");
  }

  /** Returns the constants of {@link Shape}. */
  static List<Shape> constants() {
    return List.of(
        Shape.ISOLATE_ONE,
        Shape.ISOLATE_MACHINE,
        Shape.EVERYBODY,
        Shape.MINORITY_THIRD,
        Shape.RING_CUTS,
        Shape.ONE_PAIR,
        Shape.CLIENTS,
        Shape.HALVES,
        Shape.RANDOM_HALVES,
        Shape.MAJORITIES_RING,
        Shape.BRIDGE,
        Shape.ONE_WAY);
  }
}
