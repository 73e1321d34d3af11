package dev.ordeal.history.formats.internal.mapping;

import dev.ordeal.history.MalformedHistoryException;
import dev.ordeal.history.Op;
import dev.ordeal.history.formats.internal.syntax.EdnPrinter;
import dev.ordeal.history.formats.internal.syntax.WholeNumbers;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Assigns process numbers to the clients and the nemesis of an imported history. The file may
 * identify a client by number or by name. This class is mutable.
 *
 * <p>Named clients get numbers that are higher than all numbers in the file, in the order of their
 * first occurrence. The file may also write a number as a string, or with a prefix, as in {@code
 * p3}.
 */
public final class Clients {
  /** The process of an op that belongs to no client, such as a marker in a log. */
  public static final int NO_CLIENT = Op.UNPLACED;

  /** The provisional number of the first named client. Later ones count downwards. */
  private static final int FIRST_NAME = NO_CLIENT - 1;

  /** The names that other tools give to the nemesis, reduced to lower-case letters. */
  private static final Pattern NEMESES =
      Pattern.compile(
          "nemesis.*|chaos(monkey|mesh)?|monkey|gremlin|fault(s|injector|injection)?|injector"
              + "|disruptor|adversary|toxiproxy|pumba");

  private static final Pattern NUMBER = Pattern.compile("[pP]([0-9]{1,9})");

  private final Map<String, Integer> names = new LinkedHashMap<>();
  private int highest = -1;

  /** Returns the provisional process number for the value of a process field. */
  public int of(@Nullable Object form) {
    if (form == null) {
      return NO_CLIENT;
    }
    Long whole = WholeNumbers.whole(form);
    if (whole != null) {
      return numbered(whole);
    }
    String name = form instanceof String text ? text.strip() : "";
    if (name.isEmpty()) {
      throw new MalformedHistoryException(
          "process " + EdnPrinter.shown(form) + " must be a whole number, a name or nemesis");
    }
    Integer known = names.get(name);
    if (known != null) {
      return known;
    } else if (isNemesis(name)) {
      return Op.NEMESIS;
    }
    var number = NUMBER.matcher(name);
    return number.matches()
        ? numbered(Long.parseLong(number.group(1)))
        : names.computeIfAbsent(name, next -> FIRST_NAME - names.size());
  }

  /** Returns the number of a client that no op has had so far. */
  public int another() {
    return numbered(highest + 1L);
  }

  private static boolean isNemesis(String name) {
    String letters = name.toLowerCase(Locale.ROOT).replaceAll("[^a-z]", "");
    return NEMESES.matcher(letters).matches();
  }

  /** Returns the provisional process number for a number, which is a name if it is out of range. */
  public int numbered(long number) {
    if (number == Op.NEMESIS) {
      return Op.NEMESIS;
    }
    if (number < 0 || number > Integer.MAX_VALUE) {
      return names.computeIfAbsent(Long.toString(number), next -> FIRST_NAME - names.size());
    }
    highest = Math.max(highest, (int) number);
    return (int) number;
  }

  /** Returns whether a provisional or final process number belongs to a client. */
  public static boolean isClient(int process) {
    return process != Op.NEMESIS && process != NO_CLIENT;
  }

  /** Returns the final process number for a provisional one. */
  int number(int process) {
    return process > FIRST_NAME ? process : highest + 1 + FIRST_NAME - process;
  }

  /** Returns a process number above all that the file uses. */
  int fresh() {
    return highest + 1 + names.size();
  }

  /** Returns a note with the process number of each named client, if there are any. */
  Optional<String> note() {
    var all =
        names.entrySet().stream().map(one -> "p" + number(one.getValue()) + " is " + one.getKey());
    return names.isEmpty() ? Optional.empty() : Optional.of(FieldMapping.names(all));
  }
}
