package dev.ordeal.workloads;

import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.history.Op;
import dev.ordeal.history.internal.shared.FinalHeal;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The generator for the final phase of the leader election workload, which polls every node for the
 * current leader. Polling ends early once the nodes have agreed on a leader for the time {@code
 * stability}. Otherwise it ends when every client has received a response to a request sent after
 * {@code deadline}. A node that does not respond is polled until the recovery time is over.
 *
 * @param deadline when the nodes must agree, in nanoseconds since the trial began
 * @param stability for how many nanoseconds an agreement must last to end the phase early
 * @param views the state of each client, by process number modulo the number of clients
 * @param agreedSince when the current agreement began, or {@link #NEVER}
 */
record LeaderPolling(
    Generator poll, long deadline, long stability, Map<Integer, View> views, long agreedSince)
    implements Generator {
  private static final long NEVER = Long.MAX_VALUE;

  /**
   * One process.
   *
   * @param begun when its last request began
   * @param result its last successful result, or null
   * @param isLate whether the request for that result began after the deadline
   */
  record View(int process, long begun, @Nullable Map<?, ?> result, boolean isLate) {}

  static Generator of(Generator poll, Duration within) {
    return context -> {
      // If clients do not cover all nodes, their agreement is not that of the cluster.
      long stability =
          context
              .finalPhase()
              .flatMap(phase -> FinalHeal.in(phase.history()))
              .filter(heal -> !heal.nodes().isEmpty())
              .map(heal -> heal.stability().toNanos())
              .orElse(NEVER);
      long deadline = context.time() + within.toNanos();
      return new LeaderPolling(poll, deadline, stability, Map.of(), NEVER).next(context);
    };
  }

  @Override
  public Next next(Context context) {
    boolean isStable = agreedSince != NEVER && context.time() - agreedSince >= stability;
    var current = context.processes().stream().mapToObj(process -> view(process, context)).toList();
    if (current.stream().allMatch(view -> view.result != null && (isStable || view.isLate))) {
      return context.free().size() == context.processes().size()
          ? new Exhausted()
          : new Pending(Long.MAX_VALUE, this);
    }
    return poll.next(context)
        .withRest(rest -> new LeaderPolling(rest, deadline, stability, views, agreedSince));
  }

  @Override
  public Generator update(Context context, Op event) {
    if (event.isNemesis()) {
      return this;
    }
    var after = new HashMap<>(views);
    View view = view(event.process(), context);
    int slot = event.process() % context.processes().concurrency();
    if (event.type() == Op.Type.INVOKE) {
      after.put(slot, new View(view.process, event.time(), view.result, view.isLate));
    } else if (event.type() == Op.Type.OK) {
      Map<?, ?> result = event.value() instanceof Map<?, ?> map ? map : Map.of();
      after.put(slot, new View(view.process, view.begun, result, view.begun > deadline));
    }
    boolean isAgreed = after.size() == context.processes().concurrency() && isAgreed(after);
    long since = isAgreed ? Math.min(agreedSince, event.time()) : NEVER;
    return new LeaderPolling(poll.update(context, event), deadline, stability, after, since);
  }

  /** A process that replaces another one starts without a result. */
  private View view(int process, Context context) {
    View known = views.get(process % context.processes().concurrency());
    return known != null && known.process == process ? known : new View(process, 0, null, false);
  }

  /** Returns whether one node leads, and no node names another leader. */
  private static boolean isAgreed(Map<Integer, View> views) {
    var results = views.values().stream().map(View::result).filter(Objects::nonNull).toList();
    var named =
        results.stream().map(one -> one.get("leader")).filter(Objects::nonNull).distinct().toList();
    return named.size() == 1
        && results.stream()
            .anyMatch(one -> named.contains(one.get("node")) && named.contains(one.get("leader")));
  }
}
