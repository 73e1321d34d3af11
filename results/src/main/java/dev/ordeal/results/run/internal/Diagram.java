package dev.ordeal.results.run.internal;

import dev.ordeal.history.internal.fields.PlainFields;
import dev.ordeal.results.run.CorruptRunException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The sequence diagram of the first anomaly of a simulated run, as stored in {@link #FILE}.
 *
 * @param anomaly the name of that anomaly
 * @param breaks the index of its violating op
 * @param clients the lanes that precede those of the nodes
 * @param omitted what the diagram leaves out, each phrased to follow "Not shown:"
 */
public record Diagram(
    String anomaly,
    int breaks,
    List<String> clients,
    List<String> nodes,
    List<Row> rows,
    List<String> omitted) {

  /** The name of the file in the run directory. */
  public static final String FILE = "messages.json";

  private static final int MOST_BYTES = 16 << 20;

  /** What a row shows. */
  public enum Kind {
    /** Messages that are not part of a witness operation. */
    MESSAGE,
    /** Messages that a witness operation caused, or that led to its result. */
    WITNESS,
    /** The invocation of a witness operation, possibly with its request. */
    INVOKE,
    /** The completion of a witness operation, possibly with its response. */
    COMPLETE,
    /** The violating op or the failed assertion. */
    VIOLATION,
    /** An event on a node. */
    CHANGE,
    /** The injection of a fault. */
    FAULT,
    /** The heal of a fault. */
    HEAL,
    /** A summary of what lies between two rows. */
    FOLD
  }

  /**
   * One line of the diagram.
   *
   * @param lane the client or node of an operation or event; otherwise empty
   * @param label the type of the arrows' messages
   * @param folded the number of similar messages directly before this row that have no row
   * @param states the state of each node after this row, such as {@code down}
   */
  public record Row(
      Kind kind,
      long time,
      String lane,
      String label,
      String text,
      int folded,
      List<String> states,
      List<Arrow> arrows) {}

  /**
   * A message.
   *
   * @param arrives the row after which it was received, or its own; otherwise {@link #LOST} or
   *     {@link #IN_FLIGHT}
   * @param detail its times, its fate and its body
   */
  public record Arrow(String from, String to, int arrives, String detail) {

    /** The message was never received. */
    public static final int LOST = -1;

    /** The message was received only after the violation. */
    public static final int IN_FLIGHT = -2;
  }

  /** Reads a stored diagram; throws {@link CorruptRunException} if the file is malformed. */
  public static Diagram read(Path file) {
    return RunJson.read(
        file,
        MOST_BYTES,
        fields ->
            new Diagram(
                fields.text("anomaly"),
                fields.count("breaks"),
                fields.texts("clients"),
                fields.texts("nodes"),
                fields.objects("rows", Diagram::row),
                fields.texts("omitted")));
  }

  private static Row row(PlainFields row) {
    return new Row(
        row.constant("kind", Kind.class),
        row.number("time_ns"),
        row.text("lane"),
        row.text("label"),
        row.text("text"),
        row.count("folded"),
        row.texts("states"),
        row.objects(
            "arrows",
            one ->
                new Arrow(
                    one.text("from"), one.text("to"), one.count("arrives"), one.text("detail"))));
  }

  /** Returns this as plain data, for the file and for the HTML report. */
  public Map<String, @Nullable Object> plain() {
    var json = new LinkedHashMap<String, @Nullable Object>();
    json.put("version", RunJson.VERSION);
    json.put("anomaly", anomaly);
    json.put("breaks", breaks);
    json.put("clients", clients);
    json.put("nodes", nodes);
    json.put("omitted", omitted);
    json.put("rows", rows.stream().map(Diagram::plain).toList());
    return json;
  }

  private static Map<String, Object> plain(Row row) {
    var json = new LinkedHashMap<String, Object>();
    json.put("kind", row.kind().name().toLowerCase(Locale.ROOT));
    json.put("time_ns", row.time());
    json.put("lane", row.lane());
    json.put("label", row.label());
    json.put("text", row.text());
    json.put("folded", row.folded());
    json.put("states", row.states());
    json.put("arrows", row.arrows().stream().map(Diagram::plain).toList());
    return json;
  }

  private static Map<String, Object> plain(Arrow arrow) {
    var json = new LinkedHashMap<String, Object>();
    json.put("from", arrow.from());
    json.put("to", arrow.to());
    json.put("arrives", arrow.arrives());
    json.put("detail", arrow.detail());
    return json;
  }
}
