package dev.ordeal.checkers.linearizable.fuzz;

import dev.ordeal.checkers.linearizable.fuzz.Differential.Judgement;
import dev.ordeal.checkers.linearizable.fuzz.Differential.Outcome;
import dev.ordeal.checkers.linearizable.fuzz.Differential.Variant;
import dev.ordeal.history.History;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * A fuzzing campaign that generates many random histories of one model and checks each with every
 * linearizability algorithm.
 *
 * @param <S> the state of the model
 */
public final class Campaign<S> {

  /** The kind of history to generate. */
  public enum Source {
    /** Histories of up to nine operations, which are also checked by brute force. */
    SMALL,
    /** Small valid histories with one mutation. */
    MUTANT,
    /** Small histories that are linearizable by construction. */
    CORRECT,
    /** Histories of 30 to 300 operations, on which the algorithms are compared with each other. */
    MIDDLING,
    /** Valid histories of 30 to 300 operations with one mutation. */
    MIDDLING_MUTANT,
    /** Histories of 30 to 300 operations that are linearizable by construction. */
    MIDDLING_CORRECT;

    boolean isSmall() {
      return this == SMALL || this == MUTANT || this == CORRECT;
    }
  }

  private final Subject<S> subject;
  private final Source source;
  private final Differential<S> differential;
  private final int witnessesEvery;
  private final Map<Judgement, Long> judgements = new EnumMap<>(Judgement.class);
  private final Map<Variant, Long> unknowns = new EnumMap<>(Variant.class);
  private final Map<String, Long> algorithms = new TreeMap<>();
  private long disagreements;

  /** Creates a campaign that checks the witnesses of every history. */
  public Campaign(Subject<S> subject, Source source) {
    this(subject, source, 1);
  }

  /**
   * Creates a campaign in which the searches compute witnesses for only one in {@code
   * witnessesEvery} small histories.
   */
  public Campaign(Subject<S> subject, Source source, int witnessesEvery) {
    this.witnessesEvery = witnessesEvery;
    this.subject = subject;
    this.source = source;
    this.differential = new Differential<>(subject.model());
  }

  /**
   * Checks the histories of {@code count} consecutive seeds, and reports each disagreement with a
   * shrunk history.
   */
  public Campaign<S> run(long seed, long count, Consumer<String> disagreement) {
    for (long each = seed; each < seed + count; each++) {
      var history = history(each);
      if (history.isPresent()) {
        boolean isFull = !source.isSmall() || each % witnessesEvery == 0;
        var outcome =
            isFull ? judge(history.get()) : differential.smallWithFewerWitnesses(history.get());
        note(outcome);
        if (!outcome.complaints().isEmpty()) {
          disagreement.accept(report(each, history.get(), outcome));
        }
      }
    }
    return this;
  }

  private void note(Outcome outcome) {
    judgements.merge(outcome.judgement(), 1L, Long::sum);
    outcome.unknowns().forEach(who -> unknowns.merge(who, 1L, Long::sum));
    algorithms.merge(outcome.algorithm(), 1L, Long::sum);
    disagreements += outcome.complaints().isEmpty() ? 0 : 1;
  }

  /** Returns the history of a seed, or empty if the chosen mutation is not applicable. */
  public Optional<History> history(long seed) {
    var dice = new Dice(seed);
    return switch (source) {
      case SMALL -> Optional.of(RandomHistory.small(dice, subject));
      case CORRECT -> Optional.of(RandomHistory.smallValid(dice, subject));
      case MUTANT -> mutant(dice, RandomHistory.smallValid(dice, subject));
      case MIDDLING -> Optional.of(RandomHistory.middling(dice, subject));
      case MIDDLING_CORRECT -> Optional.of(RandomHistory.middlingValid(dice, subject));
      case MIDDLING_MUTANT -> mutant(dice, RandomHistory.middlingValid(dice, subject));
    };
  }

  private Optional<History> mutant(Dice dice, History history) {
    return Mutation.of(dice, history, subject.vocabulary());
  }

  private Outcome judge(History history) {
    if (source.isSmall()) {
      return differential.small(history);
    }
    return source == Source.MIDDLING_CORRECT
        ? differential.knownValid(history)
        : differential.middling(history);
  }

  private String report(long seed, History history, Outcome outcome) {
    var smallest = Shrinking.shrink(history, shorter -> !judge(shorter).complaints().isEmpty());
    return "%s %s seed %d: %s%n%s%nshrunk: %s%n%s"
        .formatted(
            subject.name(),
            source,
            seed,
            outcome.complaints(),
            source.isSmall() ? history : history.size() + " ops",
            judge(smallest).complaints(),
            smallest);
  }

  /** Returns the number of histories with the given verdict. */
  public long count(Judgement judgement) {
    return judgements.getOrDefault(judgement, 0L);
  }

  /** Returns the number of histories checked. */
  public long count() {
    return judgements.values().stream().mapToLong(Long::longValue).sum();
  }

  @Override
  public String toString() {
    return "%-17s %-8s %s by %s, given up %s, DISAGREEMENTS %d"
        .formatted(subject.name(), source, judgements, algorithms, unknowns, disagreements);
  }
}
