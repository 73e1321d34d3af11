package dev.ordeal.checkers.length;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.linearizable.Linearizable;
import dev.ordeal.checkers.models.CasRegister;
import dev.ordeal.checkers.sessions.SequentialConsistency;
import dev.ordeal.checkers.sessions.SessionGuarantees;
import dev.ordeal.checkers.transactions.TransactionCheckers;
import dev.ordeal.history.History;
import dev.ordeal.history.HistoryBuilder;
import dev.ordeal.history.Op;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that the checkers handle long histories with the default stack size. A recursion whose
 * depth grows with the history would overflow the stack here.
 */
@Tag("benchmark")
class LongHistoriesIT {
  private static final int MANY = 50_000;
  private static final int RING = 5_000;
  private static final int OPERATIONS = Integer.getInteger("ordeal.operations", 1_000_000);

  /**
   * Uses a separate JVM, because a run with ten million operations needs more heap than the tests
   * have.
   */
  @Test
  void a_million_operations_are_checked_with_the_default_stack_size() throws Exception {
    assertThat(output("-Xmx3g", ManyOperations.class, "" + OPERATIONS))
        .isEqualTo("VALID of " + 2 * OPERATIONS + " ops");
  }

  private static String output(String heap, Class<?> main, String argument) throws IOException {
    var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    var process =
        new ProcessBuilder(
                java,
                heap,
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                main.getName(),
                argument)
            .redirectErrorStream(true)
            .start();
    try (var out = process.getInputStream()) {
      return new String(out.readAllBytes(), StandardCharsets.UTF_8).strip();
    } finally {
      process.destroyForcibly();
    }
  }

  @Test
  void a_chain_of_transactions_that_each_read_the_one_before_is_valid() {
    var history = History.builder();
    for (long i = 1; i <= MANY; i++) {
      Object found = i == 1 ? null : List.of(i - 1);
      add(history, transaction(i, i - 1, null), transaction(i, i - 1, found).value());
    }
    var verdict = safety(TransactionCheckers.appends(), history.build());
    assertThat(verdict.validity()).as(verdict.reason()).isEqualTo(Validity.VALID);
  }

  @Test
  void a_ring_of_transactions_that_each_read_the_next_is_one_component() {
    var history = History.builder();
    for (int i = 0; i < MANY; i++) {
      history.add(transaction(i, (i + 1) % MANY, null).withProcess(i));
    }
    for (int i = 0; i < MANY; i++) {
      long next = (i + 1L) % MANY;
      history.add(
          transaction(i, next, null)
              .ok(transaction(i, next, List.of(next)).value())
              .withProcess(i));
    }
    var verdict = safety(TransactionCheckers.appends(), history.build());
    assertThat(verdict.validity()).as(verdict.reason()).isEqualTo(Validity.INVALID);
    assertThat(verdict.anomalies().get(0).witness()).hasSize(2 * MANY);
    assertThat(verdict.anomalies().get(0).because()).hasSizeLessThan(5_000);
  }

  /**
   * Returns a transaction that appends {@code number} to the list with that key and reads another
   * list.
   */
  private static Op transaction(long number, long other, @Nullable Object found) {
    var steps = List.of(List.of("append", number, number), Arrays.asList("r", other, found));
    return Op.invoke("txn").withProcess(0).withValue(steps);
  }

  @Test
  void a_deep_search_does_not_overflow_the_stack() {
    var history = History.builder();
    for (long i = 1; i <= MANY; i++) {
      var cas = Op.invoke("cas").withProcess(0).withValue(Arrays.asList(i == 1 ? null : i - 1, i));
      add(history, cas, cas.value());
    }
    var verdict = Linearizable.of(new CasRegister()).bySearchAlone().check(history.build());
    assertThat(verdict.validity()).as(verdict.reason()).isEqualTo(Validity.VALID);
  }

  /**
   * Each session writes a value and then reads the next one, so the version order would be cyclic.
   */
  @Test
  void a_ring_of_sessions_is_refuted() {
    var history = History.builder();
    for (int i = 0; i < RING; i++) {
      var write = Op.invoke("write").withProcess(i).withValue((long) i);
      add(history, write, write.value());
    }
    for (int i = 0; i < RING; i++) {
      var read = Op.invoke("read").withProcess(i);
      add(history, read, (long) (i + 1) % RING);
    }
    for (Checker checker :
        List.of(SessionGuarantees.ofRegister(), SequentialConsistency.ofRegister())) {
      var verdict = checker.check(history.build());
      assertThat(verdict.validity()).as(verdict.reason()).isEqualTo(Validity.INVALID);
    }
  }

  /** Adds an operation that begins after the previous one has completed. */
  private static void add(HistoryBuilder history, Op invoke, @Nullable Object result) {
    Op begun = invoke.withTime(history.size());
    history.add(begun);
    history.add(begun.ok(result).withTime(history.size()));
  }

  private static Verdict safety(Checker checker, History history) {
    return checker.check(history).parts().values().iterator().next();
  }
}
