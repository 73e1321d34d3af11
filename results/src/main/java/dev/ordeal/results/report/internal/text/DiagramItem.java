package dev.ordeal.results.report.internal.text;

import dev.ordeal.results.internal.contents.Trace.Message;
import dev.ordeal.results.run.internal.Diagram.Kind;
import java.util.Comparator;
import java.util.List;

/**
 * Something that may get a row of the sequence diagram: an op, a fault, an event on a node, or the
 * messages of one type that a sender sent at once.
 *
 * @param order breaks ties in time, on the scale of the trace. An op lies between two steps
 * @param isSimilar whether the messages only repeat earlier ones
 */
public record DiagramItem(
    Kind kind,
    long time,
    double order,
    String lane,
    String text,
    List<Message> messages,
    boolean isSimilar) {

  public static final Comparator<DiagramItem> IN_ORDER =
      Comparator.comparingLong(DiagramItem::time).thenComparingDouble(DiagramItem::order);

  public static DiagramItem event(Kind kind, long time, double order, String lane, String text) {
    return new DiagramItem(kind, time, order, lane, text, List.of(), false);
  }

  boolean isFaultOrHeal() {
    return kind == Kind.FAULT || kind == Kind.HEAL;
  }
}
