package dev.ordeal.nemesis.internal.experiments.steps;

import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.checkers.internal.events.Goal;
import dev.ordeal.checkers.internal.events.InjectionId;
import dev.ordeal.checkers.internal.events.RunEvent.Hit;
import dev.ordeal.checkers.internal.events.RunEvent.Reaction.Kind;
import dev.ordeal.checkers.internal.timeline.FaultTraits;
import dev.ordeal.checkers.timeline.FaultTrait;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.generator.Context;
import dev.ordeal.history.Op;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Arm;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Await;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.AwaitClients;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.AwaitHolder;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.AwaitRestart;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.AwaitTakeover;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.AwaitUsualService;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.CatchUp;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Count;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Elect;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Interrupt;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Leader;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Need;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Outlast;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Sharing;
import dev.ordeal.nemesis.internal.experiments.catalogue.StackExperiments;
import dev.ordeal.nemesis.internal.faults.ConnectionFaults;
import dev.ordeal.nemesis.internal.schedule.FaultOps;
import dev.ordeal.nemesis.internal.schedule.Injections;
import dev.ordeal.nemesis.internal.schedule.ProcedureRun;
import dev.ordeal.nemesis.internal.triggers.CatchUpCondition;
import dev.ordeal.nemesis.internal.triggers.CatchUpCondition.Swept;
import dev.ordeal.nemesis.internal.triggers.CatchUpSweep;
import dev.ordeal.nemesis.internal.triggers.ExperimentEvents;
import dev.ordeal.nemesis.internal.triggers.SnapshotTransfer;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.ObjLongConsumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Watches the clients and the nodes for one experiment, and records their reactions. Times are in
 * nanoseconds. This class is mutable.
 */
final class ExperimentObserver implements ProcedureRun.Observer {
  private static final String EVENT = "event";

  private final Cluster cluster;
  private final List<String> spared;
  private final ExperimentEvents events;
  private final UnaryOperator<Fault> strength;
  private final ClientWatch clients;
  private final Reactions reactions;
  private final OutageWatch outages;
  private final Guests guests;
  private final Cast cast = new Cast();
  private final CatchUpSweep sweep = new CatchUpSweep();

  /** When the latest heal began. */
  private long healed;

  /** Whether a node has crashed or returned, after which a failover takes an atypical time. */
  private boolean followsCrashOrHeal;

  /** Whether the latest wait for the clients has timed out. */
  private boolean hasClientTimeout;

  /** Whether a node that has files wrote nothing after its return. */
  private boolean wasIdle;

  /** Whether the latest turn found no step of a catch-up that still needs a crash. */
  private boolean wasCaughtUp;

  /** Receives the node and the time of the open watch's event. */
  private ObjLongConsumer<String> onHit = (node, time) -> {};

  /** Whether the next catch-up may need a snapshot. */
  private boolean expectsSnapshot;

  /** Follows the logs for it, if the trial declares their line. */
  private Optional<SnapshotTransfer> snapshot = Optional.empty();

  private @Nullable Elect election;
  private @Nullable Takeover takeover;

  /**
   * Prepares one execution.
   *
   * @param strength changes each fault before it is injected
   */
  ExperimentObserver(
      StackExperiments plan,
      ClientWatch clients,
      Reactions reactions,
      UnaryOperator<Fault> strength,
      Guests guests) {
    this.cluster = plan.cluster();
    this.spared = plan.spared();
    this.events = plan.events();
    this.clients = clients;
    this.reactions = reactions;
    this.outages = reactions.outages();
    this.strength = strength;
    this.guests = guests;
  }

  @Override
  public FaultOps resolve(Fault fault) {
    return FaultOps.of(cast.apply(strength.apply(fault))).exempting(spared);
  }

  @Override
  public void begin(Instruction next, ProcedureRun run) {
    if (next instanceof AwaitClients await && !run.hasTimedOut()) {
      clients.begin(cast.deposed().filter(any -> await.need().concernsDeposed()));
    } else if (next instanceof AwaitTakeover await) {
      awaitTakeover(cast.actor(await.node()), await.sample(), Instruction.FAILOVER, run);
    } else if (next instanceof AwaitUsualService await) {
      long failover = run.since() - run.injections().injected();
      Duration timeout = reactions.atLeast(Instruction.FAILOVER).plusNanos(failover);
      awaitTakeover(cast.deposed().orElseThrow(), await.sample(), timeout, run)
          .limitUsualFailures(clients::excessIn);
    }
  }

  private Takeover awaitTakeover(String lost, int sample, Duration timeout, ProcedureRun run) {
    long injected = run.injections().injected();
    takeover = clients.awaitTakeover(lost, sample, injected, run.since(), timeout);
    return takeover;
  }

  @Override
  public long due(Instruction next, ProcedureRun run, long now) {
    return next instanceof AwaitTakeover || next instanceof AwaitUsualService
        ? Objects.requireNonNull(takeover).due()
        : next instanceof Instruction.Survive && outages.mustSurvive()
            ? outages.due(run.since(), now, reactions)
            : run.since() + length(next, run).toNanos();
  }

  /** Returns how long an instruction waits in all, unless something ends that sooner. */
  private Duration length(Instruction next, ProcedureRun run) {
    if (next instanceof Outlast wait && !run.hasTimedOut()) {
      return reactions.atLeast(wait.least());
    } else if (next instanceof AwaitClients await && !isOver(await.need(), run)) {
      return switch (await.need()) {
        case SUCCESS_IF_TOLERATED -> reactions.toleration(await.timeout());
        case SUCCESS_WITHOUT_DEPOSED -> reactions.atLeast(await.timeout());
        default -> await.timeout();
      };
    } else if (next instanceof AwaitHolder await && clients.holder().isEmpty()) {
      return await.timeout();
    }
    return next instanceof AwaitRestart && run.hasOpsInFlight()
        ? reactions.restart()
        : Duration.ZERO;
  }

  /** Returns whether the clients have met a need, or cannot meet it. */
  private boolean isOver(Need need, ProcedureRun run) {
    return (run.hasTimedOut() && need != Need.ATTEMPT)
        || clients.lacksClients(need)
        || clients.hasReached(need);
  }

  @Override
  public Duration timeout(Await await) {
    return election == null
        ? await.timeout()
        : reactions.timeout(election.wanted(), await.timeout());
  }

  @Override
  public boolean isHealRejected(InjectionId id) {
    return events.isHealRejected(id);
  }

  @Override
  public boolean execute(Instruction next, ProcedureRun run, Context context) {
    switch (next) {
      case Instruction.Inject inject ->
          followsCrashOrHeal |= FaultTraits.has(inject.fault().inject(), FaultTrait.ENDS_PROCESS);
      case Instruction.Heal heal -> {
        healed = context.time();
        followsCrashOrHeal |= !heal.fault().inject().equals(ConnectionFaults.HOLD.name());
      }
      case Sharing point -> {
        run.insert(guests.at(point, run.node(), context));
        guests.node().ifPresent(run::aimAt);
      }
      case AwaitHolder await ->
          clients
              .holder()
              .filter(await.nodes()::contains)
              .ifPresent(holder -> cast.assign(await.nodes(), await.nodes().get(0), holder));
      case Instruction.EndAtTimeout _ when (run.hasTimedOut() || hasClientTimeout) -> run.end();
      case Instruction.EndIfCaughtUp _ when wasCaughtUp -> run.end();
      case Instruction.ExpectSnapshot of -> {
        expectsSnapshot = true;
        snapshot =
            events
                .declared()
                .snapshotLine()
                .map(line -> new SnapshotTransfer(cluster, cast.actor(of.node()), line));
      }
      case Instruction.NextLoss _ -> {
        if (!outages.awaitNextLoss()) {
          run.end();
        }
      }
      case Instruction.UntilSettled repeat -> {
        if (outages.needsRound(reactions)) {
          run.insert(List.of(repeat));
          run.insert(repeat.round());
        }
      }
      default -> {}
    }
    hasClientTimeout = false;
    beginWatch(next, run);
    recordReaction(next, run, context.time());
    return true;
  }

  private void beginWatch(Instruction next, ProcedureRun run) {
    switch (next) {
      case Count count when !run.injections().hasFailed(count.fault()) -> {
        List<InjectionId> active = run.injections().of(count.fault());
        String name = count.isSparse() ? InjectionId.SPARSE_WATCH : EVENT;
        InjectionId id = watch(run, name, count.fault().inject() + " affects " + count.requests());
        events.expectRequests(id, active.get(active.size() - 1), count.requests());
      }
      case Arm arm ->
          events.expectPoint(
              watch(run, EVENT, arm.point().point().name()), arm.point(), arm.skipped());
      case Elect elect -> watchLeader(elect, run);
      case CatchUp wanted -> watchCatchUp(wanted, run);
      case Instruction.Removal removal -> watchRemoval(removal, run);
      case Instruction.Reread _ ->
          handOver(run, InjectionId.READS_WATCH, "the clients have read their data");
      case Instruction.CheckWork _ when !reactions.has(Kind.SERVED) -> run.end();
      case Instruction.CheckWork _ ->
          handOver(run, InjectionId.WORK_WATCH, "the system has finished its work");
      default -> {}
    }
  }

  private InjectionId watch(ProcedureRun run, String name, String condition) {
    election = null;
    onHit = (node, time) -> {};
    return run.watch(name, condition, "the experiment");
  }

  private void watchLeader(Elect elect, ProcedureRun run) {
    if (elect.wanted() == Leader.SOLE) {
      events.expectSoleLeader(watch(run, EVENT, "there is only one leader"), elect.nodes());
    } else if (elect.wanted() == Leader.RECEIVER) {
      events.expectReceivingLeader(watch(run, EVENT, "a leader receives requests"), elect.nodes());
    } else {
      boolean isNew = elect.wanted().isNew();
      InjectionId id = watch(run, EVENT, isNew ? "the leader changes" : "there is a leader");
      List<String> earlier = isNew ? events.claimants() : List.of();
      Set<String> shards = isNew ? cast.shards() : Set.of();
      events.expectLeader(id, elect.nodes(), cast.candidates(elect), earlier, shards);
    }
    election = elect;
    onHit = (node, time) -> elected(elect, node, time - run.injections().injected());
  }

  private void elected(Elect elect, String node, long afterFault) {
    if (elect.wanted() == Leader.SOLE && cast.deposed().equals(Optional.of(node))) {
      reactions.returned(node);
    }
    cast.elect(elect, node, events.claimants(), events.shardsOf(node));
    reactions.elected(elect.wanted(), node, Duration.ofNanos(afterFault), !followsCrashOrHeal);
  }

  /** Opens a watch that only marks a period, in which the harness runs the clients. */
  private void handOver(ProcedureRun run, String name, String condition) {
    events.expectNothing(watch(run, name, condition));
    run.insert(List.of(new Await(Duration.ZERO, 0, false)));
  }

  private void watchCatchUp(CatchUp wanted, ProcedureRun run) {
    Optional<SnapshotTransfer> transfer = snapshot;
    boolean isUndeclared = expectsSnapshot && transfer.isEmpty();
    snapshot = Optional.empty();
    expectsSnapshot = false;
    if (!clients.hasReached(Need.SUCCESS) || wasIdle) {
      transfer.ifPresent(SnapshotTransfer::close);
      run.end();
      return;
    }
    String returned = cast.actor(wanted.node());
    InjectionId id = watch(run, EVENT, returned + " catches up");
    var catchUp =
        new CatchUpCondition(
            returned,
            wanted.nodes(),
            run.hasOpsInFlight(),
            wanted.writes(),
            wanted.swept(),
            sweep,
            transfer);
    events.expect(id, catchUp);
    // These values remain if the watch times out, as it does for a node that cannot start.
    wasCaughtUp = true;
    wasIdle = wanted.swept() != Swept.NOTHING;
    onHit =
        (node, time) -> {
          wasIdle = catchUp.isIdle();
          wasCaughtUp = !catchUp.hasSweptStep();
          if (catchUp.isCatchingUp()) {
            reactions.add(Kind.CATCHING_UP, node, Duration.ofNanos(time - healed));
          }
          if (catchUp.hasMetSnapshot()) {
            reactions.addOnce(catchUp.holdsSteps() ? Kind.SNAPSHOT : Kind.UNTIMED_SNAPSHOT);
          } else if (isUndeclared && catchUp.isCatchingUp()) {
            reactions.addOnce(Kind.UNKNOWN_SNAPSHOT);
          }
        };
  }

  /** The user's queries of the members need not be thread-safe. */
  private void watchRemoval(Instruction.Removal removal, ProcedureRun run) {
    String leaving = cast.actor(removal.node());
    if (run.injections().isConfirmed(removal.leave().inject())) {
      reactions.add(Kind.RECONFIGURED, leaving, Duration.ZERO);
    } else if (!run.hasOpsInFlight()) {
      events.expectRemoval(watch(run, EVENT, leaving + " is no member"), leaving);
      onHit = (node, time) -> reactions.add(Kind.RECONFIGURED, node, Duration.ZERO);
    }
  }

  private void recordReaction(Instruction next, ProcedureRun run, long now) {
    Injections injections = run.injections();
    Duration sinceFault = Duration.ofNanos(now - injections.injected());
    switch (next) {
      case Instruction.Reached reached when !run.hasTimedOut() ->
          reactions.add(reached.kind(), "", sinceFault);
      case Interrupt crash -> {
        Duration sinceStart = Duration.ofNanos(now - injections.began(crash.task()));
        run.interruption(crash).ifPresent(kind -> reactions.add(kind, "", sinceStart));
      }
      case AwaitClients await -> awaited(await.need(), sinceFault, run);
      case AwaitRestart _ when !run.hasOpsInFlight() && !injections.hasObstructedMainHeal() ->
          reactions.add(Kind.RESTARTED, "", Duration.ofNanos(now - run.since()));
      case Outlast _ when !run.hasTimedOut() -> reactions.outlasted();
      case AwaitTakeover await -> {
        Takeover measured = Objects.requireNonNull(takeover);
        if (reactions.paused(await, cast.actor(await.node()), measured, clients.usualLatency())) {
          run.end();
        }
      }
      case AwaitUsualService _ when Objects.requireNonNull(takeover).hasRecovered() ->
          reactions.add(Kind.SERVED, "", takeover.time());
      case AwaitUsualService _ ->
          reactions.add(Kind.KEPT_FAILING, Objects.requireNonNull(takeover).failing(), sinceFault);
      case Await await when run.isWatching() && election != null ->
          reactions.notElected(election.wanted(), await.timeout(), events.claimants());
      default -> {}
    }
  }

  /** Records the end of a wait for the clients. */
  private void awaited(Need need, Duration sinceFault, ProcedureRun run) {
    String deposed = cast.deposed().orElse("");
    hasClientTimeout = run.hasTimedOut() || !clients.hasReached(need);
    if (need == Need.FIRST_SUCCESS && hasClientTimeout) {
      run.endWithoutEvent();
    } else if (need == Need.SUCCESS_WITHOUT_DEPOSED && !hasClientTimeout) {
      reactions.add(Kind.SERVED, "", sinceFault);
    } else if (need == Need.REQUEST_TO_DEPOSED && !clients.serves(deposed)) {
      reactions.drop(Goal.DEPOSED_CLIENTS);
    } else if (need == Need.REQUEST_TO_DEPOSED && !hasClientTimeout) {
      reactions.add(Kind.DEPOSED_CLIENTS, deposed, Duration.ZERO);
    }
  }

  @Override
  public void hit(Hit hit, long time, ProcedureRun run) {
    hit.node().ifPresent(node -> onHit.accept(node, time));
  }

  @Override
  public void recordOwn(InjectionId id, Op event, ProcedureRun run) {
    boolean isMain = run.injections().isMain(id);
    if (!event.type().completes()) {
      if (isMain) {
        outages.begin(event.time());
      }
    } else if (run.injections().isActive(id)) {
      clients.begin();
      if (isMain) {
        outages.add(EventCodec.result(event.value()).impact().targets());
      }
    }
  }

  @Override
  public void record(Op event) {
    if (!event.isNemesis()) {
      guests.record(event);
    }
    outages.record(event);
  }
}
