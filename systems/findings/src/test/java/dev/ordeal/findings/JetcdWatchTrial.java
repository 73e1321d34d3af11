package dev.ordeal.findings;

import static dev.ordeal.nemesis.Fault.reset;
import static dev.ordeal.nemesis.Shape.CLIENTS;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import dev.ordeal.harness.Seeds;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.client.Outcomes;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Question;
import dev.ordeal.harness.cluster.processes.ProcessBackend;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.workloads.Clients;
import dev.ordeal.workloads.LogClient;
import dev.ordeal.workloads.OffsetLogs;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.watch.WatchResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Trials of the watches of jetcd 0.8.7, on etcd 3.4.23. When etcd confirms a watch, jetcd moves its
 * position to the current revision. If the connection breaks before the backlog has arrived, jetcd
 * therefore resumes after the backlog. The control watches again by itself after an error.
 */
@Tag("benchmark")
@Requires(program = "etcd", debian = "etcd-server")
@ExtendWith(OrdealExtension.class)
class JetcdWatchTrial {
  private static final String START =
      """
      exec etcd --name=${name} --data-dir=${data} \\
        --listen-client-urls=http://${address} --advertise-client-urls=http://${address} \\
        --listen-peer-urls=http://${peer.address} \\
        --initial-advertise-peer-urls=http://${peer.address} \\
        --initial-cluster=${name}=http://${peer.address}
      """;

  private static final ProcessBackend ETCD =
      ProcessBackend.of(1, "sh", "-c", START)
          .ports("peer")
          .readyAt("/health")
          .probe(Question.http("/version"));

  /** A put is a send, a revision is an offset, and a new watch is a seek. */
  private static final class Watches implements LogClient {
    private final Client etcd;
    private final boolean trustsResumption;
    private final List<Watch.Watcher> watchers = new ArrayList<>();
    private BlockingQueue<Entry> events = new LinkedBlockingQueue<>();
    private CompletableFuture<Void> broken = new CompletableFuture<>();

    Watches(Node node, boolean trustsResumption) {
      this.etcd = Client.builder().endpoints("http://" + node.hostPort()).build();
      this.trustsResumption = trustsResumption;
    }

    @Override
    public long send(String key, long value) throws Exception {
      var put = etcd.getKVClient().put(bytes(key), bytes("" + value));
      return put.get(2, SECONDS).getHeader().getRevision();
    }

    @Override
    public void seek(Map<String, Long> offsets) {
      watchers.forEach(Watch.Watcher::close);
      watchers.clear();
      events = new LinkedBlockingQueue<>();
      broken = new CompletableFuture<>();
      offsets.forEach((key, revision) -> watchers.add(watch(key, revision, events, broken)));
    }

    private Watch.Watcher watch(
        String key, long revision, BlockingQueue<Entry> to, CompletableFuture<Void> failure) {
      // For etcd, the revision 0 means the current one.
      var from = WatchOption.builder().withRevision(Math.max(1, revision)).build();
      return etcd.getWatchClient()
          .watch(bytes(key), from, one -> add(key, one, to), failure::completeExceptionally);
    }

    private static void add(String key, WatchResponse response, BlockingQueue<Entry> to) {
      for (var event : response.getEvents()) {
        var put = event.getKeyValue();
        to.add(new Entry(key, put.getModRevision(), Long.parseLong(put.getValue().toString())));
      }
    }

    @Override
    public List<Entry> poll() throws Exception {
      var entries = new ArrayList<Entry>();
      Entry first = events.poll(50, MILLISECONDS);
      if (first != null) {
        entries.add(first);
        events.drainTo(entries);
      }
      if (!trustsResumption && broken.isDone()) {
        broken.get(); // Throws, so the workload seeks to the offsets that it has polled.
      }
      return entries;
    }

    @Override
    public void close() {
      etcd.close();
    }

    private static ByteSequence bytes(String text) {
      return ByteSequence.from(text, UTF_8);
    }
  }

  private static Trial on(Trial trial, boolean trustsResumption) {
    var clients =
        Outcomes.standard()
            .reads("poll", "seek")
            .connector(node -> Clients.offsetLog(new Watches(node, trustsResumption)));
    return trial
        .on(ETCD)
        .workload(OffsetLogs.of(clients))
        .faults(reset(CLIENTS).every(ofMillis(1_500)).lasting(ofMillis(20)).after(ofSeconds(3)))
        .time(ofSeconds(40));
  }

  @Test
  void a_watch_skips_events_when_it_resumes(Trial trial) {
    Seeds.configured(1).assertAnomaly(on(trial, true), "skipped-record", 0.8);
  }

  @Test
  void a_new_watch_skips_nothing(Trial trial) {
    Seeds.configured(1).assertValid(on(trial, false));
  }
}
