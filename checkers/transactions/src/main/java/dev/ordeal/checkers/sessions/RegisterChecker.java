package dev.ordeal.checkers.sessions;

import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.models.Register;
import dev.ordeal.checkers.models.RegisterStore;
import dev.ordeal.checkers.vocabulary.Reading;
import dev.ordeal.checkers.vocabulary.Vocabulary;
import dev.ordeal.checkers.vocabulary.internal.ImportTraits;
import dev.ordeal.history.History;

/**
 * Base class for the checkers in this package, which read histories of a single register or of one
 * register per key.
 */
abstract class RegisterChecker implements Checker {
  final boolean isKeyed;

  RegisterChecker(boolean isKeyed) {
    this.isKeyed = isKeyed;
  }

  /**
   * Checks a normalised history. {@code hasKeys} specifies whether its values are [key value]
   * pairs.
   */
  abstract Verdict judge(History history, boolean hasKeys);

  @Override
  public Vocabulary vocabulary() {
    return ImportTraits.withSessions(
        isKeyed ? new RegisterStore().vocabulary() : new Register().vocabulary());
  }

  @Override
  public Verdict check(History history) {
    return Checker.reading(vocabulary(), this::judge).check(history);
  }

  @Override
  public Verdict judge(Reading reading) {
    return judge(reading.plain(), isKeyed || reading.vocabulary().isKeyed());
  }
}
