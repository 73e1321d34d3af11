package dev.ordeal.nemesis.internal.schedule;

import dev.ordeal.checkers.Obligation;
import dev.ordeal.checkers.Obligation.Kind;
import dev.ordeal.checkers.internal.events.FirstStartReport;
import dev.ordeal.checkers.internal.events.InjectionId;
import dev.ordeal.checkers.internal.timeline.PointTable;
import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.cluster.Clocks;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.internal.capabilities.FirstStartCrashes;
import dev.ordeal.harness.cluster.internal.capabilities.JvmPoints;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.generator.Generators;
import dev.ordeal.nemesis.CrashFirstStart;
import dev.ordeal.nemesis.Cycle;
import dev.ordeal.nemesis.DependenciesOf;
import dev.ordeal.nemesis.Everything;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.Immediate;
import dev.ordeal.nemesis.NamedPlan;
import dev.ordeal.nemesis.Phases;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.nemesis.Script;
import dev.ordeal.nemesis.Sequence;
import dev.ordeal.nemesis.StackPlan;
import dev.ordeal.nemesis.Sweep;
import dev.ordeal.nemesis.Swizzle;
import dev.ordeal.nemesis.Timeline;
import dev.ordeal.nemesis.Together;
import dev.ordeal.nemesis.Trigger;
import dev.ordeal.nemesis.Triggered;
import dev.ordeal.nemesis.Turnover;
import dev.ordeal.nemesis.internal.catalogue.EverythingRounds;
import dev.ordeal.nemesis.internal.catalogue.FirstStarts;
import dev.ordeal.nemesis.internal.catalogue.LeaderCycles;
import dev.ordeal.nemesis.internal.catalogue.NamedPlans;
import dev.ordeal.nemesis.internal.catalogue.PlanRound;
import dev.ordeal.nemesis.internal.catalogue.StackFaults;
import dev.ordeal.nemesis.internal.experiments.catalogue.DependencyList;
import dev.ordeal.nemesis.internal.experiments.catalogue.StackExperiments;
import dev.ordeal.nemesis.internal.faults.ClockFaults;
import dev.ordeal.nemesis.internal.injection.ClusterNames;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/**
 * A plan, translated in one walk of its tree into {@link Part}s, and into what those need from the
 * cluster and the nemesis. The schedule and the obligations both follow from the parts. No other
 * class distinguishes the types of plans. An instance does not change after its construction.
 */
public final class CompiledPlan implements FirstStartCrashes.Source {
  /** The length of a trial, if the caller does not give it. */
  public static final Duration USUAL_TIME = Duration.ofMinutes(1);

  private final Set<Sweep> sweeps = new LinkedHashSet<>();
  private final Set<Trigger> undelayed = new HashSet<>();
  private final List<Function<Cluster, List<Fault>>> faults = new ArrayList<>();
  private final List<FirstStartCrashes.Source> firstStarts = new ArrayList<>();
  private final Set<Class<?>> wanted = new HashSet<>();

  /** The subjects of the sweeps that must finish. */
  private final Set<String> swept = new TreeSet<>();

  /** Whether a part leaves out the faults that the cluster does not support. */
  private boolean hasOptionalFaults;

  private boolean hasExperiments;
  private final List<ListPart> lists = new ArrayList<>();
  private final Optional<NamedPlan> asDefault;
  private final Part whole;

  /** Compiles a plan. */
  public CompiledPlan(Plan plan) {
    whole = compile(plan);
    asDefault =
        plan instanceof NamedPlan named && (plan instanceof Everything || hasWholeList())
            ? Optional.of(new Everything(named.without(), named.exempt()))
            : Optional.empty();
    if (!sweeps.isEmpty() || plan.triggers().stream().anyMatch(Trigger.OnPoint.class::isInstance)) {
      wanted.add(JvmPoints.class);
    }
    if (!hasOptionalFaults && plan.kinds().keySet().stream().anyMatch(ClockFaults::isOne)) {
      wanted.add(Clocks.class);
    }
  }

  private boolean hasWholeList() {
    return lists.stream().anyMatch(ListPart::isWhole);
  }

  /** Returns the schedule for a cluster of which only the names of the nodes are known. */
  public Generator schedule(List<String> nodes) {
    return whole.schedule(Scope.of(nodes, Optional.empty(), USUAL_TIME));
  }

  /** Returns the schedule for a trial of the given length. */
  public Generator schedule(Cluster cluster, Duration time) {
    return whole.schedule(Scope.of(ClusterNames.all(cluster), Optional.of(cluster), time));
  }

  /** Returns what a run must show, beyond one confirmed fault of each kind. */
  public List<Obligation> obligations(Cluster cluster) {
    var scope = Scope.of(ClusterNames.all(cluster), Optional.of(cluster), USUAL_TIME);
    var steps = whole.steps().apply(scope).distinct().toList();
    var ofSweeps = swept.stream().map(subject -> Obligation.open(Kind.SWEEP, subject));
    return Stream.concat(ofSweeps, PlanStep.obligations(steps)).toList();
  }

  /** Returns the sweeps, of which a plan that can run has at most one. */
  public List<Sweep> sweeps() {
    return List.copyOf(sweeps);
  }

  /** Returns the whole plan before it was fitted to a cluster, if it is the default plan. */
  public Optional<NamedPlan> asDefault() {
    return asDefault;
  }

  /** Returns whether some part is a list of experiments, or becomes one on a stack. */
  public boolean hasExperiments() {
    return hasExperiments;
  }

  /** Returns the parts that are lists of experiments. */
  public List<ListPart> lists() {
    return List.copyOf(lists);
  }

  /** Returns whether a trigger injects some fault without a delay. */
  public boolean isUndelayed(Trigger trigger) {
    return undelayed.contains(trigger);
  }

  /**
   * Returns every fault as it is injected into a cluster.
   *
   * @throws SetupFailure if a named plan makes no sense there
   */
  public List<Fault> faults(Cluster cluster) {
    return faults.stream().flatMap(part -> part.apply(cluster).stream()).distinct().toList();
  }

  /** A part that names these crashes overrides one that includes them. */
  @Override
  public Optional<FirstStartCrashes> firstStartCrashes(Backend backend, Duration time) {
    return firstStarts.stream()
        .flatMap(part -> part.firstStartCrashes(backend, time).stream())
        .max(Comparator.comparing(FirstStartCrashes::isRequired));
  }

  /** Returns the capabilities for which nodes get the Java agent. */
  public Set<Class<?>> wanted() {
    return Set.copyOf(wanted);
  }

  private Part compile(Plan plan) {
    List<Part> parts = plan.plans().stream().map(this::compile).toList();
    if (plan instanceof Together) {
      return Part.together(parts);
    } else if (plan instanceof Sequence) {
      return Part.sequence(parts);
    } else if (plan instanceof Phases phases) {
      return Part.phases(phases.phases(), parts);
    } else if (plan instanceof Immediate) {
      return parts.get(0).immediately();
    } else if (plan instanceof Triggered triggered) {
      awaits(triggered.trigger(), triggered.delay());
      return compile(triggered.plan()).triggeredAs(triggered);
    }
    return plan instanceof NamedPlan named ? named(named) : explicit(plan);
  }

  /** Compiles a plan that lists its faults itself. */
  private Part explicit(Plan plan) {
    faults.add(cluster -> plan.faults());
    if (plan instanceof Cycle cycle) {
      return new Part(scope -> PlanStep.in(cycle, scope), scope -> CycleSteps.of(cycle, scope));
    } else if (plan instanceof Swizzle swizzle) {
      return new Part(
          scope -> PlanStep.in(swizzle, scope), scope -> SwizzleSteps.of(swizzle, scope));
    } else if (plan instanceof Timeline timeline) {
      timeline.steps().forEach(step -> step.when().ifPresent(when -> awaits(when, step.delay())));
      return new Part(
          scope -> PlanStep.in(timeline, scope),
          scope -> TimelineSteps.of(timeline.steps(), FaultOps::of, scope.place()));
    } else if (plan instanceof Script script) {
      return unnamed(plan, scope -> Timetable.of(script.steps())).immediately();
    } else if (plan instanceof Sweep sweep) {
      sweeps.add(sweep);
      swept.add(PointTable.SUBJECT);
      return unnamed(plan, scope -> SweepSchedule.of(sweep, scope));
    } else if (plan instanceof CrashFirstStart crashes) {
      firstStarts.add((backend, time) -> Optional.of(FirstStarts.of(crashes)));
      swept.add(FirstStartReport.SUBJECT);
      return unnamed(plan, scope -> Generators.nothing());
    }
    throw new IllegalArgumentException("no schedule for " + plan);
  }

  /** A sweep has its own obligation, and a script keeps the ids of the run that it replays. */
  private static Part unnamed(Plan plan, Function<Scope, Generator> body) {
    return new Part(any -> Stream.of(PlanStep.of(InjectionId.NONE, plan.faults())), body);
  }

  private void awaits(Trigger trigger, Duration delay) {
    if (delay.isZero()) {
      undelayed.add(trigger);
    }
  }

  private Part named(NamedPlan plan) {
    Function<Scope, Generator> body = body(plan);
    hasOptionalFaults = true;
    hasExperiments |=
        plan instanceof Everything || plan instanceof DependenciesOf || plan instanceof StackPlan;
    faults.add(cluster -> NamedPlans.faults(plan, cluster));
    return new Part(
        // A list of experiments waits for the other functions in its baseline.
        plan.endsTrial() ? Part.Start.FIRST_SUCCESS : Part.Start.MAIN_FUNCTIONS,
        scope -> Stream.of(PlanStep.of(scope.place().name(plan.name()), plan.faults())),
        body);
  }

  private Function<Scope, Generator> body(NamedPlan plan) {
    StackFaults derived = plan instanceof StackFaults.Fitted fitted ? fitted.derived() : null;
    if (derived instanceof ListPart list) {
      list.sweep().ifPresent(sweeps::add);
      lists.add(list);
      return scope -> list.schedule(plan.exempt(), scope);
    } else if (plan instanceof DependenciesOf unfitted) {
      faults.add(cluster -> {
        DependencyList.of(unfitted, cluster, any -> {});
        throw notFitted(unfitted);
      });
      return scope -> {
        throw notFitted(unfitted);
      };
    } else if (plan instanceof Everything everything) {
      wanted.add(JvmPoints.WhereHarmless.class);
      firstStarts.add((backend, time) -> StackExperiments.firstStarts(everything, backend, time));
      return scope ->
          LeaderIsolation.before(
              paced(
                  plan,
                  scope.isReal() ? EverythingRounds::real : EverythingRounds::simulated,
                  scope),
              plan,
              scope);
    }
    return scope ->
        plan instanceof Turnover turnover && scope.isReal()
            ? paced(plan, new LeaderCycles(turnover.election())::turnoverRound, scope)
            : CycleSteps.of(plan, plan.whole(), Duration.ZERO, scope);
  }

  private static SetupFailure notFitted(NamedPlan plan) {
    return new SetupFailure(
        plan.name() + " derives its faults from a cluster: call fittedTo first");
  }

  private static Generator paced(NamedPlan plan, LongFunction<PlanRound> rounds, Scope scope) {
    return Sequencer.of(number -> {
      PlanRound round = rounds.apply(number);
      Generator faults = CycleSteps.of(plan, round.cycles(), round.start(), scope);
      return new Sequencer.Round(faults, round.length());
    });
  }
}
