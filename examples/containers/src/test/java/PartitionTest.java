import static dev.ordeal.nemesis.Fault.partition;
import static dev.ordeal.nemesis.Shape.HALVES;
import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.client.http.Http;
import dev.ordeal.harness.client.http.HttpSession;
import dev.ordeal.harness.cluster.containers.ContainerBackend;
import dev.ordeal.harness.cluster.containers.JavaImage;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.harness.junit.RequiresContainers;
import dev.ordeal.history.Op;
import dev.ordeal.workloads.Stores;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@RequiresContainers
@ExtendWith(OrdealExtension.class)
class PartitionTest {

  @Test
  void is_linearizable_without_the_cache(Trial trial) {
    partitioned(trial.on(cluster(false))).assertValid();
  }

  @Test
  void has_stale_reads_with_the_cache(Trial trial) {
    partitioned(trial.on(cluster(true))).assertAnomaly("stale-read");
  }

  /** Three containers. They reach n1 through Ordeal's proxies, which inject the partitions. */
  static ContainerBackend cluster(boolean staleReads) {
    return ContainerBackend.of(3, JavaImage.holding(StoreServer.class).modules("jdk.httpserver"))
        .command(place -> List.of("StoreServer", place.listen().host(), "" + place.listen().port()))
        .environment(place ->
            Map.of(
                "NAME", place.name(),
                "PRIMARY", "" + place.all().get("n1"),
                "STALE_READS", "" + staleReads));
  }

  static Run partitioned(Trial trial) {
    var connector = Http.within(ofSeconds(2)).connector(PartitionTest::client);
    var partitions = partition(HALVES).every(ofSeconds(4)).lasting(ofSeconds(2));
    var store = Stores.of(connector).pace(100, 1).linearizable();
    return trial.workload(store).faults(partitions).time(ofSeconds(9)).run();
  }

  /** The input of a write is [key value], and that of a read is [key nil]. */
  static Client client(HttpSession http) {
    return Client.on(
            "write", op -> http.put("/kv/" + pair(op).get(0)).json(pair(op).get(1)).complete(op))
        .on(
            "read",
            op ->
                http.get("/kv/" + pair(op).get(0))
                    .complete(
                        op, response -> op.ok(Arrays.asList(pair(op).get(0), response.value()))));
  }

  static List<?> pair(Op op) {
    return (List<?>) op.value();
  }
}
