package dev.ordeal.checkers.transactions.internal.isolation;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Cycle;
import dev.ordeal.checkers.Cycle.Reason;
import dev.ordeal.checkers.transactions.internal.Witness;
import dev.ordeal.checkers.transactions.internal.isolation.DependencyCycle.Step;
import dev.ordeal.history.History;
import dev.ordeal.history.Notation;
import dev.ordeal.history.Op;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Tells an anomaly in sentences, with the operations that show it. */
final class Explanation {
  private static final int MOST_TOLD = 20;
  private static final int TOLD_AT_ONCE = 4;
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

  /** The one reason, or the first of several that rule out one order of writes each. */
  private String because() {
    if (isLostUpdate()) {
      return lostUpdate(Finding.rivals(txns));
    }
    if (finding.circuits().isEmpty()) {
      return "no order of these transactions explains what they read";
    }
    DependencyCycle first = finding.circuits().get(0);
    String told = sentences(first, TOLD_AT_ONCE).collect(Collectors.joining("; "));
    return finding.circuits().size() == 1
        ? told
        : "in whatever order it was written, somebody missed something: if "
            + assumption(first)
            + ", "
            + told;
  }

  private boolean isLostUpdate() {
    return finding.name().equals("lost-update");
  }

  private String lostUpdate(int[] rivals) {
    int read = txns.updated()[rivals[0]];
    return "%s and %s both read %s of %s and overwrote it: neither saw the other's write"
        .formatted(
            who(writers[rivals[0]]),
            who(writers[rivals[1]]),
            read >= 0 ? value(read) : "nothing",
            key(txns.writeKeys()[rivals[0]]));
  }

  /** Step by step; if there are several ways in which it may have been, each by itself. */
  private List<String> argument() {
    if (isLostUpdate()) {
      return List.of();
    }
    if (finding.circuits().size() == 1) {
      DependencyCycle only = finding.circuits().get(0);
      return only.steps().size() > TOLD_AT_ONCE ? sentences(only, MOST_TOLD).toList() : List.of();
    }
    var argument = new ArrayList<String>();
    for (DependencyCycle circuit : finding.circuits()) {
      argument.add("if " + assumption(circuit) + ":");
      sentences(circuit, MOST_TOLD).forEach(sentence -> argument.add("  " + sentence));
    }
    return argument.stream().limit(MOST_TOLD).toList();
  }

  /** Which writes came first, where that is no more than supposed. */
  private String assumption(DependencyCycle circuit) {
    String assumed =
        circuit.steps().stream()
            .filter(step -> step.earlier() >= 0 && step.later() >= 0)
            .map(
                step ->
                    "%s of %s came before %s"
                        .formatted(value(step.earlier()), key(step.key()), value(step.later())))
            .distinct()
            .collect(Collectors.joining(" and "));
    return assumed.isEmpty() ? "nothing more is supposed" : assumed;
  }

  private Stream<String> sentences(DependencyCycle circuit, int most) {
    return circuit.steps().stream().limit(most).map(this::sentence);
  }

  private String sentence(Step step) {
    String one = who(step.from());
    String other = who(step.to());
    return switch (step.link()) {
      case SAW ->
          "%s read %s of %s, which %s had written"
              .formatted(other, value(step.earlier()), key(step.key()), one);
      case OVERWROTE ->
          "%s wrote %s to %s after %s, by %s"
              .formatted(other, value(step.later()), key(step.key()), value(step.earlier()), one);
      case MISSED ->
          "%s read %s of %s and missed %s, by %s"
              .formatted(
                  one,
                  step.earlier() >= 0 ? value(step.earlier()) : "nothing",
                  key(step.key()),
                  value(step.later()),
                  other);
      case SAME_CLIENT -> "%s came before %s, and both are of one client".formatted(one, other);
      default -> "%s had ended when %s began".formatted(one, other);
    };
  }

  /** The process, and when it began if there are two of it. */
  private String who(int txn) {
    String process = "p" + txns.sessions()[txn];
    return repeated.contains(txns.sessions()[txn])
        ? process + " at " + Notation.moment(txns.begin()[txn])
        : process;
  }

  private Object key(int key) {
    return steps.keyName(txns.names()[key]);
  }

  /** What its writer left there. */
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

  /** The same for a page that draws it. */
  Cycle cycle() {
    var circuit = finding.circuits().get(0);
    return new Cycle(
        circuit.steps().stream()
            .map(
                step ->
                    new Cycle.Step(txns.places()[step.from()], reason(step.link()), sentence(step)))
            .toList());
  }

  private static Reason reason(Link link) {
    return switch (link) {
      case SAW -> Reason.SAW;
      case OVERWROTE -> Reason.OVERWROTE;
      case MISSED -> Reason.MISSED;
      default -> Reason.ENDED_BEFORE;
    };
  }
}
