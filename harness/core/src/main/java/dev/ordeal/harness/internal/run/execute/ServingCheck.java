package dev.ordeal.harness.internal.run.execute;

import dev.ordeal.checkers.internal.events.Observers;
import dev.ordeal.checkers.internal.facts.Requests;
import dev.ordeal.checkers.internal.timeline.ActiveNodes;
import dev.ordeal.checkers.internal.timeline.ClientNodes;
import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.generator.Generators;
import dev.ordeal.harness.internal.phases.ClientsSucceed;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.HashSet;
import java.util.Set;

/**
 * The check for any workload: under the load, each frequent function succeeds again, and each node
 * that served clients concurrently with others does so again.
 */
final class ServingCheck implements RecoveryCheck {
  private final ClientNodes nodes;
  private final long from;
  private final long timeout;
  private final Set<Integer> silentNodes = new HashSet<>();
  private ClientsSucceed functions;

  /** The processes that have begun an operation during this check. */
  private final Set<Integer> fresh = new HashSet<>();

  /**
   * Begins a check.
   *
   * @param nodes the number of nodes that have their own clients
   * @param from when successes begin to count, in nanoseconds since the trial began
   * @param timeout when to give up, likewise
   */
  ServingCheck(History history, int nodes, long from, long timeout) {
    this.from = from;
    this.nodes = ClientNodes.unnamed(nodes);
    this.timeout = timeout;
    Requests served = Requests.in(history, this.nodes).load().succeeded();
    functions = ClientsSucceed.following(served);
    var active = new ActiveNodes(history, nodes);
    served
        .invocations()
        .filter(at -> active.isActive(served.node(at), ActiveNodes.function(history, at)))
        .forEach(at -> silentNodes.add(served.node(at)));
  }

  @Override
  public Generator.Next next(Context context) {
    return hasPassed() || context.time() >= timeout
        ? new Generator.Exhausted()
        : new Generator.Pending(timeout, Generators.nothing());
  }

  @Override
  public Context update(Context context, Op event) {
    if (event.type() == Op.Type.INVOKE && !Observers.isObservation(event.f())) {
      if (event.time() >= from) {
        fresh.add(event.process());
      }
    } else if (fresh.remove(event.process()) && event.type() == Op.Type.OK) {
      functions = functions.succeeded(event.f());
      silentNodes.remove(nodes.indexOf(event.process()));
    }
    return context;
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
