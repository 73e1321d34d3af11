package dev.ordeal.workloads.conformance;

import dev.ordeal.harness.FaultPlan;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.workloads.Clients;
import dev.ordeal.workloads.Clients.Leadership;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The conformance suite's reference leader election. Node n1 leads until the outage, except while
 * it is isolated. After that, leadership changes about twice a second until the final heal, always
 * just after the leader has served a request.
 */
final class Electorate {
  private static final long TENURE = Duration.ofMillis(600).toNanos();
  private static final Duration LAG = Duration.ofMillis(200);
  private static final long STUBBORN = Duration.ofMillis(500).toNanos();

  /**
   * The number of violations that counts as observable, since the response to a single one may be
   * lost.
   */
  private static final int OBSERVABLE = 6;

  enum Bug {
    STEPS_DOWN_LATE,
    LEADS_IN_ISOLATION,
    REUSES_TERM,
    NEVER_ELECTS_AGAIN,
    NEVER_LEARNS
  }

  private final Testbed testbed;
  private final boolean isExclusive;
  private final Map<String, Leadership> views = new HashMap<>();
  private final List<String> victims;
  private Leadership current = new Leadership("n1", 1);
  private long nextElection = Long.MAX_VALUE;
  private int breaches;

  /**
   * Creates an election.
   *
   * @param isExclusive false if a deposed leader may go on leading in its old term for a while
   */
  Electorate(Testbed testbed, boolean isExclusive) {
    this.testbed = testbed;
    this.isExclusive = isExclusive;
    this.victims = testbed.chance(0.5) ? testbed.nodes() : List.of("n1");
    testbed.nodes().forEach(node -> views.put(node, current));
    testbed.onKill(killed -> {
      killed.forEach(node -> views.put(node, new Leadership(null, 0)));
      current = new Leadership(null, current.term());
      nextElection = testbed.now() + LAG.toNanos();
    });
  }

  /** Returns an isolation and an outage that hit the leader. */
  FaultPlan faults() {
    var length = Duration.ofSeconds(testbed.chance(0.5) ? 1 : 9);
    return new IsolationFirst(
        new Outage(testbed, victims, Duration.ofSeconds(1), length), this::isolate);
  }

  private void isolate(boolean isIsolated) {
    current = new Leadership(isIsolated ? "n2" : "n1", current.term() + 1);
    boolean leadsOn = isIsolated && testbed.has(Bug.LEADS_IN_ISOLATION);
    testbed.nodes().stream().skip(leadsOn ? 1 : 0).forEach(node -> views.put(node, current));
  }

  /**
   * Returns the time limit for agreeing on a leader. It allows for a slow recovery only if all
   * nodes are killed.
   */
  Duration within() {
    return Duration.ofSeconds(victims.size() > 1 ? 27 : 2);
  }

  /**
   * Returns clients that fetch only the leader, or the leader and the term. The seed determines
   * whether the latter takes one call or two.
   */
  Client.Connector connector(boolean hasTerms) {
    boolean isAtomic = testbed.chance(0.5);
    return testbed.inVirtualTime(
        Testbed.OUTCOMES.connector(node -> {
          if (!hasTerms) {
            return Clients.leader(node, () -> status(node).leader());
          }
          return isAtomic
              ? Clients.leaderAndTerm(node, () -> status(node))
              : Clients.leader(node, () -> status(node).leader(), () -> status(node).term());
        }));
  }

  private Leadership status(Node node) throws Exception {
    return testbed.call(node.name(), () -> serve(node.name()));
  }

  private Leadership serve(String node) {
    Leadership view = views.get(node);
    boolean leads = node.equals(view.leader());
    boolean isDeposed = current.leader() != null && !node.equals(current.leader());
    breachIf(
        leads
            && isDeposed
            && (testbed.has(Bug.STEPS_DOWN_LATE) || testbed.has(Bug.LEADS_IN_ISOLATION)));
    breachIf(
        leads
            && nextElection < Long.MAX_VALUE
            && !node.equals("n1")
            && testbed.has(Bug.REUSES_TERM));
    breachIf(testbed.isHealed() && testbed.has(Bug.NEVER_ELECTS_AGAIN));
    breachIf(testbed.isHealed() && testbed.has(Bug.NEVER_LEARNS) && isMistaken(view));
    boolean isDue = current.leader() == null || (leads && !isDeposed && !testbed.isHealed());
    if (isDue && testbed.now() >= nextElection && testbed.chance(0.5)) {
      elect();
    }
    return view;
  }

  private boolean isMistaken(Leadership view) {
    return view.leader() != null && current.leader() != null && !view.equals(current);
  }

  private void elect() {
    String deposed = current.leader();
    var candidates =
        testbed.nodes().stream()
            .filter(testbed::isUp)
            .filter(node -> !node.equals(deposed))
            .toList();
    boolean isStuck = deposed != null && testbed.has(Bug.NEVER_LEARNS);
    if (candidates.isEmpty() || isStuck || testbed.has(Bug.NEVER_ELECTS_AGAIN)) {
      return;
    }
    String winner = candidates.get(testbed.random.nextInt(candidates.size()));
    var elected = new Leadership(winner, current.term() + (testbed.has(Bug.REUSES_TERM) ? 0 : 1));
    current = elected;
    nextElection = testbed.now() + TENURE;
    views.put(winner, elected);
    for (String node : testbed.nodes()) {
      if (node.equals(deposed) && testbed.has(Bug.STEPS_DOWN_LATE)) {
        testbed.after(STUBBORN, () -> views.put(node, current));
      } else if (node.equals(deposed) && isExclusive) {
        views.put(node, elected);
      } else if (!node.equals(winner) && !testbed.has(Bug.NEVER_LEARNS)) {
        testbed.after(testbed.upTo(LAG), () -> views.put(node, current));
      }
    }
  }

  private void breachIf(boolean isBreach) {
    if (isBreach && ++breaches >= OBSERVABLE) {
      testbed.violated();
    }
  }
}
