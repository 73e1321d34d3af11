package dev.ordeal.history.formats.internal.readers;

import dev.ordeal.history.MalformedHistoryException;
import java.util.regex.Pattern;

/**
 * Rejects a table or log in which only some ops begin with a comment marker. Such a line may be
 * commented out, or its data may begin with that character, and the verdict depends on which. A
 * marker on every op is a prefix of the format. This class is mutable.
 */
public final class CommentedOps {
  private static final Pattern MARKER = Pattern.compile("\\s*+(#|//|--|;)");

  private int firstMarked;
  private boolean hasUnmarked;

  /** Adds a line that holds an op, with the unquoted text at its beginning. */
  public void add(int line, String beginning) {
    if (!MARKER.matcher(beginning).lookingAt()) {
      hasUnmarked = true;
    } else if (firstMarked == 0) {
      firstMarked = line;
    }
    if (hasUnmarked && firstMarked > 0) {
      throw new MalformedHistoryException(
          "line "
              + firstMarked
              + ": this op begins like a comment, but others do not: remove the line if it is"
              + " commented out, and otherwise remove the marker or quote the first cell");
    }
  }
}
