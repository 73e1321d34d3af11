package dev.ordeal.checkers.anomalies.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.linearizable.Linearizable;
import dev.ordeal.checkers.models.AppendLog;
import dev.ordeal.checkers.models.Bank;
import dev.ordeal.checkers.models.CasRegister;
import dev.ordeal.checkers.models.Counter;
import dev.ordeal.checkers.models.ElementSet;
import dev.ordeal.checkers.models.FifoQueue;
import dev.ordeal.checkers.models.GrowOnlySet;
import dev.ordeal.checkers.models.Independent;
import dev.ordeal.checkers.models.KeyValueStore;
import dev.ordeal.checkers.models.PriorityQueue;
import dev.ordeal.checkers.models.Register;
import dev.ordeal.checkers.models.RegisterStore;
import dev.ordeal.checkers.models.Stack;
import dev.ordeal.checkers.sessions.SequentialConsistency;
import dev.ordeal.checkers.sessions.SessionGuarantees;
import dev.ordeal.checkers.transactions.TransactionCheckers;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that an anomaly has the same name whichever checker or algorithm finds it, and that its
 * witness contains the operations that caused it.
 */
class DiagnosisTest {

  /**
   * Builds a sequential history from entries such as {@code write 1 -> ok}, each with its own
   * process.
   */
  private static History inTurn(String... operations) {
    var text = new StringBuilder();
    for (int i = 0; i < operations.length; i++) {
      String[] parts = operations[i].split(" -> ");
      text.append("p%d invoke %s\n".formatted(i, parts[0]));
      String f = parts[0].split(" ")[0];
      String[] end = parts[1].split(" ", 2);
      text.append("p%d %s %s %s\n".formatted(i, end[0], f, end.length > 1 ? end[1] : ""));
    }
    return History.parse(text.toString());
  }

  private static Anomaly found(Checker checker, History history) {
    var anomalies = checker.check(history).anomalies();
    assertThat(anomalies).as("%s", history).isNotEmpty();
    return anomalies.get(0);
  }

  /**
   * Asserts that the default algorithm, the general search and a check without explanation all
   * report the given anomaly.
   */
  private static void isCalled(String name, Model<?> model, History history) {
    var checker = Linearizable.of(model);
    assertThat(found(checker, history).name()).isEqualTo(name);
    assertThat(found(checker.bySearchAlone(), history).name()).isEqualTo(name);
    assertThat(found(checker.withoutExplanation(), history).name()).isEqualTo(name);
  }

  @Test
  void a_write_that_no_later_read_returns_is_lost() {
    var lost = inTurn("write 1 -> ok", "write 2 -> ok", "read -> ok 1", "read -> ok 1");
    isCalled("lost-write", new Register(), lost);
    assertThat(found(Linearizable.of(new Register()), lost).because())
        .endsWith("; no later read returns 2, so it is lost");
    isCalled(
        "lost-write",
        new RegisterStore(),
        inTurn(
            "write [a 1] -> ok",
            "read [a nil] -> ok [a 1]",
            "read [a nil] -> ok [a nil]",
            "write [b 1] -> ok",
            "read [b nil] -> ok [b 1]",
            "read [a nil] -> ok [a nil]"));
    isCalled(
        "lost-element",
        new GrowOnlySet(),
        inTurn("add 1 -> ok", "read -> ok []", "add 2 -> ok", "read -> ok [2]"));
    isCalled(
        "lost-append", new AppendLog(), inTurn("append 1 -> ok", "read -> ok []", "read -> ok []"));
  }

  @Test
  void one_read_after_the_final_heal_shows_a_loss() {
    String history =
        "p0 invoke write 1\np0 ok write 1\nnemesis invoke heal\nnemesis info heal\n"
            + "p1 invoke read\np1 ok read nil";
    isCalled("lost-write", new Register(), History.parse(history));
  }

  @Test
  void reads_during_a_partition_do_not_show_a_loss() {
    String history =
        """
        nemesis invoke partition
        nemesis info partition
        p0 invoke write 1
        p0 ok write 1
        p1 invoke read
        p1 ok read nil
        p2 invoke read
        p2 ok read nil
        """;
    isCalled("stale-read", new Register(), History.parse(history));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "read -> ok 1",
        "read -> ok 1;read -> ok 1;read -> ok 2",
        "read -> ok 1;read -> ok 2;read -> ok 1;read -> ok 1",
        "read -> ok 1;read -> ok 1;write 3 -> ok;read -> ok 3"
      })
  void a_write_that_may_only_be_late_is_not_called_lost(String reads) {
    String[] operations = ("write 1 -> ok;write 2 -> ok;" + reads).split(";");
    isCalled("stale-read", new Register(), inTurn(operations));
  }

  private static void isCausedBy(String name, Model<?> model, History history, int... operations) {
    isCalled(name, model, history);
    assertThat(found(Linearizable.of(model), history).witness())
        .filteredOn(op -> op.type() == Op.Type.INVOKE)
        .extracting(Op::process)
        .containsExactly(java.util.Arrays.stream(operations).boxed().toArray(Integer[]::new));
  }

  @Test
  void reading_a_failed_write_is_an_aborted_read() {
    isCausedBy(
        "aborted-read",
        new Register(),
        inTurn("write 1 -> ok", "write 2 -> fail ! timeout", "read -> ok 2"),
        1,
        2);
    isCausedBy(
        "aborted-read",
        new CasRegister(),
        inTurn("write 1 -> ok", "cas [1 2] -> fail ! timeout", "read -> ok 2"),
        1,
        2);
    isCausedBy(
        "aborted-read",
        new CasRegister(),
        inTurn("write 1 -> ok", "write 2 -> fail", "cas [2 3] -> ok"),
        1,
        2);
    isCausedBy(
        "aborted-read",
        new RegisterStore(),
        inTurn("write [x 2] -> fail", "write [y 2] -> ok", "read [x nil] -> ok [x 2]"),
        0,
        2);
    isCausedBy(
        "aborted-read",
        Independent.casRegisters(),
        inTurn("write [x 1] -> ok [x 1]", "cas [x [1 2]] -> fail", "read [x nil] -> ok [x 2]"),
        1,
        2);
    isCausedBy(
        "aborted-read", new FifoQueue(), inTurn("enqueue 1 -> fail", "dequeue -> ok 1"), 0, 1);
    isCausedBy("aborted-read", new Stack(), inTurn("push 1 -> fail", "pop -> ok 1"), 0, 1);
    isCausedBy(
        "aborted-read", new PriorityQueue(), inTurn("insert 1 -> fail", "poll -> ok 1"), 0, 1);
    isCausedBy("aborted-read", new GrowOnlySet(), inTurn("add 1 -> fail", "read -> ok [1]"), 0, 1);
    isCausedBy(
        "aborted-read", new ElementSet(), inTurn("add 1 -> fail", "contains 1 -> ok true"), 0, 1);
    isCausedBy("aborted-read", new AppendLog(), inTurn("append 1 -> fail", "read -> ok [1]"), 0, 1);
    isCausedBy(
        "aborted-read",
        new Counter(),
        inTurn("increment -> ok", "increment -> fail", "read -> ok 2"),
        1,
        2);
  }

  @Test
  void reading_a_value_that_was_never_written_is_a_thin_air_read() {
    isCausedBy("thin-air-read", new Register(), inTurn("write 1 -> ok", "read -> ok 7"), 1);
    isCausedBy("thin-air-read", new CasRegister(), inTurn("write 1 -> ok", "read -> ok 7"), 1);
    isCausedBy("thin-air-read", new CasRegister(), inTurn("write 1 -> ok", "cas [7 7] -> ok"), 1);
    isCausedBy("thin-air-read", new FifoQueue(), inTurn("enqueue 1 -> ok", "dequeue -> ok 7"), 1);
    isCausedBy("thin-air-read", new GrowOnlySet(), inTurn("add 1 -> ok", "read -> ok [1 7]"), 1);
    isCausedBy("thin-air-read", new AppendLog(), inTurn("append 1 -> ok", "read -> ok [1 7]"), 1);
    isCausedBy("thin-air-read", new Counter(), inTurn("increment 5 -> ok", "read -> ok 7"), 1);
  }

  @Test
  void reading_a_later_write_is_a_read_from_the_future() {
    isCausedBy("future-read", new Register(), inTurn("read -> ok 1", "write 1 -> ok"), 0, 1);
    isCausedBy("future-read", new CasRegister(), inTurn("read -> ok 1", "write 1 -> ok"), 0, 1);
    isCausedBy("future-read", new FifoQueue(), inTurn("dequeue -> ok 1", "enqueue 1 -> ok"), 0, 1);
    isCausedBy("future-read", new GrowOnlySet(), inTurn("read -> ok [1]", "add 1 -> ok"), 0, 1);
    isCausedBy("future-read", new AppendLog(), inTurn("read -> ok [1]", "append 1 -> ok"), 0, 1);
    isCausedBy("future-read", new Counter(), inTurn("read -> ok 1", "increment -> ok"), 0, 1);
  }

  @Test
  void a_repeated_effect_is_shown_with_its_operation() {
    isCausedBy(
        "taken-twice",
        new FifoQueue(),
        inTurn("enqueue 1 -> ok", "dequeue -> ok 1", "dequeue -> ok 1"),
        0,
        1,
        2);
    isCausedBy(
        "duplicate-element",
        new AppendLog(),
        inTurn("append 1 -> info ! timeout", "append 2 -> ok", "read -> ok [1 2 1]"),
        0,
        2);
    isCausedBy(
        "duplicate-element", new GrowOnlySet(), inTurn("add 1 -> ok", "read -> ok [1 1]"), 0, 1);
    isCausedBy(
        "repeated-increment",
        new Counter(),
        inTurn("increment 5 -> ok", "increment 3 -> ok", "read -> ok 11"),
        1,
        2);
  }

  @Test
  void the_count_of_a_duplicate_does_not_follow_its_value_directly() {
    var history = inTurn("append 0 -> ok", "read -> ok [0 0 0]");
    assertThat(found(Linearizable.of(new AppendLog()), history).because())
        .contains("contains 0 a total of 3 times; it was added once");
  }

  @Test
  void a_read_that_some_increments_explain_is_shown_with_one_that_it_lacks() {
    var history = inTurn("increment 4 -> ok", "increment -3 -> ok", "read -> ok 4");
    assertThat(found(Linearizable.of(new Counter()), history).witness())
        .contains(history.get(3), history.get(5));
  }

  @Test
  void a_string_is_explained_by_its_appends() {
    String append = "append {key k value %s} -> %s";
    String get = "get {key k} -> ok {key k value %s}";
    isCausedBy(
        "duplicate-element",
        new KeyValueStore(),
        inTurn(
            append.formatted("a", "ok"),
            append.formatted("b", "info ! timeout"),
            get.formatted("abb")),
        1,
        2);
    isCausedBy(
        "aborted-read",
        new KeyValueStore(),
        inTurn(append.formatted("a", "ok"), append.formatted("b", "fail"), get.formatted("ab")),
        1,
        2);
    isCausedBy(
        "thin-air-read",
        new KeyValueStore(),
        inTurn(append.formatted("a", "ok"), get.formatted("ax")),
        1);
    isCalled(
        "stale-read",
        new KeyValueStore(),
        inTurn(append.formatted("a", "ok"), append.formatted("b", "ok"), get.formatted("a")));
  }

  @Test
  void an_indeterminate_operation_is_the_likeliest_to_have_been_applied_twice() {
    var history =
        inTurn("increment -> ok", "increment -> info ! timeout", "increment -> ok", "read -> ok 4");
    isCausedBy("repeated-increment", new Counter(), history, 1, 3);
    assertThat(found(Linearizable.of(new Counter()), history).because())
        .contains("p1's increment", "twice", "it is indeterminate, so it was probably retried");
  }

  @Test
  void a_double_charge_is_shown_with_its_transfer_by_any_checker() {
    var history =
        inTurn(
            "open {a 100 b 100} -> ok {a 100 b 100}",
            "transfer {from a to b amount 10} -> info ! timeout",
            "transfer {from a to b amount 5} -> ok",
            "read [a b] -> ok {a 75 b 125}");
    isCausedBy("repeated-transfer", new Bank(), history, 1, 3);
    var found = found(TransactionCheckers.bank(), history);
    assertThat(found.name()).isEqualTo("repeated-transfer");
    assertThat(found.because())
        .startsWith("p1's transfer of 10 from a to b was applied twice")
        .endsWith("it is indeterminate, so it was probably retried");
  }

  @Test
  void one_of_several_equal_transfers_is_shown_for_a_surplus_charge() {
    var history =
        inTurn(
            "open {a 100 b 100} -> ok {a 100 b 100}",
            "transfer {from a to b amount 10} -> ok",
            "transfer {from a to b amount 10} -> ok",
            "read [a b] -> ok {a 70 b 130}");
    isCalled("repeated-transfer", new Bank(), history);
  }

  @Test
  void a_value_that_was_written_again_later_is_read_from_its_earlier_write() {
    var history = inTurn("write 1 -> ok", "write 2 -> ok", "read -> ok 1", "write 1 -> ok");
    isCalled("stale-read", new CasRegister(), history);
  }

  @Test
  void session_checkers_use_the_same_names_but_ignore_real_time_between_clients() {
    var own = History.parse("p1 invoke read\np1 ok read 2\np1 invoke write 2\np1 ok write 2\n");
    assertThat(found(SessionGuarantees.ofRegister(), own).name()).isEqualTo("future-read");
    assertThat(found(SequentialConsistency.ofRegister(), own).name()).isEqualTo("future-read");
    var others = inTurn("read -> ok 1", "write 1 -> ok");
    assertThat(SessionGuarantees.ofRegister().check(others).anomalies()).isEmpty();
    var unwritten = inTurn("write 1 -> ok", "read -> ok 7");
    assertThat(found(SessionGuarantees.ofRegister(), unwritten).name()).isEqualTo("thin-air-read");
    var failed = inTurn("write 1 -> fail", "read -> ok 1");
    assertThat(found(SequentialConsistency.ofRegister(), failed).name()).isEqualTo("aborted-read");
  }

  @Test
  void transaction_checkers_use_the_same_names() {
    var lists = TransactionCheckers.appends();
    var registers = TransactionCheckers.registers();
    assertThat(found(lists, inTurn("txn [[r x nil]] -> ok [[r x [1]]]")).name())
        .isEqualTo("thin-air-read");
    assertThat(found(registers, inTurn("txn [[r x nil]] -> ok [[r x 1]]")).name())
        .isEqualTo("thin-air-read");
    var read = "txn [[r x nil]] -> ok [[r x 1]]";
    var write = "txn [[w x 1]] -> ok [[w x 1]]";
    assertThat(found(registers, inTurn(read, write)).name()).isEqualTo("future-read");
    assertThat(found(registers, inTurn("txn [[w x 1]] -> fail", read)).name())
        .isEqualTo("aborted-read");
  }

  @Test
  void two_concurrent_reads_of_a_set_that_each_miss_an_add_are_a_long_fork() {
    var history =
        History.parse(
            """
            p2 invoke add 17
            p2 ok add 17
            p0 invoke read
            p1 invoke read
            p2 invoke add 20
            p3 invoke add 24
            p2 ok add 20
            p3 ok add 24
            p0 ok read [17 24]
            p1 ok read [17 20]
            """);

    Anomaly fork = Linearizable.of(new GrowOnlySet()).check(history).anomalies().get(0);

    assertThat(fork.name()).isEqualTo("long-fork");
    assertThat(fork.because())
        .startsWith("p0's read has 24 but not 20, and p1's read has 20 but not 24");
    assertThat(fork.witness()).hasSize(8);
  }
}
