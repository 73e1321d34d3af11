package dev.ordeal.checkers.vocabulary;

import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.Operation;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A history, together with its interpretation by a {@link Vocabulary}.
 *
 * @param vocabulary the vocabulary that interpreted it
 * @param recorded the history as it was recorded
 * @param plain the same events at the same positions, in the canonical form of the vocabulary
 * @param misunderstandings the operations that could not be interpreted. If there are any, the
 *     history must not be checked
 */
public record Reading(
    Vocabulary vocabulary,
    History recorded,
    History plain,
    List<Misunderstanding> misunderstandings) {

  /** Creates a reading with a copy of the list. */
  public Reading {
    misunderstandings = List.copyOf(misunderstandings);
  }

  /** Returns the reading of a history that is already in canonical form. */
  public static Reading ofPlain(History history) {
    return new Reading(Vocabulary.ofEverything(), history, history, List.of());
  }

  /** Returns the successful operations in the order of their completions. */
  public Stream<Operation> answered() {
    return plain
        .operations()
        .filter(operation -> operation.outcome() == Op.Type.OK)
        .sorted(Comparator.comparing(operation -> operation.completion().orElseThrow().index()));
  }

  /** Returns whether every operation could be interpreted. */
  public boolean isUnderstood() {
    return misunderstandings.isEmpty();
  }

  /**
   * Returns one message about the operations that could not be interpreted; empty if there are
   * none.
   */
  public Optional<String> objection() {
    return isUnderstood()
        ? Optional.empty()
        : Optional.of(Misunderstanding.text(misunderstandings));
  }

  /**
   * Returns why a witness may show a mistake of the client rather than of the system: the client
   * did not parse a response, or recorded a rejection as a success. Empty if there is no sign of
   * that.
   */
  public Optional<Misunderstanding> unparsed(List<Op> witness) {
    return new UnparsedAnswers(vocabulary, plain)
        .in(witness)
        .or(() -> new AmbiguousResults(vocabulary, plain).in(witness));
  }

  /**
   * Returns an op of the canonical history as it was recorded. An op that a checker has changed,
   * for example to shorten a witness, is returned as it is.
   */
  public Op recorded(Op op) {
    return op.index() >= 0 && plain.get(op.index()).equals(op) ? recorded.get(op.index()) : op;
  }
}
