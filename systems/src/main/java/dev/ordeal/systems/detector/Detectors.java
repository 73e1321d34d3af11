package dev.ordeal.systems.detector;

import dev.ordeal.systems.port.NodeProgram;
import dev.ordeal.systems.service.Family;
import dev.ordeal.systems.service.Options;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/**
 * The family of failure detectors. Options: {@code beat-ms} (the heartbeat interval, default 50),
 * {@code timeout-ms} (how long a node may be silent before it is suspected, default 400) and {@code
 * phi} (the φ threshold of {@code detector-phi}, default 8). For {@code detector-timer}, {@code
 * timeout-ms} is the initial timeout. For {@code detector-ask}, the SWIM detector, {@code
 * timeout-ms} is the length of two probing periods.
 */
public final class Detectors implements Family {

  @Override
  public List<String> names() {
    return List.of("detector-fixed", "detector-phi", "detector-timer", "detector-ask");
  }

  @Override
  public Supplier<NodeProgram> programs(String name, Options options) {
    Duration beat = options.millis("beat-ms", 50);
    Duration timeout = options.millis("timeout-ms", 400);
    int phi = options.count("phi", 8);
    return switch (name) {
      case "detector-fixed" -> () -> new FixedTimeout(beat, timeout);
      case "detector-phi" ->
          () -> new HeartbeatDetector(beat, now -> new PhiAccrual(beat, phi, now));
      case "detector-timer" ->
          () -> new HeartbeatDetector(beat, now -> new GrowingTimeout(timeout, now));
      case "detector-ask" -> () -> new SwimDetector(timeout.dividedBy(2));
      default -> throw new IllegalArgumentException("unknown failure detector " + name);
    };
  }
}
