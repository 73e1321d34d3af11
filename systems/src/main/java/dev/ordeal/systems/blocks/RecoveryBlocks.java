package dev.ordeal.systems.blocks;

import dev.ordeal.systems.port.Host;
import dev.ordeal.systems.port.NodeProgram;
import dev.ordeal.systems.service.Family;
import dev.ordeal.systems.service.Options;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The family of example stores that demonstrate recovery blocks, both as blocks of state that are
 * restored after a crash and as Randell's technique for tolerating software bugs. Options, in
 * milliseconds: {@code save-ms} (the interval at which all changed blocks are saved to disk in one
 * atomic step, default 300) and {@code timeout-ms} (how long a node waits for the node that hosts
 * the store, default 1000).
 */
public final class RecoveryBlocks implements Family {

  @Override
  public List<String> names() {
    return List.of("blocks-apart", "blocks-together", "blocks-retried", "blocks-rolled-back");
  }

  @Override
  public Supplier<NodeProgram> programs(String name, Options options) {
    var every = options.millis("save-ms", 300);
    var timeout = options.millis("timeout-ms", 1_000);
    Function<Host, Keeper> together = host -> new BlocksTogether(host, every);
    return switch (name) {
      case "blocks-apart" ->
          () -> new BlockStore(timeout, BlocksApart::new, host -> new CarefulRoutine());
      case "blocks-together" ->
          () -> new BlockStore(timeout, together, host -> new CarefulRoutine());
      case "blocks-retried" -> () -> new BlockStore(timeout, together, Retried::new);
      case "blocks-rolled-back" -> () -> new BlockStore(timeout, together, RolledBack::new);
      default -> throw new IllegalArgumentException("unknown recovery-block system " + name);
    };
  }
}
