package dev.ordeal.nemesis.internal;

import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.checkers.internal.events.RunEvent;
import dev.ordeal.checkers.internal.events.RunEvent.AllHealed;
import dev.ordeal.checkers.internal.events.RunEvent.LateProbe;
import dev.ordeal.checkers.internal.events.RunEvent.NodeReport;
import dev.ordeal.checkers.internal.facts.Inventory;
import dev.ordeal.harness.Nemesis;
import dev.ordeal.harness.Signals;
import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.VirtualTime;
import dev.ordeal.harness.cluster.internal.capabilities.CustomLinks;
import dev.ordeal.harness.cluster.internal.capabilities.FirstStartCrashes;
import dev.ordeal.harness.internal.run.ListRun;
import dev.ordeal.harness.internal.run.configure.ExperimentOptions;
import dev.ordeal.harness.internal.run.configure.NestedLists;
import dev.ordeal.harness.internal.run.configure.TrialSettings;
import dev.ordeal.history.Op;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.nemesis.Sweep;
import dev.ordeal.nemesis.Targets;
import dev.ordeal.nemesis.Trigger;
import dev.ordeal.nemesis.internal.catalogue.SweepActions;
import dev.ordeal.nemesis.internal.experiments.sessions.ExperimentRunner;
import dev.ordeal.nemesis.internal.faults.FaultKinds;
import dev.ordeal.nemesis.internal.injection.Attempts;
import dev.ordeal.nemesis.internal.injection.FaultNemesis;
import dev.ordeal.nemesis.internal.injection.Holds;
import dev.ordeal.nemesis.internal.injection.Parameters;
import dev.ordeal.nemesis.internal.injection.Selector;
import dev.ordeal.nemesis.internal.injection.Undo;
import dev.ordeal.nemesis.internal.schedule.CompiledPlan;
import dev.ordeal.nemesis.internal.schedule.TriggeringNode;
import dev.ordeal.nemesis.internal.triggers.Condition;
import dev.ordeal.nemesis.internal.triggers.LeaderCondition;
import dev.ordeal.nemesis.internal.triggers.LogCondition;
import dev.ordeal.nemesis.internal.triggers.PointCondition;
import dev.ordeal.nemesis.internal.triggers.PointSweeper;
import dev.ordeal.nemesis.internal.triggers.TriggerNemesis;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The nemesis that executes a fault plan. It delegates each operation, by its function name such as
 * {@code kill}, to the nemesis for that kind of operation.
 */
public final class PlanNemesis
    implements Nemesis, FirstStartCrashes.Source, ListRun.Source, NestedLists, CustomLinks.Aware {

  private final Map<String, Nemesis> byF = new LinkedHashMap<>();
  private final Holds holds = new Holds();

  private final TriggerNemesis watching = new TriggerNemesis(this::condition);
  private final Plan plan;
  private final CompiledPlan compiled;
  private final Selector selector;
  private final Optional<Sweep> sweep;
  private final Optional<PointSweeper> sweeper;

  private PlanNemesis(Plan plan, Selector selector) {
    this.selector = selector;
    this.plan = plan;
    this.compiled = new CompiledPlan(plan);
    var sweeps = compiled.sweeps();
    if (sweeps.size() > 1) {
      throw new IllegalArgumentException("a plan can have only one sweep, but was: " + plan.text());
    }
    this.sweep = sweeps.stream().findFirst();
    this.sweeper =
        sweep.map(one ->
            new PointSweeper(
                cluster -> one.nodes().choose(cluster, new SplittableRandom(0)),
                one.packages(),
                one.methods(),
                new SweepActions(one.actions())::at,
                holds));
  }

  /** Creates a nemesis for the faults, triggers and progress markers of a plan. */
  public static PlanNemesis of(Plan plan, Selector selector) {
    var nemesis = new PlanNemesis(plan, selector);
    var wanted =
        plan.faults().stream()
            .flatMap(fault -> Stream.of(fault.inject(), fault.heal()))
            .collect(Collectors.toSet());
    var named = plan.faults().stream().map(Fault::inject);
    Stream.concat(FaultKinds.names().stream(), named)
        .distinct()
        .flatMap(name -> FaultKinds.find(name).stream())
        .forEach(kind -> nemesis.add(new FaultNemesis(kind, selector, nemesis.holds), wanted));
    for (var own : List.of(nemesis.watching, new ProgressMarks())) {
      nemesis.add(own, own.fs());
    }
    nemesis.sweeper.ifPresent(own -> nemesis.add(own, own.fs()));
    return nemesis;
  }

  private void add(Nemesis nemesis, Set<String> wanted) {
    nemesis.fs().stream().filter(wanted::contains).forEach(f -> byF.put(f, nemesis));
  }

  private Condition condition(RunEvent.Watch watch) {
    return compiled.lists().stream()
        .flatMap(list -> list.events().condition(watch.id()).stream())
        .findFirst()
        .orElseGet(() -> condition(watch.condition()));
  }

  private Condition condition(String words) {
    return sweep.filter(one -> one.text().equals(words)).isPresent()
        ? sweeper.orElseThrow()
        : condition(Trigger.parse(words));
  }

  private Condition condition(Trigger trigger) {
    if (trigger instanceof Trigger.OnLog log) {
      var pattern = Pattern.compile(log.pattern());
      return new LogCondition(log.words(), log.nodes().word(), pattern, selector);
    } else if (trigger instanceof Trigger.OnPoint at) {
      return new PointCondition(
          at.words(),
          at.nodes().word(),
          at.point(),
          selector,
          Optional.of(holds.calls()).filter(any -> compiled.isUndelayed(trigger)));
    } else if (trigger instanceof Trigger.OnLeader leader) {
      return new LeaderCondition(leader.words(), leader.anew());
    }
    return Condition.OF_CLIENTS;
  }

  @Override
  public Optional<FirstStartCrashes> firstStartCrashes(Backend backend, Duration time) {
    return compiled.firstStartCrashes(backend, time);
  }

  @Override
  public boolean isList() {
    return compiled.asDefault().isPresent();
  }

  @Override
  public boolean hasNestedList(TrialSettings settings) {
    return ExperimentRunner.applies(settings, ExperimentOptions.DEFAULT)
        && compiled.hasExperiments();
  }

  @Override
  public Optional<ListRun> asList(
      TrialSettings settings,
      ExperimentOptions options,
      Optional<Duration> cap,
      UnaryOperator<String> command) {
    return compiled
        .asDefault()
        .filter(any -> ExperimentRunner.applies(settings, options))
        .map(list -> new ExperimentRunner(list, settings, options.configured(), cap, command));
  }

  @Override
  public void declare(ExperimentOptions.Declared reaction) {
    compiled.lists().forEach(list -> list.events().declare(reaction));
  }

  @Override
  public Optional<List<Inventory.Item>> nestedInventory() {
    var all = compiled.lists().stream().flatMap(list -> list.events().inventories().stream());
    return all.map(Supplier::get)
        .reduce((some, more) -> Stream.concat(some.stream(), more.stream()).toList());
  }

  @Override
  public void connect(Signals signals) {
    compiled
        .lists()
        .forEach(list -> list.events().attach(holds, list.sweep().flatMap(any -> sweeper)));
    holds.runStarts();
    distinct().forEach(nemesis -> nemesis.connect(signals));
  }

  @Override
  public Set<String> fs() {
    return Set.copyOf(byF.keySet());
  }

  @Override
  public void requireSupport(Cluster cluster) {
    sweep.ifPresent(one -> one.nodes().requireSupport(cluster));
    sweeper.ifPresent(one -> one.requireSupport(cluster));
    for (Trigger trigger : plan.triggers()) {
      condition(trigger).requireSupport(cluster);
      if (trigger instanceof Trigger.OnLog log) {
        log.nodes().requireSupport(cluster);
      } else if (trigger instanceof Trigger.OnPoint at) {
        at.nodes().requireSupport(cluster);
      }
    }
    for (Fault fault : compiled.faults(cluster)) {
      // Any node can stand in for the one that will fire a trigger.
      var aim = new LinkedHashMap<>(fault.aim());
      String shape =
          aim.computeIfPresent(
              Parameters.SHAPE,
              (key, text) -> TriggeringNode.inShape(text, cluster.nodes().get(0).name()));
      if (shape != null) {
        selector.requireLinks(shape, cluster);
      }
      if (byF.get(fault.inject()) instanceof FaultNemesis kind) {
        kind.requireSupport(aim, cluster);
      }
      String word = fault.aim().get(Parameters.TARGETS);
      if (word != null) {
        Targets.of(word).requireSupport(cluster);
      }
    }
  }

  @Override
  public @Nullable Object invoke(Op op, Cluster cluster) throws Exception {
    Nemesis nemesis = byF.get(op.f());
    if (nemesis == null) {
      throw new IllegalArgumentException(
          "unknown nemesis operation " + op.f() + "; this plan supports " + fs());
    }
    return FaultKinds.find(op.f()).isPresent()
        ? holds.calls().around(op.f(), () -> nemesis.invoke(op, cluster))
        : nemesis.invoke(op, cluster);
  }

  /**
   * Heals all active faults by calling every delegate nemesis. If a delegate throws, the remaining
   * ones are still called, and the first exception is then rethrown.
   */
  @Override
  public void heal(Cluster cluster) throws Exception {
    healAndTell(cluster);
  }

  @Override
  public @Nullable Object healAndTell(Cluster cluster) throws Exception {
    // First, so that the nodes that the heal restarts fire no trigger.
    watching.heal(cluster);
    holds.calls().releaseAll();
    if (cluster.capability(VirtualTime.class).isEmpty()) {
      liftAllAtOnce(cluster);
    }
    var probes = new ArrayList<LateProbe>();
    Attempts.each(
        distinct(),
        nemesis -> probes.addAll(EventCodec.allHealed(nemesis.healAndTell(cluster)).probes()));
    return new AllHealed(probes, NodeReport.EMPTY).value();
  }

  /** A restart may wait for a quorum, which needs another restart or the end of a partition. */
  private void liftAllAtOnce(Cluster cluster) throws InterruptedException {
    var lifts = new ArrayList<Undo.Step>();
    for (Nemesis nemesis : distinct()) {
      if (nemesis instanceof FaultNemesis kind) {
        lifts.addAll(kind.lifts(cluster));
      }
    }
    Attempts.concurrently(lifts);
  }

  private Set<Nemesis> distinct() {
    return new LinkedHashSet<>(byF.values());
  }
}
