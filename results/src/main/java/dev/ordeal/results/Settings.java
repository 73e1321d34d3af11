package dev.ordeal.results;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * Reads Ordeal's settings from system properties ({@code -Dordeal.seed=7}) or environment variables
 * ({@code ORDEAL_SEED=7}). The variables are for build tools, such as Gradle, that do not pass
 * system properties on to the test JVM.
 *
 * @hidden
 */
@API(status = API.Status.INTERNAL)
public final class Settings {

  private Settings() {}

  /**
   * Returns the value of a setting, or empty if it is unset or blank. The system property takes
   * precedence over the environment variable.
   */
  public static Optional<String> find(String property) {
    return first(System.getProperty(property), System.getenv(variable(property)));
  }

  /**
   * Returns the environment variable for a property, such as {@code ORDEAL_SEED} for {@code
   * ordeal.seed}.
   */
  public static String variable(String property) {
    return property.replace('.', '_').toUpperCase(Locale.ROOT);
  }

  static Optional<String> first(@Nullable String... said) {
    return Stream.of(said)
        .flatMap(Stream::ofNullable)
        .map(String::strip)
        .filter(text -> !text.isEmpty())
        .findFirst();
  }
}
