package dev.ordeal.history.formats.internal.mapping;

import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
import dev.ordeal.history.formats.internal.Assumption;
import dev.ordeal.history.formats.internal.Mapping;
import dev.ordeal.history.formats.internal.Signatures.Role;
import dev.ordeal.history.formats.internal.mapping.Words.Outcome;
import dev.ordeal.history.formats.internal.syntax.EdnPrinter;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Interprets the reasons of failures, which checkers ignore although "key does not exist" is an
 * observation. A reason that an option or Maelstrom defines becomes a result. One that only sounds
 * like an observation becomes an {@link Assumption}, and the others are reported as unchecked. This
 * class is mutable.
 */
final class FailedOperations {
  /** The name of Maelstrom's error 20. */
  private static final String NO_KEY = "key-does-not-exist";

  /** The errors, Maelstrom's among them, that concern the servers and not the data. */
  private static final String OF_SERVERS =
      Words.TIMEOUT
          + "|unavailable|refused|^(crash|abort|txn conflict|not supported|malformed request)"
          + "|(^node|leader|host|peer) not|(no|not|such|the) (leader|host|quorum)$";

  private static final int SHOWN = 4;

  private final History history;
  private final Mapping mapping;
  private final Translations translations;

  /** What the completions at some positions have observed, and what others may have. */
  private final Map<Integer, Outcome> certain = new HashMap<>();

  private final Map<Integer, Outcome> possible = new HashMap<>();
  private final Set<String> options = new LinkedHashSet<>();
  private final Set<String> unchecked = new LinkedHashSet<>();
  private final Map<List<?>, Integer> firsts = new HashMap<>();
  private final BitSet timeouts = new BitSet();

  FailedOperations(History history, Mapping mapping) {
    this.history = history;
    this.mapping = mapping;
    translations = new Translations(mapping.options().types().keySet());
    IntStream.range(0, history.size())
        .filter(at -> history.type(at).compareTo(Type.OK) > 0 && history.process(at) != Op.NEMESIS)
        .forEach(at -> add(history.get(at)));
  }

  /** Returns what an error says about the data: missing, a mismatch, or null. */
  static @Nullable Outcome observation(@Nullable Object error) {
    if (error == null || Words.has("" + Translations.name(error), OF_SERVERS)) {
      return null;
    }
    Collection<?> parts =
        error instanceof Map<?, ?> map ? map.values() : error instanceof List<?> list ? list : null;
    Outcome outcome =
        parts == null
            ? Outcome.of(error)
            : parts.stream()
                .map(FailedOperations::observation)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    return outcome == Outcome.MISSING || outcome == Outcome.MISMATCH ? outcome : null;
  }

  private void add(Op op) {
    Integer first = firsts.putIfAbsent(Arrays.asList(op.f(), op.type(), op.error()), op.index());
    if (first != null) {
      certain.compute(op.index(), (at, none) -> certain.get(first));
      possible.compute(op.index(), (at, none) -> possible.get(first));
      timeouts.set(op.index(), timeouts.get(first));
      return;
    }
    Role role = mapping.signatures().role(op.f());
    Object error = op.error();
    String word = error == null ? null : translations.word(error, op.f(), true);
    Outcome seen = role == Role.READ || role == Role.COMPARE ? observation(error) : null;
    boolean isFailure = op.type() == Type.FAIL;
    if (word != null) {
      if (role == Role.COMPARE && Optional.empty().equals(mapping.results().get(word))) {
        certain.put(op.index(), Outcome.MISSING);
      }
    } else if (isFailure
        && seen != null
        && NO_KEY.equals(Translations.name(error))
        && mapping.signatures().of("write").isPresent()
        && !mapping.traits().contains(Mapping.Trait.GIVEN_INITIAL)) {
      certain.put(op.index(), seen);
    } else if (isFailure
        && role == Role.COMPARE
        && mapping.options().isFailedCasAnswer()
        && (error == null || seen == Outcome.MISMATCH)) {
      certain.put(op.index(), Outcome.MISMATCH);
    } else if (seen == Outcome.MISSING || (seen != null && role == Role.COMPARE)) {
      possible.put(op.index(), seen);
      options.add(
          Translations.option(op.f() + ".", error, seen == Outcome.MISSING ? "nil" : "false"));
    } else if (isFailure && error == null && role == Role.COMPARE) {
      unchecked.add(op.f() + " without an error (see --failed-cas-answers)");
    } else if (Outcomes.isError(error)) {
      String name = EdnPrinter.shown(Translations.name(error));
      // Only in a field named type is fail known to mean that there was no effect.
      boolean isForeign = mapping.options().fields().containsKey("type");
      timeouts.set(op.index(), isFailure && isForeign && Words.has(name, Words.TIMEOUT));
      if (unchecked.size() < SHOWN && !Words.has(name, OF_SERVERS)) {
        unchecked.add(op.f() + " ! " + name);
      }
    }
  }

  /** Returns the history with the certain observations, and adds to the lists of an importer. */
  History finish(Importer to) {
    History known = certain.isEmpty() ? history : with(history, certain);
    int mismatches = Collections.frequency(certain.values(), Outcome.MISMATCH);
    if (mismatches > 0) {
      String noun = mismatches == 1 ? "set is treated as a result" : "sets are treated as results";
      to.notes.add(
          mismatches + " failed compare-and-" + noun + ": the register held another value");
    }
    if (certain.size() > mismatches) {
      to.notes.add(
          "failures that found no key are reads of nil (" + (certain.size() - mismatches) + ")");
    }
    if (!unchecked.isEmpty()) {
      String examples = String.join("; ", unchecked);
      to.limitations.add("The reasons of failures were not checked, such as: " + examples + ".");
    }
    if (!possible.isEmpty()) {
      String question =
          "the errors of failed operations say nothing about the data. If they do, use "
              + String.join(" ", options.stream().limit(SHOWN).toList())
              + " (* is any text); otherwise translate them to fail or info";
      to.doubts.add(new Assumption(() -> Stream.of(with(known, possible)), question));
    }
    if (!timeouts.isEmpty()) {
      String option = Translations.option("", known.get(timeouts.nextSetBit(0)).error(), "TYPE");
      String question = "operations that timed out had no effect. Choose fail or info with ";
      to.assumptions.add(Assumption.ofOutcomes(known, timeouts, question + option));
    }
    return known;
  }

  /**
   * Returns a history in which some failures are reads of nil, or comparisons that returned false.
   */
  private History with(History ops, Map<Integer, Outcome> observed) {
    Predicate<String> isRead = f -> mapping.signatures().role(f) == Role.READ;
    String read = ops.invocations().mapToObj(ops::f).filter(isRead).findFirst().orElse("read");
    var changed = History.builder();
    for (Op op : ops) {
      boolean isEnd = op.type().completes();
      Outcome seen = observed.get(isEnd ? op.index() : ops.partner(op.index()));
      if (seen == null) {
        changed.add(op);
        continue;
      }
      Object input = isEnd ? ops.invocation(op).value() : op.value();
      boolean wasRead = isRead.test(op.f());
      boolean becomesRead = !wasRead && seen == Outcome.MISSING && input instanceof List;
      Object result = wasRead || becomesRead ? null : Boolean.FALSE;
      if (input instanceof List<?> pair
          && pair.size() == 2
          && pair.get(0) != null
          && !(pair.get(0) instanceof List)
          && (wasRead || pair.get(1) instanceof List || pair.get(1) instanceof Map)) {
        result = Arrays.asList(pair.get(0), result);
      }
      Type type = isEnd ? Type.OK : Type.INVOKE;
      String f = becomesRead ? read : op.f();
      Object value = isEnd || becomesRead ? result : input;
      changed.add(new Op(op.index(), op.time(), op.process(), type, f, value, op.error()));
    }
    return changed.build();
  }
}
