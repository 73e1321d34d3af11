package dev.ordeal.checkers.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
import dev.ordeal.testing.PropertyTests;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Tests that {@link LostWrites} requires the final read of a key to return each acknowledged write
 * or a value that may have overwritten it.
 */
class LostWritesTest {
  private static final int HISTORIES = PropertyTests.cases(5_000);
  private static final String HEAL = "nemesis invoke heal\nnemesis info heal\n";

  private static Verdict check(String... lines) {
    return new LostWrites().check(History.parse(String.join("\n", lines)));
  }

  private static String written(int value) {
    return "p0 invoke write [7 %d]\np0 ok write [7 %d]".formatted(value, value);
  }

  private static String read(String value) {
    return "p1 invoke read [7 nil]\np1 ok read [7 %s]".formatted(value);
  }

  @Test
  void a_key_that_reads_as_nothing_has_lost_its_write() {
    Verdict verdict = check(written(1), written(2), HEAL, read("nil"));
    Anomaly anomaly = verdict.anomalies().get(0);
    assertThat(verdict.anomalies()).hasSize(1);
    assertThat(anomaly.name()).isEqualTo("lost-write");
    assertThat(anomaly.because())
        .isEqualTo(
            "key 7: p0's write of 2 was acknowledged at 0.003s, but the last read returns no value,"
                + " 0.001s after the final heal");
    assertThat(anomaly.witness())
        .extracting(Op::toString)
        .containsExactly(
            "0.002s p0 invoke write [7 2]",
            "0.003s p0 ok write [7 2]",
            "0.006s p1 invoke read [7 nil]",
            "0.007s p1 ok read [7 nil]");
  }

  @Test
  void a_key_that_holds_an_older_value_has_lost_an_update() {
    Verdict verdict = check(written(1), written(2), HEAL, read("1"), read("1"));
    Anomaly anomaly = verdict.anomalies().get(0);
    assertThat(anomaly.name()).isEqualTo("lost-update");
    assertThat(anomaly.because())
        .isEqualTo(
            "key 7: p0's write of 2 was acknowledged at 0.003s, but the last read returns the older"
                + " value 1, 0.003s after the final heal");
    assertThat(anomaly.witness()).hasSize(6);
  }

  @Test
  void a_cas_is_a_write_too() {
    var cas = "p0 invoke cas [7 [1 2]]\np0 ok cas [7 [1 2]]";
    assertThat(check(written(1), cas, HEAL, read("2")).validity()).isEqualTo(Validity.VALID);
    assertThat(check(written(1), cas, HEAL, read("1")).anomalies())
        .extracting(Anomaly::name)
        .containsExactly("lost-update");
  }

  @Test
  void the_last_final_read_decides() {
    assertThat(check(written(1), HEAL, read("nil"), read("1")).validity())
        .isEqualTo(Validity.VALID);
    assertThat(check(written(1), HEAL, read("1"), read("nil")).validity())
        .isEqualTo(Validity.INVALID);
  }

  @Test
  void a_value_that_no_successful_write_stored_does_not_replace_a_write() {
    assertThat(check(written(1), HEAL, read("9")).anomalies())
        .extracting(Anomaly::name)
        .containsExactly("thin-air-read");
  }

  @Test
  void an_unacknowledged_write_may_be_present_or_absent() {
    var unseen = "p0 invoke write [7 2]\np0 info write [7 2] ! timeout";
    for (String value : List.of("1", "2")) {
      assertThat(check(written(1), unseen, HEAL, read(value)).validity()).isEqualTo(Validity.VALID);
    }
    assertThat(check(written(1), unseen, HEAL, read("nil")).anomalies())
        .extracting(Anomaly::name)
        .containsExactly("lost-write");
  }

  @Test
  void of_writes_at_the_same_time_either_may_be_the_last() {
    var both = "p0 invoke write [7 1]\np2 invoke write [7 2]\np0 ok write [7 1]\np2 ok write [7 2]";
    for (String value : List.of("1", "2")) {
      assertThat(check(both, HEAL, read(value)).validity()).isEqualTo(Validity.VALID);
    }
  }

  @Test
  void a_write_that_ends_after_the_read_began_is_not_missed_by_it() {
    assertThat(
            check(
                    written(1),
                    "p2 invoke write [7 2]",
                    HEAL,
                    "p1 invoke read [7 nil]",
                    "p2 ok write [7 2]",
                    "p1 ok read [7 1]")
                .validity())
        .isEqualTo(Validity.VALID);
  }

  @Test
  void a_written_null_is_a_value() {
    assertThat(
            check(written(1), "p0 invoke write [7 nil]", "p0 ok write [7 nil]", HEAL, read("nil"))
                .validity())
        .isEqualTo(Validity.VALID);
  }

  @Test
  void a_read_before_the_heal_proves_nothing() {
    assertThat(check(written(1), read("nil"), HEAL, read("1")).validity())
        .isEqualTo(Validity.VALID);
  }

  @Test
  void a_key_without_a_final_read_is_not_valid() {
    Verdict verdict = check(written(1), HEAL, "p1 invoke read [7 nil]\np1 info read ! timeout");
    assertThat(verdict.validity()).isEqualTo(Validity.UNKNOWN);
    assertThat(verdict.reason())
        .isEqualTo(
            "cannot decide whether the writes of 1 of 1 keys are lost, such as key 7: no read of"
                + " them succeeded after the final heal");
  }

  @Test
  void without_a_heal_a_write_is_lost_if_every_later_read_finds_nothing() {
    Verdict verdict = check(written(1), read("nil"), read("nil"));
    assertThat(verdict.anomalies()).extracting(Anomaly::name).containsExactly("lost-write");
    assertThat(verdict.anomalies().get(0).because())
        .endsWith("was acknowledged at 0.001s, but the last read returns no value, at 0.004s");
    assertThat(check(written(1), read("nil"), read("1")).validity()).isEqualTo(Validity.VALID);
    assertThat(check(read("nil"), written(1), read("1")).validity()).isEqualTo(Validity.VALID);
  }

  @Test
  void without_a_heal_a_copy_that_is_older_may_only_lag_behind() {
    Verdict verdict = check(written(1), written(2), read("1"));
    assertThat(verdict.validity()).isEqualTo(Validity.UNKNOWN);
    assertThat(verdict.reason())
        .isEqualTo(
            "whether p0's write of 2 to key 7, which the last reads miss, is lost can only be"
                + " decided after the final heal, but the history ends before it: let the trial run"
                + " to its end");
  }

  @Test
  void a_history_that_ends_under_a_fault_does_not_show_durability() {
    var fault = "nemesis invoke partition\nnemesis info partition";
    for (String value : List.of("nil", "1")) {
      Verdict verdict = check(written(1), fault, read(value));
      assertThat(verdict.validity()).isEqualTo(Validity.UNKNOWN);
      assertThat(verdict.reason()).contains("the final heal");
    }
  }

  @Test
  void a_write_without_a_later_read_is_not_valid() {
    Verdict verdict = check(read("nil"), written(1));
    assertThat(verdict.validity()).isEqualTo(Validity.UNKNOWN);
    assertThat(verdict.reason()).contains("no read of them succeeded after the last update");
  }

  /** The checker's pairwise rule must agree with an enumeration of all orders of the updates. */
  @Test
  void it_agrees_with_brute_force() {
    int lost = 0;
    for (long seed = 0; seed < HISTORIES; seed++) {
      var history = random(new SplittableRandom(seed));
      boolean expected = isLost(history);
      var verdict = new LostWrites().check(history);
      assertThat(verdict.validity() == Validity.INVALID)
          .as("seed %d\n%s", seed, history)
          .isEqualTo(expected);
      lost += expected ? 1 : 0;
    }
    assertThat(lost).isBetween(HISTORIES / 10, HISTORIES * 9 / 10);
  }

  /**
   * Returns a history of up to five possibly concurrent updates of one key, and one or two final
   * reads of arbitrary values.
   */
  private static History random(SplittableRandom random) {
    var ops = new ArrayList<Op>();
    int updates = 1 + random.nextInt(5);
    long last = 0;
    for (int i = 0; i < updates; i++) {
      long begin = 1L + random.nextInt(12);
      long end = begin + 1 + random.nextInt(8);
      var type = random.nextInt(4) == 0 ? Type.INFO : Type.OK;
      List<Object> value = List.of(7, 1 + random.nextInt(4));
      ops.add(new Op(Op.UNPLACED, begin, i, Type.INVOKE, "write", value, null));
      ops.add(new Op(Op.UNPLACED, end, i, type, "write", value, null));
      last = Math.max(last, end);
    }
    long heal = 1L + random.nextInt((int) last);
    ops.add(new Op(Op.UNPLACED, heal, Op.NEMESIS, Type.INVOKE, "heal", null, null));
    ops.add(new Op(Op.UNPLACED, heal, Op.NEMESIS, Type.INFO, "heal", null, null));
    int reads = 1 + random.nextInt(2);
    for (int i = 0; i < reads; i++) {
      long begin = heal + 1 + random.nextInt(15);
      var result = new ArrayList<@Nullable Object>();
      result.add(7);
      result.add(random.nextInt(4) == 0 ? null : 1 + random.nextInt(4));
      ops.add(new Op(Op.UNPLACED, begin, 10 + i, Type.INVOKE, "read", result, null));
      ops.add(new Op(Op.UNPLACED, begin + 30, 10 + i, Type.OK, "read", result, null));
    }
    ops.sort(Comparator.comparingLong(Op::time));
    return History.of(ops);
  }

  private record Write(long begin, long end, boolean ok, @Nullable Object value) {}

  /**
   * Returns whether some acknowledged write is in no order that ends with the value of the last
   * read.
   */
  private static boolean isLost(History history) {
    var writes = new ArrayList<Write>();
    var reads = new ArrayList<Write>();
    history
        .operations()
        .filter(one -> one.process() != Op.NEMESIS)
        .forEach(one -> {
          boolean ok = one.outcome() == Type.OK;
          boolean isRead = one.f().equals("read");
          Object value = ((List<?>) one.completion().orElseThrow().value()).get(1);
          long end = ok ? one.completion().orElseThrow().time() : Long.MAX_VALUE;
          (isRead ? reads : writes).add(new Write(one.invoke().time(), end, ok, value));
        });
    Write last = reads.get(reads.size() - 1);
    return writes.stream()
        .anyMatch(
            write -> write.end < last.begin && !search(new ArrayList<>(), last, write, writes));
  }

  /**
   * Returns whether some order of a subset of the updates includes {@code write} and ends with the
   * value that was read.
   */
  private static boolean search(List<Write> placed, Write read, Write write, List<Write> writes) {
    if (!placed.isEmpty()
        && placed.contains(write)
        && Objects.equals(placed.get(placed.size() - 1).value, read.value)) {
      return true;
    }
    for (Write next : writes) {
      boolean isNew = placed.stream().noneMatch(one -> one == next);
      if (isNew && placed.stream().noneMatch(one -> next.end < one.begin)) {
        placed.add(next);
        if (search(placed, read, write, writes)) {
          return true;
        }
        placed.remove(placed.size() - 1);
      }
    }
    return false;
  }
}
