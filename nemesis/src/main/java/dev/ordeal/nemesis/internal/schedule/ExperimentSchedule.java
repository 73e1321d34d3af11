package dev.ordeal.nemesis.internal.schedule;

import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.checkers.internal.events.InjectionId;
import dev.ordeal.checkers.internal.events.ProbeReason;
import dev.ordeal.checkers.internal.events.RunEvent;
import dev.ordeal.checkers.internal.events.RunEvent.Agenda;
import dev.ordeal.checkers.internal.events.RunEvent.AgendaEnd;
import dev.ordeal.checkers.internal.events.RunEvent.ListPoints;
import dev.ordeal.checkers.internal.events.RunEvent.Missed;
import dev.ordeal.checkers.internal.events.RunEvent.Recovered;
import dev.ordeal.checkers.internal.events.RunEvent.RecoveryCheck;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Roles;
import dev.ordeal.harness.cluster.Services.Member;
import dev.ordeal.harness.cluster.internal.capabilities.Experiment;
import dev.ordeal.harness.cluster.internal.capabilities.ExperimentQueue;
import dev.ordeal.harness.cluster.internal.capabilities.LinkRequests;
import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.generator.Generators;
import dev.ordeal.history.Op;
import dev.ordeal.nemesis.NamedPlan;
import dev.ordeal.nemesis.internal.catalogue.DependencyStages;
import dev.ordeal.nemesis.internal.catalogue.Discoveries;
import dev.ordeal.nemesis.internal.catalogue.Instruction;
import dev.ordeal.nemesis.internal.catalogue.Procedure;
import dev.ordeal.nemesis.internal.catalogue.StackExperiments;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/**
 * The schedule of the default plan on one stack: a baseline, and then the experiments that the
 * {@link ExperimentQueue} supplies, each with its check. It is mutable, and makes each decision
 * once, however often it is polled.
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
  private final ExperimentQueue queue;
  private final Discovery discovery;
  private final Survey survey;
  private final ClientWatch clients;
  private final boolean ownsList;
  private final boolean mayOverrun;
  private final long start;
  private final List<Procedure> withoutEvents;

  private final Set<String> tested = new HashSet<>();
  private final ClientRequests clientRequests = new ClientRequests();
  private Discoveries discovered = Discoveries.NONE;
  private List<Procedure> catalogue;
  private boolean mayHide = true;
  private int begun;
  private int searches;
  private long countedUntil;

  private ExperimentSchedule(StackExperiments plan, Scope scope, Context context) {
    long now = context.time();
    var shared = plan.cluster().capability(ExperimentQueue.class);
    this.plan = plan;
    this.scope = scope;
    this.queue = shared.orElseGet(() -> new LocalQueue(scope, plan.events()));
    this.discovery = new Discovery(plan.cluster(), plan, now, context.seed(), queue.lease());
    this.survey = discovery.survey();
    this.clients =
        new ClientWatch(
            Roles.serving(plan.cluster()).stream().map(Node::name).toList(), queue.lease());
    queue.takeInventory(survey::items);
    this.ownsList = queue.needsList();
    this.mayOverrun = shared.isPresent() || scope.mayOverrun();
    this.start = now;
    this.withoutEvents = plan.experiments(Discoveries.NONE);
    this.catalogue = withoutEvents;
    this.countedUntil = now;
  }

  static Generator of(NamedPlan source, StackExperiments plan, Scope scope) {
    return decided(
        context -> new ExperimentSchedule(plan, scope, context).opening(source.exempt()));
  }

  private static Generator decided(Function<Context, Generator> decision) {
    var made = new ArrayList<Generator>();
    return context -> {
      if (made.isEmpty()) {
        made.add(decision.apply(context));
      }
      return made.get(0).next(context);
    };
  }

  /** Unlike a sequence, this leaves no wrapper around its sequel. */
  private final class Then implements Generator {
    private final Generator first;
    private final Generator sequel;

    Then(Generator first, Generator sequel) {
      this.first = first;
      this.sequel = sequel;
    }

    @Override
    public Next next(Context context) {
      Next next = first.next(context);
      return next instanceof Exhausted
          ? sequel.next(context)
          : next.withRest(rest -> new Then(rest, sequel));
    }

    @Override
    public Generator update(Context context, Op event) {
      mayHide &=
          EventCodec.decode(event, RecoveryCheck.class)
              .flatMap(RecoveryCheck::finalPhase)
              .isEmpty();
      clients.record(event);
      return new Then(first.update(context, event), sequel);
    }
  }

  private Generator then(Generator first, LongFunction<Generator> sequel) {
    return new Then(first, decided(context -> sequel.apply(context.time())));
  }

  private static Generator mark(RunEvent.Request event) {
    return OwnOps.of(Generators.once(event.op()));
  }

  /** The first listing starts the discovery of points, and the second records them. */
  private Generator listing(int number) {
    return plan.sweep().isEmpty()
        ? Generators.nothing()
        : mark(new ListPoints(scope.place().id("listing", number), false, false));
  }

  private Generator opening(List<String> exempt) {
    var agenda = new Agenda(true, "", List.of(), List.of(), exempt, mayOverrun);
    return then(Generators.sequence(mark(agenda), listing(0)), now -> baseline(1));
  }

  private Generator baseline(int round) {
    Place at = scope.place().at("baseline").at(round - 1);
    Generator load = run(at, ROUND);
    Generator check =
        queue.checksBaseline() ? mark(new Recovered(at.step())) : Generators.nothing();
    return then(
        Generators.sequence(
            round == 1 ? Generators.any(load, AfterSuccess.awaitMainFunctions(start)) : load,
            check),
        now -> {
          if (!ownsList) {
            return firstExperiment(now);
          }
          boolean isSettled = discovery.endRound(now) || round >= MOST_ROUNDS;
          return findLeaders(
              now,
              later ->
                  queue.suffices(list(later), isSettled, Duration.ofNanos(later - start))
                      ? firstExperiment(later)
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
    return then(
        search,
        later -> {
          // Among the leaders of several shards, no query shows which has succeeded which.
          if (!search.lacksEvent() && plan.events().claimants() < 2) {
            discovery.foundLeaderOf(service);
          }
          return findLeaders(later, sequel);
        });
  }

  private Generator firstExperiment(long now) {
    countedUntil = mayOverrun ? now : start;
    return following(now);
  }

  /** The user may name a redundant experiment, or one that stood in for an unreached one. */
  private List<Procedure> list(long now) {
    Discoveries latest = discovery.soFar(now);
    if (!latest.equals(discovered)) {
      discovered = latest;
      catalogue = plan.experiments(latest);
    }
    return Stream.concat(
            withoutEvents.stream().filter(queue::isNamed),
            catalogue.stream().filter(one -> !discovery.isRedundant(one) || queue.isNamed(one)))
        .filter(one -> !one.awaitsTakeover() || queue.reactionTimes().needsMeasurement())
        .toList();
  }

  private Generator following(long now) {
    var known = list(now);
    survey.list(known);
    queue.offer(known.stream().filter(one -> ownsList || one.isDiscovered()).toList());
    var next = queue.take(Duration.ofNanos(now - countedUntil), mayHide).map(Procedure.class::cast);
    countedUntil = now;
    if (next.isPresent() && queue.changesAcceptances()) {
      Place at = scope.place().at("late").at(begun);
      return then(
          Generators.sequence(trailingLoad(), mark(new Recovered(at.step()))),
          later -> {
            countedUntil = later;
            return experiment(next.get());
          });
    }
    return next.map(this::experiment).orElseGet(this::closing);
  }

  private Generator trailingLoad() {
    return run(scope.place(), new Instruction.Wait(queue.trailingLoad(), 0));
  }

  private ProcedureRun run(Place at, Instruction... instructions) {
    var reactions = new Reactions("", at.step(), queue.reactionTimes());
    return new ProcedureRun(
        List.of(instructions), plan, at, clients, reactions, fault -> fault, Guests.NONE);
  }

  private Generator experiment(Procedure procedure) {
    Place at = scope.place().at(InjectionId.EXPERIMENT).at(begun++);
    tested.add(procedure.target());
    discovery.begin(procedure);
    var idle =
        Optional.of(procedure.mainFaults().get(0).words()).filter(any -> procedure.pausesLoad());
    return then(
        mark(new RunEvent.Step(at.step(), procedure.name(), Optional.empty(), idle)),
        now ->
            discovery.lacksEventOf(procedure)
                ? unreached(procedure, at)
                : attempt(procedure, at, 1, now));
  }

  private Generator attempt(Procedure procedure, Place at, int number, long began) {
    Guests guests = number == 1 ? guestsOf(procedure) : Guests.NONE;
    var reactions = new Reactions(procedure.target(), at.step(), queue.reactionTimes());
    var run =
        new ProcedureRun(
            procedure.instructions(),
            plan,
            at.at(number - 1),
            clients,
            reactions,
            number == 1 ? fault -> fault : DependencyStages::certain,
            guests);
    return then(
        run,
        now -> {
          guests.settle(run.hasTakenEffect());
          if (procedure.restarts() && mayOverrun) {
            countedUntil += Math.max(0, now - began - procedure.length().toNanos());
          }
          var lacking = run.unconfirmedKind().filter(any -> procedure.needsAllFaults());
          if (run.hasTakenEffect() && lacking.isEmpty()) {
            var marks = reactions.seen().stream().map(ExperimentSchedule::mark);
            // A damaged node may fail any check, so the final phase, which knows that, follows.
            return then(
                Generators.sequence(marks.toArray(Generator[]::new)),
                later -> procedure.leavesDamage() ? closing() : followers(at, ATTEMPTS));
          } else if (run.lacksEvent() && procedure.needsLeader()) {
            var missed = new Missed(at.step(), procedure.kind(), "", "no node was the leader");
            return then(mark(missed), later -> check(at));
          } else if (run.lacksEvent()) {
            countedUntil = mayOverrun ? now : countedUntil;
            return unreached(procedure, at);
          }
          return number < ATTEMPTS
                  && !procedure.pausesLoad()
                  && procedure.length().compareTo(LONGEST_REPEATED) < 0
              ? attempt(procedure, at, number + 1, now)
              : unconfirmed(procedure, at, run, lacking.orElse(procedure.kind()));
        });
  }

  /**
   * Runs the experiments that share the check of the current one, for as long as clients succeed
   * between them. One that has no effect runs again later, because an earlier one may be the cause.
   */
  private Generator followers(Place at, int number) {
    Procedure next = (Procedure) queue.takeFollower().orElse(null);
    if (next == null) {
      return check(at);
    }
    Place own = at.at(number);
    ProcedureRun run = run(own, next.instructions().toArray(Instruction[]::new));
    LongFunction<Generator> settle =
        now -> {
          if (!run.hasTakenEffect()) {
            queue.missed(next);
            return check(at);
          }
          tested.add(next.target());
          queue.shared(next);
          return followers(at, number + 1);
        };
    return then(
        run(own, new Instruction.AwaitClients(Instruction.Goal.SUCCESS, Instruction.BRIEFLY)),
        now -> {
          if (clients.hasReached(Instruction.Goal.SUCCESS)) {
            return then(run, settle);
          }
          queue.putBack(next);
          return check(at);
        });
  }

  private Guests guestsOf(Procedure host) {
    var requests = plan.cluster().capability(LinkRequests.class);
    if (host.sharedFault().isEmpty() || requests.isEmpty()) {
      return Guests.NONE;
    }
    return new RestartGuests(host, queue, requests.get(), clientRequests);
  }

  /** The list gets the same kind of fault without an event, so that the target still meets it. */
  private Generator unreached(Procedure procedure, Place at) {
    discovery.forget(procedure);
    queue.skip(procedure);
    queue.offer(
        withoutEvents.stream()
            .filter(
                one ->
                    one.target().equals(procedure.target()) && one.kind().equals(procedure.kind()))
            .filter(one -> one.isOfApplication() && !one.isOfCluster())
            .filter(one -> one.length().compareTo(LONGEST_REPEATED) < 0)
            .toList());
    return then(
        mark(new Missed(at.step(), "", "", "its request or point did not occur again")),
        now -> check(at));
  }

  private Generator unconfirmed(Procedure procedure, Place at, ProcedureRun run, String ofKind) {
    String why =
        run.results(ofKind).stream()
            .flatMap(result -> result.impact().failure().or(result.probe()::observation).stream())
            .filter(text -> !text.isEmpty() && ProbeReason.of(text) != ProbeReason.AT_HEAL)
            .reduce("it was not probed", (earlier, later) -> later);
    String kind = ProbeReason.of(why).hadNothingToAffect() ? "" : ofKind;
    return then(
        mark(new Missed(at.step(), kind, procedure.isOfLink() ? procedure.target() : "", why)),
        now -> check(at));
  }

  private Generator check(Place at) {
    return then(mark(new Recovered(at.step())), this::following);
  }

  private Generator closing() {
    var omitted = queue.omitted();
    var untested =
        omitted.stream()
            .map(Experiment::target)
            .distinct()
            .filter(one -> !tested.contains(one))
            .toList();
    var names = omitted.stream().map(Experiment::name).toList();
    return Generators.sequence(
        trailingLoad(),
        listing(1),
        mark(new AgendaEnd(true, names, List.of(), untested, mayOverrun)));
  }
}
