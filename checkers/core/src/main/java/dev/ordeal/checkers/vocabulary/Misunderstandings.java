package dev.ordeal.checkers.vocabulary;

import dev.ordeal.checkers.vocabulary.Word.Unclear;
import dev.ordeal.checkers.vocabulary.internal.Synonyms;
import dev.ordeal.history.Op;
import dev.ordeal.history.internal.Notation;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

/**
 * Builds the error messages about operations that do not have the format that a checker expects.
 * Each message has an example and a hint on how to fix the problem.
 */
final class Misunderstandings {
  private static final int EXAMPLE_WIDTH = 70;

  private final Vocabulary vocabulary;

  Misunderstandings(Vocabulary vocabulary) {
    this.vocabulary = vocabulary;
  }

  /**
   * Describes the operations of functions that are not in the vocabulary.
   *
   * @param first the first such operation
   * @param counts the number of operations of each function
   */
  Misunderstanding unknown(Op first, Map<String, Integer> counts) {
    var known = vocabulary.functions();
    int operations = counts.values().stream().mapToInt(Integer::intValue).sum();
    var fs =
        counts.size() == 1
            ? List.of(first.f())
            : counts.entrySet().stream().map(f -> f.getKey() + " (" + f.getValue() + ")").toList();
    String because =
        "%s %s %s; %s"
            .formatted(
                vocabulary.speaker(),
                known.isEmpty() ? "does not know" : "knows " + listed(known, "and") + ", but not",
                listed(fs, "or"),
                example(first, operations));
    return new Misunderstanding(first.f(), operations, because, hint(counts.keySet(), known));
  }

  /**
   * Suggests renaming the functions that have a known synonym and ignoring the others, both as
   * command-line options and as calls on a workload.
   */
  private static String hint(Collection<String> fs, List<String> known) {
    var options = new StringJoiner(" ");
    var calls = new StringJoiner("");
    String other = null;
    for (String f : fs) {
      var canonical = Synonyms.of(f, known);
      if (canonical.isPresent()) {
        options.add("--rename " + f + "=" + canonical.get());
        calls.add(".renaming(\"" + f + "\", \"" + canonical.get() + "\")");
      } else if (other == null) {
        other = f;
      }
    }
    String ignored = other == null ? fs.iterator().next() : other;
    String ignore = "--ignore " + ignored + ", or .ignoring(\"" + ignored + "\")";
    return options.length() == 0
        ? "use a checker that supports the function; or, if the function changes nothing, skip it"
            + " with "
            + ignore
            + " on the workload"
        : "use %s, or %s on the workload%s"
            .formatted(
                options,
                calls,
                other == null ? "" : "; to skip a function that changes nothing, use " + ignore);
  }

  /** Describes operations whose input or result has an unexpected shape. */
  Misunderstanding unclear(Unclear unclear, Op first, int operations) {
    Word word = unclear.word();
    String because =
        "%s cannot interpret the %s of %s: expected %s; %s"
            .formatted(
                vocabulary.speaker(),
                unclear.isResult() ? "result" : "input",
                first.f(),
                (unclear.isResult() ? word.answer() : word.input()).looks(),
                example(first, operations));
    String hint = unclear.hint().isEmpty() ? defaultHint(unclear) : unclear.hint();
    return new Misunderstanding(first.f(), operations, because, hint);
  }

  private static String defaultHint(Unclear unclear) {
    return unclear.isResult()
        ? "convert the system's response to that form in the client, or use another model"
        : "change the operation's input to that form, or use another model";
  }

  /** Describes operations that name different objects, although the model has only one. */
  Misunderstanding severalNames(String f, Collection<Object> names) {
    var two = names.stream().limit(2).map(Notation::value).toList();
    String because =
        "operations such as %s name several objects, %s and %s, but %s is a single object"
            .formatted(f, two.get(0), two.get(1), vocabulary.speaker());
    String hint =
        "write [name value] in each operation to check the objects separately; if the names"
            + " identify clients, leave them out";
    return new Misunderstanding(f, names.size(), because, hint);
  }

  private static String example(Op op, int operations) {
    String shown = Notation.withoutTime(op).strip();
    String cut = shown.length() > EXAMPLE_WIDTH ? shown.substring(0, EXAMPLE_WIDTH) + "..." : shown;
    return operations == 1 ? "found in: " + cut : operations + " operations, such as: " + cut;
  }

  /** Joins words as in {@code read, write and cas}. */
  static String listed(List<String> words, String last) {
    int size = words.size();
    return size < 2
        ? String.join("", words)
        : String.join(", ", words.subList(0, size - 1)) + " " + last + " " + words.get(size - 1);
  }
}
