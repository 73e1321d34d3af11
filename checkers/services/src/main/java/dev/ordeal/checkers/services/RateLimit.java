package dev.ordeal.checkers.services;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.EndPhase;
import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.checkers.services.internal.ClientOperation;
import dev.ordeal.checkers.vocabulary.Reading;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a rate limiter admits at most its limit in any window.
 *
 * <p>A request is admitted at an unknown instant between its invocation and its completion.
 * Requests that all began and completed within less than one window therefore fell into the same
 * window. The window is shortened slightly to tolerate millisecond rounding and clock slewing.
 *
 * @param limit the number of requests that may be admitted per window
 * @param window the length of a window in nanoseconds
 */
record RateLimit(long limit, long window) {

  Verdict judge(Reading reading) {
    var requests = ClientOperation.in(reading, "request");
    var passed = requests.stream().filter(ClientOperation::isOk).toList();
    if (passed.isEmpty()) {
      return Verdict.unknown(Gap.Cause.NOTHING_TO_CHECK, "no request was ever admitted");
    }
    var most = most(passed);
    if (most.size() > limit) {
      var shown = most.subList(0, (int) limit + 1);
      String because =
          "%d requests were admitted within %.3f s, but the limit is %d per %.3f s"
              .formatted(most.size(), (end(most) - begin(most)) / 1e9, limit, window / 1e9);
      return Verdict.of(
          List.of(new Anomaly("limit-exceeded", because, ClientOperation.witness(shown.stream()))));
    }
    var missing = untested(requests).or(() -> unrecovered(reading.plain(), requests));
    if (missing.isPresent()) {
      return Verdict.unknown(Gap.Cause.NOTHING_TO_CHECK, missing.get());
    }
    String reason =
        "at most %d requests were definitely admitted in one window; the limit is %d"
            .formatted(most.size(), limit);
    return new Verdict(Validity.VALID, List.of(), reason, Evidence.none(), Map.of(), Map.of())
        .withStats(Map.of("passed", (long) passed.size(), "most", (long) most.size()));
  }

  /**
   * Returns why the history does not test the limit, if it does not. It does if the limiter decided
   * on more requests than the limit within a window that begins with an admitted request. Requests
   * that were not sent, timed out or met an error say nothing about the limiter.
   */
  private Optional<String> untested(List<ClientOperation> requests) {
    var decided = requests.stream().filter(one -> one.isOk() || isRejected(one)).toList();
    int most = most(decided).size();
    if (most > limit) {
      return Optional.empty();
    }
    long errors = requests.stream().filter(one -> cause(one) == FailureCause.ERROR).count();
    var text = new StringBuilder();
    if (decided.stream().noneMatch(RateLimit::isRejected)) {
      text.append("no request was ever rejected, and ");
    }
    text.append("at most %d requests were admitted or rejected in one window,".formatted(most));
    text.append(" so the limit of %d was never tested: use more clients".formatted(limit));
    if (errors > 0) {
      text.append("; if the %d errors are the limiter's rejections,".formatted(errors));
      text.append(" complete them with op.fail(..)");
    }
    return Optional.of(text.toString());
  }

  /** A limiter that stays closed exceeds no limit, but that is no evidence that it works. */
  private Optional<String> unrecovered(History history, List<ClientOperation> requests) {
    var heal = EndPhase.begin(history);
    if (heal.isEmpty()) {
      return Optional.empty();
    }
    long reopened = history.time(heal.getAsInt()) + window;
    var late = requests.stream().filter(one -> one.invoke().index() > heal.getAsInt()).toList();
    return late.stream().noneMatch(ClientOperation::isOk)
            && late.stream().anyMatch(one -> one.begin() > reopened)
        ? Optional.of("no request was admitted after the final heal, even a whole window later")
        : Optional.empty();
  }

  private static boolean isRejected(ClientOperation request) {
    return request.isFailed() && cause(request) == FailureCause.REJECTED;
  }

  private static @Nullable FailureCause cause(ClientOperation request) {
    Op completion = request.completion();
    return completion == null ? null : completion.cause();
  }

  private static long completed(ClientOperation request) {
    return Objects.requireNonNull(request.completion()).time();
  }

  private static long begin(List<ClientOperation> some) {
    return some.stream().mapToLong(ClientOperation::begin).min().orElseThrow();
  }

  private static long end(List<ClientOperation> some) {
    return some.stream().mapToLong(ClientOperation::end).max().orElseThrow();
  }

  /** Returns the largest group of these requests in a window that begins with an admitted one. */
  private List<ClientOperation> most(List<ClientOperation> requests) {
    long span =
        window - Thresholds.CLOCK_ROUNDING.toNanos() - window / Thresholds.CLOCK_SLEW_DIVISOR;
    var byEnd = requests.stream().sorted(Comparator.comparingLong(RateLimit::completed)).toList();
    var begins = new PriorityQueue<Long>();
    int ended = 0;
    int most = 0;
    long start = 0;
    for (ClientOperation first : requests) {
      Budget.spend(1);
      for (; ended < byEnd.size() && completed(byEnd.get(ended)) < first.begin() + span; ended++) {
        begins.add(byEnd.get(ended).begin());
      }
      while (!begins.isEmpty() && begins.element() < first.begin()) {
        begins.remove();
      }
      if (first.isOk() && begins.size() > most) {
        most = begins.size();
        start = first.begin();
      }
    }
    long from = start;
    return requests.stream()
        .filter(one -> one.begin() >= from && completed(one) < from + span)
        .limit(most)
        .toList();
  }
}
