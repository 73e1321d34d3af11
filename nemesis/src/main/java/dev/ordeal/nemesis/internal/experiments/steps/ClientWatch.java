package dev.ordeal.nemesis.internal.experiments.steps;

import dev.ordeal.checkers.Lease;
import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.checkers.internal.events.RunEvent;
import dev.ordeal.checkers.internal.facts.FunctionCounts;
import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.checkers.internal.timeline.ClientNodes;
import dev.ordeal.harness.internal.phases.LeaseHolder;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.Op;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Need;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Follows the load of a session, so that a fault can last until the clients have met it. This class
 * is mutable.
 */
final class ClientWatch {
  private final List<String> serving;
  private final ClientNodes nodes;
  private FunctionCounts successes = FunctionCounts.NONE;

  /** The processes whose operation began during the current wait. */
  private final Set<Integer> fresh = new HashSet<>();

  private final Set<String> unserved = new HashSet<>();

  /** Pairs of a node's index and a function. */
  private final Set<List<Object>> untried = new HashSet<>();

  /** All such pairs that have ever succeeded. */
  private final Set<List<Object>> known = new HashSet<>();

  /** The indexes of the nodes that have clients. */
  private final Set<Integer> called = new HashSet<>();

  private final BaselineOutcomes baselineOutcomes = new BaselineOutcomes();

  private final Map<Integer, Long> invoked = new HashMap<>();
  private final Set<Integer> busy = new HashSet<>();

  /** The index of the deposed leader of the current wait, or -1. */
  private int deposed = -1;

  private long usualLatency;
  private boolean hasMetFault;
  private boolean hasDeposedRequest;
  private Consumer<Op> measurement = any -> {};
  private LeaseHolder holder;

  /** Follows clients that use these nodes. */
  ClientWatch(List<String> serving, Optional<Lease> lease) {
    this.serving = serving;
    this.nodes = ClientNodes.unnamed(serving.size());
    this.holder = LeaseHolder.of(lease);
  }

  /** Returns the node whose client holds the lease. */
  Optional<String> holder() {
    return holder.process().stream().mapToObj(this::nodeOf).findFirst();
  }

  /** Returns whether a node is one of those that clients use. */
  boolean serves(String node) {
    return serving.contains(node);
  }

  /** Returns the node that a client's process uses. */
  String nodeOf(int process) {
    return serving.get(nodes.indexOf(process));
  }

  /** Returns whether a node other than these has had a client. */
  boolean hasClientsBeside(List<String> some) {
    return called.stream().map(serving::get).anyMatch(node -> !some.contains(node));
  }

  /** Returns the functions that must succeed. */
  Set<String> frequent() {
    return successes.frequent(Thresholds.FREQUENT_SUCCESSES);
  }

  BaselineOutcomes baselineOutcomes() {
    return baselineOutcomes;
  }

  /** Begins a wait. */
  void begin() {
    begin(Optional.empty());
  }

  /** Begins a wait in which the successes of a deposed leader's clients do not count. */
  void begin(Optional<String> leader) {
    deposed = leader.map(serving::indexOf).orElse(-1);
    hasDeposedRequest = busy.stream().anyMatch(this::isOfDeposed);
    fresh.clear();
    unserved.clear();
    unserved.addAll(frequent());
    untried.addAll(known);
  }

  /** Begins to measure when the other nodes of a service do the work of one that is now silent. */
  Takeover awaitTakeover(String silent, int sample, long injected, long now, Duration timeout) {
    int index = serving.indexOf(silent);
    boolean hasOthers = called.stream().anyMatch(other -> other != index);
    var takeover =
        new Takeover(
            injected, now, timeout, hasOthers ? sample : 0, frequent(), baselineOutcomes::has);
    measurement =
        event -> {
          if (nodes.indexOf(event.process()) != index && !takeover.isComplete()) {
            takeover.record(event);
          }
        };
    return takeover;
  }

  /** Returns a function that fails significantly more often in a sample than without faults. */
  Optional<String> excessIn(List<Op> completions) {
    var recent = new BaselineOutcomes();
    completions.forEach(end -> recent.add(end, nodeOf(end.process())));
    return recent.failingMoreThan(baselineOutcomes, frequent());
  }

  /** Returns the longest latency before the first fault, in nanoseconds. */
  long usualLatency() {
    return usualLatency;
  }

  /** What happens before the first success of a function belongs to the start. */
  private void recordUsual(Op event) {
    if (!event.type().completes()) {
      if (known.stream().anyMatch(pair -> pair.get(1).equals(event.f()))) {
        invoked.put(event.process(), event.time());
      }
      return;
    }
    Long began = invoked.remove(event.process());
    FailureCause cause = event.cause();
    if (began != null && (cause == null || cause.isResponse())) {
      usualLatency = Math.max(usualLatency, event.time() - began);
      baselineOutcomes.add(event, nodeOf(event.process()));
    }
  }

  private boolean isOfDeposed(int process) {
    return nodes.indexOf(process) == deposed;
  }

  /** Returns whether a wait cannot end, because the nodes that it needs have never had a client. */
  boolean lacksClients(Need need) {
    return need == Need.REQUEST_TO_DEPOSED
        ? !called.contains(deposed)
        : need == Need.SUCCESS_WITHOUT_DEPOSED && called.equals(Set.of(deposed));
  }

  boolean hasReached(Need need) {
    return switch (need) {
      case FIRST_SUCCESS -> !known.isEmpty();
      case BASELINE_OUTCOMES ->
          baselineOutcomes.count()
              >= Thresholds.USUAL_SAMPLES * Thresholds.SAMPLE_PER_NODE * serving.size();
      case SUCCESS, SUCCESS_IF_TOLERATED, SUCCESS_WITHOUT_DEPOSED -> unserved.isEmpty();
      case REQUEST_TO_DEPOSED -> hasDeposedRequest;
      case ATTEMPT -> untried.isEmpty();
    };
  }

  void record(Op event) {
    if (event.isNemesis()) {
      hasMetFault |= EventCodec.is(event, RunEvent.FaultRequest.class);
      return;
    } else if (!hasMetFault) {
      recordUsual(event);
    }
    measurement.accept(event);
    holder = holder.after(event);
    if (!event.type().completes()) {
      fresh.add(event.process());
      busy.add(event.process());
      hasDeposedRequest |= isOfDeposed(event.process());
      called.add(nodes.indexOf(event.process()));
      return;
    }
    busy.remove(event.process());
    boolean isOk = event.type() == Op.Type.OK;
    List<Object> attempt = List.of(nodes.indexOf(event.process()), event.f());
    if (isOk) {
      successes = successes.plus(event.f());
      known.add(attempt);
    }
    if (fresh.remove(event.process())) {
      untried.remove(attempt);
      unserved.removeIf(f -> isOk && f.equals(event.f()) && !isOfDeposed(event.process()));
    }
  }
}
