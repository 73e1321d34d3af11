package dev.ordeal.checkers.internal.rules;

import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.internal.facts.LinkFacts;
import dev.ordeal.checkers.internal.facts.LinkUse;
import dev.ordeal.checkers.internal.facts.Requests;
import dev.ordeal.checkers.internal.facts.RunFacts;
import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.checkers.internal.timeline.AppliedFault;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.checkers.timeline.FaultTrait;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.History;
import dev.ordeal.history.internal.Notation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Detects clients that do not use the nodes of the trial: all their operations succeed even while
 * no node is running, or without any traffic to a node. Such a run cannot show that the system
 * tolerates any fault.
 *
 * <p>If only one of several functions succeeds, it may be reading from a cache, and is not
 * reported.
 */
public final class BypassedNodes {
  private BypassedNodes() {}

  /** An interval, in nanoseconds since the run began. */
  private record Span(long from, long to) {

    Optional<Span> and(Span other) {
      var both = new Span(Math.max(from, other.from), Math.min(to, other.to));
      return both.from < both.to ? Optional.of(both) : Optional.empty();
    }

    boolean contains(History history, int invocation) {
      int end = history.partner(invocation);
      return end >= 0 && from <= history.time(invocation) && history.time(end) <= to;
    }

    boolean overlaps(History history, int invocation) {
      int end = history.partner(invocation);
      return end >= 0 && from <= history.time(end) && history.time(invocation) <= to;
    }
  }

  /** Returns a finding if clients do not use the nodes. */
  public static Evidence check(RunFacts facts) {
    return gap(facts.timeline(), facts.nodes())
        .or(() -> withoutTraffic(facts))
        .map(text -> Evidence.missing(Gap.Cause.NODES_BYPASSED, "", text))
        .orElse(Evidence.none());
  }

  /**
   * Compares the successes with the traffic from the test's JVM. Probes cause some too, so a little
   * traffic is suspect only if no client noticed that its node was down.
   */
  private static Optional<String> withoutTraffic(RunFacts facts) {
    LinkFacts links = LinkFacts.in(facts.recorded()).orElse(LinkFacts.NONE);
    var uses =
        links.uses().stream()
            .filter(use -> use.from().equals(LinkFacts.CLIENTS) && facts.nodes().contains(use.to()))
            .toList();
    // Outside a stack, a client library may use addresses that the nodes advertise.
    if (links.services().isEmpty()
        || uses.isEmpty()
        || uses.stream().anyMatch(use -> use.strays().recurs() || use.isHidden())) {
      return Optional.empty();
    }
    long requests = uses.stream().mapToLong(LinkUse::requests).sum();
    long successes = LinkWiring.of(facts).successes();
    String text =
        "%d operations succeeded, but only %d requests reached %s, so the clients do not use the"
            + " nodes: connect them to node.address().";
    return 2 * requests < successes && (requests == 0 || ignoresOutages(facts))
        ? Optional.of(text.formatted(successes, requests, String.join(", ", facts.nodes())))
        : Optional.empty();
  }

  private static boolean ignoresOutages(RunFacts facts) {
    Requests load = Requests.in(facts.history(), facts.clientNodes()).load();
    var whileDown =
        facts.nodes().stream()
            .map(List::of)
            .map(node -> within(load.involving(node), silences(facts.timeline(), node)))
            .toList();
    return whileDown.stream().anyMatch(Requests::hasSuccess)
        && whileDown.stream().noneMatch(Requests::hasFailure);
  }

  /** Selects the requests that began and ended within one of the periods. */
  private static Requests within(Requests requests, List<Span> periods) {
    History history = requests.history();
    return requests.where(at -> periods.stream().anyMatch(one -> one.contains(history, at)));
  }

  /**
   * Returns the text of a gap if clients do not use the nodes.
   *
   * @param nodes the names of the nodes that clients connect to
   */
  static Optional<String> gap(FaultTimeline timeline, List<String> nodes) {
    History history = timeline.history();
    Requests load = Requests.in(history).load();
    List<Span> silences = silences(timeline, nodes);
    Requests whileDown = within(load, silences);
    // A client's timeout may be longer than the outage.
    Requests affected =
        load.where(at ->
            silences.stream().anyMatch(one -> one.overlaps(history, at))
                && history.cause(history.partner(at)) != FailureCause.REJECTED);
    if (whileDown.size() < Thresholds.BYPASSING_SUCCESSES
        || whileDown.hasFailure()
        || affected.hasFailure()) {
      return Optional.empty();
    }
    int enough = Math.min(Thresholds.BYPASSING_FUNCTIONS, load.by(history::f).size());
    String text =
        "All %s operations that ran while every node was down succeeded, the first at %s, so the"
            + " clients do not use the nodes: connect them to node.address().";
    return Optional.of(text.formatted(whileDown.size(), Notation.moment(whileDown.began())))
        .filter(any -> whileDown.by(history::f).size() >= enough);
  }

  /** Returns the periods in which all nodes were certainly down. */
  private static List<Span> silences(FaultTimeline timeline, List<String> nodes) {
    if (nodes.isEmpty()) {
      return List.of();
    }
    var silences = List.of(new Span(0, Long.MAX_VALUE));
    for (String node : nodes) {
      var both = new ArrayList<Span>();
      for (AppliedFault fault : timeline.faults()) {
        if (fault.has(FaultTrait.KEEPS_DOWN)
            && !fault.isIneffective()
            && fault.targets().hit(node, nodes.size())) {
          var down = new Span(fault.applied().time(), fault.healing().time());
          silences.forEach(silence -> silence.and(down).ifPresent(both::add));
        }
      }
      silences = List.copyOf(both);
    }
    return silences;
  }
}
