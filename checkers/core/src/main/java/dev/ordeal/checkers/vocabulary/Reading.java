package dev.ordeal.checkers.vocabulary;

import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.Operation;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A history in two versions: as it was recorded, and converted to the format that a checker
 * expects. A {@link Vocabulary} declares that format.
 *
 * @param vocabulary the declaration of the expected functions, inputs and results
 * @param recorded the history as it was recorded
 * @param plain the converted history, which has the same events at the same positions
 * @param misunderstandings the operations that do not match the expected format. If there are any,
 *     the history must not be checked
 */
public record Reading(
    Vocabulary vocabulary,
    History recorded,
    History plain,
    List<Misunderstanding> misunderstandings) {

  /** Creates an instance with a copy of {@code misunderstandings}. */
  public Reading {
    misunderstandings = List.copyOf(misunderstandings);
  }

  /**
   * Wraps a history that already has the format that its checker expects, and needs no conversion.
   */
  public static Reading ofPlain(History history) {
    return new Reading(Vocabulary.ofEverything(), history, history, List.of());
  }

  /** Returns the successful operations in the order of their completions. */
  public Stream<Operation> answered() {
    return plain
        .operations()
        .filter(operation -> operation.outcome() == Op.Type.OK)
        .sorted(Comparator.comparingInt(operation -> operation.completion().orElseThrow().index()));
  }

  /** Returns whether every operation of the history matches the format that the checker expects. */
  public boolean isUnderstood() {
    return misunderstandings.isEmpty();
  }

  /**
   * Returns one error message about the operations that do not match the format that the checker
   * expects; empty if there are none.
   */
  public Optional<String> objection() {
    return isUnderstood()
        ? Optional.empty()
        : Optional.of(Misunderstanding.text(misunderstandings));
  }

  /**
   * Checks whether an anomaly's witness points to a bug in the test client rather than in the
   * system. The client may have left a response unparsed, or not recorded the value that it wrote.
   * Returns a description of that mistake, or empty if there is no sign of one.
   */
  public Optional<Misunderstanding> unparsed(List<Op> witness) {
    return new UnparsedResults(vocabulary, plain)
        .in(witness)
        .or(() -> new ChosenValues(vocabulary, plain).in(witness));
  }

  /**
   * Given an op of the converted history, returns the corresponding op as it was originally
   * recorded. If a checker has modified the given op, for example to shorten a witness, it is
   * returned unchanged.
   */
  public Op recorded(Op op) {
    return op.index() >= 0 && plain.get(op.index()).equals(op) ? recorded.get(op.index()) : op;
  }
}
