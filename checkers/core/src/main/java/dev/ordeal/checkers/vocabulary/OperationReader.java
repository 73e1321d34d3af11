package dev.ordeal.checkers.vocabulary;

import dev.ordeal.checkers.vocabulary.Word.Canonical;
import dev.ordeal.checkers.vocabulary.Word.Interpretation;
import dev.ordeal.checkers.vocabulary.Word.Plain;
import dev.ordeal.checkers.vocabulary.Word.Unclear;
import dev.ordeal.checkers.vocabulary.internal.FunctionLookup;
import dev.ordeal.checkers.vocabulary.internal.Synonyms;
import dev.ordeal.history.Op;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * Translates a history's operations into the functions and values that a checker expects, and
 * collects the operations that cannot be translated. This class is mutable.
 */
final class OperationReader {
  private final Vocabulary vocabulary;
  private final Misunderstandings doubts;
  private final Map<String, FunctionLookup> lookups = new LinkedHashMap<>();
  private final Map<String, Doubt> open = new LinkedHashMap<>();

  /** The number of operations of each unknown function. */
  private final Map<String, Integer> unknown = new LinkedHashMap<>();

  /** The object names that operations gave, although the model has only one object. */
  private final Set<Object> names = new LinkedHashSet<>();

  private boolean isTranslated;

  OperationReader(Vocabulary vocabulary) {
    this.vocabulary = vocabulary;
    this.doubts = new Misunderstandings(vocabulary);
  }

  /** One kind of problem, and the number of operations that have it. */
  private static final class Doubt {
    final IntFunction<Misunderstanding> reported;
    int operations;

    Doubt(IntFunction<Misunderstanding> reported) {
      this.reported = reported;
    }
  }

  /**
   * Returns the interpretation of an operation's function, which its first operation determines.
   */
  FunctionLookup lookup(Op invocation) {
    String f = invocation.f();
    FunctionLookup known = lookups.get(f);
    if (known == null) {
      var operation = new Utterance(invocation.process(), f, invocation.value(), false, null);
      known = vocabulary.lookup(operation);
      lookups.put(f, known);
      isTranslated |= !known.f().equals(f);
    }
    return known;
  }

  /**
   * Reports a function that a checker accepts without a schema as unknown if it is a synonym of a
   * declared function that never occurs: {@code get} in a history without {@code read}, for
   * example.
   */
  void endWith(Map<String, Op> taken) {
    var operation = lookups.values().stream().map(FunctionLookup::f).toList();
    var silent = vocabulary.functions().stream().filter(word -> !operation.contains(word)).toList();
    taken.forEach((f, first) -> {
      if (Synonyms.of(f, silent).isPresent()) {
        unknown(first);
      }
    });
  }

  /** Records an operation of an unknown function. All of them are reported as one problem. */
  void unknown(Op invocation) {
    unknown.merge(invocation.f(), 1, Integer::sum);
    doubt("functions", operations -> doubts.unknown(invocation, unknown));
  }

  private void doubt(String kind, IntFunction<Misunderstanding> reported) {
    open.computeIfAbsent(kind, any -> new Doubt(reported)).operations++;
  }

  /**
   * Interprets an operation of a known function.
   *
   * @param invoked supplies the invocation, for a message
   * @param completion supplies the completion, for a message
   * @return whether every operation whose values have the same structure is in canonical form
   */
  boolean interpret(
      FunctionLookup lookup, Utterance operation, Supplier<Op> invoked, Supplier<Op> completion) {
    Interpretation interpretation = lookup.interpret(operation);
    if (interpretation instanceof Unclear unclear) {
      Op example = unclear.isResult() ? completion.get() : invoked.get();
      String kind = operation.f() + (unclear.isResult() ? " answers" : " asks");
      doubt(kind, operations -> doubts.unclear(unclear, example, operations));
      return false;
    }
    isTranslated |= interpretation instanceof Canonical;
    Object name = operation.input();
    if (name != null && lookup.isNamed(operation)) {
      names.add(name);
      if (names.size() > 1) {
        doubt("names", operations -> doubts.severalNames(operation.f(), names));
      }
    }
    return interpretation instanceof Plain plain && plain.isAnySuch();
  }

  /** Returns whether any operation has to be converted to its canonical form. */
  boolean isTranslated() {
    return isTranslated;
  }

  boolean isContent() {
    return open.isEmpty();
  }

  /** Returns the problems so far, in the order of their first occurrence. */
  List<Misunderstanding> misunderstandings() {
    return open.values().stream().map(doubt -> doubt.reported.apply(doubt.operations)).toList();
  }

  /** Returns the names of objects that operations had as their whole input. */
  Set<Object> names() {
    return names;
  }
}
