package dev.ordeal.harness.internal.run.configure;

import dev.ordeal.harness.FaultPlan;
import dev.ordeal.results.internal.environment.Setting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.ServiceLoader;

/**
 * Parses the text of a fault plan. The implementation is found by {@link ServiceLoader}, so {@code
 * -Dordeal.plan} works whenever {@code ordeal-nemesis} is on the class path.
 */
public interface PlanReader {

  /** The system property that holds the text of a plan, or {@code @} followed by a file name. */
  String PROPERTY = "ordeal.plan";

  /**
   * Parses the text of a plan, as {@link FaultPlan#text} returns it.
   *
   * @throws IllegalArgumentException if the text is malformed; the message gives the position
   */
  FaultPlan read(String text);

  /** Returns the value of {@code -Dordeal.plan}, if it is set. It overrides a trial's own plan. */
  static Optional<String> fromProperty() {
    return Setting.PLAN.find();
  }

  /**
   * Parses a value of {@code -Dordeal.plan}: either the text of a plan, or {@code @} followed by
   * the name of a file that contains it.
   *
   * @throws IllegalArgumentException if the plan is malformed, or no reader is on the class path
   * @throws UncheckedIOException if the file cannot be read
   */
  static FaultPlan plan(String configured) {
    String text = configured.startsWith("@") ? file(Path.of(configured.substring(1))) : configured;
    var reader =
        ServiceLoader.load(PlanReader.class)
            .findFirst()
            .orElseThrow(() ->
                new IllegalArgumentException(
                    "-D"
                        + PROPERTY
                        + " is set, but no plan parser is on the class path: add the dependency"
                        + " ordeal-nemesis"));
    try {
      return reader.read(text);
    } catch (IllegalArgumentException unreadable) {
      throw new IllegalArgumentException(
          "-D" + PROPERTY + ": " + unreadable.getMessage(), unreadable);
    }
  }

  private static String file(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException failure) {
      throw new UncheckedIOException("-D" + PROPERTY + "=@" + file + " cannot be read", failure);
    }
  }
}
