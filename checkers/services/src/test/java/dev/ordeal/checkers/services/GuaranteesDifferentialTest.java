package dev.ordeal.checkers.services;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.DecidingReads;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
import dev.ordeal.history.Operation;
import dev.ordeal.testing.PropertyTests;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Compares the checkers of logs, sets, job queues, rate limits and caches with naive
 * implementations of their guarantees on small random histories.
 */
class GuaranteesDifferentialTest {
  private static final int HISTORIES = PropertyTests.cases(800);
  private static final long MS = 1_000_000;

  private static void agree(
      Checker checker, Supplier<SmallHistory.SimulatedSystem> system, Predicate<History> holds) {
    int invalid = 0;
    int valid = 0;
    for (long seed = 1; seed <= HISTORIES; seed++) {
      var history = SmallHistory.of(seed, 4 + (int) (seed % 9), system.get());
      Verdict verdict = checker.check(history);
      boolean expected = holds.test(history);
      assertThat(verdict.validity() != Validity.INVALID)
          .as("seed %s:\n%s%s", seed, history, verdict)
          .isEqualTo(expected);
      invalid += expected ? 0 : 1;
      valid += verdict.validity() == Validity.VALID ? 1 : 0;
    }
    assertThat(invalid).as("invalid").isGreaterThan(HISTORIES / 200);
    assertThat(valid).as("valid").isGreaterThan(HISTORIES / 200);
  }

  private static List<Operation> all(History history, String f) {
    return history.operations().filter(one -> one.f().equals(f)).toList();
  }

  private static List<Operation> oks(History history, String f) {
    return all(history, f).stream().filter(one -> one.outcome() == Type.OK).toList();
  }

  private static long begin(Operation one) {
    return one.invoke().time();
  }

  private static long end(Operation one) {
    return one.outcome() == Type.OK ? one.completion().orElseThrow().time() : Long.MAX_VALUE;
  }

  private static @Nullable Object result(Operation ok) {
    return ok.completion().orElseThrow().value();
  }

  private static boolean hasSource(History history, String f, Object value, Operation finder) {
    return all(history, f).stream()
        .filter(one -> value.equals(one.invoke().value()) && one.outcome() != Type.FAIL)
        .anyMatch(one -> begin(one) <= end(finder));
  }

  private static List<Operation> last(History history, String update, String read) {
    long last = oks(history, update).stream().mapToLong(one -> end(one)).max().orElse(0);
    return oks(history, read).stream().filter(one -> begin(one) > last).toList();
  }

  /**
   * A buggy list that occasionally loses, duplicates or misplaces an element, or returns a wrong
   * read.
   */
  private static final class Elements implements SmallHistory.SimulatedSystem {
    private final List<Object> elements = new ArrayList<>();

    @Override
    public Op invocation(RandomGenerator random, int number) {
      return random.nextInt(3) == 0
          ? Op.invoke("read")
          : Op.invoke("append", (long) (random.nextInt(9) == 0 ? number / 2 : number));
    }

    @Override
    public @Nullable Object happen(RandomGenerator random, Op invoke) {
      int defect = random.nextInt(25);
      if (invoke.f().equals("read")) {
        var result = new ArrayList<>(elements);
        if (defect == 0 && result.size() > 1) {
          Collections.swap(result, 0, result.size() - 1);
        } else if (defect == 1) {
          result.add(17L);
        }
        return defect < 4 ? result.subList(0, result.size() / 2) : result;
      }
      if (defect > 0) {
        elements.add(defect == 1 ? 0 : elements.size(), invoke.value());
      }
      if (defect == 2) {
        elements.add(invoke.value());
      }
      return null;
    }
  }

  private static boolean isKept(History history, boolean isOrdered) {
    var reads = oks(history, "read");
    var oracle = new DecidingReads(history);
    var added = oks(history, "append").stream().map(add -> add.invoke().value()).toList();
    Predicate<Operation> isComplete = read -> items(read).containsAll(added);
    var appends = all(history, "append");
    boolean allThere =
        oracle.among(oracle.finals(reads, appends), isComplete).stream()
            .filter(read -> !oracle.isEarly(read, appends))
            .allMatch(isComplete);
    boolean allAttempted =
        reads.stream()
            .allMatch(read ->
                items(read).stream()
                    .allMatch(item ->
                        hasSource(history, "append", item, read)
                            && Collections.frequency(items(read), item)
                                <= allowed(history, item, isOrdered)));
    return allThere && allAttempted && (!isOrdered || isOrdered(history, reads));
  }

  private static long allowed(History history, Object item, boolean isOrdered) {
    return isOrdered
        ? all(history, "append").stream()
            .filter(one -> one.outcome() != Type.FAIL && item.equals(one.invoke().value()))
            .count()
        : 1;
  }

  private static List<?> items(Operation read) {
    return result(read) instanceof List<?> items ? items : List.of();
  }

  private static boolean isOrdered(History history, List<Operation> reads) {
    for (Operation read : reads) {
      for (Operation other : reads) {
        int shared = Math.min(items(read).size(), items(other).size());
        if (!items(read).subList(0, shared).equals(items(other).subList(0, shared))) {
          return false;
        }
      }
      var items = items(read);
      for (int i = 0; i < items.size(); i++) {
        for (int j = i + 1; j < items.size(); j++) {
          var first = appends(history, items.get(i));
          var second = appends(history, items.get(j));
          if (first.size() == 1 && second.size() == 1 && end(second.get(0)) < begin(first.get(0))) {
            return false;
          }
        }
      }
    }
    return true;
  }

  private static List<Operation> appends(History history, Object item) {
    return all(history, "append").stream()
        .filter(one -> item.equals(one.invoke().value()))
        .toList();
  }

  @Test
  void a_log_keeps_what_was_acknowledged_once_and_in_order() {
    agree(ServiceCheckers.durableLog(), Elements::new, history -> isKept(history, true));
  }

  @Test
  void a_set_keeps_what_was_acknowledged_once() {
    var set = ServiceCheckers.durableSet().renaming("append", "add");
    agree(set, Elements::new, history -> isKept(history, false));
  }

  /** Few random histories have a pause before a last read that does not succeed. */
  @ParameterizedTest
  @CsvSource({
    "'', INVALID",
    "'3.5s p0 invoke read', INVALID",
    "'9s p0 invoke read', UNKNOWN",
    "'9s p1 invoke read;9s p1 fail read', UNKNOWN",
    "'9s p0 invoke read;9s p0 ok read []', INVALID",
    "'9s p0 invoke read;9s p0 ok read [1]', VALID"
  })
  void an_early_read_does_not_stand_in_for_a_last_one_that_did_not_succeed(
      String end, Validity expected) {
    String start = "0s p0 invoke append 1;1s p0 ok append;2s p0 invoke read;3s p0 ok read [];";
    History history = History.parse((start + end).replace(';', '\n'));
    assertThat(ServiceCheckers.durableLog().check(history).validity()).isEqualTo(expected);
    assertThat(ServiceCheckers.durableSet().renaming("append", "add").check(history).validity())
        .isEqualTo(expected);
    assertThat(isKept(history, true)).isEqualTo(expected != Validity.INVALID);
  }

  /** A buggy queue that occasionally redelivers or loses a job. */
  private static final class Queue implements SmallHistory.SimulatedSystem {
    private final ArrayDeque<Object> jobs = new ArrayDeque<>();
    private final List<Object> taken = new ArrayList<>();

    @Override
    public Op invocation(RandomGenerator random, int number) {
      int kind = random.nextInt(6);
      return kind < 2
          ? Op.invoke("enqueue", (long) number)
          : kind == 2 && !taken.isEmpty()
              ? Op.invoke("ack", taken.get(random.nextInt(taken.size())))
              : Op.invoke("dequeue");
    }

    @Override
    public @Nullable Object happen(RandomGenerator random, Op invoke) {
      boolean isWrong = random.nextInt(3) == 0;
      if (invoke.f().equals("enqueue") && !isWrong) {
        jobs.add(Objects.requireNonNull(invoke.value()));
      }
      if (!invoke.f().equals("dequeue")) {
        return null;
      }
      Object job = isWrong ? jobs.peek() : jobs.poll();
      if (job != null) {
        taken.add(job);
      }
      return job;
    }
  }

  private static boolean isDelivered(History history, long again, boolean mayRepeat) {
    var takes = oks(history, "dequeue").stream().filter(one -> result(one) != null).toList();
    boolean isOnce = again < 0;
    for (Operation take : takes) {
      Object job = Objects.requireNonNull(result(take));
      boolean isAgain =
          takes.stream().anyMatch(other -> other != take && job.equals(result(other)));
      boolean isDone =
          oks(history, "ack").stream()
              .anyMatch(ack -> job.equals(ack.invoke().value()) && end(ack) < begin(take));
      if (!hasSource(history, "enqueue", job, take) || (isOnce ? isAgain && !mayRepeat : isDone)) {
        return false;
      }
    }
    var empties =
        last(history, "enqueue", "dequeue").stream().filter(one -> result(one) == null).toList();
    if (empties.isEmpty()) {
      return true;
    }
    long empty = begin(empties.get(empties.size() - 1));
    // The queue was not drained if a later dequeue still got a new job.
    var earlierJobs =
        takes.stream().filter(take -> begin(take) <= empty).map(take -> result(take)).toList();
    if (!takes.stream().allMatch(take -> earlierJobs.contains(result(take)))) {
      return true;
    }
    long missing =
        oks(history, "enqueue").stream()
            .filter(put -> isMissing(history, put.invoke().value(), takes, again, empty))
            .count();
    long excuses =
        all(history, "dequeue").stream()
            .filter(one -> one.outcome() == Type.INFO)
            .filter(one ->
                isOnce
                    || one.completion().isEmpty()
                    || one.completion().get().time() + again >= empty)
            .count();
    return missing <= excuses;
  }

  private static boolean isMissing(
      History history, @Nullable Object job, List<Operation> takes, long again, long empty) {
    var had = takes.stream().filter(take -> Objects.equals(job, result(take))).toList();
    boolean mayBeDone =
        all(history, "ack").stream()
            .anyMatch(
                ack -> Objects.equals(job, ack.invoke().value()) && ack.outcome() != Type.FAIL);
    return had.isEmpty()
        || again >= 0 && !mayBeDone && end(had.get(had.size() - 1)) + again < empty;
  }

  @Test
  void jobs_are_handed_out_once() {
    agree(ServiceCheckers.jobsOnce(), Queue::new, history -> isDelivered(history, -1, false));
  }

  @Test
  void durable_jobs_are_handed_out_at_least_once() {
    agree(ServiceCheckers.durableJobs(), Queue::new, history -> isDelivered(history, -1, true));
  }

  @Test
  void jobs_are_handed_out_until_they_are_done() {
    var again = Duration.ofMillis(10);
    agree(
        ServiceCheckers.jobsAgainAfter(again),
        Queue::new,
        history -> isDelivered(history, again.toNanos(), false));
  }

  @Test
  void no_three_requests_pass_in_a_window_of_two() {
    var system =
        new SmallHistory.SimulatedSystem() {
          @Override
          public Op invocation(RandomGenerator random, int number) {
            return Op.invoke("request");
          }

          @Override
          public @Nullable Object happen(RandomGenerator random, Op invoke) {
            return null;
          }
        };
    long span = 10 * MS - 2 * MS - 10 * MS / 1_000;
    agree(
        ServiceCheckers.rateLimit(2, Duration.ofMillis(10)),
        () -> system,
        history -> !isExceeded(oks(history, "request"), span));
  }

  private static boolean isExceeded(List<Operation> passed, long span) {
    for (Operation a : passed) {
      for (Operation b : passed) {
        for (Operation c : passed) {
          long begin = Math.min(begin(a), Math.min(begin(b), begin(c)));
          long end = Math.max(end(a), Math.max(end(b), end(c)));
          if (a != b && b != c && a != c && end - begin < span) {
            return true;
          }
        }
      }
    }
    return false;
  }

  /** A cache of two keys in which a read may return any current or earlier value of its key. */
  private static final class Cache implements SmallHistory.SimulatedSystem {
    private final Map<Long, List<@Nullable Object>> values = new HashMap<>();

    @Override
    public Op invocation(RandomGenerator random, int number) {
      long key = random.nextInt(2);
      return random.nextInt(3) == 0
          ? Op.invoke("write", List.of(key, (long) number))
          : Op.invoke("read", Arrays.asList(key, null));
    }

    @Override
    public @Nullable Object happen(RandomGenerator random, Op invoke) {
      var pair = (List<?>) Objects.requireNonNull(invoke.value());
      var had = values.computeIfAbsent((Long) pair.get(0), key -> new ArrayList<>());
      if (had.isEmpty()) {
        had.add(null);
      }
      if (invoke.f().equals("write")) {
        had.add(pair.get(1));
        return pair;
      }
      int age = random.nextInt(2) * random.nextInt(had.size());
      return Arrays.asList(pair.get(0), had.get(had.size() - 1 - age));
    }
  }

  private static boolean isFresh(History history, long most) {
    return oks(history, "read").stream()
        .allMatch(read -> {
          long since = since(history, (List<?>) result(read));
          return all(history, "write").stream()
              .filter(write -> key(write).equals(key(read)) && begin(write) > since)
              .noneMatch(write -> end(write) < begin(read) - most);
        });
  }

  private static Object key(Operation one) {
    return Objects.requireNonNull((List<?>) one.invoke().value()).get(0);
  }

  /** Returns the earliest time by which a value had certainly been written, or -1 for no value. */
  private static long since(History history, @Nullable List<?> found) {
    if (found == null || found.get(1) == null) {
      return -1;
    }
    return history
        .operations()
        .filter(one -> one.outcome() == Type.OK && found.equals(result(one)))
        .mapToLong(one -> end(one))
        .min()
        .orElseThrow();
  }

  @Test
  void a_cache_returns_no_value_that_was_replaced_long_ago() {
    var most = Duration.ofMillis(10);
    agree(ServiceCheckers.staleFor(most), Cache::new, history -> isFresh(history, most.toNanos()));
  }
}
