package dev.ordeal.checkers.store;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.EndPhase;
import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.checkers.internal.events.FinalHeal;
import dev.ordeal.checkers.internal.timeline.FinalWindow;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Checks that the replicas of each key converge, which tests eventual consistency and anti-entropy.
 * It uses each node's last response after the final heal to the {@code holds} operation, which
 * reports the data that the node stores.
 *
 * <p>A response is {@code {node, version, members, entries, roots}}: the node's view of the
 * consistent-hash ring, the version and value of each key for which the node is responsible, and
 * the Merkle root of each key range. All nodes must have the same view; otherwise the anomaly is
 * {@code divergent-ring}. All replicas of a key must be equal, all keys must have the same number
 * of replicas, and all trees of a range must have the same root; otherwise it is {@code
 * divergent-replicas}.
 */
public final class Convergence implements Checker {

  /** One node's response to {@code holds}. */
  private record Holding(
      String node, @Nullable Object version, Map<?, ?> entries, Map<?, ?> roots, Op op) {

    static Optional<Holding> of(Op op) {
      return op.value() instanceof Map<?, ?> result
              && result.get("entries") instanceof Map<?, ?> map
          ? Optional.of(
              new Holding(
                  String.valueOf(result.get("node")),
                  result.get("version"),
                  map,
                  result.get("roots") instanceof Map<?, ?> roots ? roots : Map.of(),
                  op))
          : Optional.empty();
    }
  }

  /**
   * Returns whether the replicas have converged, according to the given responses to the {@code
   * holds} operation, in which each node reports the data that it stores.
   */
  public static boolean isReached(Collection<Op> results) {
    var holdings = results.stream().flatMap(op -> Holding.of(op).stream()).toList();
    return disagreement(holdings, true).isEmpty();
  }

  @Override
  public Verdict check(History history) {
    var begin = EndPhase.begin(history);
    if (begin.isEmpty()) {
      return EndPhase.untold("whether the replicas converge");
    }
    var last = new TreeMap<String, Holding>();
    EndPhase.oks(history, begin.getAsInt(), "holds")
        .flatMap(op -> Holding.of(op).stream())
        .forEach(holding -> last.put(holding.node, holding));
    if (last.isEmpty()) {
      return Verdict.unknown(
          Gap.Cause.FINAL_STATE_UNKNOWN,
          "no request for a replica's contents (holds) succeeded after the final heal");
    }
    var stats = new LinkedHashMap<String, @Nullable Object>();
    stats.put("nodes", (long) last.size());
    stats.put("copies", last.values().stream().mapToLong(one -> one.entries.size()).sum());
    var missing = new TreeSet<>(members(history));
    missing.removeAll(last.keySet());
    Optional<Anomaly> anomaly = disagreement(last.values(), missing.isEmpty());
    if (anomaly.isPresent() && FinalWindow.isSlow(history)) {
      return Verdict.unknown(Gap.Cause.STILL_RECOVERING, "the replicas were still converging")
          .withStats(stats);
    }
    if (anomaly.isPresent()) {
      return Verdict.of(List.of(anomaly.get())).withStats(stats);
    }
    String reason = "the replicas on %d nodes agree".formatted(last.size());
    var evidence = missing.isEmpty() ? Evidence.none() : unreported(history, missing);
    return new Verdict(Validity.VALID, List.of(), reason, evidence, stats, Map.of());
  }

  private static Evidence unreported(History history, Set<String> members) {
    String text = "No replicas were reported by %s: ".formatted(String.join(", ", members));
    return FinalHeal.in(history).filter(heal -> heal.nodes().containsAll(members)).isPresent()
        ? Evidence.missing(
            Gap.Cause.FINAL_STATE_UNKNOWN,
            "",
            text + "if the final reads did not finish in time, raise Trial.recovery.")
        : Evidence.missing(Gap.Cause.NODE_UNUSED, "", text + "give each member a client.");
  }

  /** Returns the ring members in the last response to {@code placement}; empty if there is none. */
  private static Set<String> members(History history) {
    return history
        .last(Op.Type.OK, "placement")
        .flatMap(ReportedRing::of)
        .map(ring -> Set.copyOf(ring.members()))
        .orElse(Set.of());
  }

  /**
   * Returns the first disagreement between the nodes.
   *
   * @param isWhole whether all members responded; if not, a replica that seems to be missing may be
   *     on another node
   */
  private static Optional<Anomaly> disagreement(Collection<Holding> holdings, boolean isWhole) {
    return ofViews(holdings)
        .or(() -> ofCopies(holdings))
        .or(() -> isWhole ? missing(holdings) : Optional.empty())
        .or(() -> ofRoots(holdings));
  }

  private static Optional<Anomaly> ofViews(Collection<Holding> holdings) {
    Holding first = null;
    for (Holding one : holdings) {
      if (first != null && !Objects.equals(one.version, first.version)) {
        String because =
            "%s has version %s of the ring, but %s has version %s, after the final heal"
                .formatted(first.node, first.version, one.node, one.version);
        return Optional.of(
            Anomaly.of("divergent-ring", because, shown(first, Map.of()), shown(one, Map.of())));
      }
      first = first == null ? one : first;
    }
    return Optional.empty();
  }

  private static Optional<Anomaly> ofCopies(Collection<Holding> holdings) {
    var firsts = new LinkedHashMap<Object, Holding>();
    for (Holding one : holdings) {
      Budget.spend(one.entries.size());
      for (Map.Entry<?, ?> entry : one.entries.entrySet()) {
        Holding first = firsts.putIfAbsent(entry.getKey(), one);
        Object other = first == null ? entry.getValue() : first.entries.get(entry.getKey());
        if (first != null && !Objects.equals(other, entry.getValue())) {
          String because =
              "%s has %s for key %s, but %s has %s, after the final heal"
                  .formatted(first.node, other, entry.getKey(), one.node, entry.getValue());
          return Optional.of(divergent(because, entry.getKey(), List.of(first, one)));
        }
      }
    }
    return Optional.empty();
  }

  /** Returns an anomaly for a key that has fewer replicas than another key. */
  private static Optional<Anomaly> missing(Collection<Holding> holdings) {
    var copies = new LinkedHashMap<Object, Integer>();
    holdings.forEach(
        one -> one.entries.keySet().forEach(key -> copies.merge(key, 1, Integer::sum)));
    int most = copies.values().stream().max(Integer::compare).orElse(0);
    for (Map.Entry<Object, Integer> key : copies.entrySet()) {
      if (key.getValue() < most) {
        var who = new TreeSet<String>();
        var holders =
            holdings.stream().filter(one -> one.entries.containsKey(key.getKey())).toList();
        holders.forEach(one -> who.add(one.node));
        String because =
            "key %s is stored only on %s after the final heal, but other keys have %d replicas"
                .formatted(key.getKey(), String.join(", ", who), most);
        return Optional.of(divergent(because, key.getKey(), List.copyOf(holdings)));
      }
    }
    return Optional.empty();
  }

  private static Optional<Anomaly> ofRoots(Collection<Holding> holdings) {
    var firsts = new LinkedHashMap<Object, Holding>();
    for (Holding one : holdings) {
      for (Map.Entry<?, ?> root : one.roots.entrySet()) {
        Holding first = firsts.putIfAbsent(root.getKey(), one);
        Object other = first == null ? root.getValue() : first.roots.get(root.getKey());
        if (first != null && !Objects.equals(other, root.getValue())) {
          String because =
              "the Merkle root of range %s is %s on %s, but %s on %s, after the final heal"
                  .formatted(root.getKey(), other, first.node, root.getValue(), one.node);
          return Optional.of(
              Anomaly.of(
                  "divergent-replicas", because, shown(first, Map.of()), shown(one, Map.of())));
        }
      }
    }
    return Optional.empty();
  }

  private static Anomaly divergent(String because, Object key, List<Holding> holdings) {
    return new Anomaly(
        "divergent-replicas",
        because,
        holdings.stream()
            .sorted((a, b) -> Integer.compare(a.op.index(), b.op.index()))
            .map(one -> shown(one, only(one.entries, key)))
            .toList());
  }

  private static Map<?, ?> only(Map<?, ?> entries, Object key) {
    var one = new LinkedHashMap<>(entries);
    one.keySet().removeIf(other -> !other.equals(key));
    return one;
  }

  /** Returns the response, reduced to the fields that a witness needs. */
  private static Op shown(Holding holding, Map<?, ?> entries) {
    var few = new LinkedHashMap<String, @Nullable Object>();
    few.put("node", holding.node);
    few.put("version", holding.version);
    few.put("entries", entries);
    return holding.op.withValue(few);
  }
}
