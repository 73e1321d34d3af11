package dev.ordeal.checkers.internal.audit;

import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Finds a violation that exists only because a client returns its results in another type than the
 * checker expects, such as the string "15" for the number 15.
 */
final class ResultTypes {
  private static final List<UnaryOperator<Object>> CONVERSIONS =
      List.of(ResultTypes::parsed, ResultTypes::stripped, ResultTypes::printed);

  private ResultTypes() {}

  /**
   * Returns the verdict that replaces an invalid one, if the checker accepts the history once the
   * results of one function are converted.
   */
  static Optional<Verdict> mismatch(Subject subject, History history, Verdict invalid) {
    List<Op> suspects =
        invalid.anomalies().stream()
            .flatMap(anomaly -> anomaly.witness().reversed().stream())
            .filter(op -> op.index() >= 0 && op.index() < history.size())
            .map(op -> history.get(op.type() == Op.Type.INVOKE ? end(history, op) : op.index()))
            .toList();
    for (String f : suspects.stream().map(Op::f).distinct().toList()) {
      for (var conversion : CONVERSIONS) {
        UnaryOperator<Op> convert =
            op -> op.f().equals(f) ? converted(history, op, conversion) : op;
        var example = suspects.stream().filter(op -> !convert.apply(op).equals(op)).findFirst();
        if (example.isPresent()
            && accepts(subject, History.of(history.stream().map(convert).toList()))) {
          return Optional.of(verdict(subject, example.get(), convert.apply(example.get())));
        }
      }
    }
    return Optional.empty();
  }

  private static int end(History history, Op invocation) {
    return Math.max(invocation.index(), history.partner(invocation.index()));
  }

  /** What the result repeats of the input, such as a key, already has the right type. */
  private static Op converted(History history, Op op, UnaryOperator<Object> conversion) {
    if (op.type() != Op.Type.OK) {
      return op;
    }
    Object input = history.invocation(op).value();
    Object result = Values.withScalars(op.value(), conversion);
    for (Slot slot : Slot.WHOLE.within(input).toList()) {
      var given = slot.valuesIn(input);
      if (given.size() == 1 && given.equals(slot.valuesIn(op.value()))) {
        result = slot.changed(result, _ -> given.getFirst());
      }
    }
    return op.withValue(result);
  }

  /** A checker may also accept the converted results because it skips them. */
  private static boolean accepts(Subject subject, History converted) {
    return subject.accepts(converted) && Sensitivity.blindness(subject, converted).isEmpty();
  }

  private static Object parsed(Object scalar) {
    if (scalar instanceof Double number && number == Math.rint(number)) {
      return number.longValue();
    }
    String text = scalar instanceof String string ? string.strip() : "";
    if (text.matches("-?[0-9]{1,18}")) {
      return Long.valueOf(text);
    }
    return text.equals("true") || text.equals("false") ? Boolean.valueOf(text) : scalar;
  }

  private static Object stripped(Object scalar) {
    return scalar instanceof String text ? text.strip().replaceAll("^\"(.*)\"$", "$1") : scalar;
  }

  private static Object printed(Object scalar) {
    return scalar.toString();
  }

  private static Verdict verdict(Subject subject, Op recorded, Op converted) {
    String text =
        "p%d's %s returned %s, and %s accepts the history if such results are %s instead: make"
            + " the client return the type that the checker expects";
    return Verdict.unknown(
        Gap.Cause.UNREADABLE_HISTORY,
        text.formatted(
            recorded.process(),
            recorded.f(),
            Values.brief(recorded.value()),
            subject.title(),
            Values.brief(converted.value())));
  }
}
