package dev.ordeal.checkers.transactions.internal;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.internal.timeline.TriggersOf;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.Operation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Builds the anomalies that the transaction checkers report. Besides the offending operations, each
 * witness shows up to two faults that overlapped the first of those operations or, if there were
 * none, the last fault before it.
 */
public final class Witness {
  private static final int SHOWN_FAULTS = 2;

  private Witness() {}

  /** Returns an anomaly with these transactions as its witness. */
  public static Anomaly of(History history, String name, String because, Txn... txns) {
    return of(history, name, because, Stream.of(txns).map(Txn::operation).toList());
  }

  /** Returns an anomaly with the operations invoked at these positions as its witness. */
  public static Anomaly of(History history, String name, String because, IntStream invocations) {
    return of(
        history,
        name,
        because,
        invocations
            .mapToObj(history::get)
            .map(op -> new Operation(op, history.completion(op)))
            .toList());
  }

  /** Returns an anomaly with these operations, and the faults around the first, as its witness. */
  public static Anomaly of(
      History history, String name, String because, List<Operation> operations) {
    var shown = new TreeSet<Op>(Comparator.comparingInt(Op::index));
    for (Operation operation : operations) {
      shown.add(operation.invoke());
      operation.completion().ifPresent(shown::add);
    }
    Op breaks = shown.last();
    shown.addAll(faults(history, operations.get(0)));
    return new Anomaly(name, because, List.copyOf(shown), List.of(), breaks);
  }

  /** Returns the first faults during an operation or, if there are none, the last one before it. */
  private static List<Op> faults(History history, Operation operation) {
    var faults = new ArrayList<Op>();
    int begin = operation.invoke().index();
    int end = operation.completion().map(Op::index).orElse(history.size());
    for (int at = begin + 1; at < history.size() && faults.size() < SHOWN_FAULTS; at++) {
      if (TriggersOf.isFault(history, at) && (at < end || history.partner(at) < end)) {
        faults.add(history.get(at));
      }
    }
    for (int at = begin - 1; at >= 0 && faults.isEmpty(); at--) {
      if (TriggersOf.isFault(history, at)) {
        faults.add(history.get(at));
      }
    }
    return faults;
  }
}
