package dev.ordeal.checkers.vocabulary.internal;

import dev.ordeal.checkers.vocabulary.Vocabulary;
import dev.ordeal.history.formats.internal.Mapping.Trait;
import java.util.Set;

/**
 * What the import of a file must know about a check. Its vocabulary carries that, so that it
 * survives the renaming and composition of checkers.
 */
public final class ImportTraits {
  private ImportTraits() {}

  /** Returns the traits of a check. */
  public static Set<Trait> of(Vocabulary check) {
    return check.traits();
  }

  /** Returns the vocabulary of a check that depends on which client ran an operation. */
  public static Vocabulary withProcesses(Vocabulary check) {
    return check.needing(Set.of(Trait.PROCESSES));
  }

  /** Returns the vocabulary of a check whose sessions also outlast indeterminate operations. */
  public static Vocabulary withSessions(Vocabulary check) {
    return check.needing(Set.of(Trait.PROCESSES, Trait.SESSIONS));
  }
}
