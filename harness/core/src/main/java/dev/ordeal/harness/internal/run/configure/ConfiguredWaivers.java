package dev.ordeal.harness.internal.run.configure;

import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.internal.judge.Waivers;
import dev.ordeal.results.internal.environment.Setting;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The waivers of {@code -Dordeal.waive}, for findings that depend on the machine. */
public final class ConfiguredWaivers {
  private static final String UNCONFIRMED = Gap.Cause.FAULT_UNCONFIRMED.code() + ":";

  /** The kinds of fault by the names of steps, which findings had up to run format 11. */
  private static final Map<String, String> STEPS =
      Map.of(
          "crash",
          "kill",
          "total crash",
          "kill",
          "graceful restart",
          "stop",
          "pause",
          "pause",
          "failover",
          "failover",
          "change of address",
          "failover",
          "deployment",
          "deploy",
          "power loss",
          "power-loss",
          "clock jumps",
          "strobe-clock",
          "membership change",
          "leave");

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
    return Stream.concat(own.stream(), configured.stream())
        .map(ConfiguredWaivers::current)
        .toList();
  }

  private static String current(String code) {
    return STEPS.entrySet().stream()
        .filter(step -> code.startsWith(UNCONFIRMED + step.getKey() + " ") && code.contains(" of "))
        .map(step -> UNCONFIRMED + step.getValue())
        .findFirst()
        .orElse(code);
  }
}
