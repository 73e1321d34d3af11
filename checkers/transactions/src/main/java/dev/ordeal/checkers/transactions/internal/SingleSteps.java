package dev.ordeal.checkers.transactions.internal;

import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.models.Register;
import dev.ordeal.checkers.vocabulary.Form;
import dev.ordeal.checkers.vocabulary.Reading;
import dev.ordeal.checkers.vocabulary.Shape;
import dev.ordeal.checkers.vocabulary.Shapes;
import dev.ordeal.checkers.vocabulary.Vocabulary;
import dev.ordeal.checkers.vocabulary.Word;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Checks single reads, writes and appends as transactions of one step. */
public final class SingleSteps {
  private static final String TXN = "txn";
  private static final Map<String, String> STEPS =
      Map.of("read", "r", "write", "w", "append", "append");

  /** The key of a single register. */
  private static final String REGISTER = "register";

  /** Rejects a transaction of two steps, which would pass for a key and a value. */
  private static final Shape NO_STEPS =
      new Shape(
          "[key value]",
          (value, _) ->
              value instanceof List<?> list && !list.isEmpty() && list.getFirst() instanceof List
                  ? Form.UNREADABLE
                  : Form.PLAIN);

  private static final Shape SCALAR =
      new Shape(
          "a value that is no list or map",
          (value, _) ->
              value instanceof List || value instanceof Map ? Form.UNREADABLE : Form.PLAIN);

  private SingleSteps() {}

  /** Returns a vocabulary of transactions that also has the single operations. */
  public static Vocabulary vocabulary(Vocabulary txn) {
    Vocabulary register = new Register().vocabulary();
    Vocabulary lists = Vocabulary.of(TXN, new Word("append", Shapes.ELEMENT, Shapes.DONE));
    Vocabulary keyed =
        txn.and(restricted(NO_STEPS, Shapes.ANYTHING)).and(register.and(lists).keyed());
    // Some Jepsen tests give read-only and write-only transactions their own functions.
    Vocabulary renamed = txn.renaming("read", TXN).renaming("write", TXN);
    return keyed.or(renamed.or(restricted(SCALAR, SCALAR).and(register)));
  }

  private static Vocabulary restricted(Shape input, Shape result) {
    return Vocabulary.of(
        "transactions", new Word("read", input, result), new Word("write", input, Shapes.ANYTHING));
  }

  /**
   * Returns a checker like one of transactions, for histories in a {@linkplain #vocabulary wider
   * vocabulary}.
   */
  public static Checker of(Vocabulary words, Checker transactions) {
    return Checker.reading(
        words, reading -> judge(reading, plain -> transactions.judge(Reading.ofPlain(plain))));
  }

  /** Checks the transactions that a history stands for, and shows its own ops in the witnesses. */
  private static Verdict judge(Reading reading, Function<History, Verdict> check) {
    History history = reading.plain();
    if (history.invocations().noneMatch(at -> STEPS.containsKey(history.f(at)))) {
      return check.apply(history);
    }
    boolean hasKeys = reading.vocabulary().functions().contains(TXN);
    return Rewriting.of(history, op -> asTransaction(op, history, hasKeys)).judge(check);
  }

  private static Op asTransaction(Op op, History history, boolean hasKeys) {
    String kind = STEPS.get(op.f());
    if (kind == null) {
      return op;
    }
    int invocation = op.type().completes() ? history.partner(op.index()) : op.index();
    boolean isRead = kind.equals("r");
    Object value = isRead && op.type() == Op.Type.OK ? op.value() : history.value(invocation);
    List<?> pair = hasKeys ? pair(value) : Arrays.asList(REGISTER, value);
    // A failed operation may have any shape, and an indeterminate read may lack its key.
    List<?> steps =
        pair == null || pair.getFirst() == null
            ? List.of()
            : List.of(Arrays.asList(kind, pair.getFirst(), pair.getLast()));
    return new Op(
        op.index(), op.time(), op.process(), op.type(), TXN, steps, op.error(), op.cause());
  }

  private static @Nullable List<?> pair(@Nullable Object value) {
    if (value instanceof Map<?, ?> entry) {
      return Arrays.asList(entry.get("key"), entry.get("value"));
    }
    return value instanceof List<?> list && list.size() == 2 ? list : null;
  }
}
