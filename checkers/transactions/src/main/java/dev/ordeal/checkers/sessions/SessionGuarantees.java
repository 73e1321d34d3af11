package dev.ordeal.checkers.sessions;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.anomalies.internal.Diagnosis;
import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.history.History;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether a register history satisfies the four session guarantees: read your writes,
 * monotonic reads, monotonic writes and writes follow reads. Each process is one session, and
 * timestamps do not affect the result. Each key is first checked separately, in linear time. The
 * guarantees about writes also hold across keys: a read that sees a write sees those that it must
 * follow. {@link CrossKeyGraph} checks that, in time proportional to operations times sessions.
 *
 * <p>A history is valid if the versions of each key can be ordered, starting with the initial
 * version, so that every session satisfies all requested guarantees. This is the black-box form of
 * the definitions by Viotti and Vukolic. They define the guarantees by the writes that are visible
 * to a read and by one arbitration order of all writes, where a read returns the newest visible
 * write. Given a version order, let a read see the version that it returned, the versions that its
 * session saw in earlier reads (monotonic reads) and the session's own writes (read your writes).
 * The returned version is the newest of these if and only if it is not older than any of them, and
 * seeing more can only make a read newer. Within one key, the two guarantees about writes constrain
 * only the arbitration order.
 *
 * <p>No history can violate monotonic writes alone: a session that sees two writes in the wrong
 * order may simply have moved to a stale replica, which only monotonic reads forbids. An anomaly is
 * therefore a minimal set of guarantees that no version order satisfies together, shown by the
 * shortest chain of constraints that orders a version before itself. It is named after the first of
 * its guarantees in this list: read your writes, writes follow reads, monotonic writes, monotonic
 * reads. Monotonic reads is last because most other violations are observed through it.
 *
 * <p>A read of a value that was never written ({@code thin-air-read}) or that only a failed write
 * wrote ({@code aborted-read}) is an anomaly in itself. An indeterminate write counts as having
 * taken effect if it was read, and is irrelevant otherwise.
 *
 * @see Guarantee
 * @see <a href="https://doi.org/10.1145/2926965">Viotti and Vukolic, Consistency in
 *     non-transactional distributed storage systems, 2016</a>
 */
public final class SessionGuarantees extends RegisterChecker {
  /** A cycle with more operations than this is reported without being minimised. */
  private static final int MOST_SHRUNK = 200;

  private static final int SHOWN_VERSIONS = 1_000;
  private static final int SHOWN_IMPOSSIBLE = 16;
  private static final List<Guarantee> NAMING =
      List.of(
          Guarantee.READ_YOUR_WRITES,
          Guarantee.WRITES_FOLLOW_READS,
          Guarantee.MONOTONIC_WRITES,
          Guarantee.MONOTONIC_READS);

  private final Set<Guarantee> guarantees;

  private SessionGuarantees(boolean isKeyed, Set<Guarantee> guarantees) {
    super(isKeyed);
    this.guarantees = Collections.unmodifiableSet(guarantees);
  }

  /**
   * Returns a checker of all four guarantees for a single register, where {@code write} takes a
   * value and {@code read} returns one.
   */
  public static SessionGuarantees ofRegister() {
    return new SessionGuarantees(false, EnumSet.allOf(Guarantee.class));
  }

  /**
   * Returns a checker of all four guarantees for one register per key, where the values of {@code
   * read} and {@code write} are {@code [key value]}.
   */
  public static SessionGuarantees ofKeys() {
    return new SessionGuarantees(true, EnumSet.allOf(Guarantee.class));
  }

  /**
   * Returns a copy of this checker that checks only the given guarantees, which must hold together.
   * The default is all four.
   */
  public SessionGuarantees only(Guarantee first, Guarantee... more) {
    return new SessionGuarantees(isKeyed, EnumSet.of(first, more));
  }

  @Override
  Verdict judge(History history, boolean hasKeys) {
    var observed = ObservationReader.of(history, hasKeys);
    var stats = new LinkedHashMap<String, @Nullable Object>();
    stats.put("algorithm", "version-constraint-graph");
    stats.put("guarantees", guarantees.stream().map(Guarantee::kebab).toList());
    stats.put("operations", (long) observed.operations());
    stats.put("sessions", (long) observed.sessions());
    stats.put("keys", (long) observed.keys());
    stats.put("versions", (long) observed.versions());
    int required = guarantees.stream().mapToInt(Guarantee::bit).sum();
    var orders = new ArrayList<int[]>();
    var broken = new ArrayList<Integer>();
    var sessions = new KeyGraph.Sessions(observed.sessions());
    for (int key = 0; key < observed.keys(); key++) {
      var order = KeyGraph.of(observed, key, sessions).order(required);
      if (order.isPresent()) {
        orders.add(order.get());
      } else {
        broken.add(key);
      }
    }
    stats.put("broken-keys", (long) broken.size());
    if (!broken.isEmpty() || !observed.impossible().isEmpty()) {
      return broken(observed, hasKeys, broken, stats);
    } else if (observed.keys() < 2 || !CrossKeyGraph.linksKeys(required)) {
      return holds(observed, orders, stats);
    }
    return Budget.verdict(() ->
            CrossKeyGraph.orders(observed, required)
                .map(across -> holds(observed, across, stats))
                .orElseGet(() -> Verdict.of(List.of(explainAcrossKeys(observed, required)))))
        .withStats(stats);
  }

  /** Returns the anomaly of a history in which each key alone satisfies the guarantees. */
  private static Anomaly explainAcrossKeys(RegisterObservations observed, int required) {
    var few = SmallerWitness.of(observed, some -> CrossKeyGraph.orders(some, required).isEmpty());
    int conflict =
        new Conflicts(required, set -> CrossKeyGraph.orders(few, set).isEmpty())
            .smallest()
            .getFirst();
    var witness = SmallerWitness.of(few, some -> CrossKeyGraph.orders(some, conflict).isEmpty());
    var violated = NAMING.stream().filter(guarantee -> (guarantee.bit() & conflict) != 0).toList();
    var operations = IntStream.range(0, witness.operations()).boxed().toList();
    String because =
        "no order of the writes satisfies %s across keys: %s"
            .formatted(
                violated.stream().map(Guarantee::kebab).collect(Collectors.joining(" and ")),
                operations.stream()
                    .limit(MOST_SHRUNK)
                    .map(operation -> witness.describe(operation, true))
                    .collect(Collectors.joining(", ")));
    return new Anomaly(violated.getFirst().kebab(), because, witness.ops(Set.copyOf(operations)));
  }

  private Verdict holds(
      RegisterObservations observed, List<int[]> orders, Map<String, @Nullable Object> stats) {
    for (int key = 0; key < observed.keys(); key++) {
      var objection = SessionReplay.objection(observed, key, orders.get(key), guarantees);
      if (objection.isPresent()) {
        return Verdict.unknown(
                Gap.Cause.CHECKER_DEFECT,
                "the version order that was found fails verification; please report this as a bug: "
                    + objection.get())
            .withStats(stats);
      }
    }
    if (observed.doubt().isPresent()) {
      return Verdict.unknown(Gap.Cause.CHECK_UNDECIDED, observed.doubt().get()).withStats(stats);
    }
    if (observed.reads() == 0) {
      return Verdict.unknown(
              Gap.Cause.NOTHING_TO_CHECK, "no read succeeded, so the writes were never observed")
          .withStats(stats);
    }
    if (observed.versions() <= SHOWN_VERSIONS) {
      stats.put("version-orders", shown(observed, orders));
    }
    String reason =
        "a legal order of the %d versions of %d keys was found and verified"
            .formatted(observed.versions(), observed.keys());
    return new Verdict(Validity.VALID, List.of(), reason, Evidence.none(), stats, Map.of());
  }

  /** Per key its versions from the oldest to the newest. */
  private static List<@Nullable Object> shown(RegisterObservations observed, List<int[]> orders) {
    var shown = new ArrayList<@Nullable Object>();
    for (int key = 0; key < orders.size(); key++) {
      int[] place = orders.get(key);
      var versions = new String[place.length];
      for (int version = 0; version < place.length; version++) {
        versions[place[version]] = observed.value(observed.versionBase()[key] + version);
      }
      shown.add(observed.register(key) + ": " + String.join(" ", versions));
    }
    return shown;
  }

  private Verdict broken(
      RegisterObservations observed,
      boolean hasKeys,
      List<Integer> keys,
      Map<String, @Nullable Object> stats) {
    var anomalies = new ArrayList<Anomaly>();
    observed.impossible().stream().limit(SHOWN_IMPOSSIBLE).forEach(anomalies::add);
    stats.put("impossible-reads", (long) observed.impossible().size());
    int required = guarantees.stream().mapToInt(Guarantee::bit).sum();
    for (int conflict : new Conflicts(required, set -> isBroken(observed, keys, set)).smallest()) {
      anomalies.add(
          Diagnosis.ofSessions(observed.history(), hasKeys, explain(observed, keys, conflict)));
    }
    return new Verdict(Validity.INVALID, anomalies, "", Evidence.none(), stats, Map.of());
  }

  private static boolean isBroken(RegisterObservations observed, List<Integer> keys, int set) {
    var sessions = new KeyGraph.Sessions(observed.sessions());
    return keys.stream().anyMatch(key -> KeyGraph.of(observed, key, sessions).order(set).isEmpty());
  }

  private static Anomaly explain(RegisterObservations observed, List<Integer> keys, int conflict) {
    var cycle =
        keys.stream()
            .flatMap(key -> cycle(observed, key, conflict).stream())
            .findFirst()
            .orElseThrow(() ->
                new IllegalStateException(
                    "internal error: a violation was detected, but no key violates the session"
                        + " guarantees with bit mask "
                        + conflict));
    cycle = smaller(cycle, conflict);
    var name = NAMING.stream().filter(cycle.guarantees()::contains).findFirst().orElseThrow();
    return cycle.anomaly(name.kebab());
  }

  private static Optional<VersionCycle> cycle(
      RegisterObservations observed, int key, int conflict) {
    var sessions = new KeyGraph.Sessions(observed.sessions());
    int[] versions = KeyGraph.of(observed, key, sessions).contradiction(conflict);
    return versions.length == 0
        ? Optional.empty()
        : Optional.of(VersionCycle.among(observed, key, versions, conflict));
  }

  /** Minimises a cycle by omitting unnecessary reads, which even a shortest cycle may contain. */
  private static VersionCycle smaller(VersionCycle cycle, int conflict) {
    var smallest = cycle;
    var less = Optional.of(cycle);
    while (less.isPresent() && less.get().operations().size() <= MOST_SHRUNK) {
      smallest = less.get();
      less = withoutARead(smallest, conflict);
    }
    return smallest;
  }

  private static Optional<VersionCycle> withoutARead(VersionCycle cycle, int conflict) {
    var observed = cycle.observed();
    for (int operation : cycle.operations()) {
      if (!observed.isWrite()[operation]) {
        var fewer = new LinkedHashSet<>(cycle.operations());
        fewer.remove(operation);
        var rest = cycle(observed.only(fewer), 0, conflict);
        if (rest.isPresent()) {
          return rest;
        }
      }
    }
    return Optional.empty();
  }
}
