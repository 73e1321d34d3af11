package dev.ordeal.checkers.internal.registry;

import dev.ordeal.checkers.Checker;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Supplier;

/** The service through which the module with the built-in checkers supplies them. */
public interface CheckerRegistry {
  /** Returns the registry of the artifact {@code ordeal-checkers}. */
  static CheckerRegistry builtIn() {
    return ServiceLoader.load(CheckerRegistry.class, CheckerRegistry.class.getClassLoader())
        .findFirst()
        .orElseThrow(() ->
            new IllegalStateException(
                "the built-in checkers are missing: depend on dev.ordeal:ordeal-checkers, and"
                    + " keep its META-INF/services in a merged jar"));
  }

  /** Returns the checkers whose names contain no parameters. */
  Map<String, Supplier<Checker>> all();

  /** Returns the checker for a name that contains parameters, or empty if there is none. */
  Optional<Checker> parameterized(String name);
}
