package dev.ordeal.harness.internal.run.configure;

import dev.ordeal.results.internal.environment.Setting;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the settings that override a trial's own values. A malformed value is an error. */
public final class Overrides {
  private static final Map<String, Long> MILLIS =
      Map.of("ms", 1L, "s", 1_000L, "m", 60_000L, "min", 60_000L, "h", 3_600_000L);

  private Overrides() {}

  /** Returns a setting such as {@code 90s} or {@code 5 min}. */
  public static Optional<Duration> duration(Setting setting) {
    return find(
            setting,
            "([1-9]\\d{0,5}) ?(ms|s|m|min|h)",
            "a positive whole number with a unit, such as 90s or 5min")
        .map(found ->
            Duration.ofMillis(
                Long.parseLong(found.group(1)) * MILLIS.getOrDefault(found.group(2), 0L)));
  }

  static Optional<Integer> count(Setting setting) {
    return find(setting, "[1-9]\\d{0,5}", "a positive whole number")
        .map(found -> Integer.parseInt(found.group()));
  }

  static Optional<Boolean> flag(Setting setting) {
    return find(setting, "(?i)true|false", "true or false")
        .map(found -> Boolean.parseBoolean(found.group()));
  }

  private static Optional<Matcher> find(Setting setting, String regex, String expected) {
    return setting
        .find()
        .map(text -> {
          Matcher found = Pattern.compile(regex).matcher(text);
          if (!found.matches()) {
            throw new IllegalArgumentException(
                "-D%s=%s is not valid: use %s".formatted(setting.property(), text, expected));
          }
          return found;
        });
  }
}
