import static dev.ordeal.nemesis.Fault.kill;
import static dev.ordeal.nemesis.Fault.partition;
import static dev.ordeal.nemesis.Shape.ISOLATE_LEADER;
import static dev.ordeal.nemesis.Targets.one;
import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.processes.SshHosts;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.nemesis.Mix;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(OrdealExtension.class)
class HostsIT {
  @Test
  void survives_partitions_and_kills(Trial trial) {
    var hosts = SshHosts.of("db1", "db2", "db3").upload(Path.of("/usr/bin/etcd"));
    var faults = Mix.of(2, partition(ISOLATE_LEADER)).or(1, kill(one()));
    trial
        .on(Stack.of(Etcd.CLUSTER).on(hosts))
        .workload(Etcd.registers(false))
        .faults(faults.every(ofSeconds(8)).lasting(ofSeconds(4)))
        .time(ofSeconds(60))
        .run()
        .assertValid();
  }
}
