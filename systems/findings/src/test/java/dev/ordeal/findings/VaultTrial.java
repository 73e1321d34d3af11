package dev.ordeal.findings;

import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.client.http.Http;
import dev.ordeal.harness.client.http.HttpSession;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Question;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.workloads.Clients;
import dev.ordeal.workloads.Sets;
import dev.ordeal.workloads.Stores;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Trials of three Vault 2.0.1 servers with their integrated Raft storage and its default timeouts.
 * A server that gets its unseal key again while it joins the cluster later stays active beside its
 * successor, and serves stale reads. The control sends the key once, and checks only that no secret
 * is lost: the active server reads without a quorum, so a read just after a pause may be stale too.
 */
@Tag("benchmark")
@Requires(program = "vault", conda = "vault")
@ExtendWith(OrdealExtension.class)
class VaultTrial {
  private static final String TOKEN = "X-Vault-Token";
  private static final Http ADMIN = Http.within(ofSeconds(30));

  /** A standby redirects a request that it has failed to forward, which may have taken effect. */
  private static final Http CLIENTS = Http.within(ofSeconds(2)).header(TOKEN, "trial").info(307);

  private static final String SETTINGS =
      """
      disable_mlock = true
      api_addr = "http://${advertised.address}"
      cluster_addr = "https://${cluster.advertised.address}"
      listener "tcp" {
        address = "${address}"
        cluster_address = "${cluster.address}"
        tls_disable = true
      }
      storage "raft" {
        path = "${data}"
        node_id = "${name}"
        retry_join { leader_api_addr = "http://${vault-1.advertised.address}" }
      }
      """;

  /** The unseal key of the current cluster, which a server needs after each start. */
  private volatile String key = "";

  private static HttpSession admin(Node node) {
    return ADMIN.at(node.direct(node.name()));
  }

  private static String status(Node node, String path, String field) throws Exception {
    return String.valueOf(admin(node).get("/v1/sys/" + path).send().at(field));
  }

  /** A server that is joining the cluster may reject the key for a moment. */
  private boolean acceptsKey(Node node) throws Exception {
    var request = admin(node).post("/v1/sys/unseal").json(Map.of("key", key));
    return request.ok(200, 400, 500).send().status() == 200;
  }

  private static boolean is(Node node, String state) throws Exception {
    return status(node, "seal-status", "/" + state).equals("true");
  }

  private boolean isReady(Node node) {
    try {
      return !is(node, "initialized") || (acceptsKey(node) && !is(node, "sealed"));
    } catch (Exception notYet) {
      return false;
    }
  }

  private static void await(Callable<Boolean> condition) throws Exception {
    for (int attempt = 0; !condition.call(); attempt++) {
      if (attempt == 240) {
        throw new IllegalStateException("the servers did not form a cluster");
      }
      Thread.sleep(250);
    }
  }

  private void initialise(List<Node> nodes, boolean repeatsKey) throws Exception {
    var first = admin(nodes.get(0));
    var shares = Map.of("secret_shares", 1, "secret_threshold", 1);
    var secrets = first.post("/v1/sys/init").json(shares).send();
    key = "" + secrets.at("/keys/0");
    String root = "" + secrets.at("/root_token");
    for (Node node : nodes) {
      await(() -> is(node, "initialized") && acceptsKey(node));
      await(() -> (!repeatsKey || acceptsKey(node)) && !is(node, "sealed"));
    }
    var health = first.get("/v1/sys/storage/raft/autopilot/state").header(TOKEN, root);
    await(() -> health.send().at("/data/voters/2") != null);
    first.post("/v1/auth/token/create").header(TOKEN, root).json(Map.of("id", "trial")).send();
    first.post("/v1/sys/mounts/kv").header(TOKEN, root).json(Map.of("type", "kv")).send();
  }

  private static Client store(HttpSession vault) {
    return Clients.store(
        key -> {
          Object value = vault.get("/v1/kv/" + key).ok(200, 404).send().at("/data/value");
          return value == null ? null : Long.valueOf("" + value);
        },
        (key, value) -> vault.post("/v1/kv/" + key).json(Map.of("value", "" + value)).send());
  }

  private static Client set(HttpSession vault) {
    return Clients.set(
        element -> vault.post("/v1/kv/" + element).json(Map.of("value", "")).send(),
        () ->
            vault.get("/v1/kv?list=true").ok(200, 404).send().at("/data/keys")
                    instanceof List<?> keys
                ? keys.stream().map(name -> Long.valueOf("" + name)).toList()
                : List.of());
  }

  private Trial list(Trial trial, boolean repeatsKey) {
    var vault =
        Service.process("vault", "vault", "server", "-config=vault.hcl")
            .replicas(3)
            .port("cluster", 8201)
            .file("vault.hcl", SETTINGS)
            .readyWhen(this::isReady)
            .probe(Question.http("/v1/sys/seal-status"))
            .leaderWhen(node -> status(node, "leader", "/is_self").equals("true"));
    return trial.on(Stack.of(vault)).setup(nodes -> initialise(nodes, repeatsKey)).allExperiments();
  }

  @Test
  void the_list_finds_stale_reads_after_a_repeated_key(Trial trial) {
    var store = Stores.of(CLIENTS.connector(VaultTrial::store)).pace(50, 10).linearizable();
    list(trial, true).workload(store).failFast().run().assertAnomaly("stale-read");
  }

  @Test
  void the_list_passes_its_writes(Trial trial) {
    var set = Sets.durable(CLIENTS.connector(VaultTrial::set));
    list(trial, false).workload(set).concurrency(6).pace(0.1).run().assertValid();
  }
}
