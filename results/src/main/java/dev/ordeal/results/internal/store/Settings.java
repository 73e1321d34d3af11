package dev.ordeal.results.internal.store;

import dev.ordeal.results.internal.environment.Setting;
import java.util.Optional;

/**
 * Reads Ordeal's settings from system properties ({@code -Dordeal.seed=7}) or environment variables
 * ({@code ORDEAL_SEED=7}). The variables are for build tools, such as Gradle, that do not pass
 * system properties on to the test JVM.
 */
public final class Settings {

  private Settings() {}

  /**
   * Returns the value of a setting, or empty if it is unset or blank. The system property takes
   * precedence over the environment variable.
   */
  public static Optional<String> find(String property) {
    return Setting.find(property);
  }

  /**
   * Returns the environment variable for a property, such as {@code ORDEAL_SEED} for {@code
   * ordeal.seed}.
   */
  public static String variable(String property) {
    return Setting.variable(property);
  }
}
