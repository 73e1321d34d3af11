package dev.ordeal.checkers.actions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.actions.internal.Declaration;
import dev.ordeal.checkers.actions.internal.Rule;
import dev.ordeal.testing.PropertyTests;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the checks of event order, jobs and views with their definitions. */
@Tag("ci")
class LogDifferentialTest {
  private static final int SEEDS = PropertyTests.cases(150);
  private static final List<Object> NAMES = List.of("a", "b", "c");
  private static final Declaration JOB =
      new Declaration("job", Rule.RECURRENCE, "", List.of(1_000L));

  private record Case(Script script, String expected) {}

  private static void compare(Function<SplittableRandom, Case> cases, String... results) {
    var seen = new TreeMap<String, Integer>();
    for (long seed = 0; seed < SEEDS; seed++) {
      Case one = cases.apply(new SplittableRandom(seed));
      assertThat(one.script.result()).as("seed %d", seed).isEqualTo(one.expected);
      seen.merge(one.expected, 1, Integer::sum);
    }
    System.out.println("seeds 0 to " + (SEEDS - 1) + ": " + seen);
    assertThat(seen).containsOnlyKeys(results);
  }

  @Test
  void events_are_in_order_if_a_sender_that_repeats_and_skips_can_produce_them() {
    compare(
        random -> {
          boolean isNamed = random.nextBoolean();
          var byKey = List.of(new ArrayList<Integer>(), new ArrayList<Integer>());
          var log = new ArrayList<List<?>>();
          for (int i = random.nextInt(9); i > 0; i--) {
            int key = random.nextInt(2);
            int event = random.nextInt(3);
            byKey.get(key).add(event);
            log.add(List.of(key, isNamed ? NAMES.get(event) : 9 + event));
          }
          var order = new Declaration("topic", Rule.ORDER, "", isNamed ? NAMES : List.of());
          boolean isTested =
              byKey.stream().anyMatch(events -> Set.copyOf(events).size() > 1)
                  && (!isNamed || byKey.stream().flatMap(List::stream).distinct().count() == 3);
          return new Case(
              new Script().observer(order, List.of(), round -> log),
              !byKey.stream().allMatch(events -> canSend(events, 0, Set.of()))
                  ? "reordered-events"
                  : isTested ? "valid" : "unknown");
        },
        "valid",
        "unknown",
        "reordered-events");
  }

  /** The sender repeats an event that it has sent, sends its next one, or skips that. */
  private static boolean canSend(List<Integer> events, int next, Set<Integer> sent) {
    if (events.isEmpty()) {
      return true;
    }
    List<Integer> rest = events.subList(1, events.size());
    var more = new HashSet<>(sent);
    more.add(next);
    return (sent.contains(events.get(0)) && canSend(rest, next, sent))
        || (events.get(0) == next && canSend(rest, next + 1, more))
        || (next < NAMES.size() && canSend(events, next + 1, sent));
  }

  @Test
  void runs_overlap_if_no_serial_order_fits_their_times() {
    compare(
        random -> {
          IntFunction<Object> time =
              random.nextBoolean() ? at -> at : at -> Instant.ofEpochMilli(500L * at).toString();
          var runs = new ArrayList<int[]>();
          var rows = new ArrayList<List<?>>();
          for (int i = random.nextInt(5); i > 0; i--) {
            int start = random.nextInt(12);
            int length = random.nextInt(-1, 4);
            runs.add(new int[] {start, start + Math.max(0, length)});
            rows.add(
                Arrays.asList(time.apply(start), length < 0 ? null : time.apply(start + length)));
          }
          IntFunction<List<?>> rounds =
              round ->
                  Stream.concat(
                          rows.stream(),
                          IntStream.rangeClosed(100, 100 + round)
                              .mapToObj(at -> List.of(time.apply(at), time.apply(at + 1))))
                      .toList();
          return new Case(
              new Script().observer(JOB, List.of(), rounds),
              isSerial(runs, 0) ? "valid" : "overlapping-runs");
        },
        "valid",
        "overlapping-runs");
  }

  private static boolean isSerial(List<int[]> runs, int now) {
    return runs.isEmpty()
        || runs.stream()
            .anyMatch(first ->
                first[0] >= now
                    && isSerial(runs.stream().filter(other -> other != first).toList(), first[1]));
  }

  /** Round r is observed r seconds into a final phase of ten. */
  @Test
  void a_job_has_stalled_if_it_ran_but_not_in_the_second_half() {
    compare(
        random -> {
          double share = random.nextDouble();
          int[] rounds =
              IntStream.range(0, random.nextInt(Script.LAST_ROUND + 2))
                  .filter(any -> random.nextDouble() < share)
                  .toArray();
          var script =
              new Script()
                  .observer(
                      JOB,
                      List.of(),
                      round -> IntStream.of(rounds).filter(at -> at <= round).boxed().toList());
          boolean isLate = IntStream.of(rounds).anyMatch(at -> at >= 5);
          // Runs three rounds apart are seen to pause for two periods, which is the limit.
          boolean keepsPeriod =
              IntStream.range(1, rounds.length)
                  .anyMatch(i -> rounds[i - 1] > 0 && rounds[i] - rounds[i - 1] <= 3);
          return new Case(
              script,
              rounds.length == 0
                  ? "unknown"
                  : !isLate ? "stalled-job" : keepsPeriod ? "valid" : "unknown");
        },
        "valid",
        "unknown",
        "stalled-job");
  }

  @Test
  void views_agree_if_their_rows_can_be_paired() {
    var views = new Declaration("views", Rule.AGREEMENT, "");
    compare(
        random -> {
          var first = new ArrayList<>(random.ints(random.nextInt(4), 0, 4).boxed().toList());
          var second = new ArrayList<>(first);
          Collections.rotate(second, 1);
          while (random.nextBoolean()) {
            var view = random.nextBoolean() ? first : second;
            if (random.nextBoolean()) {
              view.add(random.nextInt(4));
            } else {
              view.remove(/* element */ (Integer) random.nextInt(4));
            }
          }
          List<?> result =
              List.of(
                  first.stream().map(row -> List.of(row / 2, row % 2 + 0.5)).toList(),
                  second.stream().map(row -> List.of("" + row / 2, row % 2 + ".50")).toList());
          boolean isEqual =
              first.stream().sorted().toList().equals(second.stream().sorted().toList());
          return new Case(
              new Script().observer(views, List.of(List.of(), List.of()), round -> result),
              Collections.disjoint(first, second)
                  ? "unknown"
                  : isEqual ? "valid" : "divergent-views");
        },
        "valid",
        "unknown",
        "divergent-views");
  }
}
