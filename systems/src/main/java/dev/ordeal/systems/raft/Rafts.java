package dev.ordeal.systems.raft;

import dev.ordeal.systems.port.NodeProgram;
import dev.ordeal.systems.service.Family;
import dev.ordeal.systems.service.Options;
import java.util.List;
import java.util.function.Supplier;

/**
 * The family of Raft systems. Options: {@code members} (the number of initial members, default all
 * nodes), {@code snapshot-entries} (the number of entries that the log accumulates before it is
 * compacted into a snapshot, default 1000), {@code heartbeat-ms} (the leader's heartbeat interval,
 * default 50), {@code election-ms} (the minimum election timeout, randomised up to twice this
 * value, default 300) and {@code timeout-ms} (the request timeout, default 1000).
 */
public final class Rafts implements Family {

  @Override
  public List<String> names() {
    return List.of("raft-votes", "raft");
  }

  @Override
  public Supplier<NodeProgram> programs(String name, Options options) {
    var all =
        new RaftOptions(
            options.count("members", Integer.MAX_VALUE),
            options.millis("heartbeat-ms", 50),
            options.millis("election-ms", 300),
            options.millis("timeout-ms", 1_000),
            options.count("snapshot-entries", 1_000));
    return switch (name) {
      case "raft-votes" -> () -> new RaftNode(all, new VotesAlone());
      case "raft" -> () -> new RaftNode(all, new Rules());
      default -> throw new IllegalArgumentException("unknown Raft system " + name);
    };
  }
}
