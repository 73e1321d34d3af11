package dev.ordeal.systems.paxos;

import dev.ordeal.systems.port.Bodies;
import dev.ordeal.systems.port.Host;
import dev.ordeal.systems.replicated.Ask;
import dev.ordeal.systems.replicated.Majority;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The leader role of Multi-Paxos, which runs phase 2 for one slot after another until a higher
 * ballot is promised (Paxos Made Simple, section 3). Several concurrent leaders slow progress but
 * do not affect safety.
 */
final class Leadership {
  /** The maximum number of slots in flight. */
  private static final int PIPELINE = 64;

  private final Host host;
  private final long ballot;
  private final Learner learner;
  private final Duration retry;
  private final BiConsumer<String, Map<String, @Nullable Object>> send;

  private final TreeMap<Long, Proposal> open = new TreeMap<>();
  private final Map<Long, Batch> waiting = new HashMap<>();
  private final Deque<Batch> queue = new ArrayDeque<>();
  private long next;
  private boolean flushing;
  private boolean over;

  private record Proposal(List<Map<String, @Nullable Object>> commands, Set<String> acceptedBy) {}

  /** Starts to lead, by proposing again the slots that earlier ballots may have left incomplete. */
  Leadership(
      Host host,
      Candidacy won,
      Learner learner,
      Duration retry,
      BiConsumer<String, Map<String, @Nullable Object>> send) {
    this.host = host;
    this.ballot = won.ballot();
    this.learner = learner;
    this.retry = retry;
    this.send = send;
    this.next = learner.applied() + 1;
    while (next <= won.last()) {
      propose(won.value(next));
    }
    tick();
  }

  long ballot() {
    return ballot;
  }

  /** Stops leading, because another node has taken over. */
  void end() {
    over = true;
  }

  private void propose(List<Map<String, @Nullable Object>> commands) {
    long slot = next++;
    open.put(slot, new Proposal(commands, new HashSet<>()));
    host.nodes().forEach(node -> sendAccept(node, slot, commands));
  }

  private void sendAccept(String node, long slot, List<Map<String, @Nullable Object>> commands) {
    send.accept(
        node, Bodies.of("type", "accept", "ballot", ballot, "slot", slot, "commands", commands));
  }

  /**
   * Resends proposals to acceptors that have not accepted them, and announces the last chosen slot.
   */
  private void tick() {
    if (over) {
      return;
    }
    new TreeMap<>(open)
        .forEach((slot, proposal) ->
            host.nodes().stream()
                .filter(node -> !proposal.acceptedBy.contains(node))
                .forEach(node -> sendAccept(node, slot, proposal.commands)));
    broadcast();
    host.after(retry, this::tick);
  }

  private void broadcast() {
    for (String node : host.nodes()) {
      send.accept(node, Bodies.of("type", "alive", "ballot", ballot, "chosen", learner.applied()));
    }
  }

  /** Adds a client request to the next slot. */
  void take(Ask forwarded, Map<String, @Nullable Object> body) {
    if (queue.isEmpty() || !queue.getLast().take(forwarded, body)) {
      var batch = new Batch();
      batch.take(forwarded, body);
      queue.add(batch);
    }
    flushLater();
  }

  /** Defers the proposal, so that all requests from one pass of the event loop share a slot. */
  private void flushLater() {
    if (!flushing) {
      flushing = true;
      host.after(Duration.ZERO, this::flush);
    }
  }

  private void flush() {
    flushing = false;
    while (!over && !queue.isEmpty() && next <= learner.applied() + PIPELINE) {
      Batch batch = queue.remove();
      waiting.put(next, batch);
      propose(batch.commands());
    }
  }

  /** Records that an acceptor has accepted the proposal for a slot. */
  void accepted(String acceptor, long slot) {
    Proposal proposal = open.get(slot);
    if (proposal != null) {
      proposal.acceptedBy.add(acceptor);
      if (Majority.isIn(proposal.acceptedBy, host.nodes())) {
        open.remove(slot);
        learner.chosen(slot, proposal.commands);
      }
    }
  }

  /** Responds to the callers whose slot has been applied. */
  void applied(long slot, List<Map<String, @Nullable Object>> responses) {
    Batch batch = waiting.remove(slot);
    if (batch != null) {
      batch.respond(responses, learner::read, send);
    }
    if (!queue.isEmpty()) {
      flushLater();
    }
  }
}
