package dev.ordeal.checkers.transactions;

import static dev.ordeal.checkers.transactions.TransactionCheckersTest.names;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Checkers;
import dev.ordeal.checkers.Deadline;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.linearizable.BruteForce;
import dev.ordeal.checkers.linearizable.Linearizable;
import dev.ordeal.checkers.models.Bank;
import dev.ordeal.checkers.models.Counter;
import dev.ordeal.checkers.transactions.internal.bank.BankLaws;
import dev.ordeal.checkers.transactions.internal.bank.Ledger;
import dev.ordeal.history.History;
import dev.ordeal.history.Op.Type;
import dev.ordeal.testing.PropertyTests;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that banks and counters are decided despite timeouts, and are not valid if they are not.
 */
@Tag("ci")
class UndecidedTest {
  private static final int SEEDS = PropertyTests.cases(600);
  private static final List<String> ACCOUNTS = List.of("a", "b", "c", "d", "e", "f", "g", "h");

  @ParameterizedTest
  @CsvSource({"24, false", "300, false", "300, true"})
  void timeouts_do_not_hide_a_stale_read(int timeouts, boolean areConnected) {
    var random = new SplittableRandom(timeouts);
    var balances = new TreeMap<String, Long>();
    ACCOUNTS.forEach(account -> balances.put(account, 1_000L));
    var script = new Script().call(0, "open", Map.copyOf(balances), Type.OK, Map.copyOf(balances));
    for (int i = 1; i <= timeouts; i++) {
      String from = ACCOUNTS.get(random.nextInt(2, 8));
      String to = ACCOUNTS.get(random.nextInt(2, 8));
      long amount = random.nextLong(1, 6);
      transfer(script, i, from, to, amount, Type.INFO);
      balances.merge(from, -amount * (i % 2), Long::sum);
      balances.merge(to, amount * (i % 2), Long::sum);
    }
    for (int amount : areConnected ? List.of(3, 4) : List.<Integer>of()) {
      transfer(script, 1_000 + amount, "c", "a", amount, Type.INFO);
      transfer(script, 2_000 + amount, "b", "d", amount, Type.INFO);
    }
    transfer(script, 0, "a", "b", 5, Type.OK);
    script.call(0, "read", ACCOUNTS, Type.OK, Map.copyOf(balances)).heal();
    balances.putAll(Map.of("a", 995L, "b", 1_005L));
    script.call(0, "read", ACCOUNTS, Type.OK, Map.copyOf(balances));
    Verdict verdict = check("bank", script.history());
    assertThat(names(verdict)).containsExactly("stale-read");
    assertThat(verdict.anomalies().get(0).witness()).hasSize(6);
    assertThat(check("bank-totals", script.history()).validity()).isEqualTo(Validity.VALID);
  }

  private static void transfer(
      Script script, int process, String from, String to, long amount, Type outcome) {
    var transfer = Map.of("from", from, "to", to, "amount", amount);
    script.call(process, "transfer", transfer, outcome, transfer);
  }

  @ParameterizedTest
  @CsvSource({
    "true, 5, 20, 0.5",
    "true, 5, 40, 0.5",
    "true, 5, 100, 1",
    "false, 5, 100, 0.5",
    "false, 20, 40, 1"
  })
  void hundreds_of_indeterminate_updates_are_ordered(
      boolean isBank, int clients, int burst, double applied) {
    History history = new BusyService(1, isBank).history(3_000, clients, burst, applied);
    var checker = isBank ? Linearizable.of(new Bank()) : Linearizable.of(new Counter());
    assertThat(checker.budget(1).check(history).validity()).isEqualTo(Validity.VALID);
  }

  @Test
  void indeterminate_transfers_that_cancel_out_may_have_funded_another() {
    var history =
        History.parse(
            """
            p0 invoke open a 0 b 10
            p0 ok open a 0 b 10
            p1 invoke transfer from b to a amount 7
            p1 info transfer from b to a amount 7
            p0 invoke transfer from a to b amount 5
            p0 ok transfer from a to b amount 5
            p0 invoke transfer from b to a amount 5
            p0 ok transfer from b to a amount 5
            p2 invoke transfer from a to b amount 7
            p2 info transfer from a to b amount 7
            p0 invoke read [a b]
            p0 ok read a 0 b 10
            """);
    assertThat(Linearizable.of(new Bank()).budget(1).check(history).validity())
        .isEqualTo(Validity.VALID);
  }

  /**
   * With these seeds, the first subset of transfers that has the right sum overdraws an account.
   */
  @ParameterizedTest
  @CsvSource({
    "6, 400, 0.3",
    "7, 400, 0.3",
    "8, 400, 0.9",
    "9, 400, 0.9",
    "1, 1500, 0.5",
    "2, 1500, 0.5"
  })
  void transfers_are_ordered_across_an_outage_of_all_reads(long seed, int length, double applied) {
    History history = new BusyService(seed, true).withOutage(length, applied);
    assertThat(Linearizable.of(new Bank()).budget(1).check(history).validity())
        .isEqualTo(Validity.VALID);
  }

  @Test
  void a_counter_without_time_for_its_search_is_only_within_its_bounds() {
    History history = new BusyService(1, false).history(600, 5, 100, 0.5);
    var over = Deadline.of(Duration.ofSeconds(1), () -> true);
    assertThat(over.judge(Checkers.named("counter-exact").orElseThrow(), history).validity())
        .isEqualTo(Validity.UNKNOWN);
    assertThat(check("counter-exact", history).validity()).isEqualTo(Validity.VALID);
    assertThat(check("counter-bounds", history).validity()).isEqualTo(Validity.VALID);
  }

  @Test
  void two_reads_contradict_each_other_only_if_brute_force_finds_no_order() {
    int found = 0;
    for (long seed = 0; seed < SEEDS; seed++) {
      History history = RandomBank.of(seed, 7, true);
      if (!new BankLaws(history, new Ledger(history), 30).brokenBetweenReads().isEmpty()) {
        found++;
        assertThat(BruteForce.isLinearizable(history, new Bank())).as("seed %d", seed).isFalse();
      }
    }
    assertThat(found).isGreaterThan(SEEDS / 10);
  }

  @Test
  void a_correct_bank_is_never_invalid_without_its_open() {
    int valid = 0;
    for (long seed = 0; seed < SEEDS; seed++) {
      var unopened = History.builder();
      RandomBank.of(seed, 7, false)
          .forEach(op -> {
            if (!op.f().equals("open")) {
              unopened.add(op);
            }
          });
      Verdict verdict = BankChecker.strict(unopened.build());
      assertThat(verdict.anomalies()).as("seed %d", seed).isEmpty();
      valid += verdict.validity() == Validity.VALID ? 1 : 0;
    }
    assertThat(valid).isGreaterThan(SEEDS / 10);
  }

  @ParameterizedTest
  @CsvSource({
    "bank, FAIL, INVALID",
    "bank, INFO, UNKNOWN",
    "bank-snapshot-isolation, FAIL, UNKNOWN",
    "bank-totals, INFO, VALID"
  })
  void a_bank_without_an_open_is_not_valid_for_its_totals_alone(
      String checker, Type first, Validity expected) {
    var script = new Script();
    var balances = Map.of("a", 10L, "b", 10L);
    transfer(script, 1, "a", "b", 1, first);
    script.call(0, "read", null, Type.OK, balances);
    transfer(script, 0, "a", "b", 5, Type.OK);
    script.heal().call(0, "read", null, Type.OK, balances);
    assertThat(check(checker, script.history()).validity()).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          list-append | txn [[append x 1]] | txn [[append x 2]] | txn [[r x nil]] | txn [[r x [1]]]
          bank | open {a 5 b 5} | transfer {from a to b amount 1} | read [a b] | read {a 5 b 5}
          """)
  void a_missing_write_is_undecided_without_a_final_heal(
      String checker, String first, String second, String read, String result) {
    var history =
        History.parse(
            "p0 invoke %s\np0 ok %s\np0 invoke %s\np0 ok %s\np1 invoke %s\np1 ok %s"
                .formatted(first, first, second, second, read, result));
    assertThat(check(checker + "-serializable", history).validity()).isEqualTo(Validity.UNKNOWN);
    assertThat(check(checker + "-serializable-without-durability", history).validity())
        .isEqualTo(Validity.VALID);
  }

  private static Verdict check(String checker, History history) {
    return Checkers.named(checker).orElseThrow().check(history);
  }
}
