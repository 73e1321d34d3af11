package dev.ordeal.history.formats.internal.syntax;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A record that stays on the tape. A later one that differs only in its numbers is read by
 * overwriting those. This class is mutable.
 */
public final class Template {
  static final int MOST_NUMBERS = 32;
  private static final Pattern DIGITS = Pattern.compile("[0-9]+");

  /** Matches a line break, a set, which is sorted, and a number with a sign or a suffix. */
  private static final Pattern IRREGULAR = Pattern.compile("[\\r\\n#]|-[0-9]|[0-9][^0-9 ,\\])}]");

  /** The position of the record. */
  public final int at;

  /** The positions of its numbers. */
  final int[] numbers;

  /** Converts the record in a line as it was converted before, and returns whether it could. */
  public @Nullable IntPredicate conversion;

  private Template(int at, int[] numbers) {
    this.at = at;
    this.numbers = numbers;
  }

  /** Adds a record to a trie, if each run of digits in its text is a natural number. */
  static boolean learn(Spellings<Template> root, byte[] text, Tape tape, int record) {
    int[] numbers =
        IntStream.range(record, tape.next(record))
            .filter(at -> tape.kind(at) == Tape.LONG)
            .toArray();
    String spelling = new String(text, ISO_8859_1);
    String[] parts = DIGITS.split(spelling, MOST_NUMBERS + 2);
    if (parts.length != numbers.length + 1
        || numbers.length > MOST_NUMBERS
        || IRREGULAR.matcher(spelling).find()) {
      return false;
    }
    Spellings<Template> last = root;
    for (String part : parts) {
      last = last.followedBy(part.getBytes(ISO_8859_1));
    }
    last.meaning = new Template(record, numbers);
    return true;
  }
}
