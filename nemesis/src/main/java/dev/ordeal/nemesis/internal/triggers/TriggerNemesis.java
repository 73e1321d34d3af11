package dev.ordeal.nemesis.internal.triggers;

import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.checkers.internal.events.InjectionId;
import dev.ordeal.checkers.internal.events.RunEvent;
import dev.ordeal.harness.Nemesis;
import dev.ordeal.harness.Signals;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.history.Op;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The nemesis that watches in the background for events that start a fault plan (triggers), such as
 * a log line or a leader change, and signals when one occurs.
 */
public final class TriggerNemesis implements Nemesis {
  private final Function<RunEvent.Watch, Condition> conditions;
  private final Map<InjectionId, Watch> open = new ConcurrentHashMap<>();
  private volatile Signals signals = Signals.NONE;

  /**
   * Creates a nemesis without open watches.
   *
   * @param conditions maps a watch to its condition
   */
  public TriggerNemesis(Function<RunEvent.Watch, Condition> conditions) {
    this.conditions = conditions;
  }

  @Override
  public Set<String> fs() {
    return Set.of(
        EventCodec.function(RunEvent.Watch.class), EventCodec.function(RunEvent.Unwatch.class));
  }

  @Override
  public void connect(Signals sink) {
    signals = sink;
  }

  @Override
  public @Nullable Object invoke(Op op, Cluster cluster) {
    InjectionId id = EventCodec.id(op);
    if (id.isEmpty()) {
      throw new IllegalArgumentException(
          op.f()
              + " must have a map with the trigger's \"id\" as its value, but the value was "
              + op.value());
    }
    close(id);
    if (EventCodec.decode(op) instanceof RunEvent.Watch request) {
      var condition = conditions.apply(request);
      var watch = new Watch(id, this::signal);
      open.put(id, watch);
      condition.watch(cluster, watch);
    }
    return op.value();
  }

  private void signal(Watch watch, RunEvent.Hit hit) {
    signals.tell(EventCodec.function(RunEvent.Hit.class), Objects.requireNonNull(hit.value()));
    close(hit.id(), watch);
  }

  private void close(InjectionId id) {
    var watch = open.get(id);
    if (watch != null) {
      close(id, watch);
    }
  }

  private void close(InjectionId id, Watch watch) {
    open.remove(id, watch);
    watch.close();
  }

  /** Closes all watches. */
  @Override
  public void heal(Cluster cluster) {
    open.forEach(this::close);
  }
}
