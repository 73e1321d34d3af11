package dev.ordeal.workloads.conformance;

import static dev.ordeal.checkers.logs.LogAnomaly.ABORTED_READ;
import static dev.ordeal.checkers.logs.LogAnomaly.DUPLICATE_RECORD;
import static dev.ordeal.checkers.logs.LogAnomaly.REWOUND_POLL;
import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.client.Client;
import dev.ordeal.workloads.Clients;
import dev.ordeal.workloads.LogClient;
import dev.ordeal.workloads.OffsetLogs;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeoutException;

/**
 * The conformance suite's reference broker, with one consumer group and transactions, whose markers
 * leave gaps between offsets. It records when a bug has become observable.
 */
final class LogBroker {
  /** Bugs that apply only to logs with offsets. */
  enum LogBug {
    FILLS_A_GAP,
    SHARES_AN_OFFSET,
    SKIPS,
    SKIPS_IN_A_REBALANCE,
    REWINDS,
    SHOWS_ABORTED,
    COMMITS_A_PART,
    CORRUPTS,
    FORGETS_COMMITS,
    FORGETS_COMMITS_AT_A_KILL,
    FORGETS_THE_LATEST_COMMIT,
    COMMITS_AHEAD,
    STALLS
  }

  private record Stored(long offset, long value, long visibleAt, boolean isAcknowledged) {}

  private static final int BATCH = 30;
  private static final int SOME = 5;
  private static final double RARE = 0.05;

  private final Testbed testbed;

  /** Whether it duplicates records, redelivers them and shows aborted ones by design. */
  private final boolean isLenient;

  private final Map<String, List<Stored>> logs = new TreeMap<>();
  private final Map<String, Long> ends = new HashMap<>();
  private final Map<String, Long> committed = new HashMap<>();

  /** The offsets that the latest acknowledged commit replaced. */
  private final Map<String, Long> overwritten = new HashMap<>();

  /** The offset after the last record that a member has received. */
  private final Map<String, Long> delivered = new HashMap<>();

  private final List<Session> members = new ArrayList<>();
  private final long lag;
  private int generation;
  private boolean hasCommit;

  private LogBroker(Testbed testbed, boolean isLenient) {
    this.testbed = testbed;
    this.isLenient = isLenient;
    lag = testbed.has(Quirk.LATE_EFFECTS) ? testbed.upTo(Testbed.TIME.dividedBy(10)) : 0;
    testbed.onKill(any -> {
      logs.keySet().forEach(this::crash);
      if (testbed.has(LogBug.FORGETS_COMMITS_AT_A_KILL) && hasCommit) {
        committed.clear();
        testbed.violated();
      } else if (testbed.has(LogBug.FORGETS_THE_LATEST_COMMIT) && !overwritten.isEmpty()) {
        committed.putAll(overwritten);
        testbed.violated();
      }
    });
    testbed.onHeal(() -> {
      // A node that recovers late is not polled for long enough to show a stall.
      boolean stalls = testbed.has(LogBug.STALLS) && !testbed.has(Quirk.SLOW_RECOVERY);
      if (stalls || (testbed.has(LogBug.FORGETS_COMMITS) && hasCommit)) {
        testbed.violated();
      }
    });
  }

  static List<Entry> entries() {
    var strict =
        Entry.of("OffsetLogs.workload", testbed -> new LogBroker(testbed, false).logs().workload())
            .bug(DataBug.LOSES_SOME, "lost-record")
            .bug(DataBug.LOSES_ALL, "lost-record")
            .bug(DataBug.APPLIES_TWICE, "duplicate-record")
            .bug(LogBug.FILLS_A_GAP, "reordered-record")
            .bug(LogBug.SHARES_AN_OFFSET, "conflicting-offset")
            .bug(LogBug.SKIPS_IN_A_REBALANCE, "skipped-record")
            .bug(LogBug.REWINDS, "rewound-poll")
            .bug(LogBug.SHOWS_ABORTED, "aborted-read")
            .bug(LogBug.COMMITS_A_PART, "fractured-commit")
            .bug(LogBug.CORRUPTS, "thin-air-read")
            .bug(LogBug.FORGETS_COMMITS, "lost-commit")
            .bug(LogBug.FORGETS_COMMITS_AT_A_KILL, "lost-commit")
            .bug(LogBug.FORGETS_THE_LATEST_COMMIT, "lost-commit")
            .bug(LogBug.COMMITS_AHEAD, "unrequested-commit")
            .bug(NodeBug.REPLICA_HANGS, "no-progress");
    var lenient =
        Entry.of(
                "OffsetLogs.workload at least once",
                testbed ->
                    new LogBroker(testbed, true)
                        .logs()
                        .allowing(DUPLICATE_RECORD, REWOUND_POLL, ABORTED_READ)
                        .workload())
            .bug(DataBug.LOSES_ONE, "lost-record")
            .bug(LogBug.SKIPS, "skipped-record")
            .bug(LogBug.STALLS, "stalled-poll");
    return List.of(
        strict.allowing(Quirk.LATE_EFFECTS, Quirk.EMPTY_POLLS),
        lenient.allowing(Quirk.LATE_EFFECTS, Quirk.EMPTY_POLLS));
  }

  private OffsetLogs logs() {
    Client.Connector clients =
        Testbed.OUTCOMES
            .reads("poll", "committed")
            .connector(node -> Clients.offsetLog(new Session(node.name())));
    return OffsetLogs.of(testbed.inVirtualTime(clients)).groups().transactions();
  }

  private List<Stored> log(String key) {
    return logs.computeIfAbsent(key, any -> new ArrayList<>());
  }

  /** A truncated log assigns its last offsets again. */
  private void crash(String key) {
    List<Stored> log = log(key);
    List<Stored> lost = new ArrayList<>();
    if (testbed.has(DataBug.LOSES_ONE) && !log.isEmpty()) {
      Stored one = log.get(testbed.random.nextInt(log.size()));
      log.removeIf(copy -> copy.value == one.value);
      lost.add(one);
    } else if (testbed.has(DataBug.LOSES_SOME) || testbed.has(DataBug.LOSES_ALL)) {
      int kept = testbed.has(DataBug.LOSES_ALL) ? 0 : Math.max(0, log.size() - SOME);
      lost.addAll(log.subList(kept, log.size()));
      log.removeAll(lost);
      lost.stream().findFirst().ifPresent(first -> ends.put(key, first.offset));
    }
    if (lost.stream().anyMatch(Stored::isAcknowledged)) {
      testbed.violated();
    }
  }

  /** Returns whether a bug strikes now. None does late, when no consumer may get to see it. */
  private boolean strikes(Enum<?> bug) {
    boolean strikes =
        testbed.has(bug)
            && testbed.isResponding()
            && testbed.now() < ofSeconds(1).toNanos()
            && testbed.chance(RARE);
    if (strikes) {
      testbed.violated();
    }
    return strikes;
  }

  private long append(String key, long value, boolean isAcknowledged) {
    long offset = ends.merge(key, 1L, Long::sum) - 1;
    log(key).add(new Stored(offset, value, testbed.now() + lag, isAcknowledged));
    return offset;
  }

  private long send(String key, long value) {
    List<Stored> log = log(key);
    Stored last = log.isEmpty() ? null : log.get(log.size() - 1);
    if (last != null && last.isAcknowledged && last.visibleAt - lag < testbed.now() - 10_000_000) {
      boolean hasGap = log.size() > 1 && log.get(log.size() - 2).offset < last.offset - 1;
      if (hasGap && strikes(LogBug.FILLS_A_GAP)) {
        log.add(log.size() - 1, new Stored(last.offset - 1, value, last.visibleAt, true));
        return last.offset - 1;
      } else if (strikes(LogBug.SHARES_AN_OFFSET)) {
        log.add(new Stored(last.offset, value, last.visibleAt, true));
        return last.offset;
      }
    }
    if (strikes(DataBug.APPLIES_TWICE) || (isLenient && testbed.chance(RARE))) {
      append(key, value, false);
    }
    return append(key, value, testbed.isResponding());
  }

  private List<Long> transact(List<LogClient.Message> messages, boolean commits) {
    boolean isVisible = commits || isLenient || testbed.has(LogBug.SHOWS_ABORTED);
    if (!commits && testbed.has(LogBug.SHOWS_ABORTED) && testbed.isResponding()) {
      testbed.violated();
    }
    var offsets = new ArrayList<Long>();
    for (LogClient.Message one : messages) {
      offsets.add(
          isVisible
              ? append(one.key(), one.value(), commits && testbed.isResponding())
              : ends.merge(one.key(), 1L, Long::sum) - 1);
    }
    messages.forEach(one -> ends.merge(one.key(), 1L, Long::sum));
    return offsets;
  }

  private List<Stored> fetch(String key, long from) {
    if ((testbed.has(Quirk.EMPTY_POLLS) && testbed.chance(0.2))
        || (testbed.has(LogBug.STALLS) && testbed.isHealed())) {
      return List.of();
    }
    return log(key).stream()
        .filter(one -> one.offset >= from && one.visibleAt <= testbed.now())
        .limit(testbed.has(LogBug.SHARES_AN_OFFSET) ? Long.MAX_VALUE : BATCH)
        .toList();
  }

  private Map<String, Long> committed() {
    return testbed.has(LogBug.FORGETS_COMMITS) && testbed.isHealed()
        ? Map.of()
        : Map.copyOf(committed);
  }

  /** A client library, which keeps the positions of its consumer. */
  private final class Session implements LogClient {
    private final String node;
    private final Map<String, Long> positions = new TreeMap<>();
    private List<String> subscribed = List.of();
    private int knownGeneration = -1;

    Session(String node) {
      this.node = node;
    }

    @Override
    public long send(String key, long value) throws Exception {
      return testbed.call(node, () -> LogBroker.this.send(key, value));
    }

    @Override
    public List<Long> transact(List<Message> messages, boolean commits) throws Exception {
      if (commits && testbed.isUp(node) && strikes(LogBug.COMMITS_A_PART)) {
        LogBroker.this.transact(messages.subList(0, 1), true);
        throw new TimeoutException("the coordinator crashed");
      }
      return testbed.call(node, () -> LogBroker.this.transact(messages, commits));
    }

    @Override
    public void seek(Map<String, Long> offsets) throws Exception {
      var _ = testbed.call(node, () -> true);
      close();
      positions.clear();
      positions.putAll(offsets);
    }

    @Override
    public void subscribe(List<String> keys) throws Exception {
      var _ = testbed.call(node, () -> true);
      subscribed = keys;
      if (!members.contains(this)) {
        members.add(this);
        generation++;
      }
    }

    /** Each generation assigns the keys differently, so members go back and forward. */
    private void rebalance() {
      knownGeneration = generation;
      positions.clear();
      for (int i = 0; i < subscribed.size(); i++) {
        String key = subscribed.get(i);
        if (members.get((i + generation) % members.size()).equals(this)) {
          var start = testbed.has(LogBug.SKIPS_IN_A_REBALANCE) ? ends : committed;
          positions.put(key, start.getOrDefault(key, 0L));
        }
      }
    }

    @Override
    public List<Entry> poll() throws Exception {
      var _ = testbed.call(node, () -> true);
      boolean isMember = members.contains(this);
      if (isMember && knownGeneration != generation) {
        rebalance();
      }
      var entries = new ArrayList<Entry>();
      for (String key : List.copyOf(positions.keySet())) {
        var batch = new ArrayList<>(fetch(key, positions.get(key)));
        if (!batch.isEmpty()) {
          positions.put(key, batch.get(batch.size() - 1).offset + 1);
          if (isMember) {
            deliver(key, batch);
          }
          disturb(batch);
          batch.forEach(one -> entries.add(new Entry(key, one.offset, one.value)));
        }
      }
      return entries;
    }

    private void deliver(String key, List<Stored> batch) {
      Long before = delivered.get(key);
      if (before != null
          && log(key).stream()
              .anyMatch(one -> one.offset >= before && one.offset < batch.get(0).offset)) {
        testbed.violated();
      }
      delivered.merge(key, positions.get(key), Math::max);
    }

    private void disturb(List<Stored> batch) {
      Stored first = batch.get(0);
      boolean canSkip = batch.size() > 1 && first.isAcknowledged && !members.contains(this);
      if (canSkip && strikes(LogBug.SKIPS)) {
        batch.remove(0);
      } else if (strikes(LogBug.REWINDS) || (isLenient && testbed.chance(RARE))) {
        batch.add(first);
      } else if (strikes(LogBug.CORRUPTS)) {
        batch.set(0, new Stored(first.offset, -1 - first.value, 0, false));
      }
    }

    @Override
    public boolean commit(Map<String, Long> offsets) throws Exception {
      int known = knownGeneration;
      var before = new HashMap<String, Long>();
      offsets.keySet().forEach(key -> before.put(key, committed.getOrDefault(key, 0L)));
      boolean isAccepted =
          testbed.call(
              node,
              () -> {
                if (known == generation) {
                  committed.putAll(offsets);
                }
                return known == generation;
              });
      hasCommit |= isAccepted;
      if (isAccepted) {
        overwritten.clear();
        overwritten.putAll(before);
      }
      return isAccepted;
    }

    @Override
    public Map<String, Long> committed(List<String> keys) throws Exception {
      var offsets = new HashMap<>(testbed.call(node, LogBroker.this::committed));
      if (testbed.has(LogBug.COMMITS_AHEAD)) {
        offsets.put(keys.get(0), ends.getOrDefault(keys.get(0), 0L) + 1_000);
        testbed.violated();
      }
      return offsets;
    }

    @Override
    public void close() {
      if (members.remove(this)) {
        generation++;
      }
    }
  }
}
