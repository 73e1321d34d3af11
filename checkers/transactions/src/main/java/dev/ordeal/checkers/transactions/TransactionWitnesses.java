package dev.ordeal.checkers.transactions;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Model.Call;
import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.checkers.linearizable.internal.graph.Confirmation;
import dev.ordeal.checkers.linearizable.internal.graph.PrecedenceGraph;
import dev.ordeal.checkers.linearizable.internal.graph.WitnessCheck;
import dev.ordeal.checkers.models.TransactionStore;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Confirms violations of strict serializability, which is linearizability of a {@link
 * TransactionStore}, on the precedence graph. Writes must be unique.
 *
 * <p>Almost any few transactions are illegal on their own, because they read what others wrote.
 * Those values are therefore removed from their reads. A serial order of the history would also be
 * one of what remains, so a confirmed witness is a proof for the whole history.
 *
 * <p>A dependency cycle may rest on transactions that it does not list, such as the writer of a
 * value that two others replaced. These are added if the cycle alone has a legal order.
 */
final class TransactionWitnesses {
  /** The number of times that supporting transactions are added. */
  private static final int ROUNDS = 3;

  private final History history;
  private final Set<Object> lists = new HashSet<>();
  private final Set<Object> registers = new HashSet<>();

  /**
   * For each {@code [key value]}, the transaction that may have written it, and its first reader.
   */
  private final Map<List<?>, Integer> writers = new HashMap<>();

  private final Map<List<?>, Integer> readers = new HashMap<>();

  /** For each list, its longest read, and one that contradicts it if there is one. */
  private final Map<Object, List<ListRead>> longest = new HashMap<>();

  private record ListRead(List<?> elements, int txn) {}

  private TransactionWitnesses(History history) {
    this.history = history;
    history.invocations().filter(this::mayHaveCommitted).forEach(this::index);
  }

  /** Confirms the witnesses of a history with the given number of committed transactions. */
  static Confirmation confirm(History history, int transactions, List<Anomaly> anomalies) {
    // A result with other steps than its request is wrong in any order, and the model ignores it.
    boolean isMalformed = anomalies.stream().anyMatch(one -> one.name().equals("malformed-answer"));
    if (isMalformed || transactions > PrecedenceGraph.MAX_OPERATIONS || anomalies.isEmpty()) {
      return Confirmation.SEARCH_ONLY;
    }
    return Budget.search(
        Budget.UNLIMITED,
        () -> new TransactionWitnesses(history).confirmAll(anomalies),
        limit -> Confirmation.SEARCH_ONLY);
  }

  private boolean mayHaveCommitted(int at) {
    return history.process(at) != Op.NEMESIS
        && history.f(at).equals("txn")
        && history.outcome(at) != Type.FAIL;
  }

  private void index(int txn) {
    for (List<?> step : steps(txn)) {
      Object key = step.get(1);
      if (!isRead(step)) {
        writers.put(version(key, step.get(2)), txn);
        (step.get(0).equals("append") ? lists : registers).add(key);
        continue;
      }
      if (!lists.contains(key)) {
        readers.putIfAbsent(version(key, step.get(2)), txn);
      }
      if (step.get(2) instanceof List<?> elements) {
        Budget.spend(elements.size());
        noteList(key, elements, txn);
      }
    }
  }

  private void noteList(Object key, List<?> elements, int txn) {
    List<ListRead> known = longest.computeIfAbsent(key, any -> new ArrayList<>());
    known.removeIf(read -> isPrefix(read.elements(), elements));
    if (known.size() < 2 && known.stream().noneMatch(read -> isPrefix(elements, read.elements()))) {
      known.add(new ListRead(elements, txn));
    }
  }

  private static boolean isPrefix(List<?> prefix, List<?> list) {
    return prefix.size() <= list.size() && prefix.equals(list.subList(0, prefix.size()));
  }

  /** One confirmed witness proves the verdict, even if the support of another is not found. */
  private Confirmation confirmAll(List<Anomaly> anomalies) {
    List<Confirmation> each = anomalies.stream().map(this::confirm).toList();
    return each.contains(Confirmation.GRAPH)
        ? Confirmation.GRAPH
        : each.stream().reduce(Confirmation.SEARCH_ONLY, Confirmation::and);
  }

  private Confirmation confirm(Anomaly anomaly) {
    var witness = new BitSet();
    for (Op op : anomaly.witness()) {
      int at = op.type() == Type.INVOKE ? op.index() : history.partner(op.index());
      if (!op.isNemesis() && mayHaveCommitted(at)) {
        witness.set(at);
      }
    }
    for (int round = 0; ; round++) {
      Confirmation result =
          WitnessCheck.of(
              history,
              new TransactionStore(),
              witness,
              at -> projected(at, witness),
              WitnessCheck.MAX_STEPS);
      if (!result.isRejected() || round == ROUNDS) {
        return result;
      }
      witness.or(support(witness));
    }
  }

  /** Returns a transaction without the values that it read from outside the witness. */
  private Call projected(int txn, BitSet witness) {
    var kept = new ArrayList<List<?>>();
    for (List<?> step : steps(txn)) {
      Object key = step.get(1);
      if (isRead(step) && lists.contains(key) && step.get(2) instanceof List<?> elements) {
        kept.add(
            List.of(
                "r", key, elements.stream().filter(one -> !isForeign(key, one, witness)).toList()));
      } else if (!registers.contains(key) || step.get(2) == null) {
        kept.add(step);
      } else if (!isRead(step) || !isForeign(key, step.get(2), witness)) {
        // The value is wrapped, because the model would take an empty list for nil.
        kept.add(List.of(step.get(0), key, List.of(step.get(2))));
      }
    }
    boolean seen = history.outcome(txn) == Type.OK;
    return new Call(history.process(txn), "txn", kept, seen, seen ? kept : null);
  }

  private boolean isForeign(Object key, @Nullable Object value, BitSet witness) {
    Integer writer = writers.get(version(key, value));
    return writer != null && !witness.get(writer);
  }

  /** Returns the writers of what a witness read, and the readers that show its writes. */
  private BitSet support(BitSet witness) {
    var support = new BitSet();
    var earlierReads = new HashMap<Object, List<?>>();
    for (int txn : witness.stream().toArray()) {
      for (List<?> step : steps(txn)) {
        Object key = step.get(1);
        if (!lists.contains(key)) {
          if (isRead(step) || history.outcome(txn) != Type.OK) {
            add(support, (isRead(step) ? writers : readers).get(version(key, step.get(2))));
          }
          continue;
        }
        longest.getOrDefault(key, List.of()).forEach(read -> support.set(read.txn()));
        if (isRead(step) && step.get(2) instanceof List<?> elements) {
          for (Object one :
              distinguishing(key, elements, earlierReads.getOrDefault(key, List.of()), txn)) {
            add(support, writers.get(version(key, one)));
          }
          earlierReads.merge(key, elements, (old, next) -> next.size() > old.size() ? next : old);
        }
      }
    }
    return support;
  }

  /**
   * Returns the elements that distinguish a read of a list: the last that another transaction
   * appended, the first that separates the appends of one transaction, the first duplicate, and the
   * first difference from another read.
   */
  private List<?> distinguishing(Object key, List<?> read, List<?> other, int reader) {
    var distinguishing = new ArrayList<@Nullable Object>();
    for (int i = read.size() - 1; i >= 0 && distinguishing.isEmpty(); i--) {
      if (!Objects.equals(writers.get(version(key, read.get(i))), reader)) {
        distinguishing.add(read.get(i));
      }
    }
    var appenders = new HashSet<Integer>();
    Integer previous = null;
    for (int i = 0; i < read.size(); i++) {
      Integer writer = writers.get(version(key, read.get(i)));
      if (!appenders.add(writer) && !Objects.equals(writer, previous)) {
        distinguishing.addAll(read.subList(i - 1, i + 1));
        break;
      }
      previous = writer;
    }
    var distinct = new HashSet<Object>();
    read.stream().filter(one -> !distinct.add(one)).limit(1).forEach(distinguishing::add);
    int differs = Arrays.mismatch(read.toArray(), other.toArray());
    if (differs >= 0 && differs < Math.min(read.size(), other.size())) {
      distinguishing.add(read.get(differs));
      distinguishing.add(other.get(differs));
    }
    return distinguishing;
  }

  /** Returns the steps of a transaction. An indeterminate one has only its writes. */
  private List<List<?>> steps(int txn) {
    boolean seen = history.outcome(txn) == Type.OK;
    var all = (List<?>) Objects.requireNonNull(history.value(seen ? history.partner(txn) : txn));
    Budget.spend(all.size());
    return all.stream()
        .<List<?>>map(step -> (List<?>) step)
        .filter(step -> seen || !isRead(step))
        .toList();
  }

  private static void add(BitSet txns, @Nullable Integer txn) {
    if (txn != null) {
      txns.set(txn);
    }
  }

  private static boolean isRead(List<?> step) {
    return step.get(0).equals("r");
  }

  private static List<?> version(Object key, @Nullable Object value) {
    return Arrays.asList(key, value);
  }
}
