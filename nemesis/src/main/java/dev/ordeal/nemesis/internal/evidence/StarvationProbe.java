package dev.ordeal.nemesis.internal.evidence;

import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Pressure;
import dev.ordeal.harness.cluster.Pressure.Reading;
import dev.ordeal.harness.cluster.Pressure.Resource;
import dev.ordeal.harness.cluster.Probes;
import dev.ordeal.harness.cluster.Probes.Answer;
import dev.ordeal.harness.cluster.Probes.Reply;
import dev.ordeal.harness.cluster.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Confirms that a limit on a node's CPU, memory or file descriptors took effect. It relies on the
 * node's responses and the kernel's counters, rather than assuming that the requested limit was
 * applied.
 */
public record StarvationProbe(Cluster cluster, Pressure pressure, Resource resource, Node node) {
  private static final int PROBES_MIN = 8;
  private static final int PROBES_MAX = 1000;

  /** Long enough to span several periods of any CPU throttling mechanism. */
  private static final Duration PROBING = Duration.ofMillis(400);

  private static final double MEBI = 1024 * 1024;

  /** One sample: the replies to probes, and the kernel's counters. */
  public record Sample(List<Reply> replies, Optional<Reading> reading) {
    boolean hasResponded() {
      return !replies.isEmpty()
          && replies.stream().allMatch(reply -> reply.answer() == Answer.ANSWERED);
    }

    Optional<Reply> slowest() {
      return replies.stream().max(Comparator.comparing(Reply::after));
    }

    Duration median() {
      var times = replies.stream().map(Reply::after).sorted().toList();
      return times.isEmpty() ? Duration.ZERO : times.get(times.size() / 2);
    }

    /** Returns the share of the total time that was spent in replies slower than {@code usual}. */
    double lostAbove(Duration usual) {
      long all = 0;
      long lost = 0;
      for (Reply reply : replies) {
        long nanos = reply.after().toNanos();
        all += nanos;
        lost += nanos > usual.toNanos() ? nanos : 0;
      }
      return all == 0 ? 0 : (double) lost / all;
    }
  }

  /** Takes a sample. */
  public Sample look() {
    var replies = new ArrayList<Reply>();
    cluster.capability(Probes.class).ifPresent(probes -> probe(probes, replies));
    return new Sample(replies, pressure.read(node, resource));
  }

  private void probe(Probes probes, List<Reply> replies) {
    if (resource != Resource.CPU) {
      replies.add(probes.node(node));
      return;
    }
    var spent = Duration.ZERO;
    for (int probe = 0; probe < PROBES_MAX; probe++) {
      if (probe >= PROBES_MIN && spent.compareTo(PROBING) > 0) {
        return;
      }
      var reply = probes.node(node);
      replies.add(reply);
      spent = spent.plus(reply.after());
    }
  }

  /** Returns whether the node is short of processor time now, and was not before. */
  public ProbeResult throttledSince(Sample before) {
    var after = look();
    return new ProbeResult(
        isSlower(before, after) || isHeldBack(before, after), words(before, after));
  }

  String words(Sample before, Sample after) {
    var words = new StringBuilder(node.name());
    after.reading.ifPresent(reading -> words.append(words(reading)));
    after
        .slowest()
        .ifPresent(reply -> {
          words.append(after.reading.isPresent() ? "; probe: " : " probed: ").append(reply.words());
          before.slowest().ifPresent(was -> words.append(" (before: ").append(was.words() + ")"));
        });
    return words.toString();
  }

  String words(Reading reading) {
    if (resource == Resource.CPU) {
      return " was throttled " + reading.heldBack() + " times";
    }
    double unit = resource == Resource.MEMORY ? MEBI : 1;
    var limit =
        reading.limit() == Long.MAX_VALUE
            ? "without a limit"
            : String.format(Locale.ROOT, "of at most %.0f", reading.limit() / unit);
    return String.format(
        Locale.ROOT,
        " has %.0f %s %s",
        reading.used() / unit,
        resource == Resource.MEMORY ? "MiB" : "file descriptors",
        limit);
  }

  /** In virtual time there are no random delays, so no tolerance is needed. */
  private boolean isSlower(Sample before, Sample after) {
    boolean mayBeNoise = cluster.capability(VirtualTime.class).isEmpty();
    var usual =
        before
            .median()
            .multipliedBy(2)
            .plus(mayBeNoise ? Thresholds.SCHEDULING_DELAY : Duration.ZERO);
    return before.hasResponded()
        && after.lostAbove(usual) > before.lostAbove(usual) + Thresholds.STARVED_SHARE;
  }

  private static boolean isHeldBack(Sample before, Sample after) {
    return before.reading.isPresent()
        && after.reading.isPresent()
        && after.reading.get().heldBack() > before.reading.get().heldBack();
  }
}
