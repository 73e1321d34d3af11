package dev.ordeal.systems.paxos;

import dev.ordeal.systems.port.NodeProgram;
import dev.ordeal.systems.service.Family;
import dev.ordeal.systems.service.Options;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/**
 * The family of Paxos systems, including a naive imitation. Options, in milliseconds: {@code
 * timeout-ms} (the request timeout, default 1000) and {@code retry-ms} (the retransmission
 * interval, default 40). {@code paxos-log} also has {@code election-ms} (default 200): a node
 * starts an election after the leader has been silent for between one and two times this value.
 */
public final class Paxoses implements Family {

  @Override
  public List<String> names() {
    return List.of("paxos-votes", "paxos-single", "paxos-log");
  }

  @Override
  public Supplier<NodeProgram> programs(String name, Options options) {
    Duration timeout = options.millis("timeout-ms", 1_000);
    Duration retry = options.millis("retry-ms", 40);
    return switch (name) {
      case "paxos-votes" -> () -> new MajorityVotes(timeout, retry);
      case "paxos-single" -> () -> new SingleDecree(timeout, retry);
      case "paxos-log" -> {
        var timings = new Timings(timeout, retry, options.millis("election-ms", 200));
        yield () -> new PaxosNode(timings);
      }
      default -> throw new IllegalArgumentException("unknown Paxos system " + name);
    };
  }
}
