package dev.ordeal.harness.internal.run.execute;

import dev.ordeal.checkers.internal.events.FinalHeal;
import dev.ordeal.checkers.internal.events.Observers;
import dev.ordeal.checkers.internal.facts.Requests;
import dev.ordeal.checkers.internal.timeline.ActiveNodes;
import dev.ordeal.checkers.internal.timeline.ClientNodes;
import dev.ordeal.checkers.internal.timeline.PassedCheck;
import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.generator.Generators;
import dev.ordeal.harness.internal.phases.ClientsSucceed;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The check for any workload: under the load, each frequent function succeeds again, and each node
 * that served clients concurrently with others does so again.
 *
 * <p>The timeout does not count against a request that the load has not sent. While other requests
 * succeed, the check waits for the first request of a function. If a node serves only a rare
 * function, as a replica serves reads, it also waits for the next such request to that node.
 */
final class ServingCheck implements RecoveryCheck {
  private final ClientNodes nodes;
  private final long from;
  private final long timeout;
  private final long cap;
  private final ActiveNodes active;
  private final Set<Integer> silentNodes = new HashSet<>();

  /** The nodes whose latest failure was of a function that they need not serve. */
  private final Set<Integer> awaitingRequest = new HashSet<>();

  private final Set<String> failedFunctions = new HashSet<>();
  private ClientsSucceed functions;

  /** The function of each process that has begun an operation during this check. */
  private final Map<Integer, String> fresh = new HashMap<>();

  /**
   * Begins a check.
   *
   * @param heal names the nodes that have their own clients, and the declared standbys
   * @param from when successes begin to count, in nanoseconds since the trial began
   * @param timeout when to give up, likewise
   * @param cap when to give up on a request that the load does not send, likewise
   */
  ServingCheck(History history, FinalHeal heal, long from, long timeout, long cap) {
    int nodes = heal.nodes().size();
    this.from = from;
    this.nodes = ClientNodes.unnamed(nodes);
    this.timeout = timeout;
    this.cap = cap;
    Requests served = Requests.in(history, this.nodes).load().succeeded();
    // The load may never send a function that only the reads of earlier checks have.
    var ofChecks = new BitSet();
    PassedCheck.in(history).forEach(one -> ofChecks.set(one.began(), one.ended()));
    functions = ClientsSucceed.following(served.where(at -> !ofChecks.get(at)));
    active = new ActiveNodes(history, nodes);
    served
        .invocations()
        .filter(at -> active.isActive(served.node(at), ActiveNodes.function(history, at)))
        .forEach(at -> silentNodes.add(served.node(at)));
    silentNodes.removeIf(
        node -> heal.standbys().orElse(List.of()).contains(heal.nodes().get(node)));
  }

  @Override
  public Generator.Next next(Context context) {
    long end = waitsOnlyForTheLoad() ? cap : timeout;
    return hasPassed() || context.time() >= end
        ? new Generator.Exhausted()
        : new Generator.Pending(end, Generators.nothing());
  }

  /** Returns whether requests succeed, and the load has not yet sent the missing ones. */
  private boolean waitsOnlyForTheLoad() {
    return !functions.recent().isEmpty()
        && Collections.disjoint(functions.missing(), failedFunctions)
        && awaitingRequest.containsAll(silentNodes);
  }

  @Override
  public Context update(Context context, Op event) {
    functions = event.type() == Op.Type.OK ? functions : functions.tried(event.f());
    if (event.type() == Op.Type.INVOKE && !Observers.isObservation(event.f())) {
      if (event.time() >= from) {
        fresh.put(event.process(), ActiveNodes.function(event));
      }
    } else if (fresh.containsKey(event.process())) {
      record(event, fresh.remove(event.process()));
    }
    return context;
  }

  private void record(Op completion, String function) {
    int node = nodes.indexOf(completion.process());
    if (completion.type() == Op.Type.OK) {
      functions = functions.succeeded(completion);
      silentNodes.remove(node);
      return;
    }
    failedFunctions.add(completion.f());
    if (silentNodes.contains(node) && !active.isActive(node, function)) {
      awaitingRequest.add(node);
    } else {
      awaitingRequest.remove(node);
    }
  }

  @Override
  public boolean needsLoad() {
    return true;
  }

  @Override
  public boolean hasPassed() {
    return functions.isMet() && silentNodes.isEmpty();
  }
}
