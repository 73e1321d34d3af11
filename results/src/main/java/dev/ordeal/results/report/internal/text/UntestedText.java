package dev.ordeal.results.report.internal.text;

import dev.ordeal.checkers.internal.judge.Untested.Entry;
import dev.ordeal.checkers.internal.judge.Untested.Kind;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;

/** Formats what a list of experiments has not tested. */
public final class UntestedText {
  private static final String LABEL = "not tested:  ";

  /** Enough for most groups. The count before the names shows how many a longer one has. */
  private static final int GROUP_LINES = 2;

  private UntestedText() {}

  /** Returns one unescaped text for each kind and reason. */
  public static List<String> of(List<Entry> entries) {
    return groups(entries).stream().map(UntestedText::text).toList();
  }

  /** Adds the groups. Unless they are wanted in full, long lists of names are cut. */
  public static void addTo(Screen screen, List<Entry> entries, boolean isFull) {
    for (List<Entry> alike : groups(entries)) {
      if (isFull || alike.get(0).kind() == Kind.UNREADABLE) {
        screen.lines(LABEL, text(alike));
      } else {
        screen.paragraph(LABEL, text(alike), GROUP_LINES);
      }
    }
  }

  private static List<List<Entry>> groups(List<Entry> entries) {
    return List.copyOf(
        entries.stream()
            .collect(
                Collectors.groupingBy(
                    one -> List.of(one.kind(), one.reason()),
                    LinkedHashMap::new,
                    Collectors.toList()))
            .values());
  }

  private static String text(List<Entry> alike) {
    Entry first = alike.get(0);
    return switch (first.kind()) {
      case UNREADABLE ->
          ("The single writes on %s: the proxy cannot read them, and calls them all"
                  + " \"any request\". %s.")
              .formatted(names(alike), fix(first.reason()));
      case REQUEST -> counted(alike, "write", "writes");
      case TABLE -> counted(alike, "table", "tables");
      case LINK -> counted(alike, "link", "links");
      case FAULT -> counted(alike, "kind of fault", "kinds of fault");
    };
  }

  private static String counted(List<Entry> alike, String one, String many) {
    return "%d %s (%s): %s"
        .formatted(
            alike.size(), alike.size() == 1 ? one : many, alike.get(0).reason(), names(alike));
  }

  private static String names(List<Entry> alike) {
    return alike.stream()
        .collect(
            Collectors.groupingBy(
                Entry::link,
                LinkedHashMap::new,
                Collectors.mapping(Entry::name, Collectors.joining(", "))))
        .entrySet()
        .stream()
        .map(link -> link.getValue() + (link.getKey().isEmpty() ? "" : " on " + link.getKey()))
        .collect(Collectors.joining("; "));
  }

  private static String fix(String protocol) {
    return switch (protocol) {
      case "mysql" ->
          "Turn off TLS and compression in the test (Connector/J:"
              + " sslMode=DISABLED&allowPublicKeyRetrieval=true)";
      case "postgresql" -> "Turn off TLS in the test (sslmode=disable)";
      case "mongodb" -> "Turn off compression in the test (remove compressors from the URI)";
      default ->
          "Declare an HTTPS service with .https(); otherwise turn off TLS in the test, if the proxy"
              + " knows the protocol";
    };
  }
}
