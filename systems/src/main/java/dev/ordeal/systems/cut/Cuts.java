package dev.ordeal.systems.cut;

import dev.ordeal.systems.port.NodeProgram;
import dev.ordeal.systems.service.Family;
import dev.ordeal.systems.service.Options;
import java.util.List;
import java.util.function.Supplier;

/**
 * The family of example banks that demonstrate distributed checkpoints. Each node is one branch of
 * the bank, and a checkpoint covers all branches. Options, in milliseconds: {@code timeout-ms} (how
 * long a branch waits for another branch's response, default 1000) and {@code retry-ms} (the
 * interval at which unacknowledged messages are resent, default 20).
 */
public final class Cuts implements Family {

  @Override
  public List<String> names() {
    return List.of("checkpoint-parts", "checkpoint-cut");
  }

  @Override
  public Supplier<NodeProgram> programs(String name, Options options) {
    var timeout = options.millis("timeout-ms", 1_000);
    var retry = options.millis("retry-ms", 20);
    return switch (name) {
      case "checkpoint-parts" -> () -> new PartsCheckpoint(timeout, retry);
      case "checkpoint-cut" -> () -> new CutCheckpoint(timeout, retry);
      default ->
          throw new IllegalArgumentException("unknown distributed-checkpoint system " + name);
    };
  }
}
