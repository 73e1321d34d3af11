package dev.ordeal.nemesis.internal.injection;

import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.checkers.internal.events.Impact;
import dev.ordeal.checkers.internal.events.InjectionId;
import dev.ordeal.checkers.internal.events.ProbeReport;
import dev.ordeal.checkers.internal.events.RunEvent.AllHealed;
import dev.ordeal.checkers.internal.events.RunEvent.FaultRequest;
import dev.ordeal.checkers.internal.events.RunEvent.FaultResult;
import dev.ordeal.checkers.internal.events.RunEvent.LateProbe;
import dev.ordeal.checkers.internal.events.RunEvent.NodeReport;
import dev.ordeal.checkers.internal.timeline.FaultTraits;
import dev.ordeal.checkers.timeline.FaultTrait;
import dev.ordeal.harness.Nemesis;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Leadership;
import dev.ordeal.harness.cluster.internal.capabilities.TmpfsMounts;
import dev.ordeal.history.Op;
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
 * The nemesis for one kind of fault. Until an injected fault is healed, the nemesis tracks it by
 * the {@code id} in the operation that injected it. A heal with an id undoes that injection, and a
 * heal without one undoes all injections of this kind.
 *
 * <p>Thread-safe. Each injected fault has its own lock, so its injection and its heals run one at a
 * time, while operations on other faults proceed concurrently.
 */
public final class FaultNemesis implements Nemesis {
  private final FaultKind kind;
  private final Mechanism mechanism;
  private final Selector selector;
  private final Holds holds;
  private final EligibleNodes eligible;
  private final Map<Object, Injection> active = new LinkedHashMap<>();
  private long nameless;

  /**
   * Creates a nemesis without active injections.
   *
   * @param selector resolves targets and shapes
   * @param holds shared by all kinds of fault in a plan
   */
  public FaultNemesis(FaultKind kind, Selector selector, Holds holds) {
    this.holds = holds;
    this.kind = kind;
    this.mechanism = kind.mechanism().get();
    this.selector = selector;
    this.eligible = new EligibleNodes(kind.name(), mechanism);
  }

  /** An active injection and the steps that undo it. */
  private static final class Injection {
    private final InjectionId id;
    private final Undo undo;
    private volatile Impact done = Impact.NONE;

    Injection(InjectionId id, Undo undo) {
      this.undo = undo;
      this.id = id;
    }

    synchronized void takeBack() throws Exception {
      undo.run();
    }
  }

  @Override
  public Set<String> fs() {
    return Set.of(kind.name(), kind.heal());
  }

  /** Calls {@link Mechanism#requireSupport} for a fault with these parameters. */
  public void requireSupport(Map<String, String> values, Cluster cluster) {
    var request = FaultRequest.injection(kind.name(), values, InjectionId.NONE, 0);
    var parameters = new Parameters(request, selector, eligible.of(values));
    // There may be no leader yet, so any node stands in for it.
    mechanism.requireSupport(parameters.ledBy(cluster.nodes().get(0)), cluster);
    if (parameters.has(Parameters.TARGETS)) {
      eligible.require(parameters, cluster);
    }
  }

  @Override
  public @Nullable Object invoke(Op op, Cluster cluster) throws Exception {
    return op.f().equals(kind.heal())
        ? undo(chosen(op)).value()
        : inject(Parameters.of(op, selector, eligible.of(op.value())), cluster).result().value();
  }

  private Effect inject(Parameters parameters, Cluster cluster) throws Exception {
    var injection = new Injection(parameters.request().id(), new Undo(holds));
    synchronized (injection) {
      register(injection);
      Effect effect = aimAndInject(parameters, cluster, injection.undo);
      injection.done = effect.done();
      return new Effect(withEmptiedMounts(effect.done(), cluster), effect.probe());
    }
  }

  /** Asks for the leader only once, so that all links of a shape belong to the same node. */
  private Effect aimAndInject(Parameters parameters, Cluster cluster, Undo undo) throws Exception {
    if (!parameters.needsLeader(cluster)) {
      return mechanism.inject(parameters, cluster, undo);
    }
    var leader =
        cluster
            .capability(Leadership.class)
            .flatMap(Leadership::leader)
            .filter(node -> !parameters.isExempt(node.name()));
    return leader.isPresent()
        ? mechanism.inject(parameters.ledBy(leader.get()), cluster, undo)
        : Effect.noMatch("leader", List.of());
  }

  private Impact withEmptiedMounts(Impact done, Cluster cluster) {
    var mounts = cluster.capability(TmpfsMounts.class);
    if (mounts.isEmpty() || !FaultTraits.has(kind.name(), FaultTrait.ENDS_PROCESS)) {
      return done;
    }
    return done.emptying(
        cluster.nodes().stream()
            .filter(node -> done.targets().nodes().contains(node.name()))
            .flatMap(node -> mounts.get().of(node).stream().map(path -> node.name() + ":" + path))
            .toList());
  }

  private synchronized void register(Injection injection) {
    InjectionId id = injection.id;
    // Never replace an active injection with the same id: it would not be healed. Only one without
    // a target is retried under its id.
    var before = active.get(id);
    boolean isNameless = id.isEmpty() || (before != null && !before.done.hadNoTarget());
    active.put(isNameless ? ++nameless : id, injection);
  }

  private synchronized List<Injection> active() {
    return List.copyOf(active.values());
  }

  private synchronized void forget(Injection injection) {
    active.values().remove(injection);
  }

  private synchronized List<Injection> chosen(Op op) {
    InjectionId id = EventCodec.id(op);
    return id.isEmpty() ? active() : Stream.ofNullable(active.get(id)).toList();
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

  /** Undoes the injections in reverse order. */
  private FaultResult undo(List<Injection> injections) throws Exception {
    var healed = new ArrayList<>(injections);
    Collections.reverse(healed);
    Attempts.each(
        healed,
        injection -> {
          injection.takeBack();
          forget(injection);
        });
    var hit = healed.stream().flatMap(one -> one.done.nodes().stream()).toList();
    var nodes = hit.stream().flatMap(List::stream).distinct().sorted().toList();
    var notes = new LinkedHashMap<String, String>();
    for (var injection : healed) {
      injection
          .undo
          .notes()
          .forEach((key, words) -> notes.merge(key, words, (one, other) -> one + "; " + other));
    }
    Impact impact = hit.isEmpty() ? Impact.onLinks(Map.of(), notes) : Impact.onNodes(nodes, notes);
    return new FaultResult(impact, probeResults(healed));
  }

  /** Returns the combined result of the probes that run at the heal, if there are any. */
  private static ProbeReport probeResults(List<Injection> healed) {
    var results = healed.stream().flatMap(one -> one.undo.probeResults().stream()).toList();
    return results.isEmpty() ? ProbeReport.NONE : ProbeResult.all(results).report();
  }

  @Override
  public void heal(Cluster cluster) throws Exception {
    undo(active());
    mechanism.settle(cluster);
  }

  /**
   * Heals all injections, and reports a separate result for each one that is probed at its heal.
   */
  @Override
  public @Nullable Object healAndTell(Cluster cluster) throws Exception {
    var late = active();
    heal(cluster);
    var probes =
        late.stream()
            .map(one -> new LateProbe(kind.name(), one.id, probeResults(List.of(one))))
            .filter(one -> !one.probe().equals(ProbeReport.NONE));
    return new AllHealed(probes.toList(), NodeReport.EMPTY).value();
  }
}
