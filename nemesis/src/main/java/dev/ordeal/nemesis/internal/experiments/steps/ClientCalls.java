package dev.ordeal.nemesis.internal.experiments.steps;

import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.history.Op;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The operations that some clients have invoked under the faults of an experiment, and the outages
 * that these prove. Times are in nanoseconds.
 */
final class ClientCalls {
  /** An operation, whose completion is null while it is in flight. */
  record Call(String node, Op invocation, @Nullable Op completion) {
    boolean isOk() {
      return completion != null && completion.type() == Op.Type.OK;
    }

    String f() {
      return invocation.f();
    }

    long began() {
      return invocation.time();
    }
  }

  /** A time in which clients were not served, with its first and its last call. */
  record Interval(long length, List<Call> ends) {
    static final Interval NONE = new Interval(0, List.of());

    static Interval of(Call first, Call last, long until) {
      return new Interval(until - first.began(), Stream.of(first, last).distinct().toList());
    }

    Interval orLonger(Interval other) {
      return other.length > length ? other : this;
    }
  }

  /**
   * Failures that recur, from one position among the calls to another.
   *
   * @param closing how many further calls without a failure show that it has ended
   */
  private record Series(int first, int last, int closing) {}

  private final List<Call> calls;
  private final Set<String> frequent;
  private final BaselineOutcomes usual;
  private final int sample;
  private final long now;

  /** The positions of the calls that have ended as none does without faults. */
  private final BitSet failed = new BitSet();

  /**
   * Classifies some calls. A standby's rejection is a failure too if its node serves the function
   * before and after it.
   *
   * @param calls in the order of their invocations
   * @param frequent the functions that must succeed
   * @param sample how many calls hardly ever lack the work of any node
   */
  ClientCalls(
      List<Call> calls, Set<String> frequent, BaselineOutcomes usual, int sample, long now) {
    this.calls = calls;
    this.frequent = frequent;
    this.usual = usual;
    this.sample = sample;
    this.now = now;
    var rejections = new HashMap<List<String>, BitSet>();
    for (int at = 0; at < calls.size(); at++) {
      Call call = calls.get(at);
      Op end = call.completion;
      BitSet sinceSuccess = rejections.get(List.of(call.node, call.f()));
      if (call.isOk()) {
        failed.or(sinceSuccess == null ? new BitSet() : sinceSuccess);
        rejections.put(List.of(call.node, call.f()), new BitSet());
      } else if (end != null && !usual.has(end)) {
        failed.set(at);
      } else if (end != null && sinceSuccess != null && !usual.hasWhileServing(end)) {
        sinceSuccess.set(at);
      }
    }
  }

  boolean isEmpty() {
    return calls.isEmpty();
  }

  private long end(Call call) {
    return call.completion == null ? now : call.completion.time();
  }

  /** Returns the longest time in which one function failed or waited, and had no success. */
  Interval complete() {
    var functions = new TreeSet<>(frequent);
    failed.stream().forEach(at -> functions.add(calls.get(at).f()));
    return functions.stream().map(this::withoutSuccess).reduce(Interval.NONE, Interval::orLonger);
  }

  /**
   * An interval lasts for as long as its calls were unserved, and never beyond the next success.
   * The ordinary failures of a rare function prove nothing.
   */
  private Interval withoutSuccess(String f) {
    var own =
        IntStream.range(0, calls.size())
            .filter(at -> calls.get(at).f().equals(f))
            .filter(at -> frequent.contains(f) || failed.get(at) || calls.get(at).isOk())
            .mapToObj(calls::get)
            .toList();
    var successes = own.stream().filter(Call::isOk).mapToLong(this::end).sorted().toArray();
    Interval longest = Interval.NONE;
    Call first = null;
    int next = 0;
    long covered = 0;
    for (Call call : own) {
      while (next < successes.length && successes[next] < call.began()) {
        next++;
        first = null;
      }
      first = first == null ? call : first;
      long until = Math.min(end(call), next < successes.length ? successes[next] : now);
      // The system may have recovered at any time since the previous call.
      long idle = call.isOk() ? Math.max(0, call.began() - Math.max(covered, first.began())) : 0;
      longest = longest.orLonger(Interval.of(first, call, until - idle));
      covered = Math.max(covered, until);
    }
    return longest;
  }

  /**
   * Returns the longest outage. It may affect only some keys, so a late success is an outage too,
   * and so is a series of failures, without the timeout of its last call.
   */
  Interval longest() {
    Stream<Interval> late =
        calls.stream().filter(Call::isOk).map(one -> Interval.of(one, one, end(one)));
    Stream<Interval> partial =
        series().stream()
            .map(one ->
                Interval.of(
                    calls.get(one.first), calls.get(one.last), calls.get(one.last).began()));
    return Stream.concat(partial, late).reduce(complete(), Interval::orLonger);
  }

  /** Splits the failures at each gap that is far above their others. */
  private List<Series> series() {
    int[] at = failed.stream().toArray();
    var all = new ArrayList<Series>();
    var open = new ArrayDeque<>(List.of(List.of(0, at.length - 1)));
    while (!open.isEmpty()) {
      int from = open.element().get(0);
      int to = open.remove().get(1);
      if (to - from + 1 < Thresholds.SERIES_FAILURES) {
        continue;
      }
      int widest = from;
      for (int i = from; i < to; i++) {
        widest = at[i + 1] - at[i] > at[widest + 1] - at[widest] ? i : widest;
      }
      int gap = at[widest + 1] - at[widest];
      int closing = Thresholds.SAMPLE_INTERVALS * (at[to] - at[from] - gap) / (to - from - 1);
      if (gap > closing) {
        open.add(List.of(from, widest));
        open.add(List.of(widest + 1, to));
      } else {
        all.add(new Series(at[from], at[to], closing));
      }
    }
    return all;
  }

  /**
   * Returns whether the clients are served as without faults. Since the last failure, a sample of
   * calls in a row must have ended. Each function that is frequent or has failed must have
   * succeeded again, in a call that began after a time. Each series of failures must have ended.
   */
  boolean areServed(long since) {
    var unserved = new HashSet<>(frequent);
    int ended = 0;
    boolean hasSample = false;
    for (int at = 0; at < calls.size(); at++) {
      Call call = calls.get(at);
      boolean isRecent = call.began() >= since;
      ended = call.completion == null || failed.get(at) ? 0 : ended + 1;
      hasSample = !failed.get(at) && (hasSample || (isRecent && ended >= sample));
      if (failed.get(at)) {
        unserved.add(call.f());
      } else if (call.isOk() && (isRecent || !frequent.contains(call.f()))) {
        unserved.remove(call.f());
      }
    }
    return hasSample
        && unserved.isEmpty()
        && !refusesMoreOften(since)
        && series().stream().allMatch(one -> one.last + one.closing < calls.size());
  }

  /**
   * Returns whether the failures that also occur without faults have become more frequent in the
   * latest two samples. An outage of some keys may look like those.
   */
  private boolean refusesMoreOften(long since) {
    var recent = new BaselineOutcomes();
    for (Call call : calls.subList(Math.max(0, calls.size() - 2 * sample), calls.size())) {
      if (call.completion != null && call.began() >= since) {
        recent.add(call.completion, call.node);
      }
    }
    return recent.failingMoreThan(usual, frequent).isPresent();
  }
}
