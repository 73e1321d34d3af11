package dev.ordeal.systems.checkpoint;

import dev.ordeal.systems.port.NodeProgram;
import dev.ordeal.systems.service.Family;
import dev.ordeal.systems.service.Options;
import java.util.List;
import java.util.function.Supplier;

/**
 * The family of stores with checkpoints. Options, in milliseconds: {@code checkpoint-ms} (the
 * interval between checkpoints, default 300) and {@code timeout-ms} (how long a node waits for the
 * node that hosts the store, default 1000).
 */
public final class Checkpoints implements Family {

  @Override
  public List<String> names() {
    return List.of("checkpoint-overwritten", "checkpoint-log");
  }

  @Override
  public Supplier<NodeProgram> programs(String name, Options options) {
    var every = options.millis("checkpoint-ms", 300);
    var timeout = options.millis("timeout-ms", 1_000);
    return switch (name) {
      case "checkpoint-overwritten" -> () -> new OverwrittenCheckpoint(every, timeout);
      case "checkpoint-log" -> () -> new LoggedCheckpoint(every, timeout);
      default -> throw new IllegalArgumentException("unknown checkpoint system " + name);
    };
  }
}
