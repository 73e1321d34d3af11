package dev.ordeal.checkers.internal.names;

import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A pattern for names, ids or paths, in which {@code *} stands for any text. */
public record NamePattern(String text) {
  /** Throws an {@code IllegalArgumentException} if the text is blank. */
  public NamePattern {
    if (text.isBlank()) {
      throw new IllegalArgumentException("a pattern must not be blank; use * for any text");
    }
  }

  /** Returns whether this stands for only one name. */
  public boolean isExact() {
    return !text.contains("*");
  }

  /** Returns whether this matches a whole name. */
  public boolean matches(String name) {
    return isExact()
        ? text.equals(name)
        : name.matches(
            Stream.of(text.split("\\*+", -1))
                .map(Pattern::quote)
                .collect(Collectors.joining(".*")));
  }
}
