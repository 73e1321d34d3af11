package dev.ordeal.checkers.routes;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.Findings;
import dev.ordeal.checkers.vocabulary.Reading;
import dev.ordeal.checkers.vocabulary.Shape.Holds;
import dev.ordeal.checkers.vocabulary.Shapes;
import dev.ordeal.checkers.vocabulary.Vocabulary;
import dev.ordeal.checkers.vocabulary.Word;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checkers for networks that forward messages. The operation {@code reach {to}} requests a node to
 * reach another node, and returns {@code {from, to, way}}: the source, the destination and the
 * path. The nemesis operations in the history show when each link was intact.
 */
public final class RouteCheckers {
  private static final String LINK = "[^|,]+\\|[^|,]+";
  private static final Pattern NAME =
      Pattern.compile("routes-within-(\\d{1,9})ms-over-(" + LINK + "(," + LINK + ")*)");

  private static final Word REACH =
      new Word(
          "reach",
          Shapes.of("{to}: the destination node", Holds.NOTHING, RouteCheckers::isAim),
          Shapes.of(
              "{from, to, way}: the source, the destination, and a list of the nodes on the path,"
                  + " in order",
              Holds.NOTHING,
              RouteCheckers::isResult));

  private RouteCheckers() {}

  /**
   * Returns a checker such as {@code routes-within-2000ms-over-n1|n2,n2|n3,n3|n1}. It checks that
   * every node connected by some path is reachable within the given time after the last topology
   * change, and that no path visits a node twice.
   *
   * @param links the pairs of neighbouring nodes, such as {@code n1|n2,n2|n3,n3|n1}
   * @throws IllegalArgumentException if {@code within} is less than 1 ms, or a link is malformed
   */
  public static Checker within(Duration within, String links) {
    if (within.toMillis() < 1) {
      throw new IllegalArgumentException("within must be at least 1 ms, but was " + within);
    }
    var reachability = new Reachability(Mesh.of(links), within.toNanos());
    return Checker.reading(
        Vocabulary.of("routes-within-" + within.toMillis() + "ms-over-" + links, REACH),
        reading -> judge(reading, reachability));
  }

  private static Verdict judge(Reading reading, Reachability reachability) {
    List<Attempt> attempts =
        reading
            .plain()
            .operations()
            .filter(operation -> operation.f().equals(REACH.f()))
            .map(Attempt::of)
            .flatMap(Optional::stream)
            .toList();
    if (attempts.stream().noneMatch(Attempt::isReached)) {
      return Verdict.unknown(Gap.Cause.NOTHING_TO_CHECK, "no node ever reached another node");
    }
    Optional<String> unknownNode =
        attempts.stream()
            .flatMap(attempt -> Stream.of(attempt.from(), attempt.to()))
            .filter(node -> !reachability.mesh().neighbours().containsKey(node))
            .findFirst();
    if (unknownNode.isPresent()) {
      return Verdict.unknown(
          Gap.Cause.UNREADABLE_HISTORY,
          "node %s is in none of the links, which connect %s: use the cluster's node names"
              .formatted(unknownNode.get(), reachability.mesh().neighbours().keySet()));
    }
    var parts = new LinkedHashMap<String, Verdict>();
    parts.put("reachability", reachability.judge(reading.plain(), attempts));
    parts.put("loops", loops(attempts));
    return Verdict.compose(parts);
  }

  private static Verdict loops(List<Attempt> attempts) {
    var findings = new Findings();
    attempts.stream()
        .filter(attempt -> attempt.repeated().isPresent())
        .forEach(attempt -> findings.add(attempt.way(), "routing-loop", () -> loop(attempt)));
    return findings.verdict();
  }

  private static Anomaly loop(Attempt attempt) {
    String because =
        "the path from %s to %s visits %s twice: %s"
            .formatted(
                attempt.from(),
                attempt.to(),
                attempt.repeated().orElseThrow(),
                String.join("-", attempt.way()));
    return Anomaly.of("routing-loop", because, attempt.invocation(), attempt.completion());
  }

  private static boolean isAim(@Nullable Object value) {
    return value instanceof Map<?, ?> map && map.get("to") instanceof String;
  }

  private static boolean isResult(@Nullable Object value) {
    return value instanceof Map<?, ?> map
        && map.get("from") instanceof String
        && map.get("to") instanceof String
        && (map.get("way") == null
            || map.get("way") instanceof List<?> way
                && way.stream().allMatch(String.class::isInstance));
  }

  /** Returns the routing checker with the given name, or empty if there is none. */
  public static Optional<Checker> named(String name) {
    var matcher = NAME.matcher(name);
    return matcher.matches() && Long.parseLong(matcher.group(1)) > 0
        ? Optional.of(within(Duration.ofMillis(Long.parseLong(matcher.group(1))), matcher.group(2)))
        : Optional.empty();
  }
}
