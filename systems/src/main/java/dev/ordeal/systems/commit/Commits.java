package dev.ordeal.systems.commit;

import dev.ordeal.systems.port.NodeProgram;
import dev.ordeal.systems.service.Family;
import dev.ordeal.systems.service.Options;
import java.util.List;
import java.util.function.Supplier;

/**
 * The family of two-phase commit (2PC) variants. Options, in milliseconds: {@code timeout-ms} (the
 * request timeout, half of which is available for voting, default 1000), {@code lock-wait-ms} (how
 * long a transaction waits for its locks at a shard, default 200), {@code retry-ms} (the delay
 * before an inquiry or a decision is sent again, default 40) and {@code patience-ms} (how long a
 * participant of {@code 2pc-impatient} waits for the decision before it aborts, default 100).
 */
public final class Commits implements Family {

  @Override
  public List<String> names() {
    return List.of(
        "2pc-forgetful", "2pc-impatient", "2pc-unlocked", "2pc-durable", "2pc-replicated");
  }

  @Override
  public Supplier<NodeProgram> programs(String name, Options options) {
    var timings =
        new Timings(
            options.millis("timeout-ms", 1_000),
            options.millis("lock-wait-ms", 200),
            options.millis("retry-ms", 40),
            options.millis("patience-ms", 100));
    return switch (name) {
      case "2pc-forgetful" -> () -> new ForgetfulCommit(timings);
      case "2pc-impatient" -> () -> new ImpatientCommit(timings);
      case "2pc-unlocked" -> () -> new UnlockedCommit(timings);
      case "2pc-durable" -> () -> new DurableCommit(timings);
      case "2pc-replicated" -> () -> new ReplicatedCommit(timings);
      default -> throw new IllegalArgumentException("unknown two-phase commit system " + name);
    };
  }
}
