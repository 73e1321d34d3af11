package dev.ordeal.checkers.transactions;

import static dev.ordeal.checkers.transactions.TransactionCheckersTest.names;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Deadline;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Count;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.linearizable.Linearizable;
import dev.ordeal.checkers.models.Bank;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
import dev.ordeal.testing.PropertyTests;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that the bank checker detects lost transfers and missing accounts. A brute-force oracle
 * covers the weaker isolation levels.
 */
class BankDurabilityTest {
  private static final int SEEDS = PropertyTests.cases(1_000);
  private static final List<String> ACCOUNTS = List.of("a", "b", "c", "d", "e", "f");

  /**
   * A simulated bank that records its history and computes every final state that durability
   * allows.
   */
  private static final class Branch {
    final Script script = new Script();
    final SplittableRandom random;
    final int largest;
    final Map<String, Long> balances = new TreeMap<>();
    final List<Map<String, Object>> acknowledged = new ArrayList<>();
    final List<Map<String, Object>> indeterminate = new ArrayList<>();
    int process = 10;

    Branch(long seed, int largest) {
      random = new SplittableRandom(seed);
      this.largest = largest;
      balances.putAll(opening());
      script.call(0, "open", opening(), Type.OK, opening());
    }

    static Map<String, Long> opening() {
      var opening = new TreeMap<String, Long>();
      ACCOUNTS.forEach(account -> opening.put(account, 10_000L));
      return opening;
    }

    void transfer(Type outcome, boolean applies) {
      transfer(outcome, applies, largest);
    }

    void transfer(Type outcome, boolean applies, int largest) {
      int from = random.nextInt(6);
      String to = ACCOUNTS.get((from + 1 + random.nextInt(5)) % 6);
      Map<String, Object> transfer =
          Map.of("from", ACCOUNTS.get(from), "to", to, "amount", 1L + random.nextInt(largest));
      script.call(++process, "transfer", transfer, outcome, transfer);
      if (outcome != Type.FAIL) {
        (outcome == Type.OK ? acknowledged : indeterminate).add(transfer);
      }
      if (applies) {
        balances.putAll(moved(balances, transfer));
      }
    }

    void read(int reader, Map<String, Long> result) {
      script.call(reader, "read", ACCOUNTS, Type.OK, Map.copyOf(result));
    }

    Set<Map<String, Long>> possible() {
      Map<String, Long> state = opening();
      for (var transfer : acknowledged) {
        state = moved(state, transfer);
      }
      var states = new HashSet<>(Set.of(state));
      for (var transfer : indeterminate) {
        states.addAll(states.stream().map(one -> moved(one, transfer)).toList());
      }
      return states;
    }

    boolean hidesMostLosses(Map<String, Long> result) {
      long hidden =
          acknowledged.stream()
              .filter(lost -> possible().stream().anyMatch(one -> moved(one, lost).equals(result)))
              .count();
      return 2 * hidden > acknowledged.size();
    }

    static Map<String, Long> moved(Map<String, Long> before, Map<String, Object> transfer) {
      var after = new TreeMap<>(before);
      after.merge((String) transfer.get("from"), -(Long) transfer.get("amount"), Long::sum);
      after.merge((String) transfer.get("to"), (Long) transfer.get("amount"), Long::sum);
      return after;
    }

    Verdict verdict(Isolation level) {
      return IsolationCheckers.bank(level).check(script.history());
    }
  }

  private static Verdict withoutTime(Branch bank, Isolation level) {
    bank.script.heal();
    bank.read(0, bank.balances);
    return Deadline.of(Duration.ofSeconds(2), () -> true)
        .judge(IsolationCheckers.bank(level), bank.script.history());
  }

  @ParameterizedTest
  @CsvSource({"STRICT_SERIALIZABLE, 30, VALID", "SNAPSHOT, 40, UNKNOWN"})
  void a_search_that_is_out_of_time_is_inconclusive(
      Isolation level, int indeterminate, Validity withTime) {
    var bank = new Branch(1, 5);
    for (int i = 0; i < indeterminate; i++) {
      bank.transfer(Type.INFO, i % 2 == 0);
    }
    Verdict late = withoutTime(bank, level);
    assertThat(late.validity()).isEqualTo(Validity.UNKNOWN);
    assertThat(late.reason()).contains("after 2 s", "allow more time");
    Verdict timely = bank.verdict(level);
    assertThat(timely.validity()).isEqualTo(withTime);
    assertThat(timely.reason()).doesNotContain("allow more time");
  }

  @Test
  void a_violation_that_needs_no_long_search_is_reported_even_without_time() {
    var bank = new Branch(1, 5);
    bank.transfer(Type.OK, false);
    assertThat(names(withoutTime(bank, Isolation.STRICT_SERIALIZABLE))).contains("wrong-balances");
  }

  @Test
  void agrees_with_trying_every_subset_of_the_indeterminate_transfers() {
    int valid = 0;
    for (long seed = 0; seed < SEEDS; seed++) {
      var bank = new Branch(seed, 2);
      var states = new ArrayList<Map<String, Long>>();
      for (int i = 0; i < 8; i++) {
        Type outcome = List.of(Type.OK, Type.OK, Type.INFO, Type.FAIL).get(bank.random.nextInt(4));
        boolean isRight = bank.random.nextInt(20) > 0;
        bank.transfer(
            outcome,
            outcome == Type.INFO ? bank.random.nextBoolean() : (outcome == Type.OK) == isRight);
        states.add(Map.copyOf(bank.balances));
      }
      bank.script.heal();
      boolean isValid = true;
      boolean hidesLosses = false;
      for (int read = 0; read < 4; read++) {
        var result =
            new TreeMap<>(states.get(bank.random.nextInt(5) == 0 ? bank.random.nextInt(8) : 7));
        if (bank.random.nextInt(40) == 0) {
          result.remove("c");
        }
        bank.read(read % 2, result);
        isValid &= result.size() == 6 && (read < 2 || bank.possible().contains(result));
        hidesLosses |= isValid && read >= 2 && bank.hidesMostLosses(result);
      }

      assertThat(bank.verdict(Isolation.SNAPSHOT).validity())
          .as("seed %d", seed)
          .isEqualTo(!isValid ? Validity.INVALID : hidesLosses ? Validity.UNKNOWN : Validity.VALID);
      valid += isValid ? 1 : 0;
    }
    assertThat(valid).isBetween(SEEDS / 5, SEEDS - SEEDS / 5);
  }

  @ParameterizedTest
  @EnumSource(names = {"SNAPSHOT", "SERIALIZABLE", "STRICT_SERIALIZABLE"})
  void the_transfers_that_crashes_lose_are_counted(Isolation level) {
    var bank = new Branch(1, 40);
    for (int lost : List.of(0, 30, 12)) {
      for (int i = 0; i < 50; i++) {
        bank.transfer(Type.OK, i < 50 - lost);
      }
      bank.transfer(Type.INFO, lost == 0);
      bank.script.fault("power-loss");
      bank.transfer(Type.OK, true);
      bank.read(0, bank.balances);
    }
    bank.script.heal();
    bank.read(0, bank.balances);

    Verdict verdict = bank.verdict(level);

    assertThat(names(verdict)).startsWith("lost-transfer");
    assertThat(verdict.counts()).containsEntry("lost-transfer", Count.exactly(42));
    assertThat(verdict.anomalies().get(0).witness()).extracting(Op::f).contains("power-loss");
  }

  /** The read also fits a shorter loss, in which the overlapping transfer is not yet applied. */
  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void a_lost_transfer_is_counted_although_an_equal_one_overlaps_the_next_read(int ambiguous) {
    var bank = new Branch(1, 40);
    for (int crash = 0; crash < 3; crash++) {
      for (int i = 0; i < 20; i++) {
        bank.transfer(Type.OK, i < 15);
      }
      bank.script.fault("power-loss");
      var twin = bank.acknowledged.get(bank.acknowledged.size() - (crash == ambiguous ? 5 : 9));
      bank.script.event(1, Type.INVOKE, "transfer", twin);
      bank.balances.putAll(Branch.moved(bank.balances, twin));
      bank.read(0, bank.balances);
      bank.script.event(1, Type.OK, "transfer", twin);
    }
    bank.script.heal();
    bank.read(0, bank.balances);

    assertThat(bank.verdict(Isolation.SNAPSHOT).counts())
        .containsEntry("lost-transfer", Count.exactly(15));
  }

  @ParameterizedTest
  @CsvSource({"0, UNKNOWN", "5, INVALID"})
  void an_indeterminate_open_can_undo_the_first_transfers_but_no_later_ones(
      int kept, Verdict.Validity expected) {
    var bank = new Branch(1, 40);
    bank.script.call(9, "open", Branch.opening(), Type.INFO, Branch.opening());
    for (int i = 0; i < kept + 3; i++) {
      bank.transfer(Type.OK, i < kept);
    }
    bank.script.fault("power-loss");
    bank.read(0, bank.balances);
    bank.script.heal();
    bank.read(0, bank.balances);

    assertThat(bank.verdict(Isolation.SNAPSHOT).validity()).isEqualTo(expected);
  }

  @ParameterizedTest
  @ValueSource(ints = {37, 45, 80, 300})
  void many_indeterminate_transfers_explain_the_balances_but_prove_nothing(int count) {
    for (long seed = 0; seed < Math.max(2, SEEDS / 2_000); seed++) {
      var bank = new Branch(seed, 40);
      for (int i = 0; i < count; i++) {
        bank.transfer(Type.INFO, seed % 2 == 0 || bank.random.nextBoolean());
      }
      bank.script.heal();
      bank.read(0, bank.balances);

      Verdict verdict = bank.verdict(Isolation.SNAPSHOT);

      assertThat(verdict.validity()).as("seed %d", seed).isEqualTo(Validity.UNKNOWN);
      assertThat(verdict.reason()).contains(count + " indeterminate transfers could hide");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "SNAPSHOT, 40, VALID, 0",
    "SNAPSHOT, 1, UNKNOWN, 0",
    "STRICT_SERIALIZABLE, 40, VALID, 0",
    "STRICT_SERIALIZABLE, 1, VALID, 1"
  })
  void fewer_indeterminate_transfers_hide_a_loss_if_their_amounts_are_alike(
      Isolation level, int largest, Validity expected, int notes) {
    var bank = new Branch(1, largest);
    for (int i = 0; i < 20; i++) {
      bank.transfer(Type.OK, true);
      bank.transfer(Type.INFO, i % 2 == 0);
    }
    bank.script.heal();
    bank.read(0, bank.balances);

    Verdict verdict = bank.verdict(level);

    assertThat(verdict.validity()).isEqualTo(expected);
    assertThat(verdict.evidence().notes()).filteredOn(one -> one.contains("hide")).hasSize(notes);
  }

  @Test
  void large_transfers_at_the_end_do_not_show_that_the_earlier_ones_were_kept() {
    var bank = new Branch(1, 1);
    for (int i = 0; i < 100; i++) {
      bank.transfer(i % 4 == 0 ? Type.INFO : Type.OK, i % 8 != 0);
    }
    for (int i = 0; i < 16; i++) {
      bank.transfer(Type.OK, true, 500);
    }
    bank.script.heal();
    bank.read(0, bank.balances);

    assertThat(bank.verdict(Isolation.SNAPSHOT).validity()).isEqualTo(Validity.UNKNOWN);
  }

  @ParameterizedTest
  @EnumSource(names = {"SNAPSHOT", "STRICT_SERIALIZABLE"})
  void an_account_that_vanishes_is_named(Isolation level) {
    var bank = new Branch(1, 40);
    bank.read(0, bank.balances);
    bank.balances.remove("c");
    bank.script.heal();
    bank.read(0, bank.balances);

    Verdict verdict = bank.verdict(level);

    assertThat(names(verdict)).containsExactly("wrong-total");
    assertThat(verdict.anomalies().get(0).because()).contains("is missing account c");
  }

  @Test
  void a_vanished_account_is_not_mistaken_for_half_of_a_transfer() {
    var opening = Map.of("a", 10L, "b", 0L);
    var transfer = Map.of("from", "a", "to", "b", "amount", 3L);
    var script = new Script().call(0, "open", opening, Type.OK, opening);
    script.call(0, "transfer", transfer, Type.OK, transfer).heal();
    script.call(0, "read", List.of("a", "b"), Type.OK, Map.of("a", 7L));

    assertThat(names(TransactionCheckers.bank().check(script.history())))
        .containsExactly("wrong-total");
  }

  @Test
  void a_stale_read_may_precede_the_opening_unless_it_is_the_last() {
    for (boolean catchesUp : List.of(true, false)) {
      var bank = new Branch(1, 40);
      bank.read(1, Map.of());
      bank.script.heal();
      bank.read(1, catchesUp ? bank.balances : Map.of());

      assertThat(names(bank.verdict(Isolation.SNAPSHOT)))
          .isEqualTo(catchesUp ? List.of() : List.of("lost-write"));
    }
  }

  @Test
  void a_read_without_arguments_is_of_all_accounts() {
    var both = Map.of("0", 5L, "1", 3L);
    var unopened = new Script().call(0, "read", null, Type.OK, both);
    var opened = new Script().call(0, "open", both, Type.OK, both);
    History history = opened.call(0, "read", null, Type.OK, Map.of("0", 5L)).history();
    unopened.call(0, "read", null, Type.OK, Map.of("0", 5L));

    assertThat(names(TransactionCheckers.bank().check(unopened.history()))).contains("wrong-total");
    assertThat(names(TransactionCheckers.bank().check(history))).contains("wrong-total");
    assertThat(Linearizable.of(new Bank()).check(history).validity()).isEqualTo(Validity.INVALID);
  }

  @Test
  void a_failed_transfer_may_have_numbered_accounts_or_any_shape() {
    var numbered = Map.of("from", 1L, "to", 0L, "amount", 5L);
    var script = new Script().call(0, "transfer", numbered, Type.FAIL, numbered);
    script.call(0, "transfer", null, Type.FAIL, null);
    script.call(0, "read", null, Type.OK, Map.of("0", 5L, "1", 3L));

    assertThat(TransactionCheckers.bank().check(script.history()).validity())
        .isEqualTo(Validity.VALID);
  }
}
