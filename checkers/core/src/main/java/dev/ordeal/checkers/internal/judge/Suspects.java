package dev.ordeal.checkers.internal.judge;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.internal.catalogue.AnomalyTrait;
import dev.ordeal.checkers.internal.events.Observers;
import dev.ordeal.history.Op;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The ops of a witness whose result may be the wrong one. Besides {@link Anomaly#breaks}, these are
 * the ones that a clause of the explanation names, so the text and the marks cannot disagree. Runs
 * store that clause, which makes it a format: do not reword it.
 */
public final class Suspects {
  /** The number of marks that fit on a screen. */
  public static final int SHOWN = 8;

  private static final String INSTEAD = " may be the wrong one instead";

  private Suspects() {}

  /** Returns a copy of an anomaly that also suspects the given completions of its witness. */
  public static Anomaly add(Anomaly anomaly, Collection<Op> others) {
    Map<Op, String> clauses = clauses(anomaly.witness());
    clauses.keySet().retainAll(others);
    clauses.remove(anomaly.breaks());
    String because = anomaly.because() + String.join("", clauses.values());
    return new Anomaly(
        anomaly.name(), because, anomaly.witness(), anomaly.argument(), anomaly.breaks());
  }

  /** Returns a copy of an anomaly with a larger witness, in which the same ops are marked. */
  public static Anomaly withWitness(Anomaly anomaly, List<Op> witness) {
    String because = anomaly.because();
    for (String clause : clauses(anomaly.witness()).values()) {
      because = because.replace(clause, "");
    }
    return add(
        new Anomaly(anomaly.name(), because, witness, anomaly.argument(), anomaly.breaks()),
        of(anomaly));
  }

  /**
   * Returns a copy of an anomaly that suspects all results that pass a test, such as the reads of a
   * cycle. An anomaly whose checker has named several suspects is returned unchanged.
   */
  static Anomaly all(Anomaly anomaly, Predicate<Op> test) {
    List<Op> all =
        anomaly.witness().stream().filter(op -> op.type() == Op.Type.OK).filter(test).toList();
    if (all.isEmpty() || all.size() > SHOWN || of(anomaly).size() > 1) {
      return anomaly;
    }
    Op breaks = all.contains(anomaly.breaks()) ? anomaly.breaks() : all.get(all.size() - 1);
    return add(
        new Anomaly(
            anomaly.name(), anomaly.because(), anomaly.witness(), anomaly.argument(), breaks),
        all);
  }

  /** Returns the ops to mark, in the order of the witness. */
  public static List<Op> of(Anomaly anomaly) {
    if (!anomaly.because().contains(INSTEAD)) {
      return List.of(anomaly.breaks());
    }
    Map<Op, String> clauses = clauses(anomaly.witness());
    clauses.values().removeIf(clause -> !anomaly.because().contains(clause));
    return anomaly.witness().stream()
        .filter(op -> op.equals(anomaly.breaks()) || clauses.containsKey(op))
        .toList();
  }

  /** Returns the results that contradict each other, if the anomaly consists of such claims. */
  public static List<Op> claims(Anomaly anomaly) {
    return AnomalyTrait.RIVALRY.isOf(anomaly.name())
        ? anomaly.witness().stream().filter(op -> op.type() == Op.Type.OK).limit(SHOWN).toList()
        : List.of();
  }

  /**
   * Returns the completions of up to two operations that may have caused a repetition, if the
   * anomaly is one. A witness may also have other steps, so those of the function that the
   * explanation names first are preferred, and then those that succeeded.
   */
  public static List<Op> repetitions(Anomaly anomaly) {
    if (!AnomalyTrait.REPETITION.isOf(anomaly.name())) {
      return List.of();
    }
    Comparator<Op> byMention =
        Comparator.comparing(op -> anomaly.because().indexOf(op.f()), Integer::compareUnsigned);
    return anomaly.witness().stream()
        .filter(op -> op.type() == Op.Type.OK || op.type() == Op.Type.INFO)
        .filter(op -> !op.isNemesis() && !Observers.isObservation(op.f()))
        .filter(op -> !op.equals(anomaly.breaks()))
        .sorted(byMention.thenComparing(op -> op.type() != Op.Type.OK))
        .limit(2)
        .toList();
  }

  /** Names each result by its process, because indexes, times and functions may be rewritten. */
  private static Map<Op, String> clauses(List<Op> witness) {
    Map<Op, String> clauses = clauses(witness, Op.Type.OK, "result");
    clauses.putAll(clauses(witness, Op.Type.FAIL, "failure"));
    return clauses;
  }

  private static Map<Op, String> clauses(List<Op> witness, Op.Type type, String noun) {
    List<Op> results = witness.stream().filter(op -> op.type() == type).toList();
    var totals = new HashMap<Integer, Integer>();
    results.forEach(op -> totals.merge(op.process(), 1, Integer::sum));
    var counts = new HashMap<Integer, Integer>();
    var clauses = new LinkedHashMap<Op, String>();
    for (Op op : results) {
      int number = counts.merge(op.process(), 1, Integer::sum);
      int total = totals.getOrDefault(op.process(), 1);
      String which = total == 1 ? "" : " (number " + number + " of its " + total + " shown)";
      clauses.put(op, "; p" + op.process() + "'s " + noun + which + INSTEAD);
    }
    return clauses;
  }
}
