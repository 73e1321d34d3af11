package dev.ordeal.nemesis.internal.injection;

import dev.ordeal.harness.Nemesis;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.history.Op;
import dev.ordeal.history.ids.internal.shared.NemesisIds;
import dev.ordeal.nemesis.internal.evidence.ProbeResult;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One kind of fault. Remembers each injection by the {@code id} of its op, until it is healed: by a
 * heal of that id, or by one without, which means all of this kind.
 *
 * <p>Thread-safe. A lock per injection orders its injection and its heals; others do not wait.
 */
public final class FaultNemesis implements Nemesis {
  private final FaultKind kind;
  private final Mechanism mechanism;
  private final Selector selector;
  private final Holds holds;
  private final Map<Object, Injection> inForce = new LinkedHashMap<>();
  private long nameless;

  /**
   * Has done nothing yet.
   *
   * @param selector finds the nodes and links that it is to hit
   * @param holds shared by all kinds of fault in a plan
   */
  public FaultNemesis(FaultKind kind, Selector selector, Holds holds) {
    this.holds = holds;
    this.kind = kind;
    this.mechanism = kind.mechanism().get();
    this.selector = selector;
  }

  /** What was injected, and the way back. */
  private static final class Injection {
    private final @Nullable Object id;
    private final Undo undo;
    private volatile Map<String, Object> done = Map.of();

    Injection(@Nullable Object id, Undo undo) {
      this.undo = undo;
      this.id = id;
    }

    /** Then it comes again under the same name, and there is nothing to heal but that. */
    boolean hitNobody() {
      return List.of().equals(done.get("nodes"));
    }

    synchronized void takeBack() throws Exception {
      undo.run();
    }
  }

  @Override
  public Set<String> fs() {
    return Set.of(kind.name(), kind.heal());
  }

  /** As {@link Mechanism#requireSupport}, for one fault of this kind. */
  public void requireSupport(Map<String, String> values, Cluster cluster) {
    mechanism.requireSupport(new Parameters(values, selector), cluster);
  }

  @Override
  public @Nullable Object invoke(Op op, Cluster cluster) throws Exception {
    return op.f().equals(kind.heal())
        ? undo(chosen(op))
        : inject(Parameters.of(op, selector), cluster).value();
  }

  private Effect inject(Parameters parameters, Cluster cluster) throws Exception {
    var injection = new Injection(parameters.id(), new Undo(holds));
    synchronized (injection) {
      register(injection);
      Effect effect = mechanism.inject(parameters, cluster, injection.undo);
      injection.done = effect.done();
      return effect;
    }
  }

  private synchronized void register(Injection injection) {
    Object id = injection.id;
    // A name that is in force already is not given up: nothing would heal what it stands for.
    var before = id == null ? null : inForce.get(id);
    boolean isNameless = id == null || before != null && !before.hitNobody();
    inForce.put(isNameless ? ++nameless : id, injection);
  }

  private synchronized List<Injection> active() {
    return List.copyOf(inForce.values());
  }

  private synchronized void forget(Injection injection) {
    inForce.values().remove(injection);
  }

  private synchronized List<Injection> chosen(Op op) {
    Object id = NemesisIds.in(op.value());
    return id == null ? active() : Stream.ofNullable(inForce.get(id)).toList();
  }

  /**
   * Returns tasks that take back the active injections and may run concurrently. The injections
   * stay registered, so that {@link #healAndTell} reports them, and repeats a step that failed.
   */
  public List<Undo.Step> lifts(Cluster cluster) {
    var lifts = new ArrayList<Undo.Step>();
    active().forEach(injection -> lifts.add(injection::takeBack));
    lifts.add(() -> mechanism.settle(cluster));
    return lifts;
  }

  /** Takes these back, the last first; answers the nodes that they had hit, if any. */
  private @Nullable Object undo(List<Injection> injections) throws Exception {
    var healed = new ArrayList<>(injections);
    Collections.reverse(healed);
    Attempts.each(
        healed,
        injection -> {
          injection.takeBack();
          forget(injection);
        });
    var told = new LinkedHashMap<String, Object>();
    var hit =
        healed.stream().map(one -> one.done.get("nodes")).filter(List.class::isInstance).toList();
    if (!hit.isEmpty()) {
      told.put(
          "nodes",
          hit.stream()
              .flatMap(nodes -> ((List<?>) nodes).stream())
              .map(String::valueOf)
              .distinct()
              .sorted()
              .toList());
    }
    told.putAll(bites(healed));
    for (var injection : healed) {
      injection
          .undo
          .notes()
          .forEach((key, words) -> told.merge(key, words, (one, other) -> one + "; " + other));
    }
    return told.isEmpty() ? null : told;
  }

  /**
   * What is known only now: whether each of them bit, if there is one of which it was not known.
   */
  private static Map<String, Object> bites(List<Injection> healed) {
    var bites = healed.stream().flatMap(one -> one.undo.bites().stream()).toList();
    return bites.isEmpty() ? Map.of() : new Effect(Map.of(), ProbeResult.all(bites)).value();
  }

  @Override
  public void heal(Cluster cluster) throws Exception {
    undo(active());
    mechanism.settle(cluster);
  }

  /** Those of which nobody knew before whether they bit say it now, each for itself. */
  @Override
  public @Nullable Object healAndTell(Cluster cluster) throws Exception {
    var late = active();
    heal(cluster);
    var told = new ArrayList<Object>();
    for (var injection : late) {
      var bites = bites(List.of(injection));
      if (!bites.isEmpty()) {
        var one = new LinkedHashMap<String, Object>();
        one.put("f", kind.name());
        if (injection.id != null) {
          one.put("id", injection.id);
        }
        one.putAll(bites);
        told.add(one);
      }
    }
    return told.isEmpty() ? null : Map.of("healed", told);
  }
}
