package dev.ordeal.history.formats;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the names and the status words of logs usually mean. They decide only which question is
 * asked and which option is suggested, never what an operation means.
 */
final class Words {
  /** What a status word says, in the order in which the patterns are tried. */
  enum Outcome {
    MISSING(
        "not found|notfound|no such|nonode|enoent|does not exist|miss|missing|absent"
            + "|nil|null|none|empty|^(http )?404|no rows|no key"),
    NO_EFFECT(
        "mismatch|conflict|precondition|rejected|refused|econnrefused|denied"
            + "|cas fail\\w*|busy|not applied|^(http )?(409|412)|rolled back"),
    FAILURE(
        "errors?|err|fail\\w*|timeout|timed out|timedout|etimedout|deadline|unavailable"
            + "|unknown|exception|abort\\w*|indeterminate|econnreset|reset|cancel\\w*|false|f"
            + "|not \\w+|^(http )?[45][0-9]{2}"),
    SUCCESS(
        "ok|success\\w*|succeeded|done|complete\\w*|return\\w*|ret|resp?|response|reply"
            + "|end|finish\\w*|recv|receive\\w*|ack|acked|commit\\w*|applied|stored|hit|found"
            + "|true|t|acquired|granted|released|swapped|deleted|^(http )?2[0-9]{2}"),
    INVOCATION(
        "inv|invok\\w*|invocation|call|req|request|start|started|begin|send|sending"
            + "|sent|issued?|submit\\w*");

    private final Pattern pattern;

    Outcome(String words) {
      pattern = Pattern.compile("(?<![a-z0-9])(" + words + ")(?![a-z0-9])");
    }

    /** Returns what a value says, or null if it is no known word. */
    static @Nullable Outcome of(@Nullable Object value) {
      String text =
          value == null || value instanceof Map || value instanceof List
              ? ""
              : spaced(RecordedOp.shown(value));
      return Stream.of(values())
          .filter(one -> one.pattern.matcher(text).find())
          .findFirst()
          .orElse(null);
    }

    static boolean isNegative(@Nullable Object value) {
      Outcome outcome = of(value);
      return outcome != null && outcome.compareTo(SUCCESS) < 0;
    }
  }

  static final String ERROR =
      "err|errors?|errno|errmsg|exception|exc|failure|failed|timed out|timedout";
  static final String STATUS = "status|outcome|ok|success|succeeded|code|rc|state|result";
  static final String DURATION = "latency|lat|duration|dur|elapsed|took|rtt";
  static final String DESCRIPTIVE =
      "node|host|hostname|server|replica|peer|endpoint|region|zone|level|logger"
          + "|attempts?|retries|trace|span|debug|"
          + DURATION;

  /** What programs write into the field of an error if there is none. */
  private static final Set<String> NO_ERRORS =
      Set.of("null", "<nil>", "", "-", "0", "false", "f", "none", "no", "ok", "n/a", "[]", "{}");

  private static final Pattern CAPITAL = Pattern.compile("([a-z0-9])([A-Z])");
  private static final Pattern SEPARATOR = Pattern.compile("[^a-z0-9]+");

  private Words() {}

  private static String spaced(String text) {
    return SEPARATOR
        .matcher(CAPITAL.matcher(text).replaceAll("$1 $2").toLowerCase(Locale.ROOT))
        .replaceAll(" ");
  }

  /** Returns whether a name has one of the words, which are the alternatives of a pattern. */
  static boolean has(String name, String words) {
    return spaced(name).matches("(.* )?(" + words + ")( .*)?");
  }

  static boolean isError(@Nullable Object value) {
    return value != null && !NO_ERRORS.contains(value.toString().strip().toLowerCase(Locale.ROOT));
  }

  static boolean isFunction(@Nullable Object value, Signatures signatures) {
    return value instanceof String f
        && (signatures.of(f).isPresent() || has(f, "read|write|get|put|set|cas"));
  }

  static boolean isDelete(String f) {
    return has(f, "delete|del|remove");
  }
}
