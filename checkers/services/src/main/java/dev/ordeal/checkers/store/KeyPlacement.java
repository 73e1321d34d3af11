package dev.ordeal.checkers.store;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks two properties of consistent hashing (Karger et al., "Consistent hashing and random
 * trees", STOC 1997), using the responses to the {@code placement} operation, in which a node
 * reports its view of the hash ring.
 *
 * <p><b>Minimal movement.</b> When the membership changes between two views of one node, some keys
 * must move to a new primary node. The necessary fraction is {@code left / members before + joined
 * / members after}, where {@code left} and {@code joined} count nodes. At most 1.25 times that
 * fraction may move. The fraction is measured on a sample of keys, so sampling error is tolerated
 * too: if m keys of the sample must move, up to m + 5 sqrt(m) may. A violation is {@code
 * keys-moved}.
 *
 * <p><b>Balance.</b> With n nodes of V virtual nodes each, a node's share is the sum of V of the nV
 * distances between adjacent random points. It has the distribution Beta(V, (n-1)V), with mean 1/n
 * and relative standard deviation sqrt((n-1)/(nV+1)). A share more than 5 standard deviations above
 * the mean has a probability below 1 in 10,000, and is an {@code imbalance}. For 5 nodes with 64
 * virtual nodes each, the limit is 1.56 times the mean. With 1 virtual node each, any share is
 * tolerated.
 */
final class KeyPlacement implements Checker {

  /** Two consecutively observed views of one node. */
  private record Change(ReportedRing before, ReportedRing after) {

    Set<String> joined() {
      return without(after.members(), before.members());
    }

    Set<String> left() {
      return without(before.members(), after.members());
    }

    private static Set<String> without(Set<String> some, Set<String> others) {
      var rest = new TreeSet<>(some);
      rest.removeAll(others);
      return rest;
    }

    /** Returns the fraction of the keys that must move. */
    double ideal() {
      return (double) left().size() / before.members().size()
          + (double) joined().size() / after.members().size();
    }

    int sample() {
      return Math.min(before.owners().size(), after.owners().size());
    }

    long moved() {
      return IntStream.range(0, sample()).filter(this::hasMoved).count();
    }

    /** Returns the number of keys that moved between nodes that are members of both views. */
    long unnecessaryMoves() {
      return IntStream.range(0, sample())
          .filter(this::hasMoved)
          .filter(key -> !left().contains(String.valueOf(before.owners().get(key))))
          .filter(key -> !joined().contains(String.valueOf(after.owners().get(key))))
          .count();
    }

    private boolean hasMoved(int key) {
      return !Objects.equals(before.owners().get(key), after.owners().get(key));
    }

    boolean isJudged() {
      return sample() > 0
          && !before.members().isEmpty()
          && !after.members().isEmpty()
          && mayMove() < sample();
    }

    boolean isTooMuch() {
      return moved() > mayMove();
    }

    /** Returns the number of keys in the sample that may move. */
    double mayMove() {
      double must = ideal() * sample();
      return Math.max(
          Thresholds.MOVED_KEYS_FACTOR * must,
          must + Thresholds.PLACEMENT_DEVIATIONS * Math.sqrt(must));
    }

    String what() {
      var parts = new ArrayList<String>();
      if (!joined().isEmpty()) {
        parts.add(String.join(", ", joined()) + " joined");
      }
      if (!left().isEmpty()) {
        parts.add(String.join(", ", left()) + " left");
      }
      return parts.isEmpty() ? "no node joined or left" : String.join(" and ", parts);
    }
  }

  @Override
  public Verdict check(History history) {
    var views = history.oks("placement").flatMap(op -> ReportedRing.of(op).stream()).toList();
    if (views.isEmpty()) {
      return Verdict.unknown(
          Gap.Cause.NOTHING_TO_CHECK,
          "no request for the placement of keys on nodes ever succeeded");
    }
    var changes = changes(views).filter(Change::isJudged).toList();
    var stats = new LinkedHashMap<String, @Nullable Object>();
    stats.put("views", (long) views.size());
    stats.put("changes", (long) changes.size());
    changes.stream()
        .filter(change -> change.ideal() > 0)
        .mapToDouble(change -> change.moved() / (change.ideal() * change.sample()))
        .max()
        .ifPresent(most -> stats.put("most-moved-of-ideal", rounded(most)));
    views.stream()
        .filter(view -> !view.owned().isEmpty())
        .mapToDouble(view -> largest(view).getValue() * view.members().size())
        .max()
        .ifPresent(most -> stats.put("largest-share-of-ideal", rounded(most)));
    var anomalies = new ArrayList<Anomaly>();
    changes.stream()
        .filter(Change::isTooMuch)
        .findFirst()
        .map(this::moved)
        .ifPresent(anomalies::add);
    views.stream().flatMap(view -> imbalance(view).stream()).findFirst().ifPresent(anomalies::add);
    if (!anomalies.isEmpty()) {
      return Verdict.of(anomalies).withStats(stats);
    }
    String reason = "none of " + changes.size() + " ring changes moved too many keys";
    return new Verdict(Validity.VALID, List.of(), reason, Evidence.none(), stats, Map.of());
  }

  private static double rounded(double number) {
    return Math.round(number * 1_000) / 1_000.0;
  }

  /** Returns the changes that each node observed, in version order. */
  private static Stream<Change> changes(List<ReportedRing> views) {
    var byNode = new TreeMap<String, TreeMap<Long, ReportedRing>>();
    for (ReportedRing view : views) {
      byNode.computeIfAbsent(view.node(), any -> new TreeMap<>()).putIfAbsent(view.version(), view);
    }
    return byNode.values().stream()
        .map(versions -> List.copyOf(versions.values()))
        .flatMap(all ->
            IntStream.range(1, all.size()).mapToObj(i -> new Change(all.get(i - 1), all.get(i))));
  }

  private Anomaly moved(Change change) {
    String because =
        ("when %s, %d of %d keys moved, %d of them between remaining nodes; %.0f must move, at most"
                + " %.0f may")
            .formatted(
                change.what(),
                change.moved(),
                change.sample(),
                change.unnecessaryMoves(),
                change.ideal() * change.sample(),
                change.mayMove());
    return new Anomaly(
        "keys-moved",
        because,
        Stream.of(change.before, change.after).map(KeyPlacement::shown).toList());
  }

  private static Optional<Anomaly> imbalance(ReportedRing view) {
    int nodes = view.members().size();
    if (view.owned().isEmpty() || view.virtualNodes() == 0 || nodes < 2) {
      return Optional.empty();
    }
    double deviation = Math.sqrt((nodes - 1.0) / (nodes * view.virtualNodes() + 1.0));
    double most = (1 + Thresholds.PLACEMENT_DEVIATIONS * deviation) / nodes;
    Map.Entry<String, Double> largest = largest(view);
    if (largest.getValue() <= most) {
      return Optional.empty();
    }
    String because =
        String.format(
            Locale.ROOT,
            "%s owns %.1f %% of the keys; with %d virtual nodes for each of %d nodes, the limit is"
                + " %.1f %%",
            largest.getKey(),
            100 * largest.getValue(),
            view.virtualNodes(),
            nodes,
            100 * most);
    return Optional.of(Anomaly.of("imbalance", because, shown(view)));
  }

  private static Map.Entry<String, Double> largest(ReportedRing view) {
    return view.owned().entrySet().stream().max(Map.Entry.comparingByValue()).orElseThrow();
  }

  /** Returns the response, reduced to the fields that a witness needs. */
  private static Op shown(ReportedRing view) {
    var few = new LinkedHashMap<String, @Nullable Object>();
    few.put("node", view.node());
    few.put("version", view.version());
    few.put("members", List.copyOf(view.members()));
    few.put("owned", view.owned());
    return view.op().withValue(few);
  }
}
