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
 * The second phase, slot after slot, for as long as nobody promises a greater ballot (section 3).
 * There may be several leaders at a time: that costs time, and nothing else.
 */
final class Leadership {
  /** How many slots are under way at a time. */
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

  /** Begins with what earlier ballots may have left undone. */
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

  /** Somebody else goes on. */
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

  /** Asks again whoever has not accepted, and tells all how far it is. */
  private void tick() {
    if (over) {
      return;
    }
    new TreeMap<>(open)
        .forEach(
            (slot, proposal) ->
                host.nodes().stream()
                    .filter(node -> !proposal.acceptedBy.contains(node))
                    .forEach(node -> sendAccept(node, slot, proposal.commands)));
    tellAll();
    host.after(retry, this::tick);
  }

  private void tellAll() {
    for (String node : host.nodes()) {
      send.accept(node, Bodies.of("type", "alive", "ballot", ballot, "chosen", learner.applied()));
    }
  }

  /** Takes what a client asked for, into the next slot. */
  void take(Ask ask, Map<String, @Nullable Object> body) {
    if (queue.isEmpty() || !queue.getLast().take(ask, body)) {
      var batch = new Batch();
      batch.take(ask, body);
      queue.add(batch);
    }
    flushLater();
  }

  /** What arrives in one pass of the event loop goes into one slot. */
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

  /** An acceptor has accepted what was proposed for a slot. */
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

  /** A slot is applied here: whoever asked is answered. */
  void applied(long slot, List<Map<String, @Nullable Object>> answers) {
    Batch batch = waiting.remove(slot);
    if (batch != null) {
      batch.answer(answers, learner::read, send);
    }
    if (!queue.isEmpty()) {
      flushLater();
    }
  }
}
