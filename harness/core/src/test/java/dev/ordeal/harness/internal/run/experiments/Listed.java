package dev.ordeal.harness.internal.run.experiments;

import dev.ordeal.harness.cluster.internal.capabilities.Experiment;
import java.time.Duration;
import java.util.Optional;

/** An experiment of the target {@code app} that has a name, but no faults. */
record Listed(
    String name, Optional<String> sharedFault, Duration length, Repair repair, boolean isQuick)
    implements Experiment {
  static Listed named(String name, boolean isQuick) {
    return new Listed(name, Optional.empty(), Duration.ZERO, Repair.RESET, isQuick);
  }

  static Listed sharing(String name, String fault, int seconds, Repair repair) {
    return new Listed(name, Optional.of(fault), Duration.ofSeconds(seconds), repair, false);
  }

  @Override
  public String target() {
    return "app";
  }

  @Override
  public String kind() {
    return form();
  }

  /** Returns the first word of the name. */
  @Override
  public String form() {
    return name.split(" ", -1)[0];
  }

  @Override
  public boolean mayShareCheck() {
    return repair == Repair.RESET;
  }

  @Override
  public boolean isDiscovered() {
    return true;
  }
}
