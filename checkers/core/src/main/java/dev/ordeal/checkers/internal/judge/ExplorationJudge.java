package dev.ordeal.checkers.internal.judge;

import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Gap.Category;
import dev.ordeal.checkers.Obligation;
import dev.ordeal.checkers.Obligation.Kind;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.internal.judge.VerdictPolicy.InExploration;
import dev.ordeal.history.History;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Derives the outcome of an exploration from the verdicts of its runs. Not thread-safe.
 *
 * <p>One run that is incomplete, miswired or not recovered makes the exploration inconclusive,
 * unless another run fails. A run that is undecided or unexercised does not count. A valid
 * exploration needs at least one run that counts and has a confirmed fault. At most half of its
 * runs may be undecided, and each link that a fault targeted must have been tested in some run.
 *
 * @param <S> the scenario of a run
 */
public final class ExplorationJudge<S> {
  private final ToIntFunction<S> size;
  private final Examples<S> undecided;
  private final Examples<S> untested;
  private final Examples<S> errors;
  private final Examples<S> unconfirmed;

  /** The runs with a finding that no other run can make up for. */
  private final Map<Category, Examples<S>> decisive = new EnumMap<>(Category.class);

  /** For each link that a run had to test, the runs that did not. */
  private final Map<String, Examples<S>> missedLinks = new TreeMap<>();

  private final Set<String> testedLinks = new HashSet<>();
  private long runs;
  private long valid;
  private long faultless;

  /** Creates a judge that cites the scenarios of the least size. */
  public ExplorationJudge(ToIntFunction<S> size) {
    this.size = size;
    undecided = new Examples<>(size);
    untested = new Examples<>(size);
    errors = new Examples<>(size);
    unconfirmed = new Examples<>(size);
  }

  /** Returns the most serious finding that keeps a run from counting as evidence. */
  public static Optional<Gap> worstFinding(Verdict verdict, History history) {
    return Stream.concat(
            VerdictPolicy.findings(verdict).stream(), Judge.stall(verdict, history).stream())
        .filter(gap -> VerdictPolicy.inExploration(gap) != InExploration.COUNTS)
        .min(Comparator.comparing(Gap::category));
  }

  /** Returns whether a finding of one run makes the whole exploration inconclusive. */
  public static boolean isDecisive(Gap finding) {
    return VerdictPolicy.inExploration(finding) == InExploration.INCONCLUSIVE;
  }

  /** Counts a run, with the most serious finding that keeps it from counting as evidence. */
  public void add(S scenario, Verdict verdict, Optional<Gap> finding) {
    runs++;
    for (Obligation one : verdict.evidence().obligations()) {
      if (one.kind() == Kind.LINK && one.status() == Obligation.Status.UNMET) {
        missedLinks
            .computeIfAbsent(one.subject(), any -> new Examples<>(size))
            .add(one.detail(), scenario);
      } else if (one.kind() == Kind.LINK && one.status() != Obligation.Status.NOT_APPLICABLE) {
        testedLinks.add(one.subject());
      }
    }
    if (verdict.validity() == Validity.INVALID) {
      return;
    }
    if (finding.isPresent()) {
      Gap gap = finding.get();
      examples(gap).add(gap.text() + " [" + gap.code() + "]", scenario);
    } else if (verdict.evidence().faults().values().stream().anyMatch(tally -> tally.bit() > 0)) {
      valid++;
    } else {
      faultless++;
    }
  }

  private Examples<S> examples(Gap finding) {
    if (isDecisive(finding)) {
      return decisive.computeIfAbsent(finding.category(), any -> new Examples<>(size));
    }
    return finding.category() == Category.UNDECIDED ? undecided : untested;
  }

  /** Counts a run in which the test itself failed. */
  public void addError(String message, S scenario) {
    runs++;
    errors.add(message, scenario);
  }

  /** Notes a failure on a reused cluster that did not recur on a fresh one. */
  public void addUnconfirmed(String directory, S scenario) {
    unconfirmed.add(directory, scenario);
  }

  /** Returns whether the checker could not decide most runs, often because faults are too short. */
  public boolean isMostlyUndecided() {
    return 2 * undecided.runs() > runs;
  }

  /**
   * The numbers of runs.
   *
   * @param valid those that were valid under faults
   * @param faultless those without a confirmed fault
   * @param untested those that lacked other evidence
   */
  public record Counts(
      long runs, long valid, long faultless, long untested, Examples<?> undecided) {}

  /** Returns the numbers of runs so far. */
  public Counts counts() {
    return new Counts(runs, valid, faultless, untested.runs(), undecided);
  }

  /**
   * Returns the verdict of an exploration in which no run failed.
   *
   * @param command returns the command that repeats a scenario
   * @param shortened returns a smaller scenario with the same findings
   */
  public Verdict verdict(Function<S, String> command, UnaryOperator<S> shortened) {
    return doubt(command, shortened)
        .map(why -> Verdict.unknown(Gap.Cause.CHECK_UNDECIDED, why))
        .orElseGet(Verdict::valid);
  }

  /** Returns why the runs do not show that the system is correct, if they do not. */
  private Optional<String> doubt(Function<S, String> command, UnaryOperator<S> shortened) {
    Function<S, String> again = command.compose(shortened);
    if (errors.runs() > 0) {
      return Optional.of(doubt("the test itself failed", errors, command));
    } else if (unconfirmed.runs() > 0) {
      return Optional.of(
          doubt(
              "a failure on a reused cluster did not recur on a fresh one", unconfirmed, command));
    } else if (!decisive.isEmpty()) {
      var worst = decisive.entrySet().iterator().next();
      return Optional.of(doubt(meaning(worst.getKey()), worst.getValue(), again));
    } else if (valid > 0 && isMostlyUndecided()) {
      return Optional.of(doubt("the checker could not decide", undecided, again));
    } else if (valid > 0) {
      return missedLinks.entrySet().stream()
          .filter(link -> !testedLinks.contains(link.getKey()))
          .findFirst()
          .map(link ->
              doubt(
                  "no run tested the link " + link.getKey() + ". It was a target",
                  link.getValue(),
                  command));
    } else if (undecided.runs() > untested.runs()) {
      return Optional.of(
          doubt("no run was valid under faults. The checker could not decide", undecided, again));
    }
    return Optional.of(
        untested.runs() > 0
            ? doubt("no run was valid under faults. Evidence was missing", untested, again)
            : "no fault took effect in a run that was checked: increase the budget, or extend the"
                + " fault model");
  }

  private static String meaning(Category category) {
    return switch (category) {
      case NOT_RECOVERED -> "the system was not seen to recover within Trial.recovery";
      case MISWIRED -> "the test was not connected to the system as it assumes";
      default -> "the history could not be interpreted";
    };
  }

  private String doubt(String what, Examples<S> examples, Function<S, String> again) {
    return examples.describe(what, runs) + "\n  reproduce: " + again.apply(examples.scenario());
  }
}
