package dev.ordeal.harness.internal.run.configure;

import dev.ordeal.checkers.internal.judge.Waivers;
import dev.ordeal.results.internal.environment.Setting;
import java.util.List;
import java.util.stream.Stream;

/** The waivers of {@code -Dordeal.waive}, for findings that depend on the machine. */
public final class ConfiguredWaivers {

  private ConfiguredWaivers() {}

  /**
   * Returns a trial's own waivers and the configured ones.
   *
   * @throws IllegalArgumentException if a code cannot be waived
   */
  public static List<String> addedTo(List<String> own) {
    var configured =
        Setting.WAIVE.find().stream()
            .flatMap(codes -> Stream.of(codes.split(",", -1)))
            .map(String::strip)
            .toList();
    configured.forEach(Waivers::requireWaivable);
    return Stream.concat(own.stream(), configured.stream()).toList();
  }
}
