package dev.ordeal.systems.storage;

import dev.ordeal.systems.port.MalformedBodyException;
import org.jspecify.annotations.Nullable;

/**
 * Converts the value of a block in a disk array to and from the text that is stored on disk. An
 * integer is stored as its decimal digits. A string is stored with a leading quotation mark, to
 * distinguish it from an integer.
 */
final class Content {
  private static final char QUOTE = '"';

  private Content() {}

  /**
   * Returns a value as text.
   *
   * @throws MalformedBodyException if the value is neither an integer nor a string
   */
  static String text(Object value) {
    if (value instanceof Long number) {
      return number.toString();
    } else if (value instanceof String text) {
      return QUOTE + text;
    }
    throw new MalformedBodyException("value must be an integer or a string, but was " + value);
  }

  /**
   * Returns the value of a text, or null if there is none. Corrupt text is returned as a string.
   */
  static @Nullable Object value(@Nullable String text) {
    if (text == null || text.isEmpty()) {
      return null;
    }
    if (text.charAt(0) == QUOTE) {
      return text.substring(1);
    }
    try {
      return Long.valueOf(text);
    } catch (NumberFormatException damaged) {
      return text;
    }
  }
}
