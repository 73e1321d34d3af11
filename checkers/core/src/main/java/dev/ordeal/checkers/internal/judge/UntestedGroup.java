package dev.ordeal.checkers.internal.judge;

import dev.ordeal.checkers.internal.judge.Untested.Entry;
import dev.ordeal.checkers.internal.judge.Untested.Kind;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;

/** The things of one kind that are not tested for one reason, and the sentence about them. */
public record UntestedGroup(List<Entry> entries) {
  /** Returns the groups, the most important first. */
  public static List<UntestedGroup> of(List<Entry> entries) {
    return entries.stream()
        .collect(
            Collectors.groupingBy(
                one -> List.of(one.kind(), one.reason(), one.isRoutine()),
                LinkedHashMap::new,
                Collectors.toList()))
        .values()
        .stream()
        .map(UntestedGroup::new)
        .sorted(Comparator.comparing(UntestedGroup::isRoutine).thenComparing(UntestedGroup::kind))
        .toList();
  }

  /** Returns the groups about which the user can do something, the most important first. */
  public static List<UntestedGroup> actionable(List<Entry> entries) {
    return of(entries.stream().filter(one -> !one.isRoutine()).toList());
  }

  private Kind kind() {
    return entries.get(0).kind();
  }

  private boolean isRoutine() {
    return entries.get(0).isRoutine();
  }

  /** Returns the sentence with all names. */
  public String text() {
    return naming(entries.size());
  }

  /** Returns the sentence with as many names as fit into some characters, but at least one. */
  public String text(int width) {
    if (kind() == Kind.UNREADABLE || text().length() <= width) {
      return text();
    }
    int shown = 1;
    while (shown + 1 < entries.size() && naming(shown + 1).length() <= width) {
      shown++;
    }
    return naming(shown);
  }

  private String naming(int shown) {
    int hidden = entries.size() - shown;
    String names =
        names(entries.subList(0, shown)) + (hidden > 0 ? " and " + hidden + " more" : "");
    return switch (kind()) {
      case UNREADABLE ->
          ("The single writes on %s: the proxy cannot read them, and calls them all"
                  + " \"any request\". %s.")
              .formatted(names, fix(entries.get(0).reason()));
      case TABLE -> counted("table", "tables") + names;
      case REQUEST -> counted("write", "writes") + names;
      case LINK -> counted("link", "links") + names;
      case FAULT -> counted("kind of fault", "kinds of fault") + names;
    };
  }

  private String counted(String one, String many) {
    return "%d %s (%s): "
        .formatted(entries.size(), entries.size() == 1 ? one : many, entries.get(0).reason());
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
