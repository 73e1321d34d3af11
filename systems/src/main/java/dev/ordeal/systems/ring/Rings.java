package dev.ordeal.systems.ring;

import dev.ordeal.systems.port.NodeProgram;
import dev.ordeal.systems.service.Family;
import dev.ordeal.systems.service.Options;
import java.util.List;
import java.util.function.Supplier;

/**
 * The family of hash-ring stores. Options: {@code replicas} (the number of nodes that store each
 * key, default 3, always 1 in {@code ring-modulo}), {@code virtual-nodes} (tokens per node, default
 * 64), {@code members} (the number of nodes initially on the ring, default all), and, for {@code
 * ring-sloppy} and {@code ring-quorum-naive} only, {@code read-quorum} and {@code write-quorum}
 * (default 2).
 *
 * <p>Options in milliseconds: {@code timeout-ms} (the request timeout, default 1000), {@code
 * retry-ms} (the retransmission interval, default 40), {@code gossip-ms} (the gossip interval,
 * default 100) and {@code repair-ms} (the anti-entropy interval, default 500).
 */
public final class Rings implements Family {

  @Override
  public List<String> names() {
    return List.of("ring-modulo", "ring-sloppy", "ring-quorum-naive", "ring-atomic");
  }

  @Override
  public Supplier<NodeProgram> programs(String name, Options options) {
    boolean modulo = name.equals("ring-modulo");
    var all =
        new RingOptions(
            modulo ? 1 : options.count("replicas", 3),
            options.count("virtual-nodes", 64),
            options.count("members", Integer.MAX_VALUE),
            options.millis("timeout-ms", 1_000),
            options.millis("retry-ms", 40),
            options.millis("gossip-ms", 100),
            options.millis("repair-ms", 500));
    return switch (name) {
      case "ring-modulo" -> () -> QuorumRing.modulo(all);
      case "ring-sloppy" -> {
        int read = options.count("read-quorum", 2);
        int write = options.count("write-quorum", 2);
        yield () -> new SloppyRing(all, read, write);
      }
      case "ring-quorum-naive" -> {
        int read = options.count("read-quorum", 2);
        int write = options.count("write-quorum", 2);
        yield () -> QuorumRing.naive(all, read, write);
      }
      case "ring-atomic" -> () -> new AtomicRing(all);
      default -> throw new IllegalArgumentException("unknown ring system " + name);
    };
  }
}
