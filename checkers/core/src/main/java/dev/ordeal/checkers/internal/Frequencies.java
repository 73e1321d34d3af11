package dev.ordeal.checkers.internal;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** Describes the most frequent of many errors or observations. */
public final class Frequencies {
  /** A larger sample does not change which one is the most frequent. */
  private static final int SAMPLE = 100_000;

  private static final Pattern NUMBER = Pattern.compile("[0-9]+");

  private record Group(String example, int size) {}

  private Frequencies() {}

  /**
   * Returns a count for use after a value, as in {@code contains 0 a total of 3 times}. It does not
   * begin with a digit, which would read as a part of the value.
   */
  public static String timesAfterValue(int count) {
    return switch (count) {
      case 1 -> "once";
      case 2 -> "twice";
      default -> "a total of " + count + " times";
    };
  }

  /**
   * Returns a phrase such as {@code most frequent error (3 times): refused}; empty if there are no
   * errors.
   */
  public static String mostOften(List<?> items) {
    return mostOften(items, "error", text -> text);
  }

  /**
   * Returns a phrase such as {@code most frequent reason (3 times): n1 is down}. Reasons that
   * differ only in their numbers count as equal.
   */
  public static String mostOftenAlike(List<?> items) {
    return mostOften(items, "reason", text -> NUMBER.matcher(text).replaceAll("0"));
  }

  private static String mostOften(List<?> items, String noun, UnaryOperator<String> key) {
    Map<String, Group> groups = new LinkedHashMap<>();
    for (Object item : items.subList(0, Math.min(SAMPLE, items.size()))) {
      String text = String.valueOf(item);
      groups.merge(
          key.apply(text), new Group(text, 1), (old, one) -> new Group(old.example, old.size + 1));
    }
    return groups.values().stream()
        .reduce((most, next) -> next.size > most.size ? next : most)
        .map(most -> label(noun, most.size, groups.size()) + ": " + most.example)
        .orElse("");
  }

  private static String label(String noun, int times, int groups) {
    if (times > 1) {
      return "most frequent " + noun + " (" + times + " times)";
    }
    return groups == 1 ? noun : "first " + noun;
  }
}
