package dev.ordeal.systems.consensus;

import dev.ordeal.systems.port.Bodies;
import dev.ordeal.systems.port.Host;
import dev.ordeal.systems.port.WriteAhead;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A CASPaxos proposer (Rystsov 2018, section 2.2), which drives each change through the prepare and
 * accept phases.
 *
 * <p>It extends the paper in three ways:
 *
 * <ul>
 *   <li><b>Peek.</b> If a majority reports the same accepted ballot, that state is chosen. No newer
 *       state was chosen before the request, because the two majorities would intersect. A read
 *       therefore costs one round trip and no disk write.
 *   <li><b>Retry after accept.</b> A proposal that met a conflict may still have been accepted by
 *       one acceptor, and the next prepare phase reveals whether it took effect. If the state with
 *       the highest accepted ballot is the proposed state or descends from it, the change is
 *       already part of that state. If the proposal is not among that state's ancestors, the first
 *       attempt can never take effect once the new proposal is chosen. Each state carries the
 *       ballots of its last eight ancestors. If those are not enough to decide, the outcome is
 *       indeterminate.
 *   <li><b>One change at a time.</b> Changes to the same register are queued, so that a node does
 *       not conflict with itself.
 * </ul>
 */
final class Proposer {
  private static final int MOST_DOUBLINGS = 4;
  private static final int LOOKS = 3;
  private static final String INCARNATION = "incarnation";

  private final Host host;
  private final BiConsumer<String, Map<String, @Nullable Object>> send;
  private final long timeoutNanos;
  private final Duration retry;
  private final Quorum quorum;

  /**
   * A moving average of a phase's duration, in nanoseconds. It is the unit of the backoff after a
   * conflict.
   */
  private long stepNanos = Duration.ofMillis(1).toNanos();

  private long proposer;
  private long lastId;
  private long counter;
  private boolean ready;
  private final List<Runnable> early = new ArrayList<>();
  private boolean ticking;

  private final Map<Long, Round> activeRounds = new LinkedHashMap<>();
  private final Map<String, Deque<Round>> lines = new HashMap<>();
  private final Map<String, Head> heads = new HashMap<>();

  /**
   * This proposer's last chosen state, and the next ballot, which the acceptors promised when they
   * accepted it.
   */
  private record Head(
      long next, long chosen, List<Long> lineage, @Nullable Map<String, @Nullable Object> state) {}

  Proposer(
      Host host,
      WriteAhead storage,
      BiConsumer<String, Map<String, @Nullable Object>> send,
      Duration timeout,
      Duration retry) {
    this.host = host;
    this.send = send;
    this.timeoutNanos = timeout.toNanos();
    this.retry = retry;
    this.quorum = new Quorum(host.nodes(), host.name());
    beginIncarnation(storage);
  }

  private void beginIncarnation(WriteAhead storage) {
    long incarnation = storage.next(INCARNATION);
    proposer = Ballot.proposer(quorum.self(), incarnation);
    lastId = incarnation << 40;
    storage.whenDurable(() -> {
      ready = true;
      early.forEach(Runnable::run);
      early.clear();
    });
  }

  void change(String key, Change change, Consumer<Outcome> done) {
    var round = new Round(key, change, host.now() + timeoutNanos, done);
    whenReady(() -> enqueue(round));
  }

  void read(String key, Change change, Consumer<Outcome> done) {
    var round = new Round(key, change, host.now() + timeoutNanos, done);
    whenReady(() -> sendRequest(round, Round.Phase.PEEK, "peek"));
  }

  private void whenReady(Runnable submission) {
    if (ready) {
      submission.run();
    } else {
      early.add(submission);
    }
  }

  private void enqueue(Round round) {
    Deque<Round> line = lines.computeIfAbsent(round.key, key -> new ArrayDeque<>());
    line.add(round);
    if (line.size() == 1) {
      begin(round);
    }
  }

  private boolean isFirstInLine(Round round) {
    Deque<Round> line = lines.get(round.key);
    return line != null && line.peek() == round;
  }

  private void begin(Round round) {
    Head head = heads.remove(round.key);
    if (head != null
        && round.change.apply(head.state) instanceof Change.Become become
        && host.now() <= round.deadline) {
      round.ballot = head.next;
      round.highest = head.chosen;
      round.lineage = head.lineage;
      propose(round, become);
    } else {
      prepare(round);
    }
  }

  private void prepare(Round round) {
    if (host.now() > round.deadline) {
      giveUp(round);
      return;
    }
    round.ballot = Ballot.of(++counter, proposer);
    sendRequest(round, Round.Phase.PREPARE, "prepare");
  }

  private void propose(Round round, Change.Become become) {
    round.tried.put(round.ballot, become.answer());
    accept(round, become.state(), become.answer());
  }

  private void accept(
      Round round,
      @Nullable Map<String, @Nullable Object> state,
      Map<String, @Nullable Object> response) {
    round.lineage = round.lineageOfNext();
    round.state = state;
    round.response = response;
    sendRequest(round, Round.Phase.ACCEPT, "accept");
  }

  private void sendRequest(Round round, Round.Phase phase, String type) {
    activeRounds.remove(round.id);
    round.phase = phase;
    round.id = ++lastId;
    round.responded.clear();
    round.refused.clear();
    round.requested = quorum.preferred();
    round.requestedAt = host.now();
    round.request = request(round, type);
    activeRounds.put(round.id, round);
    tickLater();
    send(round, round.requested);
  }

  private static Map<String, @Nullable Object> request(Round round, String type) {
    return switch (round.phase) {
      case PEEK -> Bodies.of("type", type, "key", round.key, "round", round.id);
      case PREPARE ->
          Bodies.of("type", type, "key", round.key, "round", round.id, "ballot", round.ballot);
      default ->
          Bodies.of(
              "type",
              type,
              "key",
              round.key,
              "round",
              round.id,
              "ballot",
              round.ballot,
              "lineage",
              round.lineage,
              "state",
              round.state);
    };
  }

  /**
   * Sends the request to the local acceptor last, because its response may be immediate and end the
   * phase.
   */
  private void send(Round round, BitSet members) {
    Map<String, @Nullable Object> request = round.request;
    for (int node = 0; node < quorum.size(); node++) {
      if (node != quorum.self() && members.get(node)) {
        send.accept(quorum.name(node), request);
      }
    }
    if (members.get(quorum.self())) {
      send.accept(quorum.name(quorum.self()), request);
    }
  }

  void receive(String src, Map<String, @Nullable Object> body) {
    int node = quorum.indexOf(src);
    if (node < 0) {
      return;
    }
    quorum.onMessage(node);
    String type = Bodies.type(body);
    Round round = activeRounds.get(Bodies.number(body, "round"));
    if (round == null || round.responded.get(node)) {
      return;
    }
    switch (type) {
      case "peeked", "promise" ->
          round.learn(
              Bodies.number(body, "ballot"),
              Bodies.numbers(body, "lineage"),
              Bodies.fieldsOrNull(body, "state"));
      case "accepted" -> {}
      case "conflict" -> {
        counter = Math.max(counter, Ballot.counter(Bodies.number(body, "ballot")));
        conflict(round, node, Boolean.TRUE.equals(body.get("never")));
        return;
      }
      default -> {
        return;
      }
    }
    round.responded.set(node);
    if (quorum.isMajority(round.responded)) {
      activeRounds.remove(round.id);
      stepNanos += (Math.min(host.now() - round.requestedAt, retry.toNanos()) - stepNanos) / 8;
      majority(round);
    }
  }

  private void majority(Round round) {
    switch (round.phase) {
      case PEEK -> peeked(round);
      case PREPARE -> promised(round);
      default -> chosen(round);
    }
  }

  private void peeked(Round round) {
    Change.Decision decision = round.change.apply(round.state);
    if (decision instanceof Change.Refuse || (decision instanceof Change.Keep && round.unanimous)) {
      finish(round, new Outcome.Chosen(decision.answer()));
    } else if (decision instanceof Change.Keep && round.conflicts < LOOKS) {
      // Another change is in flight: wait for it instead of pre-empting it.
      backOff(round);
    } else if (isFirstInLine(round)) {
      prepare(round);
    } else {
      round.phase = Round.Phase.WAITING;
      enqueue(round);
    }
  }

  private void promised(Round round) {
    Map<String, @Nullable Object> mine = round.included();
    if (mine != null) {
      round.tried.put(round.ballot, mine);
      accept(round, round.state, mine);
      return;
    }
    if (round.blurred()) {
      finish(
          round,
          new Outcome.Unknown(
              "later changes were chosen after the proposal, so its outcome is unknown"));
      return;
    }
    Change.Decision decision = round.change.apply(round.state);
    boolean first = round.tried.isEmpty();
    if (decision instanceof Change.Become become) {
      propose(round, become);
    } else if (first && (round.unanimous || decision instanceof Change.Refuse)) {
      finish(round, new Outcome.Chosen(decision.answer()));
    } else {
      // Writing the learned state back makes the response valid and supersedes earlier attempts.
      accept(round, round.state, decision.answer());
    }
  }

  private void chosen(Round round) {
    long next = Ballot.next(round.ballot);
    counter = Math.max(counter, Ballot.counter(next));
    heads.put(round.key, new Head(next, round.ballot, round.lineage, round.state));
    finish(round, new Outcome.Chosen(round.response, round.responded.cardinality()));
  }

  /**
   * Handles a rejection. A proposal that none of its recipients ever accepted can never be chosen,
   * because all have promised a higher ballot. The proposer therefore waits for all recipients,
   * unless one is unsure because the request may have been a duplicate.
   */
  private void conflict(Round round, int node, boolean isNever) {
    if (round.phase == Round.Phase.ACCEPT && isNever) {
      round.refused.set(node);
      if (round.refused.equals(round.requested)) {
        round.tried.remove(round.ballot);
      } else if (round.refused.cardinality() + round.responded.cardinality()
          < round.requested.cardinality()) {
        return;
      }
    }
    backOff(round);
  }

  private void backOff(Round round) {
    activeRounds.remove(round.id);
    round.phase = Round.Phase.WAITING;
    long unit = 2 * stepNanos << Math.min(round.conflicts++, MOST_DOUBLINGS);
    long most = 1 + Math.min(unit, timeoutNanos / LOOKS / 2);
    host.after(Duration.ofNanos(host.random().nextLong(most)), () -> again(round));
  }

  /**
   * Retries, with a peek if possible: it does not pre-empt the winning proposer and may be
   * sufficient.
   */
  private void again(Round round) {
    if (round.tried.isEmpty() && host.now() <= round.deadline) {
      sendRequest(round, Round.Phase.PEEK, "peek");
    } else {
      prepare(round);
    }
  }

  private void giveUp(Round round) {
    String why = "no majority of " + quorum.size() + " nodes responded in time";
    finish(
        round,
        round.tried.isEmpty()
            ? new Outcome.Untouched(why + "; nothing was proposed")
            : new Outcome.Unknown(why + "; the proposal may yet be chosen"));
  }

  private void finish(Round round, Outcome outcome) {
    activeRounds.remove(round.id);
    round.phase = Round.Phase.DONE;
    Deque<Round> line = lines.get(round.key);
    if (line != null && isFirstInLine(round)) {
      line.poll();
      Round next = line.peek();
      if (next != null) {
        begin(next);
      } else {
        lines.remove(round.key);
      }
    }
    round.done.accept(outcome);
  }

  private void tickLater() {
    if (!ticking) {
      ticking = true;
      host.after(retry, this::tick);
    }
  }

  /** Ends overdue rounds, and resends to all acceptors if the preferred ones have not responded. */
  private void tick() {
    ticking = false;
    long now = host.now();
    List<Round> rounds = new ArrayList<>(activeRounds.values());
    for (Round round : rounds) {
      if (activeRounds.get(round.id) != round) {
        continue;
      }
      if (now > round.deadline) {
        giveUp(round);
      } else if (!round.refused.isEmpty()) {
        backOff(round);
      } else if (now - round.requestedAt >= retry.toNanos()) {
        quorum.missed(without(round.requested, round.responded));
        round.requested = quorum.allNodes();
        send(round, without(round.requested, round.responded));
      }
    }
    if (!activeRounds.isEmpty()) {
      tickLater();
    }
  }

  private static BitSet without(BitSet all, BitSet some) {
    var rest = (BitSet) all.clone();
    rest.andNot(some);
    return rest;
  }
}
