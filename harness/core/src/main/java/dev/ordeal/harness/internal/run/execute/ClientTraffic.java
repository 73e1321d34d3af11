package dev.ordeal.harness.internal.run.execute;

import dev.ordeal.checkers.internal.events.FinalHeal;
import dev.ordeal.checkers.internal.facts.Requests;
import dev.ordeal.checkers.internal.facts.UnsentCalls;
import dev.ordeal.checkers.internal.timeline.ClientNodes;
import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.Traffic;
import dev.ordeal.history.History;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures whether the calls that got no response at the end of a run have reached a node.
 *
 * @param origin the {@link System#nanoTime} of the history's time 0
 */
record ClientTraffic(Traffic traffic, long origin) {
  /**
   * Returns the nodes to which those calls sent nothing. There are none if any of them did send,
   * because a client may pass its calls to another node than its own.
   */
  UnsentCalls unsentIn(History history) {
    int heal = FinalHeal.position(history).orElse(history.size());
    List<String> names = ClientNodes.in(history).names();
    var nodes = new ArrayList<String>();
    for (int node = 0; node < names.size(); node++) {
      Requests calls = Requests.in(history).load().to(node);
      Requests unanswered = UnsentCalls.unanswered(calls, heal);
      if (unanswered.isEmpty()) {
        continue;
      }
      var link = new Link(Network.CLIENTS, names.get(node));
      // A link that did not carry the last success says nothing about the later calls.
      boolean isBypassed = calls.hasSuccess() && !wasUsedSince(link, calls.lastSuccessBegan());
      if (isBypassed || wasUsedSince(link, unanswered.began())) {
        return new UnsentCalls(List.of());
      }
      nodes.add(names.get(node));
    }
    return new UnsentCalls(nodes);
  }

  /** The proxy has its own clock, so the period is longer by the time that the query may take. */
  private boolean wasUsedSince(Link link, long time) {
    for (long margin = 0; ; ) {
      long asked = System.nanoTime();
      Traffic.Ear ear = traffic.since(Duration.ofNanos(asked - origin - time + margin));
      long taken = System.nanoTime() - asked;
      if (taken <= margin) {
        return ear.heard().contains(link);
      }
      margin = 2 * taken;
    }
  }
}
