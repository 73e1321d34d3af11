package dev.ordeal.nemesis;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.nemesis.internal.faults.FaultKinds;
import dev.ordeal.nemesis.internal.injection.FaultKind;
import java.util.List;
import java.util.Map;

/** Provides an example of every kind of fault, so that tests need no list of their own. */
final class ExampleFaults {
  /**
   * A value for each fault parameter, chosen so that the fault takes effect on a healthy system.
   */
  private static final Map<String, String> VALUES =
      Map.ofEntries(
          Map.entry("targets", "all"),
          Map.entry("shape", "halves"),
          Map.entry("cut", "blackhole"),
          Map.entry("latency", "50 ms"),
          Map.entry("jitter", "5 ms"),
          Map.entry("width", "10000 bytes/s"),
          Map.entry("bytes", "2"),
          Map.entry("files", "**"),
          Map.entry("sync", "50 ms"),
          Map.entry("share", "0.05"),
          Map.entry("left", "0"),
          Map.entry("for", "400 ms"),
          Map.entry("offset", "2 s"),
          Map.entry("interval", "50 ms"),
          Map.entry("probability", "0.5"),
          Map.entry("then", "reset"),
          Map.entry("status", "503"),
          Map.entry("processing", "after"),
          Map.entry("scope", "requests"),
          Map.entry("type", "*"),
          Map.entry("mean", "20 ms"),
          Map.entry("count", "3"),
          Map.entry("request", "HSET order:N"),
          Map.entry("held", "responses"),
          Map.entry("grace", "5 s"),
          Map.entry("old", "gone"),
          Map.entry("rate", "1.5"));

  private ExampleFaults() {}

  static List<Fault> all() {
    return FaultKinds.ALL.stream().map(ExampleFaults::of).toList();
  }

  private static Fault of(FaultKind kind) {
    // Only a service can declare a version.
    var keys = kind.keys().stream().filter(key -> !key.equals("version")).toList();
    assertThat(VALUES).as("a value for each key").containsKeys(keys.toArray(String[]::new));
    return new Fault(
        kind.name(),
        kind.heal(),
        kind.byKey(keys.stream().map(VALUES::get).toArray(String[]::new)));
  }

  /** Returns whether the cluster supports the fault. */
  static boolean isSupported(Fault fault, Cluster cluster) {
    try {
      fault.every(ofSeconds(5)).nemesis().requireSupport(cluster);
      return true;
    } catch (SetupFailure cannot) {
      return false;
    }
  }
}
