package dev.ordeal.checkers.routes;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.Findings;
import dev.ordeal.checkers.timeline.internal.shared.AppliedFault;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Stream;

/**
 * Checks that connected nodes can reach each other. While the topology is stable, attempts to reach
 * a connected node must not keep failing for longer than a time bound.
 *
 * @param mesh the links of the network
 * @param within the time in nanoseconds that the network may take to find a new path
 */
record Reachability(Mesh mesh, long within) {
  /**
   * The minimum number of consecutive failures for a violation, since single attempts may be lost.
   */
  private static final int TRIES = 3;

  /**
   * Consecutive failures are a violation only if their probability under random loss is below this.
   */
  private static final double COINCIDENCE = 1e-6;

  /** A series of consecutive failed attempts between one pair of nodes. */
  private record Silence(Rest rest, Pair pair, long since, List<Attempt> tries, long late) {
    long length() {
      return last().end() - since;
    }

    Attempt last() {
      return tries.get(tries.size() - 1);
    }
  }

  Verdict judge(History history, List<Attempt> attempts) {
    var tries = new LinkedHashMap<Pair, Tries>();
    attempts.stream()
        .sorted(Comparator.comparingLong(Attempt::begin))
        .forEach(
            one ->
                tries.computeIfAbsent(new Pair(one.from(), one.to()), any -> new Tries()).add(one));
    List<Rest> rests = Rest.of(history, mesh);
    double loss = sporadicLoss(rests, tries.values(), attempts);
    var proven = new ArrayList<Silence>();
    boolean isDoubtful = false;
    for (Rest rest : rests) {
      var silences =
          tries.entrySet().stream()
              .flatMap(own -> silences(rest, own.getKey(), own.getValue()).stream())
              .toList();
      long late = silences.stream().mapToLong(Silence::late).sum();
      if (Math.pow(loss, (double) late) < COINCIDENCE) {
        proven.addAll(silences);
      }
      isDoubtful |= late > 1;
    }
    if (!proven.isEmpty()) {
      proven.sort(Comparator.comparingLong(Silence::length).reversed());
      var findings = new Findings();
      proven.forEach(silence -> findings.add(silence.pair, "unreachable", () -> anomaly(silence)));
      return findings.verdict();
    }
    return isDoubtful
        ? Verdict.unknown(
            Gap.Cause.CHECK_UNDECIDED,
            ("some attempts to reach a node failed after routes should have converged, but too few"
                    + " to distinguish from the %.1f %% that fail at random: use longer faults")
                .formatted(100 * loss))
        : new RouteEvidence(mesh, within, tries).verdict(rests, loss);
  }

  /** Estimates the share of attempts that fail although the route works. */
  private static double sporadicLoss(
      List<Rest> rests, Collection<Tries> tries, List<Attempt> attempts) {
    long sporadic =
        rests.stream()
            .flatMapToLong(rest -> tries.stream().mapToLong(own -> own.sporadicFailures(rest)))
            .sum();
    return sporadic / (double) (sporadic + attempts.stream().filter(Attempt::isReached).count());
  }

  private List<Silence> silences(Rest rest, Pair pair, Tries tries) {
    if (rest.length() <= within || !rest.connects(pair)) {
      return List.of();
    }
    var silences = new ArrayList<Silence>();
    tries
        .silences(rest)
        .forEach(
            (since, inVain) -> {
              long late = inVain.stream().filter(one -> one.begin() - since > within).count();
              if (late > 0 && inVain.size() >= TRIES) {
                silences.add(new Silence(rest, pair, since, inVain, late));
              }
            });
    return silences;
  }

  private static Anomaly anomaly(Silence silence) {
    Pair pair = silence.pair;
    String because =
        ("%s could not reach %s for %.1f s (%d attempts), although the path %s was intact")
            .formatted(
                pair.from(),
                pair.to(),
                silence.length() / 1e9,
                silence.tries.size(),
                String.join("-", silence.rest.way(pair)));
    Attempt first = silence.tries.get(0);
    Stream<Op> broken =
        silence.rest.faults().stream()
            .max(Comparator.comparingLong(fault -> fault.applied().time()))
            .map(AppliedFault::injection)
            .stream();
    Attempt last = silence.last();
    var witness =
        Stream.concat(broken, Stream.of(first.asked(), first.told(), last.asked(), last.told()))
            .sorted(Comparator.comparing(Op::index))
            .toList();
    return new Anomaly("unreachable", because, witness);
  }
}
