package dev.ordeal.workloads.conformance;

import static dev.ordeal.workloads.conformance.LockService.LEASE;
import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.Client;
import dev.ordeal.workloads.Elections;
import dev.ordeal.workloads.Locks;
import dev.ordeal.workloads.RateLimits;
import dev.ordeal.workloads.conformance.LockService.Expiry;
import dev.ordeal.workloads.conformance.LockService.Owner;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/** Defines the conformance suite's entries for the lock, rate limit and election workloads. */
final class CoordinationEntries {
  private static final String NO_PROGRESS = "no-progress";

  private CoordinationEntries() {}

  static List<Entry> all() {
    return Stream.of(exclusiveLocks(), fencedLocks(), Stream.of(rateLimit()), elections())
        .flatMap(Function.identity())
        .map(entry -> entry.bug(NodeBug.REPLICA_HANGS, NO_PROGRESS))
        .toList();
  }

  /**
   * Without a stated lease, a stuck lock looks like one that an indeterminate acquire has orphaned.
   * A lock that never expires is orphaned for good if its key is lost, or if an acquire takes
   * effect after its client was closed.
   */
  private static Stream<Entry> exclusiveLocks() {
    return Stream.of(
            stuck(exclusive("permanent key", Expiry.NEVER, Owner.KEY))
                .without(Quirk.LOST_RESPONSES, Quirk.DELAYED_REQUESTS),
            probed(stuckOrOrphaned(exclusive("permanent client", Expiry.NEVER, Owner.CLIENT)))
                .without(Quirk.DELAYED_REQUESTS),
            probed(stuckOrOrphaned(exclusive("permanent process", Expiry.NEVER, Owner.PROCESS))),
            stuckOrOrphaned(exclusive("session", Expiry.SESSION, Owner.KEY)),
            probed(stuck(Entry.of("Locks.exclusive lease", CoordinationEntries::leased)))
                .allowing(Quirk.SESSION_BOUND))
        .map(entry ->
            entry
                .allowing(Quirk.REENTRANT, Quirk.IDEMPOTENT_RELEASE)
                .bug(LockService.Bug.GRANTS_TWICE, "mutual-exclusion")
                .bug(LockService.Bug.FORGETS_HOLDER_IN_OUTAGE, "mutual-exclusion"));
  }

  private static Entry exclusive(String variant, Expiry expiry, Owner owner) {
    return Entry.of(
        "Locks.exclusive " + variant,
        testbed -> Locks.exclusive(new LockService(testbed, expiry).exclusive(owner)));
  }

  private static Workload leased(Testbed testbed) {
    Owner owner = testbed.chance(0.3) ? Owner.KEY : Owner.CLIENT;
    return Locks.exclusive(new LockService(testbed, Expiry.RENEWED_LEASE).exclusive(owner), LEASE);
  }

  private static Entry probed(Entry entry) {
    return entry.bug(LockService.Bug.RELEASES_FOR_ANY_CLIENT, "mutual-exclusion");
  }

  private static Entry stuckOrOrphaned(Entry entry) {
    return entry
        .bug(LockService.Bug.NEVER_GRANTS, NO_PROGRESS, Entry.INCONCLUSIVE)
        .bug(LockService.Bug.NEVER_FREES, NO_PROGRESS, Entry.INCONCLUSIVE);
  }

  private static Stream<Entry> fencedLocks() {
    return Stream.of(
            Entry.of(
                "Locks.fenced session",
                testbed -> Locks.fenced(new LockService(testbed, Expiry.SESSION).fenced())),
            Entry.of(
                "Locks.fenced lease",
                testbed ->
                    Locks.fenced(new LockService(testbed, Expiry.FIXED_LEASE).fenced(), LEASE)))
        .map(entry ->
            stuck(entry)
                .allowing(Quirk.REENTRANT, Quirk.IDEMPOTENT_RELEASE)
                .bug(LockService.Bug.RELEASES_FOR_ANY_CLIENT, "release-by-non-owner")
                .bug(LockService.Bug.REPEATS_TOKENS, "token-not-growing")
                .bug(LockService.Bug.RESETS_TOKENS_IN_OUTAGE, "token-not-growing")
                .bug(LockService.Bug.ACCEPTS_STALE_TOKENS, "stale-token-write")
                .bug(LockService.Bug.LOSES_WRITES, "stale-read"));
  }

  private static Entry stuck(Entry entry) {
    return entry
        .bug(LockService.Bug.NEVER_GRANTS, NO_PROGRESS)
        .bug(LockService.Bug.NEVER_FREES, NO_PROGRESS);
  }

  private static Entry rateLimit() {
    var entry =
        Entry.of(
            "RateLimits.atMost",
            testbed ->
                RateLimits.atMost(
                    new RateLimiter(testbed).connector(), RateLimiter.LIMIT, RateLimiter.WINDOW));
    for (var bug : RateLimiter.Bug.values()) {
      entry = entry.bug(bug, "limit-exceeded");
    }
    return entry;
  }

  private static Stream<Entry> elections() {
    var twoInOneTerm = "two-leaders-in-one-term";
    return Stream.of(
        election("exclusive", Elections::exclusive, true, false)
            .bug(Electorate.Bug.LEADS_IN_ISOLATION, "split-brain")
            .bug(Electorate.Bug.STEPS_DOWN_LATE, "split-brain"),
        election("terms", Elections::terms, false, true)
            .bug(Electorate.Bug.REUSES_TERM, twoInOneTerm),
        election("exclusiveTerms", Elections::exclusiveTerms, true, true)
            .bug(Electorate.Bug.LEADS_IN_ISOLATION, "split-brain")
            .bug(Electorate.Bug.STEPS_DOWN_LATE, "split-brain")
            .bug(Electorate.Bug.REUSES_TERM, twoInOneTerm));
  }

  private static Entry election(
      String name,
      BiFunction<Client.Connector, Duration, Workload> workload,
      boolean isExclusive,
      boolean hasTerms) {
    Map<Testbed, Electorate> running = new HashMap<>();
    return Entry.of(
            "Elections." + name,
            testbed -> {
              var electorate = new Electorate(testbed, isExclusive);
              running.put(testbed, electorate);
              return workload.apply(electorate.connector(hasTerms), electorate.within());
            })
        .onNodes(3, 5)
        .adjusting(
            (testbed, trial) -> trial.faults(running.remove(testbed).faults()).time(ofSeconds(4)))
        .bug(Electorate.Bug.NEVER_ELECTS_AGAIN, "no-leader")
        .bug(Electorate.Bug.NEVER_LEARNS, "divergent-leaders");
  }
}
