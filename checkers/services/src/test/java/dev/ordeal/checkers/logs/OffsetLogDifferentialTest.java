package dev.ordeal.checkers.logs;

import static dev.ordeal.checkers.logs.LogAnomaly.ABORTED_READ;
import static dev.ordeal.checkers.logs.LogAnomaly.DUPLICATE_RECORD;
import static dev.ordeal.checkers.logs.LogAnomaly.LOST_RECORD;
import static dev.ordeal.checkers.logs.LogAnomaly.REORDERED_RECORD;
import static dev.ordeal.checkers.logs.LogAnomaly.REWOUND_POLL;
import static dev.ordeal.checkers.logs.LogAnomaly.SKIPPED_RECORD;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.testing.PropertyTests;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Compares the checker with a search through all contents of a short log, for one that explains
 * every result of a random history.
 */
class OffsetLogDifferentialTest {
  private static final int HISTORIES = PropertyTests.cases(2_000);
  private static final int OFFSETS = 5;
  private static final int VALUES = 4;
  private static final int GAP = -1;
  private static final int UNKNOWN = -2;

  /**
   * An operation.
   *
   * @param number the value of a send, or the offset of a seek or a commit
   * @param records the offset and the value of each record that a send or a poll returned
   */
  private record Call(
      int process, String f, int begin, int end, Op.Type type, int number, List<int[]> records) {
    boolean isOk(String function) {
      return type == Op.Type.OK && f.equals(function);
    }

    boolean returned(int offset) {
      return isOk("poll") && records.stream().anyMatch(one -> one[0] == offset);
    }
  }

  /** Runs a log that is mostly correct. Operations take effect in turn, and overlap in time. */
  private static List<Call> calls(SplittableRandom random) {
    var calls = new ArrayList<Call>();
    var log = new ArrayList<int[]>();
    int[] next = new int[3];
    int[] idleFrom = new int[3];
    int sent = 0;
    for (int step = 1; step <= 14; step++) {
      int begin = 100 * step - random.nextInt(4) * 50 + step;
      int end = 100 * step + random.nextInt(4) * 50 + 20 + step;
      int consumer = random.nextInt(next.length);
      if (sent < VALUES && random.nextInt(step) < 3) {
        var type = random.nextInt(4) > 0 ? Op.Type.OK : oneOf(random, Op.Type.FAIL, Op.Type.INFO);
        int offset = log.isEmpty() ? 0 : log.get(log.size() - 1)[0] + 1 + random.nextInt(5) / 4;
        int[] stored = {isWrong(random) ? random.nextInt(OFFSETS) : Math.min(offset, 4), sent};
        if (type == Op.Type.OK
            || (type == Op.Type.INFO && random.nextBoolean())
            || isWrong(random)) {
          log.add(stored);
        }
        calls.add(new Call(10 + sent, "send", begin, end, type, sent++, List.of(stored)));
      } else if (idleFrom[consumer] < begin) {
        idleFrom[consumer] = end;
        String f = random.nextInt(3) > 0 ? "poll" : oneOf(random, "seek", "assign", "subscribe");
        var records = new ArrayList<int[]>();
        if (!f.equals("poll") || isWrong(random) || isWrong(random)) {
          next[consumer] = random.nextInt(OFFSETS) * random.nextInt(2);
        }
        int from = next[consumer];
        if (f.equals("poll")) {
          log.stream()
              .filter(one -> one[0] >= from && !isWrong(random))
              .limit(1 + random.nextInt(VALUES))
              .map(one -> isWrong(random) ? new int[] {random.nextInt(OFFSETS), one[1]} : one)
              .forEach(records::add);
          records.forEach(one -> next[consumer] = one[0] + 1);
        }
        var type = f.equals("poll") && isWrong(random) ? Op.Type.FAIL : Op.Type.OK;
        calls.add(new Call(consumer, f, begin, end, type, from, records));
      }
    }
    return calls;
  }

  private static boolean isWrong(SplittableRandom random) {
    return random.nextInt(20) == 0;
  }

  @SafeVarargs
  private static <T> T oneOf(SplittableRandom random, T... choices) {
    return choices[random.nextInt(choices.length)];
  }

  private static History history(List<Call> calls) {
    var ops = new ArrayList<Op>();
    for (Call call : calls) {
      var pairs = call.records.stream().map(one -> List.of(one[0], one[1])).toList();
      Object input =
          switch (call.f) {
            case "send" -> List.of(List.of("send", "k", call.number));
            case "poll" -> List.of(List.of("poll"));
            case "seek", "commit" -> Map.of("k", call.number);
            default -> List.of("k");
          };
      Object result =
          switch (call.f) {
            case "send" -> List.of(List.of("send", "k", pairs.get(0)));
            case "poll" -> List.of(List.of("poll", Map.of("k", pairs)));
            case "committed" -> Map.of("k", call.number);
            default -> input;
          };
      Op begun = Op.invoke(call.f, input).withProcess(call.process);
      Op ended =
          call.type == Op.Type.OK
              ? begun.ok(result)
              : call.type == Op.Type.FAIL ? begun.fail("no") : begun.info("timeout");
      ops.add(begun.withTime(1_000 + call.begin));
      ops.add(ended.withTime(1_000 + call.end));
    }
    ops.sort(Comparator.comparingLong(Op::time));
    var history = History.builder();
    ops.forEach(history::add);
    return history.build();
  }

  /** The guarantees, as conditions on one content of the log. */
  private record Oracle(List<Call> calls, Set<LogAnomaly> allowed) {
    /** Tries each value, and a gap, at each remaining offset. */
    boolean hasLog(int[] log, int offset) {
      if (offset == OFFSETS) {
        return explainsSends(log) && IntStream.range(0, 3).allMatch(p -> explainsPolls(log, p));
      }
      for (log[offset] = GAP; log[offset] < VALUES; log[offset]++) {
        boolean agrees =
            calls.stream()
                .filter(call -> call.type == Op.Type.OK)
                .flatMap(call -> call.records.stream())
                .allMatch(one -> one[0] != offset || one[1] == log[offset]);
        if (agrees
            && (log[offset] == GAP || send(log[offset]) != null)
            && hasLog(log, offset + 1)) {
          return true;
        }
      }
      return false;
    }

    private Call send(int value) {
      return ofFunction("send").filter(call -> call.number == value).findFirst().orElse(null);
    }

    private Stream<Call> ofFunction(String f) {
      return calls.stream().filter(call -> call.f.equals(f));
    }

    private boolean explainsSends(int[] log) {
      for (int at : IntStream.range(0, OFFSETS).filter(at -> log[at] != GAP).toArray()) {
        Call send = send(log[at]);
        boolean isReordered =
            calls.stream()
                .anyMatch(
                    one -> one.isOk("send") && one.end < send.begin && one.records.get(0)[0] > at);
        if ((send.type == Op.Type.FAIL && !allowed.contains(ABORTED_READ))
            || (isReordered && !allowed.contains(REORDERED_RECORD))
            || calls.stream().anyMatch(poll -> poll.returned(at) && poll.end < send.begin)
            || (IntStream.range(0, at).anyMatch(other -> log[other] == log[at])
                && !allowed.contains(DUPLICATE_RECORD))) {
          return false;
        }
      }
      return true;
    }

    /** Returns the last seek, assign or subscribe of an operation's process before it. */
    private String mode(Call call) {
      return calls.stream()
          .filter(one -> one.process == call.process && one.end < call.begin)
          .map(Call::f)
          .filter(f -> !f.equals("poll"))
          .reduce("assign", (earlier, later) -> later);
    }

    private boolean explainsPolls(int[] log, int process) {
      int passed = UNKNOWN;
      for (Call call : calls.stream().filter(one -> one.process == process).toList()) {
        boolean isMember = mode(call).equals("subscribe");
        if (call.f.equals("seek") || isMember) {
          passed = call.f.equals("seek") ? call.number - 1 : UNKNOWN;
        }
        for (int[] one : call.isOk("poll") ? call.records : List.<int[]>of()) {
          if (passed != UNKNOWN && one[0] <= passed && !allowed.contains(REWOUND_POLL)) {
            return false;
          }
          for (int at = 0; at < one[0]; at++) {
            boolean isOfGroup = passed == UNKNOWN && isMember && isNewToGroup(log, at, call);
            if ((isOfGroup || (passed != UNKNOWN && at > passed)) && !mayPass(log, at, call)) {
              return false;
            }
          }
          passed = Math.max(passed, one[0]);
        }
      }
      return true;
    }

    private boolean isNewToGroup(int[] log, int at, Call poll) {
      var others =
          ofFunction("poll").filter(one -> !one.equals(poll) && !mode(one).equals("seek")).toList();
      int[] received =
          others.stream()
              .filter(one -> one.isOk("poll") && one.end < poll.end)
              .flatMapToInt(one -> one.records.stream().mapToInt(pair -> pair[0]))
              .toArray();
      return log[at] != GAP
          && received.length > 0
          && IntStream.of(received).allMatch(offset -> offset < at)
          && others.stream()
              .filter(one -> one.begin < poll.end)
              .noneMatch(one ->
                  one.returned(at) || (one.type != Op.Type.OK && one.end > send(log[at]).begin));
    }

    private boolean mayPass(int[] log, int at, Call poll) {
      if (log[at] == GAP || send(log[at]).type == Op.Type.FAIL) {
        return true;
      } else if (allowed.contains(LOST_RECORD)) {
        return allowed.contains(SKIPPED_RECORD)
            || calls.stream().noneMatch(later -> later.returned(at) && later.begin > poll.end);
      }
      // A record that may be skipped must still reach some consumer.
      return allowed.contains(SKIPPED_RECORD)
          && (!mode(poll).equals("seek") || !send(log[at]).isOk("send") || isPolled(log[at]));
    }

    boolean isPolled(int value) {
      return calls.stream()
          .anyMatch(
              call -> call.isOk("poll") && call.records.stream().anyMatch(r -> r[1] == value));
    }
  }

  @Test
  void a_history_is_invalid_exactly_if_no_log_explains_it() {
    var counts = new EnumMap<Validity, Integer>(Validity.class);
    var anomalies = new HashMap<String, Integer>();
    for (int seed = 1; seed <= HISTORIES; seed++) {
      var random = new SplittableRandom(seed);
      var allowed = EnumSet.allOf(LogAnomaly.class);
      allowed.removeIf(one -> one == LogAnomaly.CONFLICTING_OFFSET || random.nextInt(5) > 0);
      var oracle = new Oracle(calls(random), allowed);
      History history = history(oracle.calls);

      Verdict verdict = LogCheckers.offsetLog(allowed.toArray(new LogAnomaly[0])).check(history);

      var acknowledged = oracle.calls.stream().filter(call -> call.isOk("send")).toList();
      long polled = acknowledged.stream().filter(send -> oracle.isPolled(send.number)).count();
      boolean isShown =
          polled > 0 && (polled == acknowledged.size() || allowed.contains(LOST_RECORD));
      Validity expected =
          !oracle.hasLog(new int[OFFSETS], 0)
              ? Validity.INVALID
              : isShown ? Validity.VALID : Validity.UNKNOWN;
      assertThat(verdict.validity())
          .as("seed %d, allowing %s:%n%s%n%s", seed, allowed, history, verdict)
          .isEqualTo(expected);
      counts.merge(expected, 1, Integer::sum);
      verdict.counts().keySet().forEach(name -> anomalies.merge(name, 1, Integer::sum));
    }
    assertThat(counts)
        .hasSize(3)
        .allSatisfy((any, n) -> assertThat(n).isGreaterThan(HISTORIES / 40));
    assertThat(anomalies).hasSizeGreaterThanOrEqualTo(7);
  }

  /** Returns whether some order of some commits ends in an offset, or has it as its highest. */
  private static boolean canEndIn(int offset, List<Call> left, int last, int highest) {
    if (left.stream().noneMatch(call -> call.type == Op.Type.OK)
        && (last == offset || highest == offset)) {
      return true;
    }
    for (Call next : left) {
      var rest = left.stream().filter(one -> !one.equals(next)).toList();
      if (rest.stream().noneMatch(one -> one.type == Op.Type.OK && one.end < next.begin)
          && canEndIn(offset, rest, next.number, Math.max(highest, next.number))) {
        return true;
      }
    }
    return false;
  }

  /** The checker compares only with the last commit, which is the highest if offsets grow. */
  @Test
  void a_committed_offset_is_wrong_only_if_no_order_of_the_commits_explains_it() {
    for (int seed = 1; seed <= HISTORIES; seed++) {
      var random = new SplittableRandom(seed);
      boolean grows = random.nextBoolean();
      var commits = new ArrayList<Call>();
      for (int i = 1; i <= 4; i++) {
        var type = oneOf(random, Op.Type.OK, Op.Type.OK, Op.Type.INFO, Op.Type.FAIL);
        int end = 100 * i + 50 + random.nextInt(3) * 100 + i;
        commits.add(
            new Call(i, "commit", 100 * i, end, type, grows ? i : random.nextInt(1, 5), List.of()));
      }
      var read = new Call(0, "committed", 900, 910, Op.Type.OK, random.nextInt(6), List.of());
      History history = history(Stream.concat(commits.stream(), Stream.of(read)).toList());

      boolean isInvalid = LogCheckers.offsetLog().check(history).validity() == Validity.INVALID;

      if (isInvalid || grows) {
        assertThat(canEndIn(read.number, commits, 0, 0))
            .as("seed %d:%n%s", seed, history)
            .isNotEqualTo(isInvalid);
      }
    }
  }
}
