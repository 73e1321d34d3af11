package dev.ordeal.harness.internal.sockets;

import dev.ordeal.checkers.internal.facts.StrayTraffic;
import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.harness.internal.sockets.DirectUse.Kind;
import dev.ordeal.harness.internal.sockets.TestCalls.Call;
import dev.ordeal.harness.internal.sockets.TestCalls.Caller;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Counts the {@link DirectUse}s of one node that the test's own calls do not explain. */
final class StrayCount {
  /** The most uses to keep in memory. */
  private static final int MAX_USES = 500_000;

  private record Lookups(long count, Interval time) {}

  private final TestCalls calls;
  private final List<DirectUse> uses = new ArrayList<>();
  private final List<Lookups> lookups = new ArrayList<>();
  private long lastTotal;

  /** The numbers of uses at the polls that began and ended the load. */
  private int beforeLoad;

  private int untilLoadEnd = MAX_USES;

  /**
   * Creates a counter.
   *
   * @param lookups see {@link ProxiedLinks#lookups}
   */
  StrayCount(TestCalls calls, long lookups) {
    this.calls = calls;
    this.lastTotal = lookups;
  }

  void add(DirectUse use) {
    if (uses.size() < MAX_USES) {
      uses.add(use);
    }
  }

  /** Notes that the uses so far preceded the load. */
  void beginLoad() {
    beforeLoad = uses.size();
  }

  /** Notes that all later uses follow the load, unless it resumes and ends again. */
  void endLoad() {
    untilLoadEnd = uses.size();
  }

  /** Takes the total of the lookups, the new ones of which were made in the given interval. */
  void addLookups(long total, Interval time) {
    if (total > lastTotal) {
      lookups.add(new Lookups(total - lastTotal, time));
      lastTotal = total;
    }
  }

  /**
   * Estimates the unexplained uses of one kind, but at most a limit. Those between the calls are
   * extrapolated to the time that the calls hide.
   *
   * @param polls the time that each poll assigned to the traffic that it found
   */
  StrayTraffic of(Kind kind, List<Interval> polls, long limit) {
    var all = uses.stream().filter(use -> use.kind() == kind).toList();
    if (all.isEmpty()) {
      return StrayTraffic.NONE;
    }
    var hiding = explaining(kind).map(Call::time).toList();
    var hidden = new Periods(hiding.stream());
    var between = all.stream().filter(use -> !hidden.overlap(use.time())).toList();
    Interval load = calls.load();
    double visibleShare = shareOutside(hidden, polls.stream().filter(load::contains).toList());
    long seen = kind == Kind.TEST_JVM ? between.size() : withoutLookups(between, all.size());
    long count = Math.round(seen / Math.max(Thresholds.VISIBLE_SHARE, visibleShare));
    if (visibleShare < Thresholds.VISIBLE_SHARE) {
      count = Math.max(count, surplus(all.stream().map(DirectUse::time).toList(), hiding));
    }
    return new StrayTraffic(
        Math.max(0, Math.min(count, Math.min(limit, all.size()))),
        (between.isEmpty() ? all : between).get(0).target(),
        uses.size() < MAX_USES ? "" : "the receiver had more than " + MAX_USES + " direct uses");
  }

  /**
   * Returns the short connections that the test cannot have opened, however coarse their times are.
   * Each lookup and each call of a pooled observer around that time may explain one.
   */
  StrayTraffic lowerBound() {
    var hidden = new Periods(explaining(Kind.SHORT).map(Call::time));
    var between =
        uses.stream()
            .filter(use -> use.kind() == Kind.SHORT && !hidden.overlap(use.time()))
            .toList();
    var times = new Periods(between.stream().map(DirectUse::time));
    long observations =
        calls.all().stream()
            .filter(call -> call.caller() == Caller.OBSERVER && times.overlap(call.time()))
            .count();
    long count =
        between.size()
            - observations
            - lookupsIn(time -> times.overlap(time) || !hidden.overlap(time));
    return count > 0 ? new StrayTraffic(count, between.get(0).target(), "") : StrayTraffic.NONE;
  }

  /**
   * Returns whether coarse polls leave it open who opened the short connections: the calls hide
   * most of the load, and there are more connections than calls or lookups.
   */
  boolean isAmbiguous(List<Interval> polls) {
    Interval load = calls.load();
    var hiding = explaining(Kind.SHORT).map(Call::time).toList();
    var ofLoad = polls.stream().filter(load::overlaps).toList();
    var covered = new Periods(ofLoad.stream());
    long connections =
        uses.stream().filter(use -> use.kind() == Kind.SHORT && load.overlaps(use.time())).count();
    return shareOutside(new Periods(hiding.stream()), ofLoad) < Thresholds.VISIBLE_SHARE
        && connections
            > Math.max(hiding.stream().filter(covered::overlap).count(), lookupsIn(load::overlaps));
  }

  /**
   * Returns the short connections under load beyond those that the calls need, by their numbers
   * alone. That works even if the polls are so slow that each overlaps a call.
   */
  StrayTraffic excess() {
    int end = Math.max(beforeLoad, Math.min(untilLoadEnd, uses.size()));
    var ofLoad = shortOnes(uses.subList(beforeLoad, end));
    Interval load = calls.load();
    long lateCalls =
        calls.all().stream()
            .filter(call -> call.caller() == Caller.OBSERVER && call.time().start() > load.end())
            .count();
    long perCall = perCall(shortOnes(uses.subList(end, uses.size())).size(), lateCalls);
    long count =
        ofLoad.size()
            - perCall * explaining(Kind.SHORT).map(Call::time).filter(load::overlaps).count()
            - lookupsIn(load::overlaps);
    return count > 0 ? new StrayTraffic(count, ofLoad.get(0).target(), "") : StrayTraffic.NONE;
  }

  private static List<DirectUse> shortOnes(List<DirectUse> all) {
    return all.stream().filter(use -> use.kind() == Kind.SHORT).toList();
  }

  private static long perCall(double uses, long calls) {
    return Math.max(1, (long) Math.ceil(uses / Math.max(1, calls)));
  }

  /**
   * Returns the uses under load that exceed what the calls need. The calls after the load show how
   * many uses one call needs.
   */
  private long surplus(List<Interval> all, List<Interval> hiding) {
    Interval load = calls.load();
    var late = hiding.stream().filter(time -> time.start() > load.end()).toList();
    double lateUses = all.stream().filter(new Periods(late.stream())::overlap).count();
    long explained =
        perCall(lateUses, late.size()) * hiding.stream().filter(load::overlaps).count();
    return all.stream().filter(load::contains).count()
        - Math.max(explained, lookupsIn(load::overlaps));
  }

  /** Returns the calls that explain all uses of a kind during them. */
  private Stream<Call> explaining(Kind kind) {
    var closings =
        new Periods(uses.stream().filter(use -> use.kind() != Kind.TEST_JVM).map(DirectUse::time));
    return calls.all().stream()
        .collect(Collectors.groupingBy(call -> List.of(call.caller(), call.f())))
        .values()
        .stream()
        .filter(ofFunction ->
            switch (ofFunction.get(0).caller()) {
              case OBSERVER -> kind == Kind.TEST_JVM || opensConnections(ofFunction, closings);
              case LINK_FAULT -> false;
              case OTHER -> true;
            })
        .flatMap(List::stream);
  }

  /** Tells an unpooled observer from a pooled one, if possible by its calls after the load. */
  private boolean opensConnections(List<Call> observations, Periods closings) {
    var all = observations.stream().filter(Call::isOk).map(Call::time).toList();
    var late = all.stream().filter(time -> time.start() > calls.load().end()).toList();
    var decisive = late.isEmpty() ? all : late;
    return 2 * decisive.stream().filter(closings::overlap).count() >= decisive.size();
  }

  /** Each lookup by a link fault or by a client explains one connection. */
  private long withoutLookups(List<DirectUse> between, long all) {
    var linkFaults =
        new Periods(
            calls.all().stream()
                .filter(call -> call.caller() == Caller.LINK_FAULT)
                .map(Call::time));
    long during = between.stream().map(DirectUse::time).filter(linkFaults::overlap).count();
    long count = between.size() - Math.min(during, lookupsIn(linkFaults::overlap));
    var anyCall = new Periods(calls.all().stream().map(Call::time));
    boolean isLookedUpByClients = lookupsIn(time -> !anyCall.overlap(time)) > 0;
    return isLookedUpByClients ? Math.min(count, all - lookupsIn(any -> true)) : count;
  }

  long lookupsIn(Predicate<Interval> isWanted) {
    return lookups.stream()
        .filter(some -> isWanted.test(some.time))
        .mapToLong(Lookups::count)
        .sum();
  }

  private static double shareOutside(Periods hidden, List<Interval> polls) {
    double all = polls.stream().mapToLong(Interval::length).sum();
    return all == 0
        ? 1
        : polls.stream().filter(poll -> !hidden.overlap(poll)).mapToLong(Interval::length).sum()
            / all;
  }
}
