package dev.ordeal.harness;

import dev.ordeal.harness.internal.run.configure.PlanReader;
import dev.ordeal.results.internal.environment.Setting;
import dev.ordeal.results.internal.environment.ShellSyntax;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Reads and writes the system properties that reproduce a run. */
final class RunProperties {
  private RunProperties() {}

  /**
   * Returns the configured seed, or else a random one of at most ten digits, which is easy to copy.
   */
  static long seed() {
    return Setting.SEED
        .find()
        .map(RunProperties::parseSeed)
        .orElseGet(() -> new SplittableRandom().nextLong(10_000_000_000L));
  }

  private static long parseSeed(String text) {
    try {
      return Long.parseLong(text);
    } catch (NumberFormatException notANumber) {
      throw new IllegalArgumentException(
          "-D" + Trial.SEED_PROPERTY + "=" + text + " is not valid: the seed must be an integer",
          notANumber);
    }
  }

  static Map<String, String> of(long seed, Optional<String> configured) {
    var settings = new LinkedHashMap<String, String>();
    settings.put(Trial.SEED_PROPERTY, Long.toString(seed));
    configured.ifPresent(plan -> settings.put(PlanReader.PROPERTY, plan));
    for (var one :
        List.of(
            Setting.CONTAINERS_DIRECT,
            Setting.TIME,
            Setting.RECOVERY,
            Setting.QUICK,
            Setting.EXPERIMENT)) {
      one.find().ifPresent(value -> settings.put(one.property(), value));
    }
    return settings;
  }

  static String appended(String command, Map<String, String> settings) {
    var words = new StringJoiner(" ");
    if (!command.isEmpty()) {
      words.add(command);
    }
    settings.forEach((name, value) -> words.add(ShellSyntax.local().property(name, value)));
    return words.toString();
  }

  /** Returns a function from the name of an experiment to the command that runs only that. */
  static UnaryOperator<String> selecting(
      Map<String, String> own, Function<Map<String, String>, String> command) {
    return experiment -> {
      var all = new LinkedHashMap<>(own);
      all.put(Setting.EXPERIMENT.property(), experiment);
      return command.apply(all);
    };
  }
}
