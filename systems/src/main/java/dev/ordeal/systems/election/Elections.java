package dev.ordeal.systems.election;

import dev.ordeal.systems.port.NodeProgram;
import dev.ordeal.systems.service.Family;
import dev.ordeal.systems.service.Options;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/**
 * The family of leader election algorithms. Options, in milliseconds: {@code beat-ms} (the leader's
 * heartbeat interval, default 50), {@code lease-ms} (how long the leader may be silent before
 * another is elected, default 500), {@code timeout-ms} (how long a node tries to reach a majority,
 * default 1000) and {@code retry-ms} (how long a node waits for the majority that it contacts
 * first, before it contacts all nodes, default 40).
 */
public final class Elections implements Family {

  @Override
  public List<String> names() {
    return List.of("election-greatest", "election-terms");
  }

  @Override
  public Supplier<NodeProgram> programs(String name, Options options) {
    Duration beat = options.millis("beat-ms", 50);
    Duration lease = options.millis("lease-ms", 500);
    Duration timeout = options.millis("timeout-ms", 1_000);
    Duration retry = options.millis("retry-ms", 40);
    return switch (name) {
      case "election-greatest" -> () -> new Bully(beat, lease);
      case "election-terms" -> () -> new LeasedTerms(lease, beat, timeout, retry);
      default -> throw new IllegalArgumentException("unknown election system " + name);
    };
  }
}
