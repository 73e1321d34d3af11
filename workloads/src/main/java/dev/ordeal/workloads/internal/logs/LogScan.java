package dev.ordeal.workloads.internal.logs;

import dev.ordeal.checkers.internal.timeline.FinalWindow;
import dev.ordeal.checkers.internal.timeline.PassedCheck;
import dev.ordeal.checkers.internal.timeline.ProgressRate;
import dev.ordeal.checkers.logs.LogAnomaly;
import dev.ordeal.checkers.logs.internal.Commits;
import dev.ordeal.checkers.logs.internal.LogSteps;
import dev.ordeal.harness.generator.Context;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.workloads.internal.Goal;
import dev.ordeal.workloads.internal.Repeatable;
import dev.ordeal.workloads.internal.Schedule;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The goal of the final phase of logs with offsets. It sends a marker to each key, and one client
 * of each node polls until it has passed the markers. A record that is missing on that way is lost,
 * so no wait is needed to tell a loss from a slow consumer. The {@link LoadConsumers} must receive
 * the markers too.
 *
 * @param chores what must be done besides polling: the markers, and the reads of the committed
 *     offsets
 * @param ends for each key, the offset that the readers must reach
 * @param readers the state of each node
 * @param number the value of the next marker
 */
public record LogScan(
    Setup setup,
    List<Chore> chores,
    Map<String, Long> ends,
    List<Reader> readers,
    LoadConsumers loadConsumers,
    long number,
    ProgressRate progress)
    implements Goal {
  /** Above the values of the load, and below those of the write probe. */
  private static final long FIRST_MARKER = 1_000_000_000L;

  private static final int NO_PROCESS = -1;

  /**
   * What does not change during a phase.
   *
   * @param commits those that the committed offsets must include; null if they need not
   * @param isMarkerLast whether no record that must be polled has a higher offset than a marker
   */
  record Setup(List<String> keys, @Nullable Commits commits, boolean isMarkerLast) {}

  /**
   * The marker of a key, which any node may send, or one node's read of the committed offsets.
   *
   * @param key null for that read
   */
  record Chore(@Nullable String key, int node) {
    static Chore marker(String key) {
      return new Chore(key, -1);
    }

    boolean isFor(int other) {
      return key != null || node == other;
    }
  }

  /** What a node does next, if there is both a chore and something to poll. */
  enum Turn {
    /** Its operation is in flight. */
    WAIT,
    POLL,
    CHORE
  }

  /**
   * One node.
   *
   * @param process the process whose consumer is at {@code next}, if there is one
   */
  record Reader(int process, Map<String, Long> next, boolean hasPolled, Turn turn, long notBefore) {
    Reader after(int newProcess, Turn newTurn, long newNotBefore) {
      return new Reader(newProcess, next, hasPolled, newTurn, newNotBefore);
    }
  }

  /** Returns the final generator, whose seeks the main generator must learn of. */
  public static Factory of(List<String> keys, boolean hasGroups, List<LogAnomaly> allowed) {
    return new Repeatable(
        (history, schedule) -> begin(keys, hasGroups, allowed, 0, history, schedule),
        (history, schedule) ->
            begin(keys, hasGroups, allowed, lastCheckButOne(history), history, schedule),
        true);
  }

  /** Each record is read by two checks, so their cost does not grow with the history. */
  private static int lastCheckButOne(History history) {
    List<PassedCheck> passed = PassedCheck.in(history);
    return passed.size() < 2 ? 0 : passed.get(passed.size() - 2).began();
  }

  private static Goal begin(
      List<String> keys,
      boolean hasGroups,
      List<LogAnomaly> allowed,
      int since,
      History history,
      Schedule schedule) {
    var beginnings = LogOps.beginnings(keys);
    var starts = acknowledged(beginnings, history, 0, since);
    // Without a send or a member that has ever worked, no wait can make the run valid.
    boolean sends =
        !hasNeverWorked(history, at -> history.f(at).equals("send") || history.f(at).equals("txn"));
    var consumers = Consuming.of(keys, hasGroups);
    int clients = schedule.clients();
    IntPredicate isOfMember = at -> consumers.isMember(history.process(at) % clients, clients);
    boolean hasMembers =
        hasGroups
            && !hasNeverWorked(
                history,
                isOfMember.and(at -> List.of("poll", "subscribe").contains(history.f(at))));
    var chores = new ArrayList<>(keys.stream().filter(any -> sends).map(Chore::marker).toList());
    boolean readsCommits = hasMembers && !allowed.contains(LogAnomaly.LOST_COMMIT);
    for (int node = 0; readsCommits && node < schedule.nodes(); node++) {
      chores.add(new Chore(null, node));
    }
    var setup =
        new Setup(
            keys,
            readsCommits ? new Commits(history) : null,
            !allowed.contains(LogAnomaly.REORDERED_RECORD)
                || allowed.contains(LogAnomaly.LOST_RECORD));
    boolean mayMissMarkers =
        allowed.contains(LogAnomaly.LOST_RECORD) || allowed.contains(LogAnomaly.SKIPPED_RECORD);
    return new LogScan(
        setup,
        chores,
        acknowledged(starts, history, since, history.size()),
        Collections.nCopies(schedule.nodes(), new Reader(NO_PROCESS, starts, false, Turn.CHORE, 0)),
        mayMissMarkers || !sends || (hasGroups && !hasMembers)
            ? LoadConsumers.none(consumers, clients)
            : LoadConsumers.after(history, consumers, clients),
        // Each marker adds ops to the history, so the next phase begins above this one's.
        FIRST_MARKER + history.size(),
        ProgressRate.since(schedule.window().start()));
  }

  /** Returns whether such an operation has failed, and none has sent or received a record. */
  private static boolean hasNeverWorked(History history, IntPredicate isWanted) {
    return history.invocations().filter(isWanted).anyMatch(at -> history.outcome(at) != Op.Type.OK)
        && history
            .invocations()
            .filter(isWanted.and(at -> history.outcome(at) == Op.Type.OK))
            .mapToObj(at -> LogSteps.of(history.value(history.partner(at))))
            .allMatch(steps -> steps.sends().isEmpty() && steps.batches().isEmpty());
  }

  /** Advances offsets beyond the sends that were acknowledged between two positions. */
  private static Map<String, Long> acknowledged(
      Map<String, Long> offsets, History history, int from, int to) {
    var all = new TreeMap<>(offsets);
    for (int at = from; at < to; at++) {
      if (history.type(at) == Op.Type.OK
          && (history.f(at).equals("send") || history.f(at).equals("txn"))) {
        for (LogSteps.Send send : LogSteps.of(history.value(at)).sends()) {
          all.computeIfPresent(send.key(), (key, old) -> Math.max(old, send.offset() + 1));
        }
      }
    }
    return all;
  }

  private boolean isBehind(Reader reader) {
    return !reader.hasPolled
        || ends.entrySet().stream()
            .anyMatch(end -> reader.next.getOrDefault(end.getKey(), 0L) < end.getValue());
  }

  @Override
  public boolean isReached(Context context, Schedule schedule) {
    return context.processes().clients().stream().noneMatch(process -> hasWork(process, schedule));
  }

  private boolean hasWork(int process, Schedule schedule) {
    int node = schedule.node(process);
    return chores.stream().anyMatch(one -> one.isFor(node))
        || readers.get(node).turn == Turn.WAIT
        || isBehind(readers.get(node))
        || loadConsumers.isBusy(schedule.client(process))
        || loadConsumers.isBehind(schedule.client(process));
  }

  @Override
  public Optional<Step> due(Context context, Schedule schedule) {
    for (int process : context.free().stream().toArray()) {
      int client = schedule.client(process);
      var poll = loadConsumers.due(client, context.time());
      if (poll.isPresent()) {
        return Optional.of(
            new Step(poll.get(), process, with(loadConsumers.begin(client), progress)));
      }
    }
    return scan(context, schedule);
  }

  private LogScan with(LoadConsumers changed, ProgressRate progressed) {
    return new LogScan(setup, chores, ends, readers, changed, number, progressed);
  }

  private Optional<Step> scan(Context context, Schedule schedule) {
    for (int process : context.free().stream().toArray()) {
      boolean follows = loadConsumers.isBehind(schedule.client(process));
      int node = schedule.node(process);
      Reader reader = readers.get(node);
      if (reader.turn == Turn.WAIT
          || reader.notBefore > context.time()
          || (reader.process != NO_PROCESS && reader.process != process)) {
        continue;
      }
      var busy = with(node, reader.after(reader.process, Turn.WAIT, 0));
      // A node that cannot do a chore, such as a standby, must still get to poll.
      Chore chore = chores.stream().filter(one -> one.isFor(node)).findFirst().orElse(null);
      if (chore != null && (reader.turn == Turn.CHORE || follows || !isBehind(reader))) {
        String key = chore.key;
        Op op = key == null ? Op.invoke("committed", setup.keys) : LogOps.send(key, number);
        var rest = chores.stream().filter(one -> !one.equals(chore)).toList();
        return Optional.of(
            new Step(
                op,
                process,
                new LogScan(setup, rest, ends, busy, loadConsumers, number + 1, progress)));
      } else if (isBehind(reader) && !follows) {
        Op op = reader.process == NO_PROCESS ? Op.invoke("seek", reader.next) : LogOps.POLL;
        return Optional.of(
            new Step(
                op,
                process,
                new LogScan(setup, chores, ends, busy, loadConsumers, number, progress)));
      }
    }
    return Optional.empty();
  }

  private List<Reader> with(int node, Reader reader) {
    var all = new ArrayList<>(readers);
    all.set(node, reader);
    return all;
  }

  @Override
  public Goal after(Op invocation, Op completion, Schedule schedule) {
    long later = schedule.nextPoll(completion.time());
    LoadConsumers updated = loadConsumers.after(completion, later);
    if (loadConsumers.isBusy(schedule.client(completion.process()))) {
      return with(
          updated, loadConsumers.advances(completion) ? progress.at(completion.time()) : progress);
    }
    return with(updated, progress)
        .afterScan(invocation, completion, schedule.node(completion.process()), later);
  }

  private Goal afterScan(Op invocation, Op completion, int node, long later) {
    Reader reader = readers.get(node);
    if (invocation.f().equals("send") || invocation.f().equals("committed")) {
      return afterChore(invocation, completion, node, later);
    }
    var progressed = progress;
    if (completion.type() != Op.Type.OK) {
      reader = reader.after(NO_PROCESS, Turn.CHORE, later);
    } else if (invocation.f().equals("seek")) {
      reader = reader.after(completion.process(), Turn.POLL, 0);
    } else {
      var next = LogOps.advanced(reader.next, LogOps.nextOffsets(completion));
      boolean isEmpty = next.equals(reader.next);
      progressed = isEmpty ? progress : progress.at(completion.time());
      reader = new Reader(reader.process, next, true, Turn.CHORE, isEmpty ? later : 0);
    }
    return new LogScan(setup, chores, ends, with(node, reader), loadConsumers, number, progressed);
  }

  private Goal afterChore(Op invocation, Op completion, int node, long later) {
    Reader reader = readers.get(node);
    boolean isOk = completion.type() == Op.Type.OK;
    var markers = LogSteps.of(isOk ? completion.value() : invocation.value()).sends();
    if (!isOk || (markers.isEmpty() && lacksCommit(invocation, completion))) {
      var again = new ArrayList<>(chores);
      again.add(markers.isEmpty() ? new Chore(null, node) : Chore.marker(markers.get(0).key()));
      var failed = reader.after(isOk ? reader.process : NO_PROCESS, Turn.POLL, later);
      return new LogScan(setup, again, ends, with(node, failed), loadConsumers, number, progress);
    }
    var newEnds = new TreeMap<>(ends);
    for (LogSteps.Send marker : markers) {
      boolean isLast = setup.isMarkerLast && marker.offset() != LogSteps.NO_OFFSET;
      newEnds.merge(
          marker.key(), marker.offset() + 1, (old, end) -> isLast ? end : Math.max(old, end));
    }
    var free = with(node, reader.after(reader.process, Turn.CHORE, 0));
    return new LogScan(
        setup, chores, newEnds, free, loadConsumers, number, progress.at(completion.time()));
  }

  private boolean lacksCommit(Op invocation, Op completion) {
    Commits commits = setup.commits;
    return commits != null
        && Commits.readBy(invocation, completion).entrySet().stream()
            .anyMatch(one ->
                commits
                    .replacing(one.getKey(), one.getValue(), Long.MAX_VALUE, Long.MAX_VALUE)
                    .isPresent());
  }

  @Override
  public LongStream alarms() {
    return LongStream.concat(readers.stream().mapToLong(Reader::notBefore), loadConsumers.alarms());
  }

  /** Empty polls may wait for a timeout, such as that of a crashed producer's transaction. */
  @Override
  public long stuckAt(FinalWindow window) {
    long stuck = progress.stuckAt(window.recovery() / 2);
    return readers.stream().anyMatch(reader -> reader.hasPolled && isBehind(reader))
            || loadConsumers.awaitMarkers()
        ? Math.max(stuck, window.start() + window.allowance())
        : stuck;
  }
}
