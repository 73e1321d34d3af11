package dev.ordeal.checkers.transactions.internal.isolation;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Cycle;
import dev.ordeal.checkers.Cycle.Reason;
import dev.ordeal.checkers.transactions.internal.Witness;
import dev.ordeal.checkers.transactions.internal.isolation.DependencyCycle.Step;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.internal.Notation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Converts an isolation violation ({@link Finding}) into the anomaly that is reported to the user,
 * with a written explanation and the operations that prove it.
 */
final class Explanation {
  private static final int MOST_REPORTED = 20;
  private static final int SHOWN_AT_ONCE = 4;
  private static final int VALUE = 2;

  private final History history;
  private final Steps steps;
  private final Finding finding;
  private final Transactions txns;
  private final int[] writers;

  /** The processes that have more than one of these transactions. */
  private final Set<Integer> repeated;

  Explanation(History history, Steps steps, Finding finding) {
    this.history = history;
    this.steps = steps;
    this.finding = finding;
    txns = finding.txns();
    writers = txns.writers();
    var once = new HashSet<Integer>();
    repeated =
        IntStream.of(txns.sessions())
            .filter(process -> !once.add(process))
            .boxed()
            .collect(Collectors.toSet());
  }

  Anomaly anomaly() {
    Anomaly plain = Witness.of(history, finding.name(), because(), IntStream.of(txns.places()));
    return new Anomaly(plain.name(), plain.because(), plain.witness(), argument(), plain.breaks());
  }

  /**
   * Returns the explanation of the only cycle, or of the first of several that each rule out one
   * version order.
   */
  private String because() {
    if (isLostUpdate()) {
      return lostUpdate(Finding.rivals(txns));
    }
    if (finding.cycles().isEmpty()) {
      return "no order of these transactions explains the values that they read";
    }
    DependencyCycle first = finding.cycles().get(0);
    String description = sentences(first, SHOWN_AT_ONCE).collect(Collectors.joining("; "));
    return finding.cycles().size() == 1
        ? description
        : "every order of the writes leads to a dependency cycle: if "
            + assumption(first)
            + ", "
            + description;
  }

  private boolean isLostUpdate() {
    return finding.name().equals("lost-update");
  }

  private String lostUpdate(int[] rivals) {
    int read = txns.updated()[rivals[0]];
    return "%s and %s both read %s from key %s and overwrote it: neither saw the other's write"
        .formatted(
            who(writers[rivals[0]]),
            who(writers[rivals[1]]),
            read >= 0 ? value(read) : "nothing",
            key(txns.writeKeys()[rivals[0]]));
  }

  /** Returns the argument step by step, with a separate case for each possible version order. */
  private List<String> argument() {
    if (isLostUpdate()) {
      return List.of();
    }
    if (finding.cycles().size() == 1) {
      DependencyCycle only = finding.cycles().get(0);
      return only.steps().size() > SHOWN_AT_ONCE
          ? sentences(only, MOST_REPORTED).toList()
          : List.of();
    }
    var argument = new ArrayList<String>();
    for (DependencyCycle cycle : finding.cycles()) {
      argument.add("if " + assumption(cycle) + ":");
      sentences(cycle, MOST_REPORTED).forEach(sentence -> argument.add("  " + sentence));
    }
    return argument.stream().limit(MOST_REPORTED).toList();
  }

  /** Describes the version order that a cycle assumes. */
  private String assumption(DependencyCycle cycle) {
    String assumed =
        cycle.steps().stream()
            .filter(step -> step.earlier() >= 0 && step.later() >= 0)
            .map(step ->
                "%s on key %s came before %s"
                    .formatted(value(step.earlier()), key(step.key()), value(step.later())))
            .distinct()
            .collect(Collectors.joining(" and "));
    return assumed.isEmpty() ? "nothing more is assumed" : assumed;
  }

  private Stream<String> sentences(DependencyCycle cycle, int most) {
    return cycle.steps().stream().limit(most).map(this::sentence);
  }

  private String sentence(Step step) {
    String one = who(step.from());
    String other = who(step.to());
    return switch (step.dependency()) {
      case WR ->
          "%s read %s from key %s, written by %s"
              .formatted(other, value(step.earlier()), key(step.key()), one);
      case WW ->
          "%s wrote %s to key %s after %s, written by %s"
              .formatted(other, value(step.later()), key(step.key()), value(step.earlier()), one);
      case RW ->
          "%s read %s from key %s and missed %s, written by %s"
              .formatted(
                  one,
                  step.earlier() >= 0 ? value(step.earlier()) : "nothing",
                  key(step.key()),
                  value(step.later()),
                  other);
      case SAME_CLIENT -> "%s came before %s in the same session".formatted(one, other);
      default -> "%s ended before %s began".formatted(one, other);
    };
  }

  /** Names a transaction by its process, adding its start time if the process has several. */
  private String who(int txn) {
    String process = "p" + txns.sessions()[txn];
    return repeated.contains(txns.sessions()[txn])
        ? process + " at " + Notation.moment(txns.begin()[txn])
        : process;
  }

  private Object key(int key) {
    return steps.keyName(txns.names()[key]);
  }

  /** Returns the last value that a version's writer wrote to its key. */
  private @Nullable Object value(int version) {
    Op invocation = history.get(txns.places()[writers[version]]);
    Object key = key(txns.writeKeys()[version]);
    Object value = null;
    for (Object one : (List<?>) Objects.requireNonNull(invocation.value())) {
      List<?> step = (List<?>) one;
      if (!"r".equals(step.get(0)) && key.equals(step.get(1))) {
        value = step.get(VALUE);
      }
    }
    return value;
  }

  /** Returns the first cycle in the form that the HTML report draws. */
  Cycle cycle() {
    var cycle = finding.cycles().get(0);
    return new Cycle(
        cycle.steps().stream()
            .map(step ->
                new Cycle.Step(
                    txns.places()[step.from()], reason(step.dependency()), sentence(step)))
            .toList());
  }

  private static Reason reason(Dependency dependency) {
    return switch (dependency) {
      case WR -> Reason.SAW;
      case WW -> Reason.OVERWROTE;
      case RW -> Reason.MISSED;
      default -> Reason.ENDED_BEFORE;
    };
  }
}
