import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.client.http.Http;
import dev.ordeal.harness.client.http.HttpSession;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Question;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.workloads.Clients;
import dev.ordeal.workloads.Stores;
import java.util.Base64;
import java.util.Map;

/** A three-node etcd, and a workload for its HTTP API. */
final class Etcd {
  static final Http HTTP = Http.within(ofSeconds(1));

  static final Service CLUSTER =
      Service.process("etcd", "etcd", "--name=${name}", "--data-dir=${data}")
          .replicas(3)
          .port("peer", 2380)
          .arguments(
              "--pre-vote",
              "--listen-client-urls=http://${address}",
              "--advertise-client-urls=http://${address}",
              "--listen-peer-urls=http://${peer.address}",
              "--initial-advertise-peer-urls=http://${peer.advertised.address}",
              "--initial-cluster=etcd-1=http://${etcd-1.peer.advertised.address},"
                  + "etcd-2=http://${etcd-2.peer.advertised.address},"
                  + "etcd-3=http://${etcd-3.peer.advertised.address}")
          .readyAt("/health")
          .probe(Question.http("/version"))
          .leaderWhen(Etcd::leads);

  static boolean leads(Node node) throws Exception {
    var etcd = HTTP.at(node.direct(node.name()));
    var status = etcd.post("/v3/maintenance/status").json(Map.of()).send();
    return status.at("/header/member_id").equals(status.at("/leader"));
  }

  static Workload registers(boolean localReads) {
    return Stores.of(HTTP.connector(etcd -> client(etcd, localReads))).pace(50, 10).linearizable();
  }

  static Client client(HttpSession etcd, boolean localReads) {
    return Clients.store(
        key -> {
          var range = Map.of("key", encode(key), "serializable", localReads);
          var value = etcd.post("/v3/kv/range").json(range).readOnly().send().at("/kvs/0/value");
          return value == null ? null : decode(value);
        },
        (key, value) -> {
          var put = Map.of("key", encode(key), "value", encode(value));
          etcd.post("/v3/kv/put").json(put).send();
        });
  }

  private static String encode(Object value) {
    return Base64.getEncoder().encodeToString(value.toString().getBytes(UTF_8));
  }

  private static Long decode(Object base64) {
    return Long.valueOf(new String(Base64.getDecoder().decode(base64.toString()), UTF_8));
  }

  private Etcd() {}
}
