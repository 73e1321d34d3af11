package dev.ordeal.systems.experiments;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.internal.experiments.ExperimentLog.Entry;
import dev.ordeal.checkers.logs.LogAnomaly;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.client.Outcomes;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.results.RunStore;
import dev.ordeal.systems.Clusters;
import dev.ordeal.systems.Systems;
import dev.ordeal.workloads.Clients;
import dev.ordeal.workloads.LogClient;
import dev.ordeal.workloads.OffsetLogs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the final phase of logs with offsets covers every key, consumer and the group. */
@Tag("ci")
class OffsetLogFinalPhaseTest {
  /** The number of records after which the late bugs begin. */
  private static final int EARLY = 50;

  private static final long FIRST_MARKER = 1_000_000_000;

  enum Bug {
    NONE,
    KEY_STAYS_DOWN,
    WATCH_DOES_NOT_RESUME,
    GROUP_STALLS,
    GROUP_FAILS,
    GROUP_LACKS_A_KEY,
    GROUP_STARTS_LATE,
    NODE_REPEATS_A_RECORD,
    KEEPS_ONLY_MARKERS,
    FORGETS_COMMITS_ONCE,
    FORGETS_A_COMMIT_JUST_BEFORE_THE_NEXT,
    RETURNS_STALE_COMMITS,
    REJECTS_SENDS,
    REJECTS_MEMBERS,
    TRANSACTIONS_RECOVER_LATE
  }

  @TempDir private Path folder;
  private final Map<String, List<Long>> logs = new TreeMap<>();
  private final Map<String, Long> committed = new HashMap<>();
  private int sent;
  private int reads;
  private int commitCount;
  private Map<String, Long> beforeLastCommit = Map.of();

  /** Every member of the group reads every key. */
  private final class Session implements LogClient {
    private final Bug bug;
    private final String node;
    private final Map<String, Long> positions = new TreeMap<>();
    private boolean isMember;
    private int sentAtSeek;

    Session(Bug bug, String node) {
      this.bug = bug;
      this.node = node;
    }

    private List<Long> log(String key) {
      return logs.computeIfAbsent(key, any -> new ArrayList<>());
    }

    @Override
    public long send(String key, long value) throws IOException {
      if (bug == Bug.REJECTS_SENDS
          || (bug == Bug.KEY_STAYS_DOWN && sent > EARLY && key.equals("k1"))) {
        throw new IOException("no leader");
      }
      if (++sent == EARLY && bug == Bug.FORGETS_COMMITS_ONCE) {
        committed.clear();
      }
      log(key).add(value);
      return log(key).size() - 1L;
    }

    @Override
    public List<Long> transact(List<Message> messages, boolean commits) throws IOException {
      if (sent > EARLY && log("k0").stream().allMatch(value -> value < FIRST_MARKER)) {
        throw new IOException("no coordinator");
      }
      var offsets = new ArrayList<Long>();
      for (Message one : commits ? messages : List.<Message>of()) {
        offsets.add(send(one.key(), one.value()));
      }
      return offsets;
    }

    @Override
    public void seek(Map<String, Long> offsets) {
      isMember = false;
      sentAtSeek = sent;
      positions.putAll(offsets);
    }

    @Override
    public void subscribe(List<String> keys) {
      isMember = true;
      long first = bug == Bug.GROUP_STARTS_LATE ? 5 : 0;
      keys.forEach(key -> positions.put(key, committed.getOrDefault(key, first)));
      if (bug == Bug.GROUP_LACKS_A_KEY) {
        positions.remove("k1");
      }
    }

    @Override
    public List<Entry> poll() throws IOException {
      if (isMember && bug == Bug.REJECTS_MEMBERS) {
        if (++reads % 2 == 0) {
          throw new IOException("unsupported protocol");
        }
        return List.of();
      } else if (isMember && bug == Bug.GROUP_FAILS && sent > EARLY) {
        throw new IOException("no coordinator");
      } else if ((bug == Bug.GROUP_STALLS && isMember && sent > EARLY)
          || (bug == Bug.WATCH_DOES_NOT_RESUME && !isMember && sentAtSeek / 10 < sent / 10)) {
        return List.of();
      } else if (bug == Bug.NODE_REPEATS_A_RECORD && node.equals("n1") && sent > EARLY) {
        return List.of(new Entry("k0", 0, log("k0").get(0)));
      }
      var entries = new ArrayList<Entry>();
      for (var position : positions.entrySet()) {
        List<Long> log = log(position.getKey());
        for (int at = position.getValue().intValue(); at < log.size(); at++) {
          if (bug != Bug.KEEPS_ONLY_MARKERS || log.get(at) >= FIRST_MARKER) {
            entries.add(new Entry(position.getKey(), at, log.get(at)));
          }
          position.setValue(at + 1L);
        }
      }
      return entries;
    }

    @Override
    public boolean commit(Map<String, Long> offsets) {
      if (bug == Bug.FORGETS_A_COMMIT_JUST_BEFORE_THE_NEXT && ++commitCount == 5) {
        committed.clear();
        committed.putAll(beforeLastCommit);
      }
      beforeLastCommit = Map.copyOf(committed);
      committed.putAll(offsets);
      return true;
    }

    @Override
    public Map<String, Long> committed(List<String> keys) {
      return bug == Bug.RETURNS_STALE_COMMITS && ++reads % 3 == 0 ? Map.of() : committed;
    }
  }

  private Verdict verdict(Bug bug, int clients, LogAnomaly... allowed) {
    return run(bug, clients, allowed).verdict();
  }

  private Run run(Bug bug, int clients, LogAnomaly... allowed) {
    var connector =
        Outcomes.standard()
            .reads("poll", "seek")
            .connector(node -> Clients.offsetLog(new Session(bug, node.name())));
    var workload = OffsetLogs.of(connector).groups().allowing(allowed);
    return Trial.named("logs")
        .faults(Plan.calm())
        .seed(1)
        .store(RunStore.at(folder).withoutReports())
        .quiet()
        .on(Clusters.simulated(3, Systems.named("raft", Map.of())))
        .workload(bug == Bug.TRANSACTIONS_RECOVER_LATE ? workload.transactions() : workload)
        .concurrency(clients)
        .time(ofSeconds(2))
        .recovery(ofSeconds(6))
        .run();
  }

  @Test
  void the_group_does_not_overwrite_lost_commits() {
    assertThat(verdict(Bug.FORGETS_COMMITS_ONCE, 6).counts()).containsOnlyKeys("lost-commit");
  }

  /** A client that retries a commit across a restart gives no read the time to see the loss. */
  @ParameterizedTest
  @ValueSource(ints = {2, 6, 12})
  void a_commit_in_flight_does_not_hide_the_loss_of_the_latest_one(int clients) {
    assertThat(verdict(Bug.FORGETS_A_COMMIT_JUST_BEFORE_THE_NEXT, clients).counts())
        .containsOnlyKeys("lost-commit");
  }

  @ParameterizedTest
  @EnumSource(names = {"RETURNS_STALE_COMMITS", "TRANSACTIONS_RECOVER_LATE"})
  void a_passing_problem_is_no_violation(Bug bug) {
    run(bug, 6).assertValid();
  }

  @ParameterizedTest
  @EnumSource(names = {"REJECTS_SENDS", "REJECTS_MEMBERS"})
  void the_final_phase_does_not_wait_for_what_has_never_worked(Bug bug) {
    Run run = run(bug, 6);

    assertThat(run.verdict().validity()).as("%s", run.verdict()).isEqualTo(Validity.UNKNOWN);
    assertThat(run.history().time(run.history().size() - 1)).isLessThan(ofSeconds(4).toNanos());
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 6})
  void a_correct_broker_passes_with_any_number_of_clients(int clients) {
    run(Bug.NONE, clients).assertValid();
  }

  @ParameterizedTest
  @CsvSource({
    "WATCH_DOES_NOT_RESUME, stalled-poll",
    "GROUP_STALLS, stalled-poll",
    "GROUP_LACKS_A_KEY, stalled-poll",
    "GROUP_STARTS_LATE, skipped-record",
    "NODE_REPEATS_A_RECORD, stalled-poll"
  })
  void a_consumer_that_misses_records_is_a_violation(Bug bug, String anomaly) {
    assertThat(verdict(bug, 6, LogAnomaly.REWOUND_POLL).counts()).containsOnlyKeys(anomaly);
  }

  @ParameterizedTest
  @CsvSource({
    "KEY_STAYS_DOWN, ABORTED_READ, whether key k1 has recovered",
    "GROUP_FAILS, ABORTED_READ, whether the polls of the group reach",
    "REJECTS_MEMBERS, ABORTED_READ, unsupported protocol",
    "KEEPS_ONLY_MARKERS, LOST_RECORD, no poll returned an acknowledged record of the load"
  })
  void a_part_that_was_not_shown_is_inconclusive(Bug bug, LogAnomaly allowed, String reason) {
    Verdict verdict = verdict(bug, 6, allowed);

    assertThat(verdict.validity()).isEqualTo(Validity.UNKNOWN);
    assertThat(verdict.reason()).contains(reason);
  }
}
