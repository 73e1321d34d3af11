package dev.ordeal.checkers.lock;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.internal.judge.Suspects;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Adds relevant lock releases to the witness of a lock anomaly: a failed release by the holder, or
 * a release by a process that did not hold the lock. The checker treats these releases as having no
 * effect, so they are not part of its proof, but they help the reader to understand the anomaly.
 */
final class ReleaseWitness {
  private ReleaseWitness() {}

  /** Returns the anomaly with those releases in its witness. */
  static Anomaly added(Anomaly anomaly, History history) {
    List<Op> witness = anomaly.witness();
    int end = witness.get(witness.size() - 1).index();
    Stream<Op> releases =
        switch (anomaly.name()) {
          case "mutual-exclusion" ->
              witness.stream()
                  .filter(op -> op.type() == Type.OK && op.f().equals("acquire"))
                  .flatMap(
                      grant -> Stream.of(failed(history, grant, end), foreign(history, grant, end)))
                  .flatMap(Optional::stream);
          case "no-progress" ->
              history.last(Type.OK, "acquire").flatMap(last -> failed(history, last, end)).stream();
          default -> Stream.empty();
        };
    List<Op> all =
        Stream.concat(
                witness.stream(), releases.flatMap(op -> Stream.of(history.invocation(op), op)))
            .distinct()
            .sorted(Comparator.comparingInt(Op::index))
            .toList();
    return Suspects.withWitness(anomaly, all);
  }

  /** Returns the holder's last release that began before {@code end}, if all of them failed. */
  private static Optional<Op> failed(History history, Op grant, int end) {
    List<Op> own =
        releases(history, grant.index(), end)
            .filter(op -> op.process() == grant.process())
            .filter(op -> !NonHolderReleases.isMarked(history, op))
            .toList();
    return own.stream().allMatch(op -> op.type() == Type.FAIL)
        ? own.stream().reduce((earlier, later) -> later)
        : Optional.empty();
  }

  /** Returns the last release by a non-holder that may have freed a grant before {@code end}. */
  private static Optional<Op> foreign(History history, Op grant, int end) {
    return releases(history, history.partner(grant.index()), end)
        .filter(op -> op.type() != Type.FAIL && NonHolderReleases.isMarked(history, op))
        .reduce((earlier, later) -> later);
  }

  /** Returns the completions of the releases that overlap a range of positions. */
  private static Stream<Op> releases(History history, int from, int to) {
    return history
        .clientOps()
        .filter(op -> op.index() > from && op.type().completes() && op.f().equals("release"))
        .filter(op -> history.partner(op.index()) < to);
  }
}
