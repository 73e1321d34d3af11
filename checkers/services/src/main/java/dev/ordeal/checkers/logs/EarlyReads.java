package dev.ordeal.checkers.logs;

import dev.ordeal.checkers.internal.Digraph;
import dev.ordeal.checkers.internal.StrongComponents;
import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.checkers.logs.Violations.Proof;
import dev.ordeal.checkers.logs.internal.LogSteps;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the polls that returned a record before its transaction committed. A transaction commits
 * after its own polls, and so after each transaction whose records they returned. It therefore
 * cannot poll its own records, those dependencies have no cycle, and they agree with real time.
 *
 * <p>The order of offsets gives no dependencies, because the sends of transactions may interleave.
 */
final class EarlyReads {
  /** A record, and the completion that returned it. */
  private record Read(Placement placed, int poll) {
    int writer() {
      return placed.record.sent;
    }
  }

  /** An operation that both sends and polls. Mutable. */
  private static final class Transaction {
    final int vertex;
    final List<Read> reads = new ArrayList<>();

    /** The read, of this transaction or of one that it depends on, whose record was sent last. */
    @Nullable Read latest;

    Transaction(int vertex) {
      this.vertex = vertex;
    }
  }

  private final History history;
  private final LogIndex index;
  private final Violations violations;
  private final Map<Integer, Transaction> byInvocation = new LinkedHashMap<>();

  EarlyReads(History history, LogIndex index, Violations violations) {
    this.history = history;
    this.index = index;
    this.violations = violations;
  }

  void report() {
    index.records.stream()
        .mapToInt(record -> record.sent)
        .filter(at -> history.partner(at) >= 0 && !byInvocation.containsKey(at) && hasPolls(at))
        .forEach(this::add);
    if (byInvocation.isEmpty()) {
      return;
    }
    var all = List.copyOf(byInvocation.values());
    var graph = new Digraph(all.size(), all.size());
    for (Transaction reader : all) {
      for (Read read : reader.reads) {
        Transaction writer = byInvocation.get(read.writer());
        if (writer != null) {
          graph.add(reader.vertex, writer.vertex, 0);
        }
      }
    }
    int[] components = StrongComponents.of(graph, 1);
    all.stream()
        .sorted(Comparator.comparingInt(one -> components[one.vertex]))
        .forEach(one -> follow(one, components));
    IntStream.range(0, history.size())
        .filter(at -> history.process(at) != Op.NEMESIS && history.type(at).completes())
        .forEach(at -> reads(at).forEach(this::checkTime));
  }

  private boolean hasPolls(int invocation) {
    return !history.f(invocation).equals("send")
        && LogSteps.of(history.value(invocation)).polls() > 0;
  }

  private void add(int invocation) {
    var transaction = new Transaction(byInvocation.size());
    for (Read read : reads(history.partner(invocation))) {
      if (read.writer() == invocation) {
        precommitted("in the transaction that sent it", List.of(read));
      } else {
        transaction.reads.add(read);
      }
    }
    if (!transaction.reads.isEmpty()) {
      byInvocation.put(invocation, transaction);
    }
  }

  private List<Read> reads(int completion) {
    var reads = new ArrayList<Read>();
    Object steps = LogSteps.areIn(history.f(completion)) ? history.value(completion) : null;
    for (LogSteps.Batch batch : LogSteps.of(steps).batches()) {
      KeyLog log = index.log(batch.key());
      for (LogSteps.Entry entry : batch.entries()) {
        Budget.spend(1);
        SentRecord record = log.find(entry.value());
        // The other records have anomalies of their own.
        if (record != null
            && (record.sent == history.partner(completion)
                || !(index.isAborted(record) || index.isBefore(completion, record.sent)))) {
          reads.add(
              new Read(Objects.requireNonNull(log.placement(record, entry.offset())), completion));
        }
      }
    }
    return reads;
  }

  /** The transactions that this one depends on have been followed, unless they form a cycle. */
  private void follow(Transaction reader, int[] components) {
    for (Read read : reader.reads) {
      Transaction writer = byInvocation.get(read.writer());
      if (writer != null && components[writer.vertex] == components[reader.vertex]) {
        violations.add(
            "circular-information-flow",
            components[reader.vertex],
            () -> {
              var cycle = cycle(reader, components);
              return proof(
                  "in a cycle of %d transactions, each of which polled a record of the next"
                      .formatted(cycle.size()),
                  cycle);
            });
        return;
      }
      Read latest = later(read, writer == null ? null : writer.latest);
      reader.latest = later(latest, reader.latest);
    }
  }

  private static Read later(Read one, @Nullable Read other) {
    return other != null && other.writer() > one.writer() ? other : one;
  }

  /** Each transaction of a component has read from another, so any such walk ends in a cycle. */
  private List<Read> cycle(Transaction start, int[] components) {
    var walk = new ArrayList<Read>();
    var visited = new HashMap<Transaction, Integer>();
    Transaction at = start;
    while (visited.putIfAbsent(at, walk.size()) == null) {
      for (Read read : at.reads) {
        Transaction writer = byInvocation.get(read.writer());
        if (writer != null && components[writer.vertex] == components[start.vertex]) {
          walk.add(read);
          at = writer;
          break;
        }
      }
    }
    return walk.subList(Objects.requireNonNull(visited.get(at)), walk.size());
  }

  private void checkTime(Read read) {
    Transaction writer = byInvocation.get(read.writer());
    Read latest = writer == null ? null : writer.latest;
    if (latest != null && index.isBefore(read.poll, latest.writer())) {
      precommitted(
          "whose transaction depends on %s, which was only sent later"
              .formatted(latest.placed.record),
          List.of(read, latest));
    }
  }

  private void precommitted(String how, List<Read> reads) {
    violations.add("precommitted-read", reads.get(0).placed.record, () -> proof(how, reads));
  }

  private Proof proof(String how, List<Read> reads) {
    Read first = reads.get(0);
    return new Proof(
        "p%d polled %s, %s".formatted(history.process(first.poll), first.placed, how),
        reads.stream().map(read -> read.placed.record.log.key).distinct().toList(),
        reads.stream().map(read -> read.placed.offset).toList(),
        reads.stream().flatMap(read -> List.of(read.poll, read.writer()).stream()).toList());
  }
}
