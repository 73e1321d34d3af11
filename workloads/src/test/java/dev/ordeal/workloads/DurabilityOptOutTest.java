package dev.ordeal.workloads;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Checkers;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.transactions.Isolation;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.Client;
import dev.ordeal.history.History;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests that {@code withoutDurability} accepts a lost commit only at isolation levels that allow
 * stale reads, and that the checker looked up by name for a stored run gives the same verdict.
 */
class DurabilityOptOutTest {
  private static final Client.Connector UNUSED = node -> op -> op.ok();
  private static final String LOSS =
      """
      1.0s p0 invoke %1$s
      1.1s p0 ok %1$s
      2.0s nemesis invoke heal
      2.1s nemesis info heal
      3.0s p1 invoke %2$s
      3.1s p1 ok %3$s
      """;

  @ParameterizedTest
  @EnumSource(names = {"SNAPSHOT", "SERIALIZABLE", "STRICT_SERIALIZABLE"})
  void opting_out_accepts_a_loss_where_the_level_allows_stale_reads(Isolation level) {
    Validity optedOut = level == Isolation.STRICT_SERIALIZABLE ? Validity.INVALID : Validity.VALID;
    String read = "txn [[r k nil]]";

    String list = LOSS.formatted("txn [[append k 1]]", read, read);
    assertVerdict(Appends.of(UNUSED).promising(level), list, Validity.INVALID);
    assertVerdict(Appends.of(UNUSED).withoutDurability().promising(level), list, optedOut);

    String register = LOSS.formatted("txn [[w k 1]]", read, read);
    assertVerdict(Registers.of(UNUSED).promising(level), register, Validity.INVALID);
    assertVerdict(Registers.of(UNUSED).withoutDurability().promising(level), register, optedOut);

    String bank =
        "0.1s p0 invoke open a 5 b 5\n0.2s p0 ok open a 5 b 5\n"
            + LOSS.formatted("transfer from a to b amount 3", "read [a b]", "read a 5 b 5");
    assertVerdict(Bank.of(UNUSED).promising(level), bank, Validity.INVALID);
    assertVerdict(Bank.of(UNUSED).withoutDurability().promising(level), bank, optedOut);
  }

  private static void assertVerdict(Workload workload, String text, Validity expected) {
    History history = History.parse(text);
    var stored = Checkers.named(workload.checkerName()).orElseThrow();

    assertThat(workload.checker().check(history).validity())
        .as(workload.checkerName())
        .isEqualTo(expected);
    assertThat(stored.check(history)).isEqualTo(workload.checker().check(history));
  }
}
