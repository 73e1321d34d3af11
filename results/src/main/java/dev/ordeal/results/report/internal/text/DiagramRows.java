package dev.ordeal.results.report.internal.text;

import dev.ordeal.results.internal.contents.Trace.Change;
import dev.ordeal.results.internal.contents.Trace.Message;
import dev.ordeal.results.internal.contents.Trace.State;
import dev.ordeal.results.internal.contents.Trace.Step;
import dev.ordeal.results.report.internal.ValueText;
import dev.ordeal.results.report.internal.diagnosis.CausalPast;
import dev.ordeal.results.run.internal.Diagram.Arrow;
import dev.ordeal.results.run.internal.Diagram.Kind;
import dev.ordeal.results.run.internal.Diagram.Row;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Arranges the selected items of a sequence diagram in rows, and summarises the others between
 * them. A message is drawn where it was sent. It arrives in a later row only if its receiver, or
 * the nemesis, did something in between.
 */
public final class DiagramRows {
  /** Fewer similar messages than this are only counted beside the next row. */
  private static final int LEAST_FOLD = 20;

  private static final int MOST_TYPES = 4;
  private static final int MOST_ARROWS = 24;
  private static final int TYPE_WIDTH = 30;
  private static final int BODY_WIDTH = 80;
  private static final int SHORT_FIELD = 18;
  private static final int DETAIL_WIDTH = 600;

  private final CausalPast past;
  private final List<String> nodes;
  private final List<Change> changes;
  private final List<Line> lines = new ArrayList<>();

  /** A row under construction. */
  private static final class Line {
    private final List<DiagramItem> items = new ArrayList<>();
    private int folded;

    Line(DiagramItem first, int folded) {
      items.add(first);
      this.folded = folded;
    }

    DiagramItem last() {
      return items.get(items.size() - 1);
    }

    /** Returns the op of this row, or else its first item. */
    DiagramItem main() {
      return last().messages().isEmpty() ? last() : items.get(0);
    }

    List<Message> messages() {
      return items.stream().flatMap(item -> item.messages().stream()).limit(MOST_ARROWS).toList();
    }
  }

  public DiagramRows(CausalPast past, List<String> nodes, List<Change> changes) {
    this.past = past;
    this.nodes = nodes;
    this.changes = changes;
  }

  public static String counted(long number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }

  /** Returns the rows for items that are in order. */
  public List<Row> of(List<DiagramItem> items, Set<DiagramItem> shown) {
    var hidden = new ArrayList<DiagramItem>();
    for (DiagramItem item : items) {
      if (shown.contains(item)) {
        add(item, hidden);
        hidden.clear();
      } else {
        hidden.add(item);
      }
    }
    if (!hidden.isEmpty()) {
      lines.add(new Line(fold(hidden), 0));
    }
    var rows = new ArrayList<Row>();
    for (int at = 0; at < lines.size(); at++) {
      rows.add(row(at));
    }
    return rows;
  }

  private void add(DiagramItem item, List<DiagramItem> hidden) {
    int folded = hidden.stream().mapToInt(one -> one.messages().size()).sum();
    if (folded >= LEAST_FOLD || hidden.stream().anyMatch(one -> one.messages().isEmpty())) {
      lines.add(new Line(fold(hidden), 0));
      lines.add(new Line(item, 0));
    } else if (!lines.isEmpty() && joins(lines.get(lines.size() - 1), item)) {
      Line line = lines.get(lines.size() - 1);
      line.items.add(item);
      line.folded += folded;
    } else {
      lines.add(new Line(item, folded));
    }
  }

  /** An op shares a row with its request or response, and so do the replies to a broadcast. */
  private boolean joins(Line line, DiagramItem next) {
    DiagramItem last = line.last();
    if (last.messages().isEmpty() || next.messages().isEmpty()) {
      boolean isRequest = last.messages().isEmpty() && !next.messages().isEmpty();
      return line.items.size() == 1
          && !past.isNode(next.lane())
          && (isRequest
              ? last.time() == next.time() && last.lane().equals(next.lane())
              : last.messages().stream().anyMatch(response -> completes(response, next)));
    }
    Message first = last.messages().get(0);
    return line.main().kind() == next.kind()
        && line.items.stream().noneMatch(item -> item.lane().equals(next.lane()))
        && line.messages().stream().allMatch(one -> isAlike(first, one))
        && next.messages().stream().allMatch(one -> isAlike(first, one));
  }

  private boolean completes(Message response, DiagramItem op) {
    return past.lane(response, false).equals(op.lane())
        && response.received() != null
        && response.received().time() == op.time();
  }

  private static boolean isAlike(Message one, Message other) {
    return one.to().equals(other.to()) && one.type().equals(other.type());
  }

  private static DiagramItem fold(List<DiagramItem> hidden) {
    var types = new LinkedHashMap<String, Long>();
    hidden.forEach(item -> item.messages().forEach(one -> types.merge(one.type(), 1L, Long::sum)));
    long messages = types.values().stream().mapToLong(Long::longValue).sum();
    long faults = hidden.stream().filter(item -> item.kind() == Kind.FAULT).count();
    long heals = hidden.stream().filter(item -> item.kind() == Kind.HEAL).count();
    long events = hidden.stream().filter(item -> item.kind() == Kind.CHANGE).count();
    boolean isSimilar = hidden.stream().allMatch(DiagramItem::isSimilar);
    var parts = new ArrayList<String>();
    if (faults > 0) {
      parts.add(counted(faults, "fault"));
    }
    if (heals > 0) {
      parts.add(counted(heals, "heal"));
    }
    if (events > 0) {
      parts.add(counted(events, "node event"));
    }
    if (messages > 0) {
      parts.add(counted(messages, isSimilar ? "similar message" : "message") + commonest(types));
    }
    DiagramItem last = hidden.get(hidden.size() - 1);
    String text = (isSimilar ? "" : "left out: ") + String.join(", ", parts);
    return DiagramItem.event(Kind.FOLD, last.time(), last.order(), "", text);
  }

  private static String commonest(Map<String, Long> types) {
    return types.entrySet().stream()
        .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
        .limit(MOST_TYPES)
        .map(type -> ValueText.escape(type.getKey(), TYPE_WIDTH))
        .collect(Collectors.joining(", ", " (", types.size() > MOST_TYPES ? ", ...)" : ")"));
  }

  private Row row(int at) {
    Line line = lines.get(at);
    DiagramItem main = line.main();
    var messages = line.messages();
    return new Row(
        main.kind(),
        main.time(),
        main.messages().isEmpty() ? main.lane() : "",
        messages.isEmpty() ? "" : ValueText.escape(messages.get(0).type(), TYPE_WIDTH),
        main.messages().isEmpty() ? main.text() : summary(messages),
        line.folded,
        states(line.last()),
        messages.stream().map(message -> arrow(message, at)).toList());
  }

  /** Returns the fields of the first message, the short ones first, and whether others differ. */
  private static String summary(List<Message> messages) {
    if (!(messages.get(0).body() instanceof Map<?, ?> body)) {
      return "";
    }
    var fields = new LinkedHashMap<>(body);
    fields.remove("type", messages.get(0).type());
    boolean differ = messages.stream().anyMatch(other -> !body.equals(other.body()));
    String text =
        fields.entrySet().stream()
            .limit(BODY_WIDTH)
            .map(field -> field.getKey() + " " + value(field.getValue()))
            .sorted(Comparator.comparing(field -> field.length() > SHORT_FIELD))
            .collect(Collectors.joining(", "));
    String safe = ValueText.escape(text, Integer.MAX_VALUE);
    return (safe.length() <= BODY_WIDTH
            ? safe
            : safe.substring(0, safe.offsetByCodePoints(0, safe.codePointCount(0, BODY_WIDTH - 3)))
                + "...")
        + (differ ? " (others differ)" : "");
  }

  private static String value(@Nullable Object value) {
    String text = value == null ? "nil" : ValueText.of(value, DETAIL_WIDTH);
    return value instanceof Map<?, ?> map && !map.isEmpty() ? "{" + text + "}" : text;
  }

  private List<String> states(DiagramItem item) {
    var states = new LinkedHashMap<String, State>();
    nodes.forEach(node -> states.put(node, State.RUNS));
    for (Change change : changes) {
      Step step = change.step();
      if (step.time() > item.time()) {
        break;
      }
      if (step.time() < item.time() || step.order() <= item.order() || item.isFaultOrHeal()) {
        states.put(change.node(), change.state());
      }
    }
    return states.values().stream().map(state -> state.name().toLowerCase(Locale.ROOT)).toList();
  }

  private Arrow arrow(Message message, int row) {
    String from = past.lane(message, true);
    String to = past.lane(message, false);
    Step received = message.received();
    String fate =
        received == null
            ? "lost: "
                + (message.loss().isEmpty() ? "the receiver never handled it" : message.loss())
            : String.format(
                Locale.ROOT,
                "received after %.1f ms",
                (received.time() - message.sent().time()) / 1e6);
    String detail =
        "%s → %s%s, sent at %s, %s\n%s"
            .formatted(
                from,
                to,
                message.isDuplicate() ? " (duplicate)" : "",
                OpLines.seconds(message.sent().time()),
                fate,
                message.body() == null
                    ? "(the body was discarded to save memory)"
                    : ValueText.cut(ValueText.error(message.body()), DETAIL_WIDTH));
    return new Arrow(from, to, received == null ? Arrow.LOST : arrival(received, to, row), detail);
  }

  private int arrival(Step received, String receiver, int row) {
    if (received.time() > past.end()) {
      return Arrow.IN_FLIGHT;
    }
    var receipt =
        DiagramItem.event(Kind.MESSAGE, received.time(), (double) received.order(), "", "");
    int arrival = row;
    for (int at = row + 1; at < lines.size(); at++) {
      for (DiagramItem item : lines.get(at).items) {
        // The receipts at the instant of a heal follow from it, as when a node resumes.
        boolean isEarlier =
            item.isFaultOrHeal()
                ? item.time() < receipt.time()
                    || (item.kind() == Kind.HEAL && item.time() == receipt.time())
                : item.lane().equals(receiver) && DiagramItem.IN_ORDER.compare(item, receipt) < 0;
        arrival = isEarlier ? at : arrival;
      }
    }
    return arrival;
  }
}
