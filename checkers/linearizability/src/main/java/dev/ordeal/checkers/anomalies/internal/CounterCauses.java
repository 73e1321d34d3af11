package dev.ordeal.checkers.anomalies.internal;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.Role;
import dev.ordeal.checkers.anomalies.internal.ValueFlow.Item;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Explains why a read of a counter returned a value that no valid combination of increments
 * produces. It looks for increments that account for the value if they were applied twice, were
 * applied although they failed, or were applied before they were invoked.
 */
final class CounterCauses {
  /** The analysis gives up if there are more possible sums than this. */
  private static final int MOST_SUMS = 10_000;

  /** The maximum number of increments that are blamed together. */
  private static final int MOST_CAUSES = 6;

  /** The maximum number of reads to examine. Each takes a pass over the history. */
  private static final int MOST_READS = 64;

  private final History history;
  private final Model<?> model;
  private final long initial;

  CounterCauses(History history, Model<?> model, long initial) {
    this.history = history;
    this.model = model;
    this.initial = initial;
  }

  /** An increment, identified by the position of its invocation. */
  private record Increment(int invocation, long amount) {}

  /** The increments, classified relative to one read. */
  private record Increments(
      List<Increment> sure, List<Increment> open, List<Increment> failed, List<Increment> later) {}

  /**
   * Returns an anomaly, with its cause, for the first read in a witness that no increments explain.
   */
  Optional<Anomaly> missing(Anomaly found) {
    return found.witness().stream()
        .filter(op -> op.type() == Type.OK && !op.isNemesis())
        .filter(op -> op.value() instanceof Long && isRead(op))
        .sorted(Comparator.comparing(op -> !op.equals(found.breaks())))
        .limit(MOST_READS)
        .flatMap(read ->
            missing(read).filter(this::isProof).map(cause -> complete(cause, read, found)).stream())
        .findFirst();
  }

  /** Adds the algorithm's witness if some of the omitted increments would explain the read. */
  private Anomaly complete(Anomaly cause, Op read, Anomaly found) {
    Increments all = increments(read);
    long base = initial;
    var optional = new ArrayList<>(all.open);
    for (Increment one : all.sure) {
      if (cause.witness().contains(history.get(one.invocation))) {
        base += one.amount;
      } else {
        optional.add(one);
      }
    }
    // The bound is a double so that it cannot overflow.
    double most = base + optional.stream().mapToDouble(one -> Math.max(0, one.amount)).sum();
    if (most < result(read) || !sums(base, optional).contains(result(read))) {
      return cause;
    }
    var both =
        Stream.concat(cause.witness().stream(), found.witness().stream())
            .distinct()
            .sorted(Comparator.comparingInt(Op::index))
            .toList();
    return new Anomaly(cause.name(), cause.because(), both, List.of(), cause.breaks());
  }

  /** Returns whether the witness is impossible by itself, without the rest of the history. */
  private boolean isProof(Anomaly anomaly) {
    var alone = new CounterCauses(History.of(anomaly.witness()), model, initial);
    return alone.history.stream()
        .filter(op -> op.type() == Type.OK && alone.isRead(op))
        .anyMatch(read -> !alone.possible(alone.increments(read)).contains(result(read)));
  }

  private static long result(Op read) {
    return read.value() instanceof Long number ? number : 0;
  }

  private Set<Long> possible(Increments all) {
    return sums(initial + all.sure.stream().mapToLong(Increment::amount).sum(), all.open);
  }

  private boolean isRead(Op result) {
    int invocation = history.partner(result.index());
    return model.role(ValueFlow.ended(history, invocation)) instanceof Role.Read;
  }

  private Optional<Anomaly> missing(Op read) {
    Increments all = increments(read);
    Set<Long> sums = possible(all);
    long result = result(read);
    if (sums.size() > MOST_SUMS || sums.contains(result)) {
      return Optional.empty();
    }
    var descriptions = CauseDescriptions.of(history, List.of(read), List.of());
    String shows = descriptions.shows(read, new Item(null, result)) + ", ";
    return causes(all.failed, sums, result)
        .map(causes ->
            descriptions.anomaly(
                "aborted-read",
                shows
                    + "as if "
                    + operations(causes, descriptions)
                    + " had been applied despite failing",
                List.of(read),
                causes))
        .or(() ->
            causes(retried(all), sums, result)
                .map(causes -> repeated(read, shows, causes, descriptions)))
        .or(() ->
            causes(all.later, sums, result)
                .map(causes ->
                    descriptions.anomaly(
                        "future-read",
                        shows + "before " + operations(causes, descriptions) + " began",
                        List.of(read),
                        causes)))
        .or(() -> unexplained(read, sums, result, shows, descriptions));
  }

  private Anomaly repeated(
      Op read, String shows, List<Integer> causes, CauseDescriptions descriptions) {
    String because =
        "%sas if %s had been applied twice%s"
            .formatted(
                shows, operations(causes, descriptions), descriptions.whyRetried(causes.get(0)));
    return descriptions.anomaly("repeated-increment", because, List.of(read), causes);
  }

  /**
   * Reports a thin-air read, unless the value is too low: the algorithm explains that stale read.
   */
  private Optional<Anomaly> unexplained(
      Op read, Set<Long> sums, long result, String shows, CauseDescriptions descriptions) {
    boolean isTooLittle = sums.stream().allMatch(sum -> result < sum);
    String because = shows + "which is not a possible sum of the increments";
    return isTooLittle
        ? Optional.empty()
        : Optional.of(descriptions.anomaly("thin-air-read", because, List.of(read), List.of()));
  }

  private static String operations(List<Integer> causes, CauseDescriptions descriptions) {
    String more = causes.size() == 1 ? "" : " and " + (causes.size() - 1) + " more";
    return descriptions.operation(causes.get(0)) + more;
  }

  private Increments increments(Op read) {
    var all =
        new Increments(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    int begin = history.partner(read.index());
    var flow = new ValueFlow<>(model, true);
    for (int at = 0; at < history.size(); at++) {
      if (!flow.isKnown(history, at)
          || !(model.role(ValueFlow.begun(history, at)) instanceof Role.Add add)) {
        continue;
      }
      var increment = new Increment(at, add.amount());
      boolean isAcknowledged = PossibleSources.isAcknowledged(history, at);
      if (PossibleSources.isLater(history, at, read.index())) {
        all.later.add(increment);
      } else if (PossibleSources.isFailed(history, at)) {
        all.failed.add(increment);
      } else if (isAcknowledged && PossibleSources.isLater(history, begin, history.partner(at))) {
        all.sure.add(increment);
      } else {
        all.open.add(increment);
      }
    }
    return all;
  }

  /** Returns the possible values of the counter. Stops adding values beyond {@link #MOST_SUMS}. */
  private static Set<Long> sums(long base, List<Increment> open) {
    Set<Long> sums = new HashSet<>(Set.of(base));
    for (Increment one : open) {
      if (sums.size() <= MOST_SUMS) {
        List.copyOf(sums).forEach(sum -> sums.add(sum + one.amount));
      }
    }
    return sums;
  }

  /** Orders increments by how likely a retry is: indeterminate ones first, then the slowest. */
  private List<Increment> retried(Increments all) {
    var retried = new ArrayList<>(all.open);
    retried.addAll(all.sure);
    retried.sort(
        Comparator.comparing(
                (Increment one) -> PossibleSources.isAcknowledged(history, one.invocation))
            .thenComparingLong(one -> -duration(one.invocation)));
    return retried;
  }

  private long duration(int invocation) {
    int end = history.partner(invocation);
    return end < 0 ? Long.MAX_VALUE : history.time(end) - history.time(invocation);
  }

  /** Returns the first increment, or the first few together, whose amount explains the excess. */
  private static Optional<List<Integer>> causes(
      List<Increment> likeliestFirst, Set<Long> sums, long result) {
    for (Increment one : likeliestFirst) {
      if (one.amount != 0 && sums.contains(result - one.amount)) {
        return Optional.of(List.of(one.invocation));
      }
    }
    long left = result;
    var causes = new ArrayList<Integer>();
    for (Increment one : likeliestFirst.subList(0, Math.min(MOST_CAUSES, likeliestFirst.size()))) {
      left -= one.amount;
      causes.add(one.invocation);
      if (sums.contains(left)) {
        return Optional.of(causes);
      }
    }
    return Optional.empty();
  }
}
