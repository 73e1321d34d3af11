package dev.ordeal.systems.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.systems.Systems;
import dev.ordeal.systems.port.Bodies;
import dev.ordeal.systems.simulator.Simulator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** A fixture that isolates the Raft node n1, so that a test can play the other four nodes. */
final class OneServer {
  private static final Duration MOMENT = Duration.ofMillis(20);

  final Simulator simulator;
  private final List<SentMessage> sent = new ArrayList<>();
  private boolean electing;

  /** A message from n1 to another node. */
  record SentMessage(String to, Map<String, @Nullable Object> body) {}

  /** Returns a server that never starts an election. */
  static OneServer passive(String system) {
    return new OneServer(system, "1000000000");
  }

  /** Returns a server that soon starts an election. */
  static OneServer electingSoon(String system) {
    return new OneServer(system, "200");
  }

  private OneServer(String system, String electionMillis) {
    var options = Map.of("election-ms", electionMillis, "heartbeat-ms", "20");
    simulator = new Simulator(3, 5, Systems.named(system, options));
    simulator.filter((from, to, body) -> {
      if (from.equals("n1")) {
        sent.add(new SentMessage(to, body));
        if (electing && Simulator.is(body, "vote") && List.of("n2", "n3").contains(to)) {
          grant(to, body);
        }
      }
      return false;
    });
    simulator.run(MOMENT);
  }

  RaftNode node() {
    return (RaftNode) simulator.program("n1");
  }

  /** Returns the terms of the entries in n1's log. */
  List<Long> terms() {
    var log = node().server().log;
    return LongStream.rangeClosed(log.first(), log.last()).mapToObj(log::termOf).toList();
  }

  long commit() {
    return node().server().applier.commit();
  }

  /** Restarts n1 after a power loss that drops all unsynced writes. */
  void restart() {
    simulator.powerLoss("n1", record -> false);
    simulator.start("n1");
  }

  /** Sends n1 a message from another node. */
  void sendMessage(String from, @Nullable Object... body) {
    simulator.request(from, "n1", Bodies.of(body));
    simulator.run(MOMENT);
  }

  /** Sends n1 a message from another node, and returns the response of the given type. */
  Map<String, @Nullable Object> request(String from, String response, @Nullable Object... body) {
    sent.clear();
    sendMessage(from, body);
    return lastSent(from, response);
  }

  /** Returns the last message of the given type that n1 sent to a node. */
  Map<String, @Nullable Object> lastSent(String to, String type) {
    List<Map<String, @Nullable Object>> matching = sent(to, type);
    assertThat(matching).as("%s to %s among %s", type, to, sent).isNotEmpty();
    return matching.get(matching.size() - 1);
  }

  /**
   * Returns the messages of the given type that n1 sent to a node since the record was last
   * cleared.
   */
  List<Map<String, @Nullable Object>> sent(String to, String type) {
    return sent.stream()
        .filter(one -> one.to.equals(to) && Simulator.is(one.body, type))
        .map(SentMessage::body)
        .toList();
  }

  void forget() {
    sent.clear();
  }

  /** Requests n1's vote for a candidate, and returns whether it was granted. */
  boolean votes(String candidate, long term, long last, long lastTerm) {
    return vote(candidate, term, last, lastTerm, false);
  }

  boolean wouldVote(String candidate, long term, long last, long lastTerm) {
    return vote(candidate, term, last, lastTerm, true);
  }

  private boolean vote(String candidate, long term, long last, long lastTerm, boolean advance) {
    return request(
            candidate,
            "voted",
            "type",
            "vote",
            "term",
            term,
            "advance",
            advance,
            "last",
            last,
            "last-term",
            lastTerm)
        .get("granted")
        .equals(true);
  }

  /** Sends n1 a leader's entries with the given terms, and returns the response. */
  Map<String, @Nullable Object> append(
      String leader, long term, long after, long afterTerm, long commit, long... terms) {
    return request(
        leader,
        "appended",
        "type",
        "append",
        "term",
        term,
        "round",
        1L,
        "after",
        after,
        "after-term",
        afterTerm,
        "commit",
        commit,
        "entries",
        LongStream.of(terms).mapToObj(one -> Bodies.of("term", one)).toList());
  }

  /** Lets n1 win an election with the votes of n2 and n3. */
  void elect() {
    electing = true;
    for (int i = 0; i < 100 && !node().leads(); i++) {
      simulator.run(MOMENT);
    }
    electing = false;
    assertThat(node().leads()).as("leads").isTrue();
  }

  private void grant(String voter, Map<String, @Nullable Object> request) {
    long term = Bodies.number(request, "term");
    Object advance = request.get("advance");
    simulator.request(
        voter,
        "n1",
        Bodies.of(
            "type",
            "voted",
            "term",
            Boolean.TRUE.equals(advance) ? term - 1 : term,
            "asked",
            term,
            "advance",
            advance,
            "granted",
            true));
  }

  /**
   * Makes the nodes respond to their last append request that they have all entries up to {@code
   * match}.
   */
  void acknowledge(long match, String... nodes) {
    for (String node : nodes) {
      respond(node, lastSent(node, "append"), true, match);
    }
  }

  /** Sends a node's response to an append request. */
  void respond(String node, Map<String, @Nullable Object> message, boolean ok, long match) {
    sendMessage(
        node,
        "type",
        "appended",
        "term",
        node().server().term.number(),
        "round",
        message.get("round"),
        "ok",
        ok,
        "match",
        match);
  }
}
