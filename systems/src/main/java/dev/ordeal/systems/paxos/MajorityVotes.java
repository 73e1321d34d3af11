package dev.ordeal.systems.paxos;

import dev.ordeal.systems.port.Bodies;
import dev.ordeal.systems.port.ErrorCode;
import dev.ordeal.systems.replicated.Majority;
import dev.ordeal.systems.service.KeyFields;
import dev.ordeal.systems.service.Request;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A naive imitation of Paxos: each node proposes a value, all nodes vote, and a value with a
 * majority of the votes is decided and announced to all.
 *
 * <p><b>Bugs:</b> a voter makes no promise, so it votes for another value if its vote does not lead
 * to a decision in time. A new proposer does not adopt a value that may already be decided while
 * the announcement is still in flight. Votes are lost in a crash. A slot can therefore be decided
 * twice, and a node that later receives the other decision changes its value.
 */
final class MajorityVotes extends DecisionNode {
  private final Duration timeout;
  private final Duration retry;
  private final Map<Long, Poll> polls = new HashMap<>();

  /** This node's state for a slot that it knows no decision for. */
  private static final class Poll {
    private final List<Request> waiting = new ArrayList<>();
    private final Map<String, Object> votes = new HashMap<>();
    private @Nullable Object candidate;

    /** The value that this node voted for, and when it voted. */
    private @Nullable Object vote;

    private long votedAt;
  }

  MajorityVotes(Duration timeout, Duration retry) {
    this.timeout = timeout;
    this.retry = retry;
  }

  @Override
  protected void begin() {
    resumed();
  }

  private static String record(long slot) {
    return "slot/" + slot;
  }

  private @Nullable Object decision(long slot) {
    return storage().read(record(slot)).map(decided -> decided.get("value")).orElse(null);
  }

  private Poll poll(long slot) {
    return polls.computeIfAbsent(slot, any -> new Poll());
  }

  @Override
  void decide(Request request, long slot, Object proposal) {
    Object decision = decision(slot);
    if (decision != null) {
      request.answer(decided(slot, decision));
      return;
    }
    Poll poll = poll(slot);
    poll.waiting.add(request);
    host().after(timeout, () -> giveUp(poll, request));
    if (poll.candidate == null) {
      poll.candidate = proposal;
      request(slot, poll);
    }
  }

  private static void giveUp(Poll poll, Request request) {
    if (poll.waiting.remove(request)) {
      request.refuse(ErrorCode.TIMEOUT, "no value got more than half of the votes in time");
    }
  }

  private void request(long slot, Poll poll) {
    for (String node : host().nodes()) {
      send(node, Bodies.of("type", "ask", "slot", slot, "value", poll.candidate));
    }
    host()
        .after(
            retry,
            () -> {
              if (!poll.waiting.isEmpty()) {
                request(slot, poll);
              }
            });
  }

  private void send(String node, Map<String, @Nullable Object> body) {
    if (node.equals(host().name())) {
      fromPeer(node, body);
    } else {
      host().send(node, body);
    }
  }

  @Override
  protected void fromPeer(String src, Map<String, @Nullable Object> body) {
    long slot = Bodies.number(body, "slot");
    Object value = KeyFields.value(body, "value");
    switch (Bodies.type(body)) {
      case "ask" -> vote(src, slot, value);
      case "vote" -> count(src, slot, value);
      default -> confirmed(slot, value);
    }
  }

  private void vote(String candidate, long slot, Object value) {
    Object decision = decision(slot);
    if (decision != null) {
      send(candidate, Bodies.of("type", "confirm", "slot", slot, "value", decision));
      return;
    }
    Poll poll = poll(slot);
    long now = host().now();
    if (poll.vote == null || now - poll.votedAt > retry.toNanos()) {
      poll.vote = value;
      poll.votedAt = now;
    }
    send(candidate, Bodies.of("type", "vote", "slot", slot, "value", poll.vote));
  }

  private void count(String voter, long slot, Object value) {
    Poll poll = poll(slot);
    boolean isNews = !value.equals(poll.votes.put(voter, value));
    long same = poll.votes.values().stream().filter(value::equals).count();
    int half = host().nodes().size() / 2;
    if (same > half) {
      if (isNews && same == half + 1) {
        Majority.tell(host(), same, host().nodes());
      }
      for (String node : host().nodes()) {
        send(node, Bodies.of("type", "confirm", "slot", slot, "value", value));
      }
    }
  }

  private void confirmed(long slot, Object value) {
    storage().write(record(slot), Bodies.of("value", value));
    storage()
        .whenDurable(() -> {
          Poll poll = polls.remove(slot);
          if (poll != null) {
            poll.waiting.forEach(request -> request.answer(decided(slot, value)));
            poll.waiting.clear();
          }
        });
  }
}
