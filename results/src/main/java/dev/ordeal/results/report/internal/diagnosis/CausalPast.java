package dev.ordeal.results.report.internal.diagnosis;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.internal.events.FailedAssertion;
import dev.ordeal.checkers.internal.rules.LogRule;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.results.internal.contents.Trace;
import dev.ordeal.results.internal.contents.Trace.Change;
import dev.ordeal.results.internal.contents.Trace.Message;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Relates the messages of a trace to an anomaly: which belong to the operations of its witness, and
 * which happened before those in Lamport's sense.
 *
 * <p>The past of all witness operations counts, not only that of the violating one. A stale read,
 * for example, is wrong precisely because the write is not in its past.
 */
public final class CausalPast {
  private static final int FIRST_OPS = 2;
  private static final int MOST_OPS = 8;
  private static final int LONGEST_CHAIN = 12;

  private final Trace trace;
  private final History history;
  private final List<String> nodes;
  private final Map<Long, Message> byId = new HashMap<>();

  /** The invocation to which each request, response and message caused by a request belongs. */
  private final Map<Long, Integer> owners = new HashMap<>();

  private final Set<Long> ofWitness = new HashSet<>();

  /** The order of each node's last event in the past. */
  private final Map<String, Long> frontier = new HashMap<>();

  private final List<Integer> invocations;
  private final int allInvocations;
  private final Optional<Change> failure;
  private final long end;

  public CausalPast(Trace trace, History history, List<String> nodes, Anomaly anomaly) {
    this.trace = trace;
    this.history = history;
    this.nodes = nodes;
    var all = new TreeSet<Integer>();
    anomaly.witness().forEach(op -> invocation(op).ifPresent(all::add));
    this.allInvocations = all.size();
    this.invocations = few(List.copyOf(all), invocation(anomaly.breaks()));
    var assertion = FailedAssertion.first(history, anomaly.name());
    this.failure =
        assertion.flatMap(any -> trace.changes().stream().filter(Change::isFailure).findFirst());
    this.end =
        assertion
            .map(FailedAssertion.Reported::time)
            .or(() -> LogRule.timeOf(anomaly))
            .orElseGet(() -> end(anomaly));
    trace.messages().forEach(message -> byId.put(message.id(), message));
    findOwners();
    findWitnessMessages();
    findFrontier(assertion.filter(one -> !one.failure().isInvariant()).isPresent());
  }

  private Optional<Integer> invocation(Op op) {
    if (op.isNemesis() || op.index() < 0 || op.index() >= history.size()) {
      return Optional.empty();
    }
    int at = op.type() == Op.Type.INVOKE ? op.index() : history.partner(op.index());
    return Optional.of(at).filter(found -> found >= 0);
  }

  /** Keeps the first and the last operations of a long witness, and the violating one. */
  private static List<Integer> few(List<Integer> all, Optional<Integer> violating) {
    var kept = new TreeSet<>(all.subList(0, Math.min(FIRST_OPS, all.size())));
    violating.ifPresent(kept::add);
    for (int i = all.size() - 1; i >= 0 && kept.size() < MOST_OPS; i--) {
      kept.add(all.get(i));
    }
    return List.copyOf(kept);
  }

  private long end(Anomaly anomaly) {
    long last = anomaly.witness().stream().mapToLong(Op::time).max().orElseThrow();
    return invocation(anomaly.breaks())
        .map(history::partner)
        .filter(at -> at >= 0)
        .map(at -> Math.max(last, history.time(at)))
        .orElse(last);
  }

  /**
   * A client sends its first request directly after the invocation is recorded. Its later requests
   * follow from a response, or use the same connection.
   */
  private void findOwners() {
    var byConnection = new HashMap<String, Integer>();
    for (Message message : trace.messages()) {
      Integer owner = owners.get(message.cause());
      if (!isNode(message.from())) {
        owner = justInvoked(message) ? (Integer) (message.sent().position() - 1) : owner;
        owner = owner == null ? byConnection.get(message.from()) : owner;
        byConnection.put(message.from(), owner);
      } else if (!isNode(message.to())) {
        owner = byConnection.get(message.to());
      }
      if (owner != null) {
        owners.put(message.id(), owner);
      }
    }
  }

  private boolean justInvoked(Message request) {
    int at = request.sent().position() - 1;
    return request.cause() == Trace.NO_CAUSE
        && at >= 0
        && at < history.size()
        && history.type(at) == Op.Type.INVOKE
        && history.time(at) == request.sent().time();
  }

  /** Of the retries and polls of one operation, only the first of each kind is kept. */
  private void findWitnessMessages() {
    var seen = new HashSet<List<Object>>();
    var responses = new HashMap<Integer, Message>();
    for (Message message : trace.messages()) {
      Integer owner = owners.get(message.id());
      if (owner != null && invocations.contains(owner) && message.sent().time() <= endOf(owner)) {
        if (seen.add(List.of(owner, lane(message, true), lane(message, false), message.type()))) {
          ofWitness.add(message.id());
        }
        if (!isNode(message.to())) {
          responses.put(owner, message);
        }
      }
    }
    responses.forEach((owner, response) -> addCauses(response.id(), history.time(owner)));
    failure.ifPresent(change -> addCauses(change.cause(), 0));
  }

  private void addCauses(long id, long since) {
    Message message = byId.get(id);
    for (int i = 0; i < LONGEST_CHAIN && message != null && message.sent().time() >= since; i++) {
      ofWitness.add(message.id());
      message = byId.get(message.cause());
    }
  }

  private void findFrontier(boolean isOneNode) {
    if (isOneNode && failure.isPresent()) {
      frontier.put(failure.get().node(), failure.get().step().order());
    } else if (invocations.isEmpty()) {
      long last = failure.map(change -> change.step().order()).orElse(Long.MAX_VALUE);
      nodes.forEach(node -> frontier.put(node, last));
    }
    var received = new ArrayList<Message>();
    for (Message message : trace.messages()) {
      if (isOfWitness(message)) {
        frontier.merge(message.from(), message.id(), Math::max);
      }
      if (message.received() != null && message.received().time() <= end) {
        received.add(message);
      }
    }
    // A receipt enters the past only through a later one, so a single backward pass suffices.
    received.sort(Comparator.comparingLong(CausalPast::receipt).reversed());
    for (Message message : received) {
      if (isOfWitness(message) || receipt(message) <= frontier.getOrDefault(message.to(), -1L)) {
        frontier.merge(message.from(), message.id(), Math::max);
        frontier.merge(message.to(), receipt(message), Math::max);
      }
    }
  }

  private static long receipt(Message message) {
    return Objects.requireNonNull(message.received()).order();
  }

  /** Returns whether a message was sent in the past, or was lost on its way into the past. */
  public boolean contains(Message message) {
    return message.id() <= frontier.getOrDefault(message.from(), -1L)
        || (message.received() == null && message.id() <= frontier.getOrDefault(message.to(), -1L));
  }

  public boolean isOfWitness(Message message) {
    return ofWitness.contains(message.id());
  }

  /** Returns whether a message follows from the request of any operation. */
  public boolean isLoad(Message message) {
    return owners.containsKey(message.id());
  }

  public boolean isNode(String name) {
    return nodes.contains(name);
  }

  /** Returns the node or the process at one end of a message; empty for an unknown client. */
  public String lane(Message message, boolean isSender) {
    String name = isSender ? message.from() : message.to();
    if (isNode(name)) {
      return name;
    }
    Integer owner = owners.get(message.id());
    return owner == null || history.process(owner) == Op.NEMESIS
        ? ""
        : "p" + history.process(owner);
  }

  /** Returns the positions of the invocations of the witness that the diagram shows. */
  public List<Integer> invocations() {
    return invocations;
  }

  public int omittedInvocations() {
    return allInvocations - invocations.size();
  }

  /** Returns when an operation completed, or the end of the past if that is earlier. */
  long endOf(int invocation) {
    int completion = history.partner(invocation);
    return completion < 0 ? end : Math.min(end, history.time(completion));
  }

  public Optional<Change> failure() {
    return failure;
  }

  /** Returns the time of the violation, or of the last op of its witness. */
  public long end() {
    return end;
  }
}
