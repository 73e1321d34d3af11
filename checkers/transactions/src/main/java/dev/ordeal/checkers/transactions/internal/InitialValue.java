package dev.ordeal.checkers.transactions.internal;

import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.transactions.internal.Txn.Step;
import dev.ordeal.checkers.vocabulary.Reading;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks transactions on registers that start with a value other than nil. The checkers take nil
 * for the initial value, so that value is renamed to nil, and nil to an ordinary value.
 */
public final class InitialValue {
  private static final String NIL = "nil (no value)";

  private final History history;
  private final Object initial;
  private final Set<Object> lists = new HashSet<>();

  /** The keys that were overwritten, or from which the initial value was read. */
  private final Set<Object> registers = new HashSet<>();

  private InitialValue(History history, Object initial) {
    this.history = history;
    this.initial = initial;
    for (Txn txn : Txn.of(history)) {
      for (Step step : txn.steps()) {
        if (step.f().equals("append")) {
          lists.add(step.key());
        } else if (!step.isRead() || txn.isOk() && initial.equals(step.value()) && !isEmptyList()) {
          registers.add(step.key());
        }
      }
    }
    for (Op op : history) {
      if (op.f().equals("append") && op.value() instanceof List<?> pair && pair.size() == 2) {
        lists.add(pair.getFirst());
      }
    }
    registers.removeAll(lists);
  }

  /** Returns a checker like the given one, for registers that start with {@code initial}. */
  public static Checker of(Checker checker, Object initial) {
    return Checker.reading(
        checker.vocabulary(),
        reading -> new InitialValue(reading.plain(), initial).judge(checker, reading));
  }

  private boolean isEmptyList() {
    return List.of().equals(initial);
  }

  private Verdict judge(Checker checker, Reading reading) {
    if (!lists.isEmpty() && !isEmptyList() && (initial instanceof List || registers.isEmpty())) {
      return Verdict.unknown(
          Gap.Cause.UNREADABLE_HISTORY,
          ("the initial value %s applies only to registers, and lists always start empty: omit it,"
                  + " and record the first elements of each list as a transaction of appends")
              .formatted(initial));
    }
    Verdict verdict =
        Rewriting.of(history, this::renamed)
            .judge(plain ->
                checker.judge(
                    new Reading(reading.vocabulary(), reading.recorded(), plain, List.of())));
    String note = "In the explanations, nothing, nil and null stand for the initial value %s.";
    return verdict.validity() == Validity.INVALID
        ? verdict.withEvidence(Evidence.noting(note.formatted(initial)))
        : verdict;
  }

  private Op renamed(Op op) {
    boolean isResult = op.type() == Type.OK;
    boolean isSingle = op.f().equals("write") || op.f().equals("read") && isResult;
    if (!isResult && op.type() != Type.INVOKE) {
      return op;
    }
    if (!(op.value() instanceof List<?> parts)) {
      return isSingle && !(op.value() instanceof Map) ? op.withValue(swapped(op.value())) : op;
    }
    if (op.f().equals("txn")) {
      boolean isFailed = !isResult && history.outcome(op.index()) == Type.FAIL;
      List<?> steps = isFailed ? Txn.failedWrites(parts) : parts;
      return op.withValue(steps.stream().map(step -> renamed((List<?>) step, isResult)).toList());
    }
    return isSingle && parts.size() == 2 && !lists.contains(parts.getFirst())
        ? op.withValue(Arrays.asList(parts.get(0), swapped(parts.get(1))))
        : op;
  }

  private List<?> renamed(List<?> step, boolean isResult) {
    boolean isRegister = lists.isEmpty() || registers.contains(step.get(1));
    return isRegister && (isResult || !"r".equals(step.get(0)))
        ? Arrays.asList(step.get(0), step.get(1), swapped(step.get(2)))
        : step;
  }

  private @Nullable Object swapped(@Nullable Object value) {
    if (value == null) {
      return NIL;
    }
    return value.equals(initial) ? null : value;
  }
}
