package dev.ordeal.results.report.internal;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.internal.timeline.AppliedFault;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.results.internal.contents.Trace;
import dev.ordeal.results.internal.contents.Trace.Change;
import dev.ordeal.results.internal.contents.Trace.Message;
import dev.ordeal.results.report.internal.diagnosis.CausalPast;
import dev.ordeal.results.report.internal.diagnosis.LossSuspects;
import dev.ordeal.results.report.internal.diagnosis.Repetitions;
import dev.ordeal.results.report.internal.text.DiagramItem;
import dev.ordeal.results.report.internal.text.DiagramRows;
import dev.ordeal.results.report.internal.text.NemesisOpText;
import dev.ordeal.results.report.internal.text.OpLines;
import dev.ordeal.results.run.internal.Diagram;
import dev.ordeal.results.run.internal.Diagram.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * Selects the part of a trace that explains an anomaly. Faults, events on nodes, messages of the
 * witness and other messages each have a budget of rows, and those nearest to the witness get them.
 */
public final class SequenceDiagram {
  private static final int MOST_FAULTS = 6;
  private static final int MOST_CHANGES = 8;
  private static final int MOST_WITNESS_ROWS = 60;
  private static final int MOST_PROTOCOL_ROWS = 32;
  private static final int MOST_LOAD_ROWS = 8;
  private static final int WIDTH = 100;

  private final Trace trace;
  private final History history;
  private final Anomaly anomaly;
  private final CausalPast past;
  private final List<String> clients;
  private final List<DiagramItem> items = new ArrayList<>();
  private final Set<DiagramItem> shown = Collections.newSetFromMap(new IdentityHashMap<>());
  private final NavigableSet<Long> witnessTimes = new TreeSet<>();
  private final NavigableSet<Long> shownFaultTimes = new TreeSet<>();
  private final NavigableSet<Long> eventTimes = new TreeSet<>();
  private int ofOtherClients;
  private int concurrent;
  private int toItself;

  private SequenceDiagram(Trace trace, History history, List<String> nodes, Anomaly anomaly) {
    this.trace = trace;
    this.history = history;
    this.anomaly = anomaly;
    this.past = new CausalPast(trace, history, nodes, anomaly);
    this.clients = past.invocations().stream().map(this::client).distinct().toList();
  }

  /**
   * Returns the diagram of an anomaly.
   *
   * @param faultKinds maps each nemesis function that injects a fault to the one that heals it
   */
  public static Diagram of(
      Trace trace,
      History history,
      List<String> nodes,
      Map<String, String> faultKinds,
      Anomaly anomaly) {
    var diagram = new SequenceDiagram(trace, history, nodes, anomaly);
    diagram.addWitness();
    diagram.addFaults(FaultTimeline.of(history, faultKinds).faults());
    diagram.addChanges();
    diagram.addMessages();
    diagram.items.sort(DiagramItem.IN_ORDER);
    var rows =
        new DiagramRows(diagram.past, nodes, trace.changes()).of(diagram.items, diagram.shown);
    return new Diagram(
        anomaly.name(), anomaly.breaks().index(), diagram.clients, nodes, rows, diagram.omitted());
  }

  private String client(int position) {
    return "p" + history.process(position);
  }

  private void addWitness() {
    witnessTimes.add(past.end());
    for (int at : past.invocations()) {
      addOp(history.get(at), Kind.INVOKE, "invokes");
      int completion = history.partner(at);
      if (completion >= 0 && history.time(completion) <= past.end()) {
        Op op = history.get(completion);
        addOp(op, Kind.COMPLETE, op.type().name().toLowerCase(Locale.ROOT) + ":");
      }
    }
    for (Change failure : past.failure().stream().toList()) {
      String text = "assertion failed: " + ValueText.escape(failure.text(), WIDTH);
      var step = failure.step();
      show(
          DiagramItem.event(
              Kind.VIOLATION, step.time(), (double) step.order(), failure.node(), text));
    }
    if (past.invocations().isEmpty() && past.failure().isEmpty()) {
      anomaly.witness().forEach(op -> witnessTimes.add(op.time()));
    }
  }

  private void addOp(Op op, Kind kind, String verb) {
    boolean breaks = op.index() == anomaly.breaks().index();
    String result =
        op.error() == null || op.server().isPresent()
            ? ValueText.of(op.value(), WIDTH)
            : ValueText.error(op.error());
    String words = "%s %s %s %s".formatted(client(op.index()), verb, op.f(), result).strip();
    String text =
        ValueText.escape(words, WIDTH)
            + (breaks ? " ← " + ValueText.escape(anomaly.name(), WIDTH) : "");
    witnessTimes.add(op.time());
    show(
        DiagramItem.event(
            breaks ? Kind.VIOLATION : kind,
            op.time(),
            order(op.index()),
            client(op.index()),
            text));
  }

  private void show(DiagramItem item) {
    items.add(item);
    shown.add(item);
  }

  /** Returns an order just before that of the first message or change that followed an op. */
  private double order(int position) {
    long next =
        Math.min(
            firstAfter(position, trace.messages(), Message::sent),
            firstAfter(position, trace.changes(), Change::step));
    return next - 0.5 + 0.25 * position / history.size();
  }

  private static <T> long firstAfter(int position, List<T> events, Function<T, Trace.Step> step) {
    int low = 0;
    for (int high = events.size(); low < high; ) {
      int middle = (low + high) >>> 1;
      if (step.apply(events.get(middle)).position() > position) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return low < events.size() ? step.apply(events.get(low)).order() : Integer.MAX_VALUE;
  }

  private void addFaults(List<AppliedFault> all) {
    var earlier = all.stream().filter(fault -> fault.began().time() <= past.end()).toList();
    var suspects = LossSuspects.of(history, anomaly, all).faults();
    var nearest =
        earlier.stream()
            .sorted(Comparator.comparingLong(one -> suspects.contains(one) ? -1 : distance(one)))
            .limit(MOST_FAULTS)
            .toList();
    for (AppliedFault fault : earlier) {
      String name = ValueText.escape(fault.kind(), WIDTH);
      String text = (name + " " + NemesisOpText.done(fault.injection(), WIDTH)).strip();
      boolean isShown = nearest.contains(fault);
      addFault(Kind.FAULT, fault.began().position(), text, isShown);
      if (fault.isHealed()) {
        var heal = fault.healing().happened() ? fault.healing() : fault.healed();
        addFault(Kind.HEAL, heal.position(), "healed: " + text, isShown);
      }
    }
  }

  private void addFault(Kind kind, int position, String text, boolean isShown) {
    long time = history.time(position);
    if (time <= past.end()) {
      var item = DiagramItem.event(kind, time, order(position), "", text);
      items.add(item);
      eventTimes.add(time);
      if (isShown) {
        shown.add(item);
        shownFaultTimes.add(time);
      }
    }
  }

  private long distance(AppliedFault fault) {
    Long next = witnessTimes.ceiling(fault.began().time());
    return next == null ? Long.MAX_VALUE : Math.max(0, next - fault.healed().time());
  }

  private static long distance(NavigableSet<Long> times, long time) {
    Long before = times.floor(time);
    Long after = times.ceiling(time);
    long far = Long.MAX_VALUE / 2;
    return Math.min(before == null ? far : time - before, after == null ? far : after - time);
  }

  /** The surroundings of a shown fault count as nearer to the witness than they are. */
  private long distance(DiagramItem item) {
    long direct = distance(witnessTimes, item.time());
    return Math.min(direct, direct / 4 + distance(shownFaultTimes, item.time()));
  }

  /** A change at the instant of a fault or heal is its effect, and only colours the node's lane. */
  private void addChanges() {
    var faultTimes = Set.copyOf(eventTimes);
    for (Change change : trace.changes()) {
      long time = change.step().time();
      if (time > 0 && time <= past.end() && !change.isFailure() && !faultTimes.contains(time)) {
        String text = change.node() + " " + ValueText.escape(change.text(), WIDTH);
        items.add(
            DiagramItem.event(
                Kind.CHANGE, time, (double) change.step().order(), change.node(), text));
        eventTimes.add(time);
      }
    }
    showNearest(item -> item.kind() == Kind.CHANGE, this::distance, MOST_CHANGES);
  }

  private void addMessages() {
    var repetitions = new Repetitions(trace.messages(), eventTimes);
    var group = new ArrayList<Message>();
    for (Message message : trace.messages()) {
      if (message.sent().time() > past.end()) {
        break;
      }
      if (message.from().equals(message.to())) {
        toItself++;
        continue;
      }
      if (!hasLane(message, true) || !hasLane(message, false)) {
        ofOtherClients++;
        continue;
      }
      if (!group.isEmpty() && !isSentWith(group.get(0), message)) {
        addGroup(List.copyOf(group), repetitions);
        group.clear();
      }
      group.add(message);
    }
    if (!group.isEmpty()) {
      addGroup(group, repetitions);
    }
    ToLongFunction<DiagramItem> requestsFirst =
        item -> isBetweenNodes(item.messages().get(0)) ? past.end() - item.time() : -1;
    showNearest(item -> item.kind() == Kind.WITNESS, requestsFirst, MOST_WITNESS_ROWS);
    Predicate<DiagramItem> isNew = item -> item.kind() == Kind.MESSAGE && !item.isSimilar();
    Predicate<DiagramItem> isLoad = item -> item.messages().stream().anyMatch(past::isLoad);
    showNearest(isNew.and(isLoad.negate()), this::distance, MOST_PROTOCOL_ROWS);
    // The traffic of other operations is of interest only where a fault disturbed it.
    showNearest(
        isNew.and(isLoad).and(item -> !item.messages().stream().allMatch(repetitions::isOnTime)),
        this::distance,
        MOST_LOAD_ROWS);
  }

  /** A client has a lane only for the operations of the witness. */
  private boolean hasLane(Message message, boolean isSender) {
    String lane = past.lane(message, isSender);
    return past.isNode(lane) || (clients.contains(lane) && past.isOfWitness(message));
  }

  private boolean isBetweenNodes(Message message) {
    return past.isNode(message.from()) && past.isNode(message.to());
  }

  private boolean isSentWith(Message first, Message next) {
    return first.sent().time() == next.sent().time()
        && first.cause() == next.cause()
        && first.from().equals(next.from())
        && first.type().equals(next.type())
        && isBetweenNodes(first)
        && isBetweenNodes(next);
  }

  private void addGroup(List<Message> group, Repetitions repetitions) {
    if (group.stream().noneMatch(past::contains)) {
      concurrent += group.size();
      return;
    }
    boolean isNew = false;
    for (Message message : group) {
      isNew |= repetitions.isNew(message, past.lane(message, true), past.lane(message, false));
    }
    Message first = group.get(0);
    Kind kind = group.stream().anyMatch(past::isOfWitness) ? Kind.WITNESS : Kind.MESSAGE;
    items.add(
        new DiagramItem(
            kind, first.sent().time(), first.id(), past.lane(first, true), "", group, !isNew));
  }

  private void showNearest(
      Predicate<DiagramItem> eligible, ToLongFunction<DiagramItem> distance, int most) {
    items.stream()
        .filter(eligible)
        .sorted(Comparator.comparingLong(distance))
        .limit(most)
        .forEach(shown::add);
  }

  private List<String> omitted() {
    var omitted = new ArrayList<String>();
    if (trace.since() > 0) {
      omitted.add(
          "the messages before "
              + OpLines.seconds(trace.since())
              + ", because the trace keeps only the latest ones (run a shorter trial)");
    }
    count(omitted, past.omittedInvocations(), "more operation", "of the witness");
    count(omitted, ofOtherClients, "message", "to or from clients, outside the witness");
    count(omitted, concurrent, "message", "that cannot have influenced the witness");
    count(omitted, toItself, "message", "from a node to itself");
    omitted.add("everything after " + OpLines.seconds(past.end()));
    return omitted;
  }

  private static void count(List<String> texts, int number, String noun, String rest) {
    if (number > 0) {
      texts.add(DiagramRows.counted(number, noun) + " " + rest);
    }
  }
}
