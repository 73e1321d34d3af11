package dev.ordeal.checkers.vocabulary.internal;

import dev.ordeal.checkers.vocabulary.Utterance;
import dev.ordeal.checkers.vocabulary.Word;
import dev.ordeal.checkers.vocabulary.Word.Canonical;
import dev.ordeal.checkers.vocabulary.Word.Interpretation;
import dev.ordeal.checkers.vocabulary.Word.Plain;
import dev.ordeal.checkers.vocabulary.Word.Unclear;
import java.util.List;

/**
 * The result of looking up one function name of a history among the functions that a checker
 * supports.
 *
 * @param f the name that the checker uses for the function
 * @param words the expected formats of the function's operations, all of which must match
 * @param kind whether the checker supports the function
 */
public record FunctionLookup(String f, List<Word> words, Kind kind) {
  public enum Kind {
    KNOWN,
    /** The function is accepted by a checker that declares no schema for it. */
    WITHOUT_SCHEMA,
    IGNORED,
    UNKNOWN
  }

  /** Interprets an operation with each schema in turn. */
  public Interpretation interpret(Utterance operation) {
    Utterance plain = operation;
    boolean isAnySuch = true;
    for (Word word : words) {
      Interpretation interpretation = word.interpret(plain);
      if (interpretation instanceof Unclear) {
        return interpretation;
      }
      plain = interpretation instanceof Canonical canonical ? canonical.operation() : plain;
      isAnySuch &= interpretation instanceof Plain same && same.isAnySuch();
    }
    return plain == operation ? new Plain(isAnySuch) : new Canonical(plain);
  }

  /** Returns whether any of the words takes the input for a name. */
  public boolean isNamed(Utterance operation) {
    for (Word word : words) {
      if (word.isNamed(operation)) {
        return true;
      }
    }
    return false;
  }
}
