package dev.ordeal.checkers.internal.catalogue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/** The anomalies that the built-in checkers report, as {@code anomalies.txt} lists them. */
public final class AnomalyCatalogue {
  private static final String FILE = "anomalies.txt";
  private static final String TOPIC = "# ";
  private static final String COMMENT = "##";
  private static final String FIX = "  fix: ";

  /** The entries by name, in the order of the file. */
  public static final Map<String, Entry> ENTRIES = read();

  /**
   * A line of the file, with the heading above it and the fix below it.
   *
   * @param fix the usual fix as Markdown, which may refer to a {@link SharedFix}; empty if the file
   *     has none
   */
  public record Entry(
      String topic,
      String formalName,
      String meaning,
      String causes,
      String fix,
      List<String> aliases,
      List<AnomalyTrait> traits) {}

  private AnomalyCatalogue() {}

  /** Returns the {@linkplain Entry#fix usual fix} of an anomaly; empty if it is not listed. */
  public static String fixOf(String anomaly) {
    Entry entry = ENTRIES.get(anomaly);
    return entry == null ? "" : entry.fix();
  }

  private static Map<String, Entry> read() {
    var entries = new LinkedHashMap<String, Entry>();
    String topic = "";
    List<String> lines = lines(FILE);
    for (int at = 0; at < lines.size(); at++) {
      String line = lines.get(at);
      if (line.startsWith(TOPIC)) {
        topic = line.substring(TOPIC.length());
      } else if (!line.startsWith(FIX)) {
        String next = at + 1 < lines.size() ? lines.get(at + 1) : "";
        String fix = next.startsWith(FIX) ? next.substring(FIX.length()) : "";
        String[] cells = line.split("\\|");
        var traits =
            items(cells, 5).stream()
                .map(name -> AnomalyTrait.valueOf(name.toUpperCase(Locale.ROOT)))
                .toList();
        entries.put(
            cell(cells, 0),
            new Entry(
                topic,
                cell(cells, 1),
                cell(cells, 2),
                cell(cells, 3),
                fix,
                items(cells, 4),
                traits));
      }
    }
    return Collections.unmodifiableMap(entries);
  }

  private static String cell(String[] cells, int at) {
    return at >= cells.length || cells[at].strip().equals("-") ? "" : cells[at].strip();
  }

  private static List<String> items(String[] cells, int at) {
    return cell(cells, at).isEmpty() ? List.of() : List.of(cell(cells, at).split(", "));
  }

  /** Returns the lines of a resource of this package, without comments and blank lines. */
  static List<String> lines(String file) {
    try (var in = Objects.requireNonNull(AnomalyCatalogue.class.getResourceAsStream(file), file)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> !line.isBlank() && !line.startsWith(COMMENT))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(file + " cannot be read from the class path", e);
    }
  }
}
