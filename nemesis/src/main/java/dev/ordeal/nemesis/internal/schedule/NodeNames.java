package dev.ordeal.nemesis.internal.schedule;

import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Replaces the names of nodes in the text of targets or of a shape. */
public final class NodeNames {
  private static final String SEPARATOR = "[,+|&]|->";

  private NodeNames() {}

  /** Returns a text in which each name that is a key of the map is replaced by its value. */
  public static String replaced(String text, Map<String, String> replacements) {
    String names =
        replacements.keySet().stream().map(Pattern::quote).collect(Collectors.joining("|"));
    return Pattern.compile("(?<=^|%s)(?:%s)(?=$|%s)".formatted(SEPARATOR, names, SEPARATOR))
        .matcher(text)
        .replaceAll(name -> Matcher.quoteReplacement(replacements.getOrDefault(name.group(), "")));
  }
}
