package dev.ordeal.findings;

import static dev.ordeal.nemesis.Fault.partition;
import static dev.ordeal.nemesis.Shape.ISOLATE_ONE;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Seeds;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.client.http.Http;
import dev.ordeal.harness.client.http.HttpSession;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Question;
import dev.ordeal.harness.cluster.processes.ProcessBackend;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.workloads.Clients;
import dev.ordeal.workloads.Locks;
import dev.ordeal.workloads.Stores;
import java.util.Base64;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Trials of etcd 3.4.23. Its lock depends on a lease, so it has two holders when one of them is
 * partitioned away; etcd's documentation now states that no such lock can do better. This version
 * also grants the lock to a client whose lease expired while it waited, which later versions
 * reject. Its keys are linearizable. All of this was first found in 3.4.3 (<a
 * href="https://jepsen.io/blog/2020-01-30-etcd-3.4.3">Jepsen, 2020</a>).
 */
@Tag("benchmark")
@Requires(program = "etcd", debian = "etcd-server")
@ExtendWith(OrdealExtension.class)
@Needs(Need.PACKETS)
class EtcdTrial {
  private static final String START =
      """
      exec etcd --name=${name} --data-dir=${data} --heartbeat-interval=50 --election-timeout=500 \\
        --listen-client-urls=http://${address} --advertise-client-urls=http://${address} \\
        --pre-vote --listen-peer-urls=http://${peer.address} \\
        --initial-advertise-peer-urls=http://${peer.address} --initial-cluster=\\
      n1=http://${n1.peer.address},n2=http://${n2.peer.address},n3=http://${n3.peer.address}
      """;

  private static final ProcessBackend CLUSTER =
      ProcessBackend.of(3, "sh", "-c", START)
          .ports("peer")
          .packets()
          .readyAt("/health")
          .probe(Question.http("/version"))
          .leaderWhen(EtcdTrial::leads);

  private static boolean leads(Node node) throws Exception {
    var etcd = Http.within(ofSeconds(1)).at(node.direct(node.name()));
    var status = etcd.post("/v3/maintenance/status").json(Map.of()).send();
    return status.at("/header/member_id").equals(status.at("/leader"));
  }

  private static Trial on(Trial trial, Workload workload) {
    return partitioned(trial.on(CLUSTER), workload);
  }

  static Trial partitioned(Trial trial, Workload workload) {
    var cuts = partition(ISOLATE_ONE).every(ofSeconds(4)).lasting(ofSeconds(3));
    return trial.workload(workload).faults(cuts).time(ofSeconds(30));
  }

  static Workload locks() {
    return Locks.exclusive(Http.within(ofSeconds(10)).connector(EtcdTrial::lock), ofSeconds(1));
  }

  /** Returns a lock client that keeps renewing a lease of 1 s, the shortest that etcd allows. */
  private static Client lock(HttpSession etcd) {
    var lease = new AtomicReference<Object>("0");
    return Clients.lock(
            () -> {
              lease.set(etcd.post("/v3/lease/grant").json(Map.of("TTL", 1)).send().at("/ID"));
              var lock = Map.of("name", base64("lock"), "lease", lease.get());
              return etcd.post("/v3/lock/lock").json(lock).send().at("/key");
            },
            key -> etcd.post("/v3/lock/unlock").json(Map.of("key", key)).send())
        .every(
            ofMillis(250),
            () -> etcd.post("/v3/lease/keepalive").json(Map.of("ID", lease.get())).send());
  }

  /** A local read, which etcd calls serializable, does not consult the leader. */
  private static Client keys(HttpSession etcd, boolean readsLocally) {
    return Clients.store(
        key -> {
          var query = Map.of("key", base64(key), "serializable", readsLocally);
          var range = etcd.post("/v3/kv/range").json(query).readOnly();
          var value = range.send().at("/kvs/0/value");
          return value == null
              ? null
              : Long.valueOf(new String(Base64.getDecoder().decode("" + value), US_ASCII));
        },
        (key, value) ->
            etcd.post("/v3/kv/put")
                .json(Map.of("key", base64(key), "value", base64(value)))
                .send());
  }

  private static String base64(Object text) {
    return Base64.getEncoder().encodeToString(("" + text).getBytes(US_ASCII));
  }

  @Test
  void a_lock_has_two_holders_when_one_is_cut_off(Trial trial) {
    var locks = on(trial, locks()).concurrency(6);
    Seeds.configured(1).assertAnomaly(locks, "mutual-exclusion", 0.8);
  }

  @Test
  void keys_are_linearizable(Trial trial) {
    Seeds.configured(1).assertValid(on(trial, store(false)));
  }

  @Test
  void keys_are_linearizable_under_everything(Trial trial) {
    Seeds.configured(1)
        .assertValid(on(trial, store(false)).faults(Plan.everything()).time(ofSeconds(60)));
  }

  @Test
  void the_list_finds_stale_local_reads(Trial trial) {
    var list = trial.on(CLUSTER).workload(store(true)).pace(0.3).allExperiments();
    list.failFast().run().assertAnomaly("stale-read");
  }

  @Test
  void the_list_finds_two_holders(Trial trial) {
    var list = trial.on(CLUSTER).workload(locks()).concurrency(6).allExperiments();
    list.failFast().run().assertAnomaly("mutual-exclusion");
  }

  @Test
  void the_list_passes_the_keys(Trial trial) {
    var list = trial.on(CLUSTER).workload(store(false)).pace(0.3).allExperiments();
    list.survivesLossOf(1).run().assertValid();
  }

  @Test
  void an_older_log_on_one_node_loses_writes(Trial trial) {
    var damaged = trial.on(CLUSTER.toleratesFileDamage()).workload(store(false)).pace(0.3);
    Damage.run(damaged, "member/wal/N.wal by an older version")
        .assertAnomaly(Set.of("lost-write", "stale-read"));
  }

  static Workload store(boolean readsLocally) {
    var keys = Http.within(ofSeconds(2)).connector(etcd -> keys(etcd, readsLocally));
    return Stores.of(keys).pace(200, 20).linearizable();
  }
}
