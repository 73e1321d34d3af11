package dev.ordeal.checkers.internal.rules;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.internal.Findings;
import dev.ordeal.checkers.vocabulary.Vocabulary;
import dev.ordeal.history.History;
import dev.ordeal.history.HistoryBuilder;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads Jepsen's {@code drain}, which dequeues until the queue is empty and returns a list, as the
 * dequeues that it stands for. It likewise reads dequeues that return batches. Only an empty batch
 * shows that the queue is empty.
 *
 * <p>They follow one another if no other client has an event during the drain. Otherwise their
 * times are unknown, so each spans the whole drain in a process of its own. An indeterminate drain
 * has taken the items that it reports, and perhaps each one that no operation has returned.
 */
final class Drains {
  private static final String DRAIN = "drain";
  private static final String DEQUEUE = "dequeue";

  /** The order in which an import lists the elements of a set. */
  private static final Comparator<@Nullable Object> ORDER =
      Comparator.<@Nullable Object>comparingLong(item -> item instanceof Long number ? number : 0)
          .thenComparing(String::valueOf);

  private final History recorded;
  private final Vocabulary vocabulary;
  private final HistoryBuilder expanded = History.builder();

  /** The position in the recorded history of each op of the expanded one. */
  private final List<Integer> origins = new ArrayList<>();

  /** The first of the consecutive processes that stand for a drain, by its invocation. */
  private final Map<Integer, Integer> firstProcesses = new HashMap<>();

  private final boolean trustsOrder;
  private final boolean hasBatches;
  private final int missing;
  private int fresh;

  private Drains(History recorded, Vocabulary vocabulary, boolean trustsOrder) {
    this.trustsOrder = trustsOrder;
    this.recorded = recorded;
    this.vocabulary = vocabulary;
    hasBatches = hasBatches(recorded, vocabulary);
    fresh = recorded.stream().mapToInt(Op::process).max().orElse(0) + 1;
    var left = new HashMap<@Nullable Object, Integer>();
    for (Op op : recorded) {
      if (op.type() == Type.INVOKE && is(op, "enqueue")) {
        left.merge(op.value(), 1, Integer::sum);
      } else if (op.type().completes() && op.type() != Type.FAIL && isExpanded(op)) {
        items(op).forEach(item -> left.merge(item, -1, Integer::sum));
      } else if (op.type() == Type.OK && is(op, DEQUEUE)) {
        left.merge(op.value(), -1, Integer::sum);
      }
    }
    missing = left.values().stream().mapToInt(count -> Math.max(0, count)).sum();
    recorded.forEach(this::add);
  }

  /** Checks a history with a checker that may know dequeues, but no drains. */
  static Ruling check(History history, Checker checker) {
    Vocabulary vocabulary = checker.vocabulary();
    if (!vocabulary.functions().contains(DEQUEUE) || vocabulary.functions().contains(DRAIN)) {
      return new Ruling(checker.check(history));
    }
    int[] own =
        history.invocations().filter(at -> means(vocabulary, history.f(at), DRAIN)).toArray();
    if ((own.length == 0 && !hasBatches(history, vocabulary))
        || !IntStream.of(own).allMatch(at -> isPlain(history, at))) {
      return new Ruling(checker.check(history));
    }
    var read = new Drains(history, vocabulary, true);
    int[] drains = history.invocations().filter(at -> read.isExpanded(history.get(at))).toArray();
    String what = own.length == 0 ? "batch" : DRAIN;
    Verdict verdict = checker.check(read.expanded.build());
    var notes = new ArrayList<String>();
    var doubts = new ArrayList<Doubt>();
    if (verdict.validity() == Validity.INVALID) {
      if (IntStream.of(drains).allMatch(at -> isSorted(read.results(at)))
          && checker.check(new Drains(history, vocabulary, false).expanded.build()).validity()
              != Validity.INVALID) {
        String text =
            "the history is invalid only if each %s lists its items in the order of their dequeues,"
                + " but they are sorted, as in a set: record each dequeue, or use a checker without"
                + " order";
        doubts.add(
            Doubt.about(_ -> true, new Gap(Gap.Cause.UNREADABLE_HISTORY, text.formatted(what))));
      }
      notes.add(
          "Each " + what + " was read as dequeues, whose processes and times are not in the file.");
    }
    if (IntStream.of(drains)
        .anyMatch(at -> read.results(at).size() > 1 && read.firstProcesses.containsKey(at))) {
      notes.add("The order within a " + what + " that overlaps other operations was not checked.");
    }
    var evidence = Evidence.noting(Evidence.NoteKind.LIMITATION, notes);
    return new Ruling(Findings.changed(verdict, read::asRecorded).withEvidence(evidence), doubts);
  }

  /**
   * Returns whether dequeues return lists of enqueued items. A list with any other item may be one
   * message with its metadata, and a list that was enqueued is an item, or has a key.
   */
  private static boolean hasBatches(History history, Vocabulary vocabulary) {
    var batches = new ArrayList<List<?>>();
    for (var each = history.invocations().iterator(); each.hasNext(); ) {
      int at = each.nextInt();
      if (means(vocabulary, history.f(at), DEQUEUE) && history.outcome(at) == Type.OK) {
        Object result = history.value(history.partner(at));
        Object input = history.value(at);
        if (result instanceof List<?> batch && (input == null || input.equals(batch))) {
          batches.add(batch);
        } else if (result != null) {
          return false;
        }
      }
    }
    if (batches.isEmpty()) {
      return false;
    }
    var enqueued = new HashSet<@Nullable Object>();
    history
        .invocations()
        .filter(at -> means(vocabulary, history.f(at), "enqueue"))
        .forEach(at -> enqueued.add(history.value(at)));
    return enqueued.stream().noneMatch(List.class::isInstance)
        && batches.stream().allMatch(enqueued::containsAll);
  }

  private boolean isExpanded(Op op) {
    return is(op, DRAIN) || (hasBatches && is(op, DEQUEUE));
  }

  private static boolean isSorted(List<?> items) {
    return items.equals(items.stream().sorted(ORDER).toList());
  }

  /** Returns the items that a drain has reported. */
  private List<?> results(int invocation) {
    int end = recorded.partner(invocation);
    return end < 0 || recorded.type(end) == Type.FAIL ? List.of() : items(recorded.get(end));
  }

  /** A drain with a key, or with another result, stays an unknown function. */
  private static boolean isPlain(History history, int invocation) {
    return history.value(invocation) == null
        && (history.outcome(invocation) != Type.OK
            || history.value(history.partner(invocation)) instanceof List);
  }

  private static boolean means(Vocabulary vocabulary, String f, String name) {
    return !vocabulary.ignored().contains(f)
        && vocabulary.renamed().getOrDefault(f, f).equalsIgnoreCase(name);
  }

  private boolean is(Op op, String name) {
    return !op.isNemesis() && means(vocabulary, op.f(), name);
  }

  private static List<?> items(Op completion) {
    return completion.value() instanceof List<?> items ? items : List.of();
  }

  private void add(Op op) {
    if (!isExpanded(op)) {
      put(op, op);
      return;
    }
    int begin = op.type() == Type.INVOKE ? op.index() : recorded.partner(op.index());
    int end = recorded.partner(begin);
    Type outcome = recorded.outcome(begin);
    var results = new ArrayList<@Nullable Object>(results(begin));
    int known = results.size();
    if (is(op, DRAIN) || known == 0) {
      results.add(null);
    }
    if (outcome == Type.FAIL || (outcome == Type.OK && trustsOrder && isAlone(begin, end))) {
      addInTurn(op, results);
      return;
    }
    int count = outcome == Type.OK ? results.size() : known + missing;
    if (op.type() == Type.INVOKE) {
      firstProcesses.put(begin, fresh);
      fresh += count;
    }
    for (int i = 0; i < count; i++) {
      int process = Objects.requireNonNull(firstProcesses.get(begin)) + i;
      Type type = op.type().completes() && i < known ? Type.OK : op.type();
      put(dequeue(op, type, type == Type.OK ? results.get(i) : null).withProcess(process), op);
    }
  }

  private boolean isAlone(int begin, int end) {
    return IntStream.range(begin + 1, end).allMatch(at -> recorded.process(at) == Op.NEMESIS);
  }

  private void addInTurn(Op op, List<@Nullable Object> results) {
    if (op.type() == Type.OK) {
      long from = expanded.lastTime();
      long step = (op.time() - from) / (2L * results.size());
      for (int i = 0; i < results.size() - 1; i++) {
        put(dequeue(op, Type.OK, results.get(i)).withTime(from + (2L * i + 1) * step), op);
        put(
            dequeue(op, Type.INVOKE, null).withTime(from + (2L * i + 2) * step),
            recorded.invocation(op));
      }
    }
    Object last = op.type() == Type.OK ? results.get(results.size() - 1) : null;
    put(dequeue(op, op.type(), last), op);
  }

  private static Op dequeue(Op drain, Type type, @Nullable Object value) {
    return new Op(
        Op.UNPLACED,
        drain.time(),
        drain.process(),
        type,
        DEQUEUE,
        value,
        type == drain.type() ? drain.error() : null);
  }

  private void put(Op op, Op origin) {
    expanded.add(op);
    origins.add(origin.index());
  }

  private Anomaly asRecorded(Anomaly anomaly) {
    var witness =
        anomaly.witness().stream()
            .map(this::origin)
            .distinct()
            .sorted(Comparator.comparingInt(Op::index));
    return new Anomaly(
        anomaly.name(),
        anomaly.because(),
        witness.toList(),
        anomaly.argument(),
        origin(anomaly.breaks()));
  }

  private Op origin(Op op) {
    return recorded.get(origins.get(op.index()));
  }
}
