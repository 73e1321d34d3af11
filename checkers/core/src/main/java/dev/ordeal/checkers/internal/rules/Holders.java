package dev.ordeal.checkers.internal.rules;

import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Lease;
import dev.ordeal.checkers.Obligation;
import dev.ordeal.checkers.internal.facts.RunFacts;
import dev.ordeal.checkers.internal.timeline.AppliedFault;
import dev.ordeal.checkers.internal.timeline.ClientNodes;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.checkers.timeline.FaultTrait;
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
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Measures for how long faults made the holders of a lease, such as an expiring lock, unreachable.
 * If no fault lasted as long as the lease, no lease can have expired. The run then did not test
 * expiry, which most guarantees of a lease are about.
 *
 * <p>A client is affected by every fault of its node. A fault is assumed to last from the
 * invocation of its injection to the end of its heal, so the reported times are upper bounds.
 */
public final class Holders {

  /** The faults that make a node unreachable without any other effect. */
  private enum Absence {
    PAUSED("paused"),
    STALLED("stalled"),
    CUT_OFF("cut off");

    private final String word;

    Absence(String word) {
      this.word = word;
    }

    static @Nullable Absence of(AppliedFault fault) {
      if (fault.has(FaultTrait.SUSPENDS_PROCESS)) {
        return fault.impact().expiry().isPresent() ? STALLED : PAUSED;
      }
      return fault.has(FaultTrait.CUTS_LINKS) ? CUT_OFF : null;
    }
  }

  /**
   * A period in which a node was unreachable, in nanoseconds.
   *
   * @param lastEnd the latest end of this period and all earlier ones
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

    /**
     * Returns the absences that overlap an interval. {@code now} must not decrease between calls.
     */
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
  private final ClientNodes clients;
  private final List<Absences> absences = new ArrayList<>();
  private final Map<Absence, Long> longestHeld = new EnumMap<>(Absence.class);
  private long longest;
  private boolean isOther;

  private Holders(Lease lease, ClientNodes clients) {
    this.clients = clients;
    this.lease = lease;
  }

  /**
   * Analyses the lease holders of a run.
   *
   * @param nodes the names of the nodes that clients connect to, in order
   */
  public static Holders of(FaultTimeline timeline, Lease lease, List<String> nodes) {
    History history = timeline.history();
    var holders = new Holders(lease, new ClientNodes(nodes));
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
    var how = Absence.of(injection);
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

  /** Returns when a fault was healed, or when it ended by itself, as a stall does. */
  private static long end(AppliedFault fault, History history) {
    long healed = Math.min(fault.healed().time(), history.time(history.size() - 1));
    return fault
        .impact()
        .expiry()
        .map(expiry -> Math.min(healed, fault.applied().time() + expiry.toNanos()))
        .orElse(healed);
  }

  /**
   * A lease counts as held from its request until its release completes, because an unreachable
   * node may hold a lease that it has acquired but not yet reported, or not yet released.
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

  /**
   * A hold ends with a release, or with the next request: by then the client has given up on a
   * failed release.
   */
  private boolean isOver(History history, int at) {
    return history.type(at) == Type.OK && history.f(at).equals(lease.returned())
        || history.type(at) == Type.INVOKE && history.f(at).equals(lease.gained());
  }

  /**
   * Records that a process no longer holds the lease.
   *
   * @param isGivenUp whether its last operation is indeterminate, and so may still take effect when
   *     the fault ends
   */
  private void ended(int process, @Nullable Long since, long now, boolean isGivenUp) {
    if (since != null) {
      for (Away away : absences.get(clients.indexOf(process)).meeting(since, now)) {
        long until = isGivenUp ? away.to : Math.min(away.to, now);
        longestHeld.merge(away.how, until - Math.max(since, away.from), Math::max);
      }
    }
  }

  /** Returns the evidence about the lease that clients hold, if any. */
  public static Evidence check(RunFacts facts) {
    return facts
        .expected()
        .lease()
        .filter(any -> !facts.nodes().isEmpty())
        .map(lease -> of(facts.timeline(), lease, facts.nodes()).evidence())
        .orElse(Evidence.none());
  }

  /**
   * Returns a gap if no fault was long enough for a lease to expire, and otherwise whether a holder
   * was unreachable for that long.
   */
  public Evidence evidence() {
    if (longestHeld.isEmpty()) {
      return Evidence.none();
    }
    return isTooShort()
        ? Evidence.missing(Gap.Cause.FAULT_TOO_WEAK, "lease", gap())
        : Evidence.of(List.of(expiry()));
  }

  /**
   * Returns whether the lease's length is known and no fault lasted that long. Other kinds of
   * fault, such as a crash, matter at any length. Whether a fault hits a holder is random, so that
   * is no gap.
   */
  private boolean isTooShort() {
    return !isOther && longest < lease.length().toNanos();
  }

  private String gap() {
    return "No fault outlasted the %s's lease of %s: the %s. Use longer faults."
        .formatted(lease.what(), seconds(lease.length().toNanos()), absence());
  }

  /**
   * One session of a list can meet this obligation for all. If the length of the lease is unknown,
   * only the user can decide whether the times suffice.
   */
  private Obligation expiry() {
    long length = lease.length().toNanos();
    String which = length > 0 ? "the lease of " + seconds(length) : "an undeclared lease";
    var expiry = Obligation.open(Obligation.Kind.FAULT, "expiry of " + which);
    return length > 0 && Collections.max(longestHeld.values()) >= length
        ? expiry.met("the " + absence())
        : expiry.notApplicable("the " + absence());
  }

  private String absence() {
    var met = longestHeld.entrySet().stream().filter(one -> one.getValue() > 0).toList();
    var holder = lease.what() + " holder was ";
    if (met.isEmpty()) {
      var kinds = longestHeld.keySet().stream().map(how -> how.word);
      return holder + "never " + kinds.collect(Collectors.joining(" or "));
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
