package dev.ordeal.nemesis.internal.schedule;

import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.checkers.internal.events.InjectionId;
import dev.ordeal.checkers.internal.events.LeaderPolls;
import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.history.Op;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.NamedPlan;
import dev.ordeal.nemesis.Shape;
import dev.ordeal.nemesis.internal.faults.LinkFaults;
import java.util.List;

/**
 * Isolates the leader before the rounds of the default plan, if clients poll the nodes for their
 * leader. Random partitions often spare it, and then cannot show that it steps down. The isolation
 * ends soon after another node leads, or after half of the plan's time.
 *
 * @param rounds the schedule that follows, which has not begun
 * @param leader the node that claimed to lead; empty before one did
 * @param until when the stage ends at the latest
 */
record LeaderIsolation(
    Generator rounds, Scope scope, List<String> exempt, Stage stage, String leader, long until)
    implements Generator {
  /** With fewer nodes, the rest is no majority. */
  private static final int FEWEST_NODES = 3;

  enum Stage {
    ELECTING,
    INJECTING,
    ISOLATED,
    HEALING
  }

  /** Returns a schedule that equals the rounds for any other workload. */
  static Generator before(Generator rounds, NamedPlan plan, Scope scope) {
    var exempt = scope.resolve(plan.exempt());
    return plan.kinds().containsKey(LinkFaults.PARTITION.name())
            && scope.nodes().size() - exempt.size() >= FEWEST_NODES
        ? new Listening(rounds, new LeaderIsolation(rounds, scope, exempt, Stage.ELECTING, "", 0))
        : rounds;
  }

  /** Runs the rounds, unless a poll for the leader precedes their first fault. */
  private record Listening(Generator running, LeaderIsolation isolation) implements Generator {
    @Override
    public Next next(Context context) {
      Next next = running.next(context);
      return next instanceof Pending ? next.withRest(rest -> new Listening(rest, isolation)) : next;
    }

    @Override
    public Generator update(Context context, Op event) {
      return LeaderPolls.isResult(event)
          ? isolation.in(Stage.ELECTING, isolation.limit(event)).update(context, event)
          : new Listening(running.update(context, event), isolation);
    }
  }

  @Override
  public Next next(Context context) {
    if (context.time() < until) {
      return new Pending(until, this);
    } else if (leader.isEmpty()) {
      return rounds.next(context);
    } else if (!context.free().contains(Op.NEMESIS)) {
      return new Pending(Long.MAX_VALUE, this);
    }
    boolean isHeal = stage == Stage.ISOLATED;
    Op op = isHeal ? fault().healing(id()) : fault().injection(id(), context.seed());
    return new Emit(
        Timetable.due(op, until, context),
        in(isHeal ? Stage.HEALING : Stage.INJECTING, Long.MAX_VALUE));
  }

  @Override
  public Generator update(Context context, Op event) {
    var rival = LeaderPolls.claimant(event).filter(node -> !node.equals(leader));
    return switch (stage) {
      case ELECTING -> rival.map(node -> isolating(node, event.time())).orElse(this);
      case INJECTING -> isOwn(event) ? in(Stage.ISOLATED, limit(event)) : this;
      case ISOLATED ->
          rival.isEmpty()
              ? this
              : in(stage, Math.min(until, event.time() + Thresholds.DEPOSED_SILENCE.toNanos()));
      case HEALING -> isOwn(event) ? rounds : this;
    };
  }

  private Generator isolating(String node, long now) {
    return scope.nodes().contains(node) && !exempt.contains(node)
        ? new LeaderIsolation(rounds, scope, exempt, stage, node, now)
        : rounds;
  }

  /** Only the completion of a concurrent operation repeats the id of its invocation. */
  private boolean isOwn(Op event) {
    return FaultOps.completes(event)
        && (EventCodec.id(event).isEmpty() || EventCodec.id(event).equals(id()));
  }

  private long limit(Op event) {
    return event.time() + scope.longest().toNanos() / 2;
  }

  private FaultOps fault() {
    return FaultOps.of(Fault.partition(Shape.apart(leader))).exempting(exempt);
  }

  private InjectionId id() {
    return scope.place().at("leader").id(fault().words(), 0);
  }

  private LeaderIsolation in(Stage next, long time) {
    return new LeaderIsolation(rounds, scope, exempt, next, leader, time);
  }
}
