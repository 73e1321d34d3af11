package dev.ordeal.history.formats.internal.mapping;

import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the names and the status words of logs usually mean. They decide which records are looked
 * at, which question is asked and which option is suggested, but never what an operation did.
 */
public final class Words {
  /** What a status word says, in the order in which the words are tried. */
  public enum Outcome {
    MISSING(
        "not ?found|no such|no ?node(?!.* avail)|enoent|(not|doesn t) exists?|miss(ing)?|absent"
            + "|(nil|null|none) ?$|empty(?! (response|reply|body))|underflow|^exhausted ?$"
            + "|^(http )?404|no (rows|key|messages?|items?|jobs?)|key error"),
    MISMATCH(
        "mismatch|precondition|cas fail\\w*|check fail\\w*|not applied|not match"
            + "|already exists|(bad|wrong) version|compare failed|^(http )?412"),
    NO_EFFECT("conflict|rejected|refused|econnrefused|denied|busy|^(http )?409|rolled back"),
    FAILURE(
        "errors?|err|fail\\w*|timeout|timed out|timedout|etimedout|deadline|unavailable"
            + "|unknown|exception|abort\\w*|indeterminate|econnreset|reset|cancel\\w*|false|f"
            + "|not \\w+|^(http )?[45][0-9]{2}"),
    SUCCESS(
        "ok|success\\w*|succeeded|done|complete\\w*|return\\w*|ret|resp?|response|reply"
            + "|end|finish\\w*|recv|receive\\w*|ack|acked|commit\\w*|applied|stored|hit|found"
            + "|true|t|acquired|granted|released|swapped|deleted|^00+$|^(http )?2[0-9]{2}"),
    INVOCATION(
        "inv|invok\\w*|invocation|call|req|request|start|started|begin|send|sending"
            + "|sent|issued?|submit\\w*");

    private final String words;

    Outcome(String words) {
      this.words = words;
    }

    /** Returns what a value says, or null if it is no known word. */
    public static @Nullable Outcome of(@Nullable Object value) {
      if (value == null || value instanceof Collection || value instanceof Map) {
        return null;
      }
      String text = spaced("%.300s".formatted(value));
      return Stream.of(values())
          .filter(one -> pattern(one.words).matcher(text).find())
          .findFirst()
          .orElse(null);
    }

    public static boolean isNegative(@Nullable Object value) {
      Outcome outcome = of(value);
      return outcome != null && outcome.compareTo(SUCCESS) < 0;
    }
  }

  /** The errors that leave open whether an operation took effect. */
  static final String TIMEOUT =
      "timeout|timed out|e?timedout|deadline|e?conn\\w* ?reset|indeterminate";

  public static final String ERROR =
      "err|errors?|errno|errmsg|exception|exc|stack ?trace|traceback|failure|failed|timed ?out";
  public static final String REASON = "reason|why|message|msg|details?";
  public static final String STATUS =
      "status|outcome|ok|success|succeeded|code|rc|state|sqlstate|result";
  public static final String DURATION = "latency|lat|duration|dur|elapsed|took|rtt";

  /** The words for where an operation was sent. */
  public static final String PLACE = "node|host|hostname|server|replica|peer|endpoint|region|zone";

  static final String DESCRIPTIVE =
      PLACE + "|level|logger|attempts?|retries|trace|span|debug|" + DURATION;

  private static final Pattern CAPITAL = Pattern.compile("([a-z0-9])([A-Z])");
  private static final Pattern SEPARATOR = Pattern.compile("[^a-z0-9]+");
  private static final Map<String, Pattern> PATTERNS = new ConcurrentHashMap<>();

  private Words() {}

  private static String spaced(String text) {
    return SEPARATOR
        .matcher(CAPITAL.matcher(text).replaceAll("$1 $2").toLowerCase(Locale.ROOT))
        .replaceAll(" ");
  }

  private static Pattern pattern(String words) {
    return PATTERNS.computeIfAbsent(
        words, any -> Pattern.compile("(?<![^ ])(" + words + ")(?![^ ])"));
  }

  /**
   * Returns whether a name has one of the words, which are the alternatives of a pattern. Of a
   * nested field, the whole path counts.
   */
  public static boolean has(String name, String words) {
    return pattern(words).matcher(spaced(name)).find();
  }

  /** Returns the last name in the path of a nested field. */
  public static String last(String path) {
    return path.substring(path.lastIndexOf('.') + 1);
  }

  /** Returns the path of the field that contains a nested one, or an empty name. */
  public static String outer(String path) {
    return path.substring(0, Math.max(0, path.lastIndexOf('.')));
  }

  /** Returns whether a function is named as those of a nemesis are in Jepsen and other tools. */
  public static boolean isFault(String f) {
    return has(
        f.toLowerCase(Locale.ROOT),
        "(start|stop|kill|crash|restart|reboot|pause|resume|hammer|partition|cut|isolate|split|drop"
            + "|block|heal|recover|slow|fast|flaky|delay|corrupt|truncate|clock|bump|strobe|skew"
            + "|reset|join|leave|grow|shrink|fault|nemesis|chaos|inject)[0-9]*");
  }

  public static boolean isFunction(String text) {
    return has(text, "read|write|get|put|set|cas|add");
  }

  public static boolean isDelete(String f) {
    return has(f, "delete|del|remove");
  }

  /** Returns whether a field only describes an operation, as a rule. */
  public static boolean isDescriptive(String path) {
    boolean isPart =
        has(last(path), "id|name|port|addr\\w*|ip|[num]?s|count|[0-9]+") || has(path, "debug");
    return (has(isPart ? path : last(path), DESCRIPTIVE) || path.matches(".+\\.(term|leader)"))
        && !has(last(path), "key|value|start|begin|end|finish|status");
  }
}
