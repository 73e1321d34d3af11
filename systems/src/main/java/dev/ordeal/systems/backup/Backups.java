package dev.ordeal.systems.backup;

import dev.ordeal.systems.port.NodeProgram;
import dev.ordeal.systems.service.Family;
import dev.ordeal.systems.service.Options;
import java.util.List;
import java.util.function.Supplier;

/**
 * The family of primary-backup replication systems. Options, in milliseconds: {@code heartbeat-ms}
 * (the primary's heartbeat interval, default 50), {@code suspect-ms} (how long a node may be silent
 * before the others continue without it, default 300) and {@code timeout-ms} (the request timeout,
 * default 1000).
 */
public final class Backups implements Family {

  @Override
  public List<String> names() {
    return List.of("backup-later", "backup-views");
  }

  @Override
  public Supplier<NodeProgram> programs(String name, Options options) {
    var timings =
        new Timings(
            options.millis("heartbeat-ms", 50),
            options.millis("suspect-ms", 300),
            options.millis("timeout-ms", 1_000));
    return switch (name) {
      case "backup-later" -> () -> new LateBackup(timings);
      case "backup-views" -> () -> new ViewedBackup(timings);
      default -> throw new IllegalArgumentException("unknown primary-backup system " + name);
    };
  }
}
