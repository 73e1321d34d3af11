package dev.ordeal.results.report.internal.text;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.checkers.internal.events.FailedAssertion;
import dev.ordeal.checkers.internal.events.RunEvent.AllHealed;
import dev.ordeal.checkers.internal.events.RunEvent.HealAll;
import dev.ordeal.checkers.internal.rules.LogRule;
import dev.ordeal.checkers.internal.timeline.AppliedFault;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.checkers.internal.timeline.TriggersOf;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
import dev.ordeal.results.report.internal.ValueText;
import dev.ordeal.results.report.internal.diagnosis.LossSuspects;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Selects the faults to show next to an anomaly in a report, from those that the history records as
 * active at the time.
 *
 * <p>Faults that overlapped an operation of the anomaly's witness are the most relevant, and faults
 * that were not confirmed are the least relevant. Data loss is an exception: the first fault that
 * destroyed a node's memory or disk is more relevant than the faults that were active when a read
 * noticed the loss.
 */
public final class ActiveFaults {
  private static final int SHOWN = 3;
  private static final int SHOWN_OPS = 4;
  private static final int WORDS = 48;

  private final List<Op> others = new ArrayList<>();
  private final List<AppliedFault> during = new ArrayList<>();
  private final List<AppliedFault> between = new ArrayList<>();
  private final List<AppliedFault> unseen = new ArrayList<>();
  private LossSuspects suspects = LossSuspects.NONE;
  private List<Op> witness = List.of();

  private final History history;
  private final Map<String, String> kinds;

  /** The time of the last op of the witness. */
  private final long until;

  private ActiveFaults(FaultTimeline timeline, long until) {
    this.history = timeline.history();
    this.kinds = timeline.kinds();
    this.until = until;
  }

  /** Returns the ops that began and ended a fault. The final heal is shown separately. */
  private Stream<Op> opsOf(AppliedFault fault) {
    return fault.isHealed()
            && !EventCodec.mayHold(history.f(fault.healed().position()), HealAll.class)
        ? Stream.concat(beginning(fault), Stream.of(history.get(fault.healed().position())))
        : beginning(fault);
  }

  /**
   * An operation that ran during an injection would seem to precede the fault without its start.
   */
  private Stream<Op> beginning(AppliedFault fault) {
    int began = fault.began().position();
    return witness.stream()
            .anyMatch(op ->
                !op.isNemesis() && began < op.index() && op.index() < fault.applied().position())
        ? Stream.of(history.get(began), fault.injection())
        : Stream.of(fault.injection());
  }

  private String describe(AppliedFault fault) {
    String done = NemesisOpText.done(fault.injection(), WORDS);
    String since = OpLines.seconds(fault.began().time());
    return ValueText.escape(fault.kind(), WORDS)
        + (done.isEmpty() ? "" : " " + done)
        + (fault.healed().time() > until
            ? " (since " + since + ")"
            : " (" + since + " to " + OpLines.seconds(fault.healed().time()) + ")");
  }

  /**
   * Returns whether an op injects or heals a known fault kind. {@link #ops} selects among these.
   */
  boolean knows(Op op) {
    return op.isNemesis() && (kinds.containsKey(op.f()) || kinds.containsValue(op.f()));
  }

  /** Selects the faults between the first and the last op of a witness. */
  public static ActiveFaults of(FaultTimeline timeline, Anomaly anomaly) {
    var inNode =
        FailedAssertion.first(timeline.history(), anomaly.name())
            .map(FailedAssertion.Reported::time)
            .or(() -> LogRule.timeOf(anomaly));
    if (inNode.isPresent()) {
      return before(timeline, inNode.get());
    }
    List<Op> witness = anomaly.witness();
    Op first = witness.get(0);
    Op last = witness.get(witness.size() - 1);
    var found = new ActiveFaults(timeline, last.time());
    found.witness = witness;
    List<long[]> inFlight = inFlight(witness);
    List<AppliedFault> all = timeline.faults();
    found.suspects = LossSuspects.of(timeline.history(), anomaly, all);
    for (AppliedFault fault : all) {
      if (!fault.overlaps(first.time(), last.time())) {
        continue;
      }
      boolean isDuring =
          inFlight.stream().anyMatch(span -> fault.overlaps(span[0], span[1]))
              || found.during.stream().anyMatch(earlier -> earlier.prepares(fault));
      (fault.isIneffective() ? found.unseen : isDuring ? found.during : found.between).add(fault);
    }
    found.addOthers(first, last);
    return found;
  }

  /** Selects the faults that were active at a moment, and the last few before it. */
  private static ActiveFaults before(FaultTimeline timeline, long time) {
    var found = new ActiveFaults(timeline, time);
    var earlier = timeline.faults().stream().filter(one -> one.began().time() <= time).toList();
    for (int i = 0; i < earlier.size(); i++) {
      AppliedFault fault = earlier.get(i);
      if (fault.overlaps(time, time) || i >= earlier.size() - SHOWN) {
        (fault.isIneffective() ? found.unseen : found.during).add(fault);
      }
    }
    return found;
  }

  /** Returns the time span of each operation of the witness; unbounded if it has no completion. */
  private static List<long[]> inFlight(List<Op> witness) {
    var spans = new ArrayList<long[]>();
    var open = new HashMap<Integer, long[]>();
    for (Op op : witness) {
      if (op.isNemesis()) {
        continue;
      }
      long[] begun = op.type() == Type.INVOKE ? null : open.remove(op.process());
      if (begun != null) {
        begun[1] = op.time();
        continue;
      }
      var span = new long[] {op.time(), op.type() == Type.INVOKE ? Long.MAX_VALUE : op.time()};
      spans.add(span);
      if (op.type() == Type.INVOKE) {
        open.put(op.process(), span);
      }
    }
    return spans;
  }

  private void addOthers(Op first, Op last) {
    for (int at = Math.max(0, first.index()); at < Math.min(last.index(), history.size()); at++) {
      if (TriggersOf.isFault(history, at) && !knows(history.get(at))) {
        others.add(history.get(at));
      }
    }
  }

  /**
   * Returns the ops that a shortened witness keeps: the most relevant fault, and a lost write with
   * the faults that may have lost it.
   */
  List<Op> essential() {
    var cause = most().stream().reduce((earlier, later) -> later).stream().flatMap(this::beginning);
    return Stream.concat(suspects.ops().stream(), cause).toList();
  }

  /** Returns the few nemesis ops to show in a witness: those of the most relevant faults. */
  List<Op> ops(int last) {
    List<AppliedFault> most = most();
    var ops = new ArrayList<Op>();
    for (int i = most.size() - 1; i >= 0; i--) {
      List<Op> some = opsOf(most.get(i)).filter(op -> op.index() < last).toList();
      if (ops.size() + some.size() <= SHOWN_OPS) {
        ops.addAll(some);
      }
    }
    List<Op> rest = others.subList(Math.max(0, others.size() - SHOWN_OPS), others.size());
    for (Op op : rest) {
      if (ops.size() < SHOWN_OPS || EventCodec.is(op, AllHealed.class)) {
        ops.add(op);
      }
    }
    suspects.faults().stream().flatMap(this::beginning).forEach(ops::add);
    return ops;
  }

  /** Returns the relevant faults, the most relevant last. */
  private List<AppliedFault> most() {
    var most = new ArrayList<>(!during.isEmpty() ? during : !between.isEmpty() ? between : unseen);
    if (during.stream().noneMatch(AppliedFault::isCrash)) {
      between.stream()
          .filter(AppliedFault::isCrash)
          .findFirst()
          .ifPresent(first -> {
            most.remove(first);
            most.add(first);
          });
    }
    most.removeAll(suspects.faults());
    most.addAll(suspects.faults());
    return most;
  }

  /** Formats the most relevant faults with their times, and counts the others. May be empty. */
  public String text() {
    List<AppliedFault> most = most();
    List<AppliedFault> shown = most.subList(Math.max(0, most.size() - SHOWN), most.size());
    String named =
        shown.stream()
            .sorted(Comparator.comparingInt(fault -> fault.began().position()))
            .map(this::describe)
            .collect(Collectors.joining(", "));
    var counts = new LinkedHashMap<String, Integer>();
    Stream.of(during, between, unseen)
        .flatMap(List::stream)
        .filter(fault -> !shown.contains(fault))
        .sorted(Comparator.comparingInt(fault -> fault.began().position()))
        .forEach(fault -> counts.merge(fault.kind(), 1, Integer::sum));
    if (counts.isEmpty()) {
      return named;
    }
    return named
        + "; others: "
        + counts.entrySet().stream()
            .map(one -> one.getValue() + " x " + ValueText.escape(one.getKey(), WORDS))
            .collect(Collectors.joining(", "));
  }
}
