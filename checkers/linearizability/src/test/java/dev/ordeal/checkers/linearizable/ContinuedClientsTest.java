package dev.ordeal.checkers.linearizable;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Checkers;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.linearizable.fuzz.Dice;
import dev.ordeal.checkers.linearizable.fuzz.RandomHistory;
import dev.ordeal.checkers.linearizable.fuzz.Subject;
import dev.ordeal.checkers.linearizable.fuzz.Subjects;
import dev.ordeal.checkers.linearizable.internal.LinearizationVerifier;
import dev.ordeal.checkers.models.OwnerAwareMutex;
import dev.ordeal.checkers.models.Register;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.Operation;
import dev.ordeal.history.formats.ImportOptions;
import dev.ordeal.history.internal.callers.Callers;
import dev.ordeal.testing.PropertyTests;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests files in which a client continues after a timeout, and many times are equal. */
@Tag("ci")
class ContinuedClientsTest {
  private static Verdict check(String text, Model<?> model) throws IOException {
    var in = new ByteArrayInputStream(text.getBytes(UTF_8));
    return Checkers.checkFile(in, ImportOptions.standard(), Linearizable.of(model));
  }

  @Test
  void a_timeout_follows_the_previous_operation_of_its_client() throws IOException {
    String text =
        """
        1s p0 invoke release
        1s p0 ok release
        1s p0 invoke acquire
        1s p0 info acquire
        1s p0 invoke acquire
        1s p0 ok acquire
        """;
    assertThat(check(text, new OwnerAwareMutex()).validity()).isEqualTo(Validity.INVALID);
  }

  @Test
  void both_verifiers_order_a_timeout_only_after_the_previous_operation() {
    String text =
        """
        1s p0 invoke write 1
        1s p0 ok write 1
        1s p1 invoke write 2
        1s p1 info write 2
        1s p0 invoke write 3
        1s p0 ok write 3
        """;
    History history = Callers.marked(History.parse(text), Map.of(1, 0), false);
    for (int[] order : new int[][] {{0, 2, 4}, {0, 4, 2}, {0, 4}, {2, 0, 4}, {4, 0, 2}}) {
      int[][] orders = {order};
      assertThat(LinearizationVerifier.verify(history, new Register(), orders).isEmpty())
          .isEqualTo(LinearizationVerifier.onArrays(history, new Register(), orders).isEmpty())
          .isEqualTo(order[0] == 0);
    }
  }

  @Test
  void the_verdict_of_a_file_agrees_with_brute_force() throws IOException {
    int cases = PropertyTests.cases(40);
    for (Subject<?> subject : Subjects.all()) {
      int decided = 0;
      for (long seed = 1; seed <= cases; seed++) {
        decided += isDecidedCorrectly(subject, seed) ? 1 : 0;
      }
      assertThat(decided).as("%s", subject).isGreaterThan(cases / 2);
    }
  }

  private static boolean isDecidedCorrectly(Subject<?> subject, long seed) throws IOException {
    Model<?> model = subject.model();
    History generated =
        RandomHistory.small(new Dice(seed), subject).filter(op -> model.knows(op.f()));
    History exact = model.vocabulary().read(generated).plain();
    var random = new SplittableRandom(seed);
    long tick = 1 + exact.stream().mapToLong(Op::time).max().orElse(0) / random.nextInt(1, 4);
    List<Op> ops =
        exact.stream()
            .map(op -> op.type().completes() && random.nextInt(4) == 0 ? timedOut(exact, op) : op)
            .map(op -> op.withTime(op.time() / tick * 1_000_000_000))
            .toList();
    List<Operation> operations =
        exact
            .operations()
            .map(one ->
                new Operation(
                    ops.get(one.invoke().index()),
                    one.completion().map(end -> ops.get(end.index()))))
            .filter(one -> one.outcome() != Op.Type.FAIL)
            .toList();
    if (operations.isEmpty()) {
      return false;
    }
    String text = ops.stream().map(op -> op + "\n").collect(Collectors.joining());
    Verdict verdict = check(text, model);
    String where = "%s, seed %d:%n%s%s".formatted(subject, seed, text, verdict);
    boolean isValid = BruteForce.hasOrder(operations, Set.of(), model);
    // A short history with a linearization is often inconclusive for lack of evidence.
    Validity found =
        verdict.stats().containsKey("linearized") ? Validity.VALID : verdict.validity();
    assertThat(found).as("%s", where).isNotEqualTo(isValid ? Validity.INVALID : Validity.VALID);
    assertThat(verdict.evidence().causes())
        .as("%s", where)
        .noneMatch(gap -> gap.cause() == Gap.Cause.CHECKER_DEFECT);
    assertThat(where).doesNotContain("on-behalf-of");
    return found != Validity.UNKNOWN;
  }

  private static Op timedOut(History history, Op end) {
    Object input = history.invocation(end).value();
    return new Op(end.index(), end.time(), end.process(), Op.Type.INFO, end.f(), input, "timeout");
  }
}
