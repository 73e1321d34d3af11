package dev.ordeal.checkers.internal.evidence;

import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Lease;
import dev.ordeal.checkers.timeline.internal.shared.AppliedFault;
import dev.ordeal.checkers.timeline.internal.shared.FaultTimeline;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * How long faults kept those away who held something: if none lasted as long as a lease does, no
 * lease can have run out, and that is what most of its promises are about.
 *
 * <p>Process p talks to the node at p modulo their number; what that node suffers, its clients do.
 * A fault is taken to last from the invocation of its injection to the end of its healing, so that
 * no absence was longer than told here.
 */
public final class Holders {

  /** How a fault keeps a node away, and does nothing else to it. */
  private enum Absence {
    PAUSED("paused"),
    STALLED("stalled"),
    CUT_OFF("cut off");

    private static final Map<String, Absence> BY_KIND =
        Map.of("pause", PAUSED, "stall", STALLED, "partition", CUT_OFF);

    private final String word;

    Absence(String word) {
      this.word = word;
    }
  }

  /**
   * When a node was away, in nanoseconds.
   *
   * @param lastEnd the latest end of this one and of those before it
   */
  private record Away(Absence how, long from, long to, long lastEnd) {}

  /** The absences of one node, in the order of their beginnings. */
  private static final class Absences {
    private final List<Away> all = new ArrayList<>();
    private int begun;

    void add(Absence how, long from, long to) {
      long before = all.isEmpty() ? to : all.get(all.size() - 1).lastEnd;
      all.add(new Away(how, from, to, Math.max(to, before)));
    }

    /** Those that meet a span that ends now; none that is asked for later ends sooner. */
    List<Away> meeting(long from, long now) {
      while (begun < all.size() && all.get(begun).from <= now) {
        begun++;
      }
      var met = new ArrayList<Away>();
      for (int at = begun - 1; at >= 0 && all.get(at).lastEnd >= from; at--) {
        met.add(all.get(at));
      }
      return met;
    }
  }

  private final Lease lease;
  private final List<Absences> absences = new ArrayList<>();
  private final Map<Absence, Long> longestHeld = new EnumMap<>(Absence.class);
  private long longest;
  private boolean isOther;

  private Holders(Lease lease) {
    this.lease = lease;
  }

  /**
   * Looks at a history.
   *
   * @param nodes the names of the nodes that clients connect to, in order
   */
  public static Holders of(FaultTimeline timeline, Lease lease, List<String> nodes) {
    History history = timeline.history();
    var holders = new Holders(lease);
    nodes.forEach(node -> holders.absences.add(new Absences()));
    timeline.faults().forEach(injection -> holders.add(injection, history, nodes));
    if (!nodes.isEmpty()) {
      holders.follow(history);
    }
    return holders;
  }

  private void add(AppliedFault injection, History history, List<String> nodes) {
    if (!injection.isConfirmed()) {
      return;
    }
    var how = Absence.BY_KIND.get(injection.kind());
    if (how == null) {
      isOther = true;
      return;
    }
    longestHeld.putIfAbsent(how, 0L);
    long from = injection.began().time();
    long to = end(injection, history);
    longest = Math.max(longest, to - from);
    for (int node = 0; node < nodes.size(); node++) {
      if (injection.targets().hit(nodes.get(node), nodes.size())) {
        absences.get(node).add(how, from, to);
      }
    }
  }

  /** When it was healed, or when it ended by itself, as a stall does. */
  private static long end(AppliedFault fault, History history) {
    long healed = Math.min(fault.healed().time(), history.time(history.size() - 1));
    return fault
        .expiry()
        .map(expiry -> Math.min(healed, fault.applied().time() + expiry.toNanos()))
        .orElse(healed);
  }

  /**
   * A lease may run out from when it was asked for until its return was answered: what a node that
   * is away has taken or not yet passed on is held, too.
   */
  private void follow(History history) {
    var since = new HashMap<Integer, Long>();
    for (int at = 0; at < history.size(); at++) {
      int process = history.process(at);
      if (process == Op.NEMESIS) {
        continue;
      }
      if (isGrant(history, at)) {
        since.putIfAbsent(process, history.time(history.partner(at)));
      } else if (history.type(at) == Type.INFO) {
        ended(process, since.remove(process), history.time(at), true);
      } else if (isOver(history, at)) {
        ended(process, since.remove(process), history.time(at), false);
      }
    }
    long end = history.size() == 0 ? 0 : history.time(history.size() - 1);
    since.forEach((process, from) -> ended(process, from, end, true));
  }

  private boolean isGrant(History history, int at) {
    return history.type(at) == Type.OK && history.f(at).equals(lease.gained());
  }

  /** It was given back, or is asked for again: a return that failed is believed by then. */
  private boolean isOver(History history, int at) {
    return history.type(at) == Type.OK && history.f(at).equals(lease.returned())
        || history.type(at) == Type.INVOKE && history.f(at).equals(lease.gained());
  }

  /**
   * A process holds no more.
   *
   * @param isGivenUp whether nobody knows how its last operation ended: that may still be done when
   *     the fault is over
   */
  private void ended(int process, @Nullable Long since, long now, boolean isGivenUp) {
    if (since != null) {
      for (Away away : absences.get(process % absences.size()).meeting(since, now)) {
        long until = isGivenUp ? away.to : Math.min(away.to, now);
        longestHeld.merge(away.how, until - Math.max(since, away.from), Math::max);
      }
    }
  }

  /** What is missing if no lease can have run out; a note if these faults let none run out. */
  public Evidence evidence() {
    if (longestHeld.isEmpty()) {
      return Evidence.none();
    }
    return isTooShort()
        ? new Evidence(Map.of(), Map.of(), List.of(gap()))
        : new Evidence(Map.of(), Map.of(), List.of(), note().stream().toList());
  }

  /**
   * Whether no lease can have run out, if it is known how long one lasts. What does more to a node
   * than to keep it away matters at once; and whom a fault meets is luck, which is no gap.
   */
  private boolean isTooShort() {
    return !isOther && longest < lease.length().toNanos();
  }

  private String gap() {
    return "No fault lasted as long as a %s does, which is %s: the %s; let faults last longer."
        .formatted(lease.what(), seconds(lease.length().toNanos()), absence());
  }

  /** Where nobody said how long a lease lasts, only the reader can know whether that matters. */
  private Optional<String> note() {
    long length = lease.length().toNanos();
    return length > 0 && Collections.max(longestHeld.values()) >= length
        ? Optional.empty()
        : Optional.of(
            "The %s: this tests no %s that lasts %s."
                .formatted(absence(), lease.what(), length == 0 ? "longer" : seconds(length)));
  }

  private String absence() {
    var met = longestHeld.entrySet().stream().filter(one -> one.getValue() > 0).toList();
    var holder = lease.what() + "'s holder was ";
    if (met.isEmpty()) {
      var kinds = longestHeld.keySet().stream().map(how -> how.word);
      return holder + "never " + kinds.collect(Collectors.joining(" or ")) + " while it held it";
    }
    return holder
        + met.stream()
            .map(one -> one.getKey().word + " for at most " + seconds(one.getValue()))
            .collect(Collectors.joining(", "));
  }

  private static String seconds(long nanos) {
    var seconds = Duration.ofNanos(nanos).toMillis() / 1e3;
    return String.format(Locale.ROOT, seconds < 10 ? "%.1f s" : "%.0f s", seconds);
  }
}
