package dev.ordeal.nemesis.internal.evidence;

import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.Network.Disturbance;
import dev.ordeal.harness.cluster.Network.Disturbance.Narrowed;
import dev.ordeal.harness.cluster.Network.Disturbance.Slowed;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Probes;
import dev.ordeal.harness.cluster.Probes.Answer;
import dev.ordeal.harness.cluster.Probes.Reply;
import dev.ordeal.harness.cluster.Processes;
import dev.ordeal.nemesis.internal.time.BoundedWait;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Confirms that a network fault took effect, by probing the affected links before and after the
 * injection. Links that did not respond to the first probe are ignored. All other affected links
 * must show the fault in the second probe. One unaffected link is probed too, for comparison.
 *
 * <p>Another fault may kill or pause a node between the two probes, which makes links to that node
 * fail for an unrelated reason. A link therefore counts only if its destination node responds both
 * before and after the second probe. A link also does not count if another fault affects it during
 * the second probe.
 *
 * <p>If no link responds at first, the machine may be busy, so both probes then use a longer
 * timeout. A cold node or a busy machine can also delay the first probe of a link by more than the
 * fault does. Such a link is ignored if another link clearly shows the delay.
 */
public final class LinkProbe {

  static final Duration LONGER_TIMEOUT = Duration.ofSeconds(1);

  /** An experiment has no timetable and no other fault, so it can outwait a busy machine. */
  private static final Duration EXPERIMENT_TIMEOUT = Duration.ofSeconds(10);

  /** The longest time by which the baseline probe delays a fault, besides its longer timeout. */
  private static final Duration BASELINE_LIMIT = Duration.ofSeconds(2);

  /** A late baseline probe is repeated only within this time. */
  private static final Duration REPETITIONS = Duration.ofMillis(300);

  /**
   * The maximum number of probes of a link's latency, since a single response may be late at
   * random.
   */
  private static final int MOST_LOOKS = 5;

  /** The largest probe, limited by the line length that a server may accept. */
  private static final int MOST_BYTES = 60_000;

  private final Cluster cluster;
  private final Optional<Probes> probes;
  private final Set<Link> disturbed;
  private final Optional<Link> other;
  private final Disturbance disturbance;
  private final boolean isExperiment;
  private volatile Duration maxWait = Probes.PATIENCE;
  private volatile Map<Link, Reply> before = Map.of();
  private boolean isBaselineFinal;

  private LinkProbe(
      Cluster cluster,
      Set<Link> disturbed,
      Optional<Link> other,
      Disturbance disturbance,
      boolean isExperiment) {
    this.isExperiment = isExperiment;
    this.cluster = cluster;
    this.probes = cluster.capability(Probes.class);
    this.disturbed = disturbed;
    this.other = other;
    this.disturbance = disturbance;
  }

  /** For a link that is to be slowed, the fastest response counts: the machine may be busy. */
  private void measureBaseline(Duration longer) {
    long start = System.nanoTime();
    var soon = replies(Probes.PATIENCE);
    keep(soon, Probes.PATIENCE);
    if (isAny(soon, Answer.SILENT) && !isAny(soon, Answer.ANSWERED)) {
      keep(replies(longer), longer);
    }
    if (disturbance instanceof Slowed slowed) {
      BiPredicate<Link, Reply> again =
          (link, reply) ->
              isLate(reply, least(slowed)) && System.nanoTime() - start < REPETITIONS.toNanos();
      keep(best(before, again, LinkProbe::faster), maxWait);
    }
  }

  /** Replies that arrive after the time limit may have met the fault, and are dropped. */
  private synchronized void keep(Map<Link, Reply> replies, Duration timeout) {
    if (!isBaselineFinal) {
      before = replies;
      maxWait = timeout;
    }
  }

  private synchronized void endBaseline() {
    isBaselineFinal = true;
  }

  /** Returns the links that are to be disturbed. */
  Set<Link> links() {
    return disturbed;
  }

  /** Probes some links again, a few times at most, and keeps the better reply of each. */
  private Map<Link, Reply> best(
      Map<Link, Reply> first, BiPredicate<Link, Reply> again, BinaryOperator<Reply> better) {
    var best = new LinkedHashMap<>(first);
    for (int looks = 1; looks < MOST_LOOKS; looks++) {
      var links =
          best.entrySet().stream()
              .filter(one -> again.test(one.getKey(), one.getValue()))
              .map(Map.Entry::getKey)
              .toList();
      sendProbe(links, maxWait).forEach((link, reply) -> best.merge(link, reply, better));
    }
    return best;
  }

  /**
   * Returns the delay that at least one reply must show. With large jitter, many replies are
   * faster.
   */
  private static Duration least(Slowed slowed) {
    var least = slowed.latency().minus(slowed.jitter());
    var half = slowed.latency().dividedBy(2);
    return least.compareTo(half) > 0 ? least : half;
  }

  private static boolean isLate(Reply reply, Duration least) {
    return reply.answer() == Answer.ANSWERED && reply.after().compareTo(least) >= 0;
  }

  private static Reply faster(Reply one, Reply other) {
    boolean isFaster =
        other.answer() == Answer.ANSWERED && other.after().compareTo(one.after()) < 0;
    return isFaster ? other : one;
  }

  private boolean isAny(Map<Link, Reply> replies, Answer status) {
    return disturbed.stream()
        .map(replies::get)
        .anyMatch(reply -> reply != null && reply.answer() == status);
  }

  /** Takes the baseline: probes the links that are to be disturbed, and one that is not. */
  public static LinkProbe at(
      Cluster cluster, Set<Link> disturbed, Disturbance disturbance, boolean isExperiment)
      throws InterruptedException {
    var names =
        Stream.concat(cluster.nodes().stream().map(Node::name), Stream.of(Network.CLIENTS))
            .toList();
    var other =
        names.stream()
            .flatMap(from -> cluster.nodes().stream().map(to -> new Link(from, to.name())))
            .filter(link -> !link.from().equals(link.to()))
            .filter(link -> !disturbed.contains(link))
            .filter(link -> !disturbed.contains(new Link(link.to(), link.from())))
            .findFirst();
    var probe = new LinkProbe(cluster, disturbed, other, disturbance, isExperiment);
    Duration longer = isExperiment ? EXPERIMENT_TIMEOUT : LONGER_TIMEOUT;
    BoundedWait.run(
        cluster, "link-baseline", BASELINE_LIMIT.plus(longer), () -> probe.measureBaseline(longer));
    probe.endBaseline();
    return probe;
  }

  private Map<Link, Reply> replies(Duration maxWait) {
    var links =
        Stream.concat(disturbed.stream(), other.stream())
            .filter(link -> !link.to().equals(Network.CLIENTS))
            .toList();
    return sendProbe(links, maxWait);
  }

  private Map<Link, Reply> sendProbe(List<Link> links, Duration maxWait) {
    return links.isEmpty()
        ? Map.of()
        : probes.map(looking -> looking.links(links, bytes(), maxWait)).orElse(Map.of());
  }

  private int bytes() {
    if (!(disturbance instanceof Narrowed narrow)) {
      return 1;
    }
    double held = (double) narrow.bytesPerSecond() * Thresholds.THROTTLED_DELAY.toMillis() / 1_000;
    return (int) Math.max(1, Math.min(MOST_BYTES, held));
  }

  /**
   * Probes the links while the fault is active. Returns empty if each link that responded before is
   * disturbed by another fault too, or leads to an unresponsive node.
   *
   * @param onReplies called when the links have been probed; the rest does not need the fault
   */
  Optional<ProbeResult> again(DisturbedLinks.Claim claim, Runnable onReplies) {
    if (disturbed.isEmpty()) {
      return Optional.of(
          new ProbeResult(
              false, "its shape selects no link; for a single node, use the shape clients"));
    }
    var responded = disturbed.stream().filter(this::respondedBefore).toList();
    if (responded.isEmpty()) {
      return Optional.of(summarize(List.of(), Optional.empty()));
    }
    claim.watch();
    var targets = responded.stream().filter(link -> !claim.isShared(link)).map(Link::to).toList();
    // In an experiment, the baseline has just shown this, and a slow node would outlast the fault.
    var ends = isExperiment ? targets : responsive(targets);
    if (ends.isEmpty()) {
      return Optional.empty();
    }
    var after = slowest(repeatedIfNoisy(replies(maxWait)));
    onReplies.run();
    var own = responded.stream().filter(link -> !claim.isShared(link)).toList();
    var stillResponsive = responsive(ends);
    var usable = own.stream().filter(link -> stillResponsive.contains(link.to())).toList();
    if (usable.isEmpty()) {
      return Optional.empty();
    }
    boolean isClear = usable.stream().anyMatch(link -> isClearlyDelayed(link, after.get(link)));
    var results = new ArrayList<ProbeResult>();
    for (var link : usable) {
      var was = before.get(link);
      var is = after.get(link);
      if (was == null || is == null) {
        continue;
      }
      if (!hasLateBaseline(link, is)) {
        results.add(new ProbeResult(isDisturbed(was, is), words(link, is)));
      } else if (!isClear) {
        results.add(
            new ProbeResult(false, words(link, is) + ", and before the fault " + was.words()));
      }
    }
    return Optional.of(summarize(results, other.map(after::get)));
  }

  private boolean respondedBefore(Link link) {
    var was = before.get(link);
    return was != null && was.answer() == Answer.ANSWERED;
  }

  private List<String> responsive(List<String> names) {
    return cluster.nodes().stream()
        .filter(node -> names.contains(node.name()) && responds(node))
        .map(Node::name)
        .toList();
  }

  private boolean responds(Node node) {
    return probes
        .filter(looking -> looking.reachesDirectly(node))
        .map(looking -> looking.node(node, nodeTimeout()).answer() == Answer.ANSWERED)
        .or(() -> cluster.capability(Processes.class).map(processes -> processes.alive(node)))
        .orElse(true);
  }

  /** A node must not count as down because it is as slow as it was before the fault. */
  Duration nodeTimeout() {
    return isExperiment ? EXPERIMENT_TIMEOUT : maxWait;
  }

  /** With jitter, one late response per link is enough to confirm the fault. */
  private Map<Link, Reply> slowest(Map<Link, Reply> first) {
    return disturbance instanceof Slowed slowed && !slowed.jitter().isZero()
        ? best(first, this::seemsUndisturbed, LinkProbe::slower)
        : first;
  }

  private boolean seemsUndisturbed(Link link, Reply is) {
    var was = before.get(link);
    return disturbed.contains(link)
        && was != null
        && was.answer() == Answer.ANSWERED
        && !isDisturbed(was, is);
  }

  private static Reply slower(Reply one, Reply other) {
    return other.after().compareTo(one.after()) > 0 ? other : one;
  }

  /** Noise only adds time, so a second probe can expose a link that merely seemed delayed. */
  private Map<Link, Reply> repeatedIfNoisy(Map<Link, Reply> first) {
    var fastest = new LinkedHashMap<>(first);
    if (disturbed.stream().anyMatch(link -> hasLateBaseline(link, first.get(link)))) {
      replies(maxWait).forEach((link, reply) -> fastest.merge(link, reply, LinkProbe::faster));
    }
    return fastest;
  }

  /** Returns whether a reply is as late as the fault requires, but no later than its baseline. */
  private boolean hasLateBaseline(Link link, @Nullable Reply is) {
    return is != null
        && delay().filter(least -> isLate(is, least)).isPresent()
        && seemsUndisturbed(link, is);
  }

  /** Returns whether a link shows a delay that its baseline cannot explain. */
  private boolean isClearlyDelayed(Link link, @Nullable Reply is) {
    var was = before.get(link);
    return was != null
        && is != null
        && delay()
            .map(least -> isLate(was, least) ? was.after().plus(least) : least)
            .filter(least -> isLater(was, is, least))
            .isPresent();
  }

  /** Returns the delay that a probe must show, or empty if the fault prevents any response. */
  private Optional<Duration> delay() {
    if (disturbance instanceof Slowed slowed) {
      return Optional.of(least(slowed));
    }
    return disturbance instanceof Narrowed
        ? Optional.of(Thresholds.THROTTLED_DELAY.dividedBy(2))
        : Optional.empty();
  }

  private boolean isDisturbed(Reply was, Reply is) {
    return delay()
        .map(least -> is.answer() == Answer.SILENT || isLater(was, is, least))
        .orElse(is.answer() != Answer.ANSWERED);
  }

  private static boolean isLater(Reply was, Reply is, Duration by) {
    return is.after().compareTo(by) >= 0 && is.after().compareTo(was.after()) > 0;
  }

  /**
   * Combines the results. The description shows the first unaffected link, or else the first link.
   */
  private ProbeResult summarize(List<ProbeResult> results, Optional<Reply> undisturbed) {
    if (results.isEmpty()) {
      return new ProbeResult(
          false,
          "none of the links responded to a probe before the fault; use .probe(...) on the backend"
              + " to send a request that the nodes respond to");
    }
    var example =
        results.stream().filter(result -> !result.confirmed()).findFirst().orElse(results.get(0));
    var others = results.size() == 1 ? "" : " (one of " + results.size() + " links)";
    var rest =
        undisturbed
            .map(reply -> "; " + words(other.orElseThrow(), reply) + ", not targeted")
            .orElse("");
    return new ProbeResult(
        ProbeResult.all(results).confirmed(), example.observation() + others + rest);
  }

  private static String words(Link link, Reply reply) {
    return link.from() + " to " + link.to() + ": " + reply.words();
  }
}
