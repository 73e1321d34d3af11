package dev.ordeal.nemesis;

import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.checkers.internal.events.Events;
import dev.ordeal.checkers.internal.events.Impact;
import dev.ordeal.checkers.internal.events.RunEvent.FaultRequest;
import dev.ordeal.checkers.internal.events.RunEvent.Phase;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.internal.Notation;
import dev.ordeal.nemesis.internal.injection.Parameters;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A plan that runs nemesis operations at fixed times after its start. It is used to replay the
 * faults of an earlier run.
 *
 * @param steps the nemesis invocations, ordered by time
 */
public record Script(List<Op> steps) implements Plan {
  /**
   * Copies the script's steps, converting each to an invocation by the nemesis.
   *
   * @throws IllegalArgumentException if the steps are not ordered by time
   */
  public Script {
    steps = steps.stream().map(Script::step).toList();
    for (int i = 1; i < steps.size(); i++) {
      if (steps.get(i).time() < steps.get(i - 1).time()) {
        throw new IllegalArgumentException(
            "the steps of a script must be ordered by time, but this one is too early: "
                + Notation.print(steps.get(i)));
      }
    }
  }

  private static Op step(Op op) {
    Object value = EventCodec.withLateness(op, Duration.ZERO).value();
    return new Op(Op.UNPLACED, op.time(), Op.NEMESIS, Op.Type.INVOKE, op.f(), value, null);
  }

  /**
   * Returns the nemesis operations of a run, without the final heal. Targets that were chosen by
   * role or at random are replaced with node names, so that the replay affects the same nodes.
   * Injections that found no target are left out, because they might find one in the replay.
   */
  static Script of(History history) {
    return new Script(
        Events.ops(history).stream()
            .filter(op ->
                EventCodec.is(op, FaultRequest.class)
                    || (op.type() == Op.Type.INVOKE && EventCodec.is(op, Phase.class)))
            .filter(op -> !impact(op, history).hadNoTarget())
            .map(op -> onSameNodes(op, impact(op, history)))
            .toList());
  }

  private static Impact impact(Op op, History history) {
    return history
        .completion(op)
        .map(done -> EventCodec.result(done.value()).impact())
        .orElse(Impact.NONE);
  }

  private static Op onSameNodes(Op op, Impact impact) {
    if (!(op.value() instanceof Map<?, ?> value) || impact.nodes().isEmpty()) {
      return op;
    }
    var named = new LinkedHashMap<Object, @Nullable Object>(value);
    named.replace(Parameters.TARGETS, String.join(",", impact.nodes().get()));
    return op.withValue(named);
  }

  @Override
  public String text() {
    return steps.stream()
        .map(op -> "  " + Notation.print(op) + "\n")
        .collect(Collectors.joining("", "script [\n", "]"));
  }

  @Override
  public List<Fault> faults() {
    return steps.stream().flatMap(op -> FaultText.fault(op).stream()).distinct().toList();
  }
}
