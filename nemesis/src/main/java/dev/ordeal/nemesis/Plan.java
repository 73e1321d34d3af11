package dev.ordeal.nemesis;

import dev.ordeal.checkers.Obligation;
import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.checkers.internal.events.RunEvent;
import dev.ordeal.harness.FaultPlan;
import dev.ordeal.harness.Nemesis;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.nemesis.internal.PlanNemesis;
import dev.ordeal.nemesis.internal.schedule.CompiledPlan;
import dev.ordeal.nemesis.internal.text.PlanParser;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * A fault plan, which defines when faults are injected and healed. A plan is immutable, prints as
 * {@linkplain #text text}, and can be {@linkplain #parse parsed} from that text.
 *
 * <p>For example, {@code Plan.of(pause(leader())).every(ofSeconds(3)).lasting(ofSeconds(1))} pauses
 * the leader for 1 s in every 3 s. Plans can run concurrently ({@link #together}), in sequence
 * ({@link #then}), in {@link #phases}, or after a trigger ({@link #when}). The harness heals all
 * faults that are still active when the trial ends or is interrupted.
 *
 * <p>On real nodes, a heal waits only for its own injection. An injection of a periodic fault is
 * skipped if its time slot passes before the previous injection is healed, and the verdict counts
 * the skipped ones. A fault that was not confirmed is injected again after its heal, but a periodic
 * one only if there is enough time before its next injection. In simulation, the nemesis runs one
 * operation at a time, and only a membership change takes noticeable virtual time.
 */
public sealed interface Plan extends FaultPlan
    permits Cycle,
        Sweep,
        CrashFirstStart,
        Swizzle,
        Phases,
        Triggered,
        Together,
        Sequence,
        Script,
        Timeline,
        NamedPlan,
        Immediate {

  /** A duration of 365 days, which stands for "until the trial ends". */
  Duration FOREVER = Duration.ofDays(365);

  /**
   * Returns a plan that injects a fault for 2 s in every 5 s, from 2.5 s after its start until the
   * trial ends.
   */
  static Cycle of(Choice what) {
    var period = Duration.ofSeconds(5);
    return new Cycle(
        what, new Rhythm.Steady(period.dividedBy(2), Duration.ofSeconds(2), period, FOREVER));
  }

  /** Returns a plan without faults. */
  static Plan calm() {
    return Together.FAULT_FREE;
  }

  /**
   * Returns a plan that injects the faults that a correct system should tolerate, in rounds that
   * wait for the system to recover. Faults that the cluster does not support are left out, and the
   * verdict lists them.
   *
   * <p>{@link Everything} describes the list of experiments. Otherwise the plan waits after each
   * round, for at most 20 s, until each function that accounts for at least 10% of the successes
   * has succeeded again. If that is after the round's planned end, it pauses for half of the delay,
   * at most 5 s, so that the system can acknowledge writes that the next round may lose.
   *
   * <p>On real nodes, a pass has these seven rounds, each after 0.5 s without faults:
   *
   * <ol>
   *   <li>Fsync is slowed, and then all nodes lose power.
   *   <li>The nodes are partitioned into random halves, for 1.5 s in the first pass, 6 s in the
   *       second and 15 s in the third.
   *   <li>Some links are slowed, the clocks of a minority jump, and a member leaves.
   *   <li>The clocks of a minority jump, and a minority is paused for about as long as the
   *       partition.
   *   <li>A majority is killed.
   *   <li>One node loses power.
   *   <li>Some links are slowed, and one node is killed meanwhile.
   * </ol>
   *
   * <p>Simulated nodes restart instantly, so a simulated round takes 10 s. Each half of it has
   * these faults:
   *
   * <ul>
   *   <li>From 0.2 to 2.8 s, some links are slowed, single nodes and majorities are repeatedly
   *       killed for 40 ms, and a member leaves.
   *   <li>From 2.4 to 4 s, fsync is slowed, and single nodes and all nodes lose power.
   *   <li>From 4 to 4.8 s, the first half has a partition into random halves. In the second, a
   *       minority is paused and clocks jump.
   * </ul>
   */
  static Everything everything() {
    return new Everything(List.of(), List.of());
  }

  /**
   * Returns the named plan that tests how a service handles faults of its dependencies: HTTP
   * errors, crashes during a request, lost responses, outages, pauses and silent connections; see
   * {@link DependenciesOf}.
   *
   * @param service the name of the service under test
   */
  static DependenciesOf dependenciesOf(String service) {
    return new DependenciesOf(service);
  }

  /** Returns the plan {@link #dependenciesOf(String)} for the name of the given service. */
  static DependenciesOf dependenciesOf(Service service) {
    return dependenciesOf(service.name());
  }

  /**
   * Returns a plan for leader-based systems that forces leader changes before a leader can finish
   * its work; see {@link Turnover}. Faults that the cluster does not support are left out, and the
   * verdict lists them.
   *
   * @param election the longest time that the system needs to elect a new leader
   * @throws IllegalArgumentException if {@code election} is less than 1 ms
   */
  static Turnover turnover(Duration election) {
    return new Turnover(election, List.of(), List.of());
  }

  /**
   * Returns a plan of back-to-back network partitions, for leader-based systems whose logs or terms
   * can diverge; see {@link Shifts}. Faults that the cluster does not support are left out, and the
   * verdict lists them.
   *
   * @param election the longest time that the system needs to elect a new leader
   * @throws IllegalArgumentException if {@code election} is less than 1 ms
   */
  static Shifts shifts(Duration election) {
    return new Shifts(election, List.of(), List.of());
  }

  /**
   * Returns a plan that crashes JVM nodes, and makes their network calls throw, at each of their
   * I/O points. Ordeal adds a Java agent to the nodes for this.
   */
  static Sweep sweep() {
    return new Sweep(Targets.all(), List.of(), List.of(), Sweep.USUAL);
  }

  /**
   * Returns a plan that crashes JVM nodes during their first start on empty data, when migrations
   * run. Ordeal adds a Java agent to the nodes for this.
   */
  static CrashFirstStart crashFirstStart() {
    return new CrashFirstStart(Targets.all(), CrashFirstStart.DEFAULT_BUDGET, List.of());
  }

  /**
   * Returns a plan that starts the given plan as soon as the trial does. By default, on nodes that
   * are not simulated, a plan starts only when the workload's first operation has succeeded.
   *
   * <p>A script, {@link #when} and {@link #whenever} do not wait for that operation either.
   */
  static Plan immediately(Plan plan) {
    return new Immediate(plan);
  }

  /** Returns a plan that runs the given plans concurrently. */
  static Plan together(Plan... plans) {
    return plans.length == 1 ? plans[0] : new Together(List.of(plans));
  }

  /**
   * Returns a plan that runs the given phases in order.
   *
   * @throws IllegalArgumentException if no phase is given
   */
  static Phases phases(Phases.Phase... phases) {
    return new Phases(List.of(phases));
  }

  /**
   * Returns a plan that applies the fault to one node at a time, cycling through the fault's
   * targets. For example, {@code rolling(kill(all())).every(ofSeconds(5))} is a rolling restart.
   * The default timing is that of {@link #of(Choice)}.
   *
   * @throws IllegalArgumentException unless the fault targets all nodes or named nodes, or has the
   *     shape {@link Shape#ISOLATE_ONE}
   */
  static Cycle rolling(Fault fault) {
    return of(new Rolling(fault));
  }

  /**
   * Returns a plan that applies the fault to its targets one by one, and then heals them in a
   * different order. By default, steps are 500 ms apart, the first round starts after 2 s, and a
   * round starts every 10 s.
   *
   * @throws IllegalArgumentException if the fault targets the leader, or has a shape other than
   *     {@link Shape#ISOLATE_ONE}
   */
  static Swizzle swizzle(Fault fault) {
    return new Swizzle(
        fault, Duration.ofMillis(500), Duration.ofSeconds(2), Duration.ofSeconds(10), FOREVER);
  }

  /** Returns a plan that runs {@code plan} once, when the trigger first fires. */
  static Triggered when(Trigger trigger, Plan plan) {
    return new Triggered(trigger, Duration.ZERO, plan, false);
  }

  /**
   * Returns a plan that runs {@code plan} each time the trigger fires. The trigger is ignored while
   * {@code plan} is running.
   */
  static Triggered whenever(Trigger trigger, Plan plan) {
    return new Triggered(trigger, Duration.ZERO, plan, true);
  }

  /**
   * Returns a script that replays the nemesis operations of a recorded history at the same times
   * and on the same nodes.
   */
  static Script of(History history) {
    return Script.of(history);
  }

  /**
   * Parses plan text, as {@link #text} prints it. Timing that has a default may be omitted.
   *
   * <p>A duration is a number and one of the units {@code ns}, {@code us}, {@code ms}, {@code s},
   * {@code min} and {@code h}, as in {@code 1.5 s}. In a trigger, {@code invoke}, {@code fail} or
   * {@code info} can replace {@code ok}.
   *
   * <p>A fault's other arguments follow its targets or shape, and trailing ones that have defaults
   * may be omitted. To omit one in the middle, write all the others as {@code name=value},
   * including the targets or shape: {@code disconnect shape=app->db count=1}. {@link
   * Fault#withoutTraffic} is written as in {@code partition halves refuse without traffic}.
   *
   * <p>{@code ; then} has higher precedence than {@code ; and}.
   *
   * <p>These are examples of the less common schedules: {@code partition halves, 3 s of every 10 s,
   * flapping 100 ms on 200 ms off}, {@code rolling kill all, 1 s of every 5 s}, {@code swizzle
   * partition isolate-one, a step of 300 ms every 10 s after 2 s}, and {@code immediately: kill
   * one, once for 1 s}.
   *
   * @throws IllegalArgumentException if the text is invalid; the message gives the position and
   *     what was expected there
   */
  static Plan parse(String text) {
    return PlanParser.parse(text);
  }

  /** Returns a plan that runs this plan and, once it has ended, {@code next}. */
  default Plan then(Plan next) {
    return Sequence.of(this, next);
  }

  /** Returns the plans that this plan combines, or an empty list if it combines none. */
  default List<Plan> plans() {
    return List.of();
  }

  /** Returns all faults that this plan can inject. */
  default List<Fault> faults() {
    return plans().stream().flatMap(plan -> plan.faults().stream()).toList();
  }

  /** Returns all triggers that this plan waits for. */
  default List<Trigger> triggers() {
    return plans().stream().flatMap(plan -> plan.triggers().stream()).toList();
  }

  @Override
  default Plan fittedTo(Cluster cluster, Consumer<String> leftOut) {
    return this;
  }

  @Override
  default Nemesis nemesis() {
    return PlanNemesis.of(this, new TextSelector());
  }

  /**
   * Returns the generator of this plan's nemesis operations, for use when the cluster's node names
   * are unknown; see {@link #schedule(List)}.
   */
  @Override
  default Generator schedule() {
    return schedule(List.of());
  }

  @Override
  default Generator schedule(List<String> nodes) {
    return new CompiledPlan(this).schedule(nodes);
  }

  @Override
  default Generator schedule(Cluster cluster) {
    return schedule(cluster, CompiledPlan.USUAL_TIME);
  }

  @Override
  default Generator schedule(Cluster cluster, Duration time) {
    return new CompiledPlan(this).schedule(cluster, time);
  }

  /**
   * Returns whether other nemesis operations may start while {@code op} is in flight. Normally an
   * id ties each heal to one injection. A scripted plan may contain operations without an id. Such
   * an operation can heal every fault of its kind, and must therefore run alone.
   */
  @Override
  default boolean isConcurrent(Op op) {
    return !EventCodec.id(op).isEmpty() || EventCodec.mayHold(op.f(), RunEvent.Phase.class);
  }

  @Override
  default Map<String, String> kinds() {
    var kinds = new TreeMap<String, String>();
    faults().forEach(fault -> kinds.put(fault.inject(), fault.heal()));
    return kinds;
  }

  @Override
  default Set<Class<?>> wanted() {
    return new CompiledPlan(this).wanted();
  }

  @Override
  default List<Obligation> obligations(Cluster cluster) {
    return new CompiledPlan(this).obligations(cluster);
  }
}
