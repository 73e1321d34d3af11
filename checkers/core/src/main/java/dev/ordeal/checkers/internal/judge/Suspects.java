package dev.ordeal.checkers.internal.judge;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.history.Op;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The ops of a witness whose result may be the wrong one. Besides {@link Anomaly#breaks}, these are
 * the ones that a clause of the explanation names, so the text and the marks cannot disagree. Runs
 * store that clause, which makes it a format: do not reword it.
 */
public final class Suspects {
  private static final String INSTEAD = " may be the wrong one instead";

  private Suspects() {}

  /** Returns a copy of an anomaly that also suspects the given completions of its witness. */
  public static Anomaly add(Anomaly anomaly, Collection<Op> others) {
    Map<Op, String> clauses = clauses(anomaly.witness());
    clauses.keySet().retainAll(others);
    String because = anomaly.because() + String.join("", clauses.values());
    return new Anomaly(
        anomaly.name(), because, anomaly.witness(), anomaly.argument(), anomaly.breaks());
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

  /** Names each result by its process, because indexes, times and functions may be rewritten. */
  private static Map<Op, String> clauses(List<Op> witness) {
    List<Op> results = witness.stream().filter(op -> op.type() == Op.Type.OK).toList();
    var totals = new HashMap<Integer, Integer>();
    results.forEach(op -> totals.merge(op.process(), 1, Integer::sum));
    var counts = new HashMap<Integer, Integer>();
    var clauses = new LinkedHashMap<Op, String>();
    for (Op op : results) {
      int number = counts.merge(op.process(), 1, Integer::sum);
      int total = totals.getOrDefault(op.process(), 1);
      String which = total == 1 ? "" : " (number " + number + " of its " + total + " shown)";
      clauses.put(op, "; p" + op.process() + "'s result" + which + INSTEAD);
    }
    return clauses;
  }
}
