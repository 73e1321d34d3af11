package dev.ordeal.systems.storage;

import dev.ordeal.systems.port.NodeProgram;
import dev.ordeal.systems.service.Family;
import dev.ordeal.systems.service.Options;
import java.util.List;
import java.util.function.Supplier;

/**
 * The family of disk arrays, in which each node is one disk. Options, in milliseconds: {@code
 * timeout-ms} (the request timeout, default 1000), {@code retry-ms} (the retransmission interval,
 * default 40) and {@code scrub-ms} (the duration of one scrub, which checks all blocks of a disk
 * for corruption, default 1000). {@code storage-striped} does not scrub.
 */
public final class Disks implements Family {

  @Override
  public List<String> names() {
    return List.of("storage-striped", "storage-mirrored", "storage-verified", "storage-parity");
  }

  @Override
  public Supplier<NodeProgram> programs(String name, Options options) {
    var timings =
        new Timings(
            options.millis("timeout-ms", 1_000),
            options.millis("retry-ms", 40),
            options.millis("scrub-ms", 1_000));
    return switch (name) {
      case "storage-striped" -> () -> new StripedDisks(timings);
      case "storage-mirrored" -> () -> new MirroredDisks(timings, false);
      case "storage-verified" -> () -> new MirroredDisks(timings, true);
      case "storage-parity" -> () -> new ParityDisks(timings);
      default -> throw new IllegalArgumentException("unknown storage system " + name);
    };
  }
}
