package dev.ordeal.nemesis.internal.injection;

import dev.ordeal.nemesis.internal.literals.SignedTime;
import dev.ordeal.nemesis.internal.literals.TimeText;
import java.math.BigDecimal;
import java.nio.file.FileSystems;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * The type of a fault parameter, such as a duration or a set of nodes. A type validates the
 * parameter's text, and converts each accepted spelling to one that the fault's implementation can
 * parse. Text that the implementation can already parse is left unchanged, so that plans print as
 * they were written.
 */
public enum ValueType {
  /** Nodes; the plan parser checks them. */
  TARGETS("one, all, leader or names such as n1,n2", "one", text -> text),
  /** Links; the plan parser checks them. */
  SHAPE("a shape such as halves or isolate-one", "halves", text -> text),
  CUT("blackhole or refuse", "blackhole", text -> matching(text, "(?i)blackhole|refuse")),
  DELAY("a time of at most a year", "50 ms", text -> time(text, Duration.ZERO)),
  POSITIVE_DELAY("a time from 1 ns to a year", "50 ms", text -> time(text, Duration.ofNanos(1))),
  INTERVAL("a time from 1 ms to a year", "50 ms", text -> time(text, Duration.ofMillis(1))),
  MILLISECONDS("a time in whole milliseconds, at most a year", "400 ms", ValueType::milliseconds),
  OFFSET("a non-zero time of at most 200 years in either direction", "2 s", ValueType::offset),
  RATE("a number above 0, up to 1000, and not 1", "1.5", ValueType::rate),
  SHARE("a number between 0 and 1, or a percentage", "0.05", ValueType::share),
  BANDWIDTH(
      "a positive whole number of bytes/s",
      "10000 bytes/s",
      text -> matching(text.replaceFirst(" ?bytes/s$", " bytes/s"), "0*[1-9]\\d{0,18}( bytes/s)?")),
  MEBIBYTES(
      "a whole number of MiB",
      "10MiB",
      text -> matching(text.replace(" MiB", "MiB"), "\\d{1,10}(MiB)?")),
  COUNT("a whole number", "5", text -> matching(text, "\\d{1,10}")),
  /** The share of the messages that a fault affects. */
  PROBABILITY("a number above 0 and up to 1, or a percentage", "0.1", ValueType::probability),
  /** What happens to a connection that has lost a response. */
  AFTER_LOSS("reset or silence", "reset", text -> matching(text, "reset|silence")),
  /** What a silence takes of an HTTP/2 connection. */
  SILENCED("connections or requests", "requests", text -> matching(text, "connections|requests")),
  /** What a hold delays. */
  HELD("requests or responses", "requests", text -> matching(text, "requests|responses")),
  /** The name that the proxy gives a request. */
  REQUEST(
      "the name of a request, without values or wildcards",
      "\"INSERT orders\"",
      text -> checked(text, text.matches("\\w[\\w /:.-]*(?<! )"))),
  /** The status of an HTTP error. */
  HTTP_STATUS("an HTTP status from 400 to 599", "503", text -> matching(text, "[45]\\d\\d")),
  /** Whether a request fails before or after the server has processed it. */
  PROCESSING("before or after", "before", text -> matching(text, "before|after")),
  /** The type of a simulated message. */
  MESSAGE_TYPE("the type of a message, or * for all", "*", text -> text),
  /** The mean of a random delay. */
  MEAN_DELAY(
      "a time from 1 ns to an hour",
      "50 ms",
      text ->
          duration(text, time -> time.toNanos() > 0 && time.compareTo(Duration.ofHours(1)) <= 0)),
  /** How long a node may take to shut down. */
  GRACE(
      "a time of at most 5 min",
      "30 s",
      text ->
          duration(text, time -> !time.isNegative() && time.compareTo(Duration.ofMinutes(5)) <= 0)),
  /** A version that a service declares. */
  VERSION("the name of a version", "v2", text -> checked(text, !text.isBlank())),
  /** What becomes of the old primary in a failover. */
  OLD_PRIMARY("read-only or gone", "read-only", text -> matching(text, "read-only|gone")),
  /** Selects files in a data folder. */
  GLOB("a glob for paths relative to the data folder", "**", ValueType::glob),
  POSITIVE_COUNT("a positive whole number", "2", text -> checked(text, Integer.parseInt(text) > 0));

  private static final Duration YEAR = Duration.ofDays(366);

  private final String rule;
  private final String example;

  @SuppressWarnings("ImmutableEnumChecker") // The functions have no state.
  private final UnaryOperator<String> normalizer;

  ValueType(String rule, String example, UnaryOperator<String> normalizer) {
    this.rule = rule;
    this.example = example;
    this.normalizer = normalizer;
  }

  /** Returns a valid value. */
  public String example() {
    return example;
  }

  /**
   * Returns the value as the fault's mechanism reads it.
   *
   * @throws IllegalArgumentException with the key, the rule and an example, if it is invalid
   */
  String normalize(String key, String text) {
    try {
      return normalizer.apply(text);
    } catch (IllegalArgumentException | ArithmeticException invalid) {
      throw new IllegalArgumentException(
          "%s must be %s, but was '%s'; write for example %s".formatted(key, rule, text, example),
          invalid);
    }
  }

  private static String checked(String text, boolean isValid) {
    if (!isValid) {
      throw new IllegalArgumentException(text);
    }
    return text;
  }

  private static String matching(String text, String pattern) {
    checked(text, text.matches(pattern));
    String digits = text.replaceAll("\\D", "");
    return checked(text, digits.isEmpty() || Long.parseLong(digits) >= 0);
  }

  private static String time(String text, Duration least) {
    return duration(text, time -> time.compareTo(least) >= 0 && time.compareTo(YEAR) <= 0);
  }

  private static String offset(String text) {
    return duration(
        text.replaceFirst("^\\+", ""),
        time -> !time.isZero() && time.abs().compareTo(YEAR.multipliedBy(200)) <= 0);
  }

  private static String duration(String text, Predicate<Duration> isValid) {
    var time = SignedTime.parse(text);
    checked(text, isValid.test(time));
    return text.matches("-?\\d+ (s|ms|us|ns)") && !text.matches("-0+ .*")
        ? text
        : SignedTime.of(time);
  }

  /** A number without a unit is in milliseconds. */
  private static String milliseconds(String text) {
    var time = TimeText.parse(text.matches("\\d+") ? text + " ms" : text);
    checked(text, time.toNanosPart() % 1_000_000 == 0 && time.compareTo(YEAR) <= 0);
    return text.matches("\\d+( ms)?") ? text : time.toMillis() + " ms";
  }

  private static String glob(String text) {
    Objects.requireNonNull(FileSystems.getDefault().getPathMatcher("glob:" + text));
    return checked(text, !text.isBlank() && !text.matches("(\\.{0,2}/).*"));
  }

  private static String rate(String text) {
    double rate = Double.parseDouble(text);
    return checked(text, rate > 0 && rate <= 1_000 && rate != 1);
  }

  private static String fraction(String text) {
    return text.endsWith("%")
        ? new BigDecimal(text.replaceFirst(" ?%$", "")).movePointLeft(2).toPlainString()
        : text;
  }

  private static String probability(String text) {
    double value = new BigDecimal(fraction(text)).doubleValue();
    return checked(
        BigDecimal.valueOf(value).stripTrailingZeros().toPlainString(), value > 0 && value <= 1);
  }

  private static String share(String text) {
    String number = fraction(text);
    double share = Double.parseDouble(number);
    return checked(number, share > 0 && share < 1);
  }
}
