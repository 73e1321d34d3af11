package dev.ordeal.nemesis.internal.experiments.steps;

import static dev.ordeal.nemesis.internal.schedule.Sequels.mark;

import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.checkers.internal.events.InjectionId;
import dev.ordeal.checkers.internal.events.ProbeReason;
import dev.ordeal.checkers.internal.events.RunEvent;
import dev.ordeal.checkers.internal.events.RunEvent.AgendaEnd;
import dev.ordeal.checkers.internal.events.RunEvent.ListPoints;
import dev.ordeal.checkers.internal.events.RunEvent.Missed;
import dev.ordeal.checkers.internal.events.RunEvent.Recovered;
import dev.ordeal.checkers.internal.events.RunEvent.RecoveryCheck;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Roles;
import dev.ordeal.harness.cluster.Services.Member;
import dev.ordeal.harness.cluster.internal.capabilities.LinkRequests;
import dev.ordeal.harness.cluster.internal.capabilities.ServerKinds;
import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.generator.Generators;
import dev.ordeal.history.Op;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction;
import dev.ordeal.nemesis.internal.experiments.catalogue.Procedure;
import dev.ordeal.nemesis.internal.experiments.catalogue.StackExperiments;
import dev.ordeal.nemesis.internal.experiments.planner.Experiment;
import dev.ordeal.nemesis.internal.experiments.planner.Group;
import dev.ordeal.nemesis.internal.experiments.planner.SelectedList;
import dev.ordeal.nemesis.internal.injection.ClusterNames;
import dev.ordeal.nemesis.internal.schedule.AfterSuccess;
import dev.ordeal.nemesis.internal.schedule.Injections;
import dev.ordeal.nemesis.internal.schedule.Place;
import dev.ordeal.nemesis.internal.schedule.ProcedureRun;
import dev.ordeal.nemesis.internal.schedule.Scope;
import dev.ordeal.nemesis.internal.schedule.Sequels;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.UnaryOperator;

/**
 * The schedule of one session: a baseline, and then the groups that the planner chooses, each with
 * its check. This class is mutable.
 */
final class ExperimentSchedule {
  /**
   * One round of the baseline. Its check then waits for the background work of these operations.
   */
  private static final Instruction ROUND = new Instruction.Wait(Duration.ofMillis(700), 15);

  /** Ends the baseline of a system whose requests never stop varying. */
  private static final int MOST_ROUNDS = 15;

  /** The attempts at a short fault that does not take effect. */
  private static final int ATTEMPTS = 3;

  private static final Duration LONGEST_REPEATED = Duration.ofSeconds(10);

  private final StackExperiments plan;
  private final Scope scope;
  private final Assignment assignment;
  private final Dispatcher dispatcher;
  private final Discovery discovery;
  private final Listing listing;
  private final ClientWatch clients;
  private final Sequels sequels = new Sequels(this::record);
  private final ClientRequests clientRequests = new ClientRequests();
  private final boolean isNested;
  private final boolean mayOverrun;
  private final long start;
  private boolean hasPausedCheck;
  private int begun;
  private int searches;
  private long countedUntil;

  /** The time of a start, of a baseline, and of the wait for late damage. */
  private Duration sessionCost = Duration.ZERO;

  ExperimentSchedule(ScheduledList list, Scope scope, Context context) {
    this.scope = scope;
    plan = list.experiments();
    isNested = list.assignment().isEmpty();
    assignment = list.assignment().orElseGet(() -> Assignment.nested(scope, plan));
    dispatcher = assignment.dispatcher();
    start = context.time();
    countedUntil = start;
    discovery = new Discovery(plan.cluster(), plan, start, context.seed(), assignment.lease());
    listing = new Listing(plan, discovery, assignment);
    clients =
        new ClientWatch(
            Roles.serving(plan.cluster()).stream().map(Node::name).toList(), assignment.lease());
    mayOverrun = !isNested || scope.mayOverrun();
  }

  private void record(Op event) {
    hasPausedCheck |=
        EventCodec.decode(event, RecoveryCheck.class)
            .flatMap(RecoveryCheck::finalPhase)
            .isPresent();
    clients.record(event);
  }

  /**
   * Returns whether the latest check can have missed a dead thread, which a restart would then
   * revive. It may also have been skipped, because of the fault of another plan.
   */
  private boolean mayHide() {
    return !hasPausedCheck
        && !(assignment.checks().areComplete()
            && dispatcher.planner().list().all().stream()
                .anyMatch(one -> one.has(Experiment.Trait.OF_CLUSTER)));
  }

  /** The first listing starts the discovery of points, and the second records them. */
  private Generator listPoints(int number) {
    return plan.sweep().isEmpty()
        ? Generators.nothing()
        : mark(new ListPoints(scope.place().id("listing", number), false, false));
  }

  Generator opening() {
    return sequels.then(listPoints(0), now -> baseline(1));
  }

  private Generator baseline(int round) {
    Place at = scope.place().at("baseline").at(round - 1);
    Generator load = run(at, ROUND);
    Generator check =
        assignment.checksBaseline() ? mark(new Recovered(at.step())) : Generators.nothing();
    return sequels.then(
        Generators.sequence(
            round == 1 ? Generators.any(load, AfterSuccess.awaitMainFunctions(start)) : load,
            check),
        now -> {
          if (!listing.isFirst()) {
            return firstGroup(now);
          }
          boolean isSettled = discovery.endRound(now) || round >= MOST_ROUNDS;
          return findLeaders(
              now,
              later ->
                  (isNested
                          ? isSettled
                          : listing.suffices(later, isSettled, Duration.ofNanos(later - start)))
                      ? firstGroup(later)
                      : baseline(round + 1));
        });
  }

  /** Any simulation can be asked for its leader, so there a missing one is not awaited for long. */
  private Generator findLeaders(long now, LongFunction<Generator> sequel) {
    Member service = discovery.nextToSearch().orElse(null);
    if (service == null) {
      return sequel.apply(now);
    }
    ProcedureRun search =
        run(
            scope.place().at(InjectionId.EXPERIMENT).at("leader").at(searches++),
            new Instruction.Elect(service.nodes(), service.nodes().get(0), Instruction.Leader.ANY),
            new Instruction.Await(
                scope.isReal() ? Instruction.FAILOVER : Instruction.BRIEFLY, 0, true));
    return sequels.then(
        search,
        later -> {
          if (!search.lacksEvent()) {
            discovery.foundLeaders(service, Math.max(1, plan.events().claimants().size()));
          }
          return findLeaders(later, sequel);
        });
  }

  private Generator firstGroup(long now) {
    countedUntil = mayOverrun ? now : start;
    sessionCost = assignment.startTime().plusNanos(now - start).plus(assignment.recovery());
    listing.offer(now);
    assignment.onList().run();
    return nextGroup(now);
  }

  /** If the acceptances change within a session, late damage must first get its time. */
  private Generator nextGroup(long now) {
    listing.offer(now);
    var earlier = assignment.state().hosts();
    Group group =
        dispatcher
            .beginGroup(
                assignment.session(),
                Duration.ofNanos(now - countedUntil),
                mayHide(),
                assignment.overhead().endCheck(sessionCost))
            .orElse(null);
    countedUntil = now;
    if (group == null) {
      return closing();
    }
    SelectedList list = dispatcher.planner().list();
    if (earlier.isEmpty() && mayTestSurvival(group)) {
      var sample =
          new Instruction.AwaitClients(Instruction.Need.BASELINE_OUTCOMES, Instruction.FAILOVER);
      return sequels.then(run(scope.place(), sample), later -> experimentAt(later, group));
    }
    if (earlier.isEmpty()
        || list.accepted(earlier.get(earlier.size() - 1)).equals(list.accepted(group.host()))) {
      return experiment(group);
    }
    Place at = scope.place().at("late").at(begun);
    return sequels.then(
        Generators.sequence(trailingLoad(), mark(new Recovered(at.step()))),
        later -> experimentAt(later, group));
  }

  private boolean mayTestSurvival(Group first) {
    return dispatcher.reactionTimes().tolerance().isPresent()
        && (!assignment.state().isSolitary() || first.host().has(Experiment.Trait.TESTS_SURVIVAL));
  }

  /** The time since the planner chose the group does not count against a cap. */
  private Generator experimentAt(long now, Group group) {
    countedUntil = now;
    return experiment(group);
  }

  private Generator trailingLoad() {
    boolean isDue = dispatcher.planner().awaitsLateDamage(assignment.state().hosts());
    return run(
        scope.place(), new Instruction.Wait(isDue ? assignment.recovery() : Duration.ZERO, 0));
  }

  private ProcedureRun run(Place at, Instruction... instructions) {
    var reactions = new Reactions("", List.of(), at.step(), assignment, outagesOf(List.of()));
    var observer = new ExperimentObserver(plan, clients, reactions, fault -> fault, Guests.NONE);
    return new ProcedureRun(List.of(instructions), at, observer);
  }

  private OutageWatch outagesOf(List<String> nodes) {
    return new OutageWatch(plan.cluster(), nodes, clients, dispatcher.reactionTimes().tolerance());
  }

  private Generator experiment(Group group) {
    Procedure host = dispatcher.procedure(group.host());
    Place at = scope.place().at(InjectionId.EXPERIMENT).at(begun++);
    discovery.begin(host);
    hasPausedCheck = false;
    // The text of a fault at a role is not known yet.
    var idle =
        Optional.of(host.needsLeader() ? host.kind() : host.mainFaults().get(0).words())
            .filter(any -> host.has(Procedure.Flag.PAUSES_LOAD));
    return sequels.then(
        mark(new RunEvent.Step(at.step(), host.name(), Optional.empty(), idle)),
        now -> discovery.lacksEventOf(host) ? unreached(host, at) : attempt(group, at, 1, now));
  }

  private Generator attempt(Group group, Place at, int number, long began) {
    Procedure procedure = dispatcher.procedure(group.host());
    var candidates = group.candidates().stream().map(dispatcher::procedure).toList();
    Guests guests =
        number == 1 && group.sharesFault() ? guestsOf(procedure, candidates) : Guests.NONE;
    List<String> nodes =
        ClusterNames.asStack(plan.cluster())
            .named(procedure.target())
            .filter(any -> procedure.isOfCluster())
            .map(Member::nodes)
            .orElse(List.of());
    var reactions =
        new Reactions(
            procedure.target(), procedure.goals(), at.step(), assignment, outagesOf(nodes));
    UnaryOperator<Fault> strength = number == 1 ? fault -> fault : ExperimentSchedule::certain;
    var observer = new ExperimentObserver(plan, clients, reactions, strength, guests);
    var run = new ProcedureRun(procedure.instructions(), at.at(number - 1), observer);
    Injections injections = run.injections();
    return sequels.then(
        run,
        now -> {
          if (injections.haveTakenEffect()) {
            guests.struck().forEach(assignment::join);
          }
          if ((procedure.restarts() || procedure.awaitsTakeover()) && mayOverrun) {
            countedUntil += Math.max(0, now - began - procedure.length().toNanos());
          }
          var lacking = injections.unconfirmedKind().filter(any -> procedure.needsAllFaults());
          if (injections.haveTakenEffect() && lacking.isEmpty()) {
            return conclude(group, at, reactions.conclude(serverOf(procedure)), candidates);
          } else if (run.lacksEvent() && procedure.needsLeader()) {
            var missed = new Missed(at.step(), procedure.kind(), "", "no node was the leader");
            return sequels.then(mark(missed), later -> check(at));
          } else if (run.lacksEvent()) {
            countedUntil = mayOverrun ? now : countedUntil;
            return unreached(procedure, at);
          }
          String kind = lacking.orElse(procedure.kind());
          return number < ATTEMPTS
                  && !procedure.isAvoidable(kind)
                  && !procedure.has(Procedure.Flag.PAUSES_LOAD)
                  && procedure.length().compareTo(LONGEST_REPEATED) < 0
              ? attempt(group, at, number + 1, now)
              : unconfirmed(procedure, at, injections.results(kind), kind);
        });
  }

  /**
   * Records the events of an experiment whose faults took effect, and goes on to its check. A
   * damaged node may fail any check, so the final phase, which knows that, follows instead. It also
   * follows an outage that fails no check, but must end the session.
   */
  private Generator conclude(
      Group group, Place at, List<RunEvent.Request> events, List<Procedure> candidates) {
    Experiment host = group.host();
    boolean hasFailed =
        dispatcher.planner().list().accepted(host).isEmpty()
            && events.stream()
                .anyMatch(one -> one instanceof RunEvent.Outage outage && outage.isViolation());
    return sequels.then(
        Generators.sequence(events.stream().map(Sequels::mark).toArray(Generator[]::new)),
        now ->
            dispatcher.procedure(host).leavesDamage() || hasFailed
                ? closing()
                : dispatcher.planner().defersReads(assignment.session())
                        && !assignment.checks().awaitEffects()
                    ? check(new Recovered(at.step(), true))
                    : chain(group.sharesFault() ? List.of() : candidates, at, ATTEMPTS));
  }

  private String serverOf(Procedure procedure) {
    return plan.cluster()
        .capability(ServerKinds.class)
        .map(kinds -> kinds.byService().get(procedure.target()))
        .orElse("");
  }

  /** Returns a fault that affects every request, if it has a probability. */
  private static Fault certain(Fault fault) {
    var aim = new LinkedHashMap<>(fault.aim());
    aim.replace("probability", "1.0");
    return new Fault(fault.inject(), fault.heal(), aim);
  }

  private Guests guestsOf(Procedure host, List<Procedure> candidates) {
    return plan.cluster()
        .capability(LinkRequests.class)
        .<Guests>map(requests -> new RestartGuests(host, candidates, requests, clientRequests))
        .orElse(Guests.NONE);
  }

  /**
   * Runs the candidates that share the check of the current experiment, for as long as each takes
   * effect, and clients succeed between them.
   *
   * @param number the position of the next one in the step, after those of the host's attempts
   */
  private Generator chain(List<Procedure> candidates, Place at, int number) {
    if (candidates.isEmpty()) {
      return check(at);
    }
    Place own = at.at(number);
    ProcedureRun run = run(own, candidates.get(0).instructions().toArray(Instruction[]::new));
    LongFunction<Generator> rest =
        now -> {
          if (!run.injections().haveTakenEffect()) {
            return check(at);
          }
          assignment.join(candidates.get(0));
          return chain(candidates.subList(1, candidates.size()), at, number + 1);
        };
    return sequels.then(
        run(own, new Instruction.AwaitClients(Instruction.Need.SUCCESS, Instruction.BRIEFLY)),
        now -> clients.hasReached(Instruction.Need.SUCCESS) ? sequels.then(run, rest) : check(at));
  }

  private Generator unreached(Procedure procedure, Place at) {
    dispatcher.record(assignment.session(), own -> own.withLatest(Group::unreached));
    listing.replace(procedure, LONGEST_REPEATED);
    return sequels.then(
        mark(new Missed(at.step(), "", "", "its request or point did not occur again")),
        now -> check(at));
  }

  private Generator unconfirmed(
      Procedure procedure, Place at, List<RunEvent.FaultResult> results, String ofKind) {
    String why =
        results.stream()
            .flatMap(result -> result.impact().failure().or(result.probe()::observation).stream())
            .filter(text -> !text.isEmpty() && ProbeReason.of(text) != ProbeReason.AT_HEAL)
            .reduce("it was not probed", (earlier, later) -> later);
    boolean isAvoided =
        procedure.isRejectable(ofKind)
            || (procedure.isAvoidable(ofKind)
                && results.stream().allMatch(one -> one.impact().failure().isEmpty()));
    String kind = ProbeReason.of(why).hadNothingToAffect() || isAvoided ? "" : ofKind;
    // The probe's advice is for a partition that the user has planned, and that needs traffic.
    String seen = isAvoided && ofKind.equals("partition") ? "it cut no link that was in use" : why;
    return sequels.then(
        mark(new Missed(at.step(), kind, procedure.isOfLink() ? procedure.target() : "", seen)),
        now -> check(at));
  }

  private Generator check(Place at) {
    return check(new Recovered(at.step()));
  }

  private Generator check(Recovered passed) {
    return sequels.then(mark(passed), this::nextGroup);
  }

  /** Only a nested list must record what it has left, because it has no log of experiments. */
  private Generator closing() {
    List<Experiment> omitted = isNested ? dispatcher.planner().left() : List.of();
    var tested = assignment.state().hosts().stream().map(Experiment::target).toList();
    var untested =
        omitted.stream()
            .map(Experiment::target)
            .distinct()
            .filter(one -> !tested.contains(one))
            .toList();
    var names = omitted.stream().map(Experiment::name).toList();
    return Generators.sequence(
        trailingLoad(),
        listPoints(1),
        mark(new AgendaEnd(true, names, List.of(), untested, mayOverrun)));
  }
}
