package dev.ordeal.benchmark.clusters;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static java.time.Duration.ofSeconds;

import dev.ordeal.benchmark.Build;
import dev.ordeal.benchmark.Case;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.client.http.Http;
import dev.ordeal.harness.client.http.HttpSession;
import dev.ordeal.harness.cluster.Membership;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Question;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A member that receives a snapshot stores its commit index before that snapshot, and cannot start
 * after a crash between the two. A member gets a snapshot if it is new, or 5,000 entries behind.
 */
final class Etcd10219 {
  private static final Http HTTP = Http.within(ofSeconds(1));

  /**
   * Starts a member. One without data joins under a new id, as etcd requires. A removed member
   * exits; its next start waits until {@link Members#join} lets it discard its data.
   */
  private static final String START =
      """
      while [ -e removed ]; do sleep 0.2; done
      if [ -e rejoins ]; then rm -rf member rejoins; fi
      ctl() { "$CTL" --endpoints="$ENDPOINTS" --command-timeout=1s member "$@"; }
      if [ -e "$TMPDIR/bootstrapped" ] && [ ! -d member/wal ]; then
        export ETCD_INITIAL_CLUSTER_STATE=existing
        while true; do
          own=$(ctl list | grep -F "$PEER,")
          case "$own" in
            *unstarted*) break ;;
            *started*) ctl remove "$(echo "$own" | cut -d, -f1)" ;;
            *) ctl add "$NODE" --peer-urls="$PEER" ;;
          esac || sleep 0.5
        done
      fi
      touch "$TMPDIR/bootstrapped"
      exec "$0" "$@"
      """;

  private Etcd10219() {}

  static Case declare() {
    return new Case("etcd-10219", "etcd", "etcd-io/etcd/issues/10219")
        .buggy("etcd=3.4.7")
        .fixed("etcd=3.4.9")
        .cluster(Etcd10219::define)
        .survivesLossOf(1)
        .plan(
            35,
            """
            timeline [
              at 6 s: leave etcd-1, for 6 s
              at 7 s, when all logs "snapshot count": slow-sync it 400 ms, for 15 s
              at 7 s, when all logs "restored snapshot", after 100 ms: kill it, for 1 s
            ]
            """)
        .cause(Set.of("failed-restart"), "state\\.commit \\d+ is out of range");
  }

  private static Trial define(Trial trial, Build build) {
    var etcd =
        Service.process("etcd", "sh", "-c", START, build.program("etcd"))
            .replicas(3)
            .port("peer", 2380)
            .environment("CTL", build.program("etcdctl"))
            .environment("ENDPOINTS", "${etcd.addresses}")
            .environment("NODE", "${name}")
            .environment("PEER", "http://${peer.advertised.address}")
            .arguments(
                "--name=${name}",
                "--data-dir=${data}",
                "--enable-v2",
                "--snapshot-count=100",
                "--election-timeout=500",
                "--listen-client-urls=http://${address}",
                "--advertise-client-urls=http://${address}",
                "--listen-peer-urls=http://${peer.address}",
                "--initial-advertise-peer-urls=http://${peer.advertised.address}",
                "--initial-cluster=etcd-1=http://${etcd-1.peer.advertised.address},"
                    + "etcd-2=http://${etcd-2.peer.advertised.address},"
                    + "etcd-3=http://${etcd-3.peer.advertised.address}")
            .readyAt("/health")
            .probe(Question.http("/version"))
            .leaderWhen(Etcd10219::leads)
            .restartsOnExit()
            .withDisks();
    return trial.on(Stack.of(etcd).membership(Members::new)).workload(EtcdRegisters.workload(HTTP));
  }

  private static HttpSession direct(Node node) {
    return HTTP.at(node.direct(node.name()));
  }

  /** Avoids another defect: the status request of API version 3 crashes a removed member. */
  private static boolean leads(Node node) throws Exception {
    return "StateLeader".equals(direct(node).get("/v2/stats/self").send().at("/state"));
  }

  /** Changes the members through the leader. A node that has never started is no member yet. */
  private record Members(List<Node> nodes) implements Membership {
    @Override
    public Set<String> members() {
      return withLeader(Members::ids).keySet();
    }

    @Override
    public void join(Node node) {
      try {
        if (Files.exists(marker(node, "removed"))) {
          Files.move(marker(node, "removed"), marker(node, "rejoins"), REPLACE_EXISTING);
        }
      } catch (IOException failure) {
        throw new UncheckedIOException(failure);
      }
    }

    @Override
    public void leave(Node node) {
      withLeader(leader -> {
        Object id = ids(leader).get(node.name());
        if (id != null) {
          Files.writeString(marker(node, "removed"), "");
          leader.post("/v3/cluster/member/remove").json(Map.of("ID", id)).send();
        }
        return node;
      });
    }

    private static Path marker(Node node, String name) {
      return Path.of(node.fill("${data}"), name);
    }

    private static Map<String, Object> ids(HttpSession leader) throws Exception {
      var list = leader.post("/v3/cluster/member/list").json(Map.of()).send();
      var ids = new HashMap<String, Object>();
      for (Object entry : (List<?>) list.at("/members")) {
        if (entry instanceof Map<?, ?> member && member.get("name") instanceof String name) {
          ids.put(name, member.get("ID"));
        }
      }
      return ids;
    }

    private interface Request<T> {
      T send(HttpSession leader) throws Exception;
    }

    /** Retries, because etcd rejects a change until all members have been connected for 5 s. */
    private <T> T withLeader(Request<T> request) {
      long deadline = System.nanoTime() + ofSeconds(20).toNanos();
      Exception last = null;
      try {
        while (System.nanoTime() < deadline) {
          for (Node node : nodes) {
            try {
              if (leads(node)) {
                return request.send(direct(node));
              }
            } catch (InterruptedException interrupted) {
              throw interrupted;
            } catch (Exception failure) {
              last = failure;
            }
          }
          Thread.sleep(200);
        }
      } catch (InterruptedException interrupted) {
        Thread.currentThread().interrupt();
        last = interrupted;
      }
      throw new IllegalStateException("no leader accepted the request", last);
    }
  }
}
