package dev.ordeal.nemesis.internal.experiments.catalogue;

import dev.ordeal.checkers.internal.events.FaultTargets.Link;
import dev.ordeal.checkers.internal.events.Goal;
import dev.ordeal.checkers.internal.events.RunEvent.Reaction;
import dev.ordeal.checkers.internal.timeline.FaultTraits;
import dev.ordeal.checkers.timeline.FaultTrait;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Admit;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Arm;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Await;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.AwaitClients;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.AwaitTakeover;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Count;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Elect;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.EndAtTimeout;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Heal;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Inject;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Leader;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Mode;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Need;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Outlast;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Wait;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.WaitAtRandom;
import dev.ordeal.nemesis.internal.experiments.planner.Experiment;
import dev.ordeal.nemesis.internal.experiments.planner.Experiment.Repair;
import dev.ordeal.nemesis.internal.experiments.planner.Experiment.Trait;
import dev.ordeal.nemesis.internal.faults.ConnectionFaults;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An experiment with its instructions. The methods that add an instruction return a copy.
 *
 * @param event the request or point at which it is placed; empty if its name has none
 * @param goals what it must reach to pass, besides the effect of its faults
 */
public record Procedure(
    String target,
    TargetType targetType,
    String form,
    String event,
    Category category,
    Set<Flag> flags,
    List<Goal> goals,
    List<Instruction> instructions) {
  /** Enough operations for an event that most operations cause, and for recent writes to exist. */
  static final int FEW = 5;

  /** What the target of an experiment is. */
  public enum TargetType {
    LINK,
    APPLICATION,
    /** Another service, the clients, or a custom fault. */
    OTHER
  }

  /** What the catalogue has decided about an experiment. */
  public enum Flag {
    /** The load waits until its main fault has been injected, or a sparse watch begins. */
    PAUSES_LOAD,
    /** The data of earlier experiments could keep its situation from arising. */
    PREFERS_LITTLE_DATA,
    /** The quick list has it. */
    QUICK
  }

  /** The parts of the catalogue. */
  public enum Category {
    /** The experiments that any service or link can get. */
    GENERAL,
    /** Those of a cluster that move its leadership or a lease. */
    HANDOVER,
    /** The other planned experiments of a cluster. */
    CLUSTER,
    /** Those that damage files for good. */
    DAMAGE,
    /** The random mixes. */
    MIX
  }

  static Procedure of(String target, String form, String event) {
    return of(target, TargetType.OTHER, form, event);
  }

  static Procedure of(Link link, String form, String event) {
    return of(link.name(), TargetType.LINK, form, event);
  }

  private static Procedure of(String target, TargetType type, String form, String event) {
    return new Procedure(
        target, type, form, event, Category.GENERAL, Set.of(), List.of(), List.of());
  }

  /** Returns whether its target is a link between two services. */
  public boolean isOfLink() {
    return targetType == TargetType.LINK;
  }

  /** Returns whether its target is an application. */
  public boolean isOfApplication() {
    return targetType == TargetType.APPLICATION;
  }

  Procedure ofService(boolean isApplication, boolean isCluster) {
    Category own = isCluster && !isDiscovered() ? Category.CLUSTER : Category.GENERAL;
    var type = isApplication ? TargetType.APPLICATION : TargetType.OTHER;
    return new Procedure(target, type, form, event, own, flags, goals, instructions);
  }

  Procedure in(Category other) {
    return new Procedure(target, targetType, form, event, other, flags, goals, instructions);
  }

  Procedure flagged(Flag flag) {
    var all = Stream.concat(flags.stream(), Stream.of(flag)).collect(Collectors.toSet());
    return new Procedure(target, targetType, form, event, category, all, goals, instructions);
  }

  Procedure quick() {
    return flagged(Flag.QUICK);
  }

  Procedure quickIf(boolean isChosen) {
    return isChosen ? quick() : this;
  }

  /** Adds goals. Each needs an instruction that records the reaction which shows it. */
  Procedure reaching(Goal... more) {
    var all = Stream.concat(goals.stream(), Stream.of(more)).distinct().toList();
    return new Procedure(target, targetType, form, event, category, flags, all, instructions);
  }

  Procedure then(Instruction... more) {
    return with(Stream.concat(instructions.stream(), Stream.of(more)).toList());
  }

  private Procedure with(List<Instruction> all) {
    return new Procedure(target, targetType, form, event, category, flags, goals, all);
  }

  Procedure inject(Fault fault, Mode... modes) {
    return then(new Inject(fault, Set.of(modes)));
  }

  Procedure support(Fault fault) {
    return inject(fault, Mode.AUXILIARY);
  }

  Procedure heal(Fault fault) {
    return then(new Heal(fault, true));
  }

  /** Waits for the request at which a fault is placed, and ends without it. */
  Procedure until(Fault fault, SeenRequest request) {
    return then(new Count(fault, 1), new Await(request.timeout(), 4 * FEW, true));
  }

  /** Waits until a fault has affected this many requests, if the load makes them soon. */
  Procedure upTo(Fault fault, int requests) {
    return then(new Count(fault, requests), new Await(Instruction.BRIEFLY, FEW + requests, false));
  }

  /** Waits until a fault has affected a request, and ends if a minute passes without one. */
  Procedure untilAffected(Fault fault) {
    return then(new Count(fault, 1), new Await(Instruction.FAILOVER, 0, false), new EndAtTimeout());
  }

  /**
   * Delivers the requests that their clients have given up, once later ones have succeeded. The
   * clients then read at once, before the load overwrites the damage.
   */
  Procedure overtaking(Fault late) {
    return then(new AwaitClients(Need.SUCCESS, Instruction.FAILOVER), new EndAtTimeout())
        .underLoad(ServiceExperiments.MOMENT, 4 * FEW)
        .then(new Instruction.Reached(Reaction.Kind.OVERTAKEN))
        .heal(late)
        .then(new Instruction.Reread())
        .reaching(Goal.OVERTAKING);
  }

  /** Waits for a leader of some nodes, for which the first then stands, and ends without one. */
  Procedure untilLeader(List<String> nodes) {
    return then(
        new Elect(nodes, nodes.get(0), Leader.ANY), new Await(Instruction.FAILOVER, 0, true));
  }

  /** Waits for another leader of some nodes, for which one of them then stands. */
  Procedure upToSuccessor(List<String> nodes, String role, Leader wanted) {
    return then(new Elect(nodes, role, wanted), new Await(Instruction.FAILOVER, 0, false));
  }

  /** Begins with a hold that catches the work of one operation, if that causes its request soon. */
  Procedure holdingOne(Fault hold) {
    return idle(Duration.ZERO)
        .support(hold)
        .then(new Count(hold, 1, true), new Await(Instruction.BRIEFLY, 0, false));
  }

  Procedure lasting(Duration time) {
    return then(new Wait(time, 0));
  }

  Procedure outlastingReaction(Duration least) {
    return then(new Outlast(least));
  }

  Procedure surviving() {
    return then(new Instruction.Survive());
  }

  Procedure underLoad(Duration time, int operations) {
    return then(new Wait(time, operations));
  }

  Procedure idle(Duration time) {
    return flagged(Flag.PAUSES_LOAD).lasting(time);
  }

  Procedure times(int count, UnaryOperator<Procedure> part) {
    return count == 0 ? this : part.apply(this).times(count - 1, part);
  }

  /** Returns a copy without the faults that a predicate rejects, unless it needs one of them. */
  Optional<Procedure> keeping(Predicate<Fault> isAllowed) {
    var kept = new ArrayList<Instruction>();
    boolean isWatched = true;
    for (Instruction one : instructions) {
      boolean isKept = one instanceof Await ? isWatched : fault(one).stream().allMatch(isAllowed);
      isWatched = beginsWatch(one) ? isKept : isWatched;
      if (isKept) {
        kept.add(one);
      } else if (one instanceof Await await && await.isRequired()) {
        return Optional.empty();
      }
    }
    return Optional.of(with(kept)).filter(copy -> !copy.mainFaults().isEmpty());
  }

  private static boolean beginsWatch(Instruction one) {
    return one instanceof Count
        || one instanceof Arm
        || one instanceof Elect
        || one instanceof Instruction.Removal
        || one instanceof Instruction.CatchUp;
  }

  private static Optional<Fault> fault(Instruction one) {
    return switch (one) {
      case Inject inject -> Optional.of(inject.fault());
      case Heal heal -> Optional.of(heal.fault());
      case Count count -> Optional.of(count.fault());
      case Instruction.Interrupt crash -> Optional.of(crash.task());
      case Admit admit -> Optional.of(admit.hold());
      default -> Optional.empty();
    };
  }

  List<Fault> faults() {
    return instructions.stream().flatMap(one -> fault(one).stream()).distinct().toList();
  }

  /** Returns the kinds of all its faults. */
  public List<String> kinds() {
    return faults().stream().map(Fault::inject).distinct().toList();
  }

  /** Returns the faults of which one must take effect. */
  public List<Fault> mainFaults() {
    return instructions.stream()
        .filter(one -> one instanceof Inject inject && !inject.modes().contains(Mode.AUXILIARY))
        .flatMap(one -> fault(one).stream())
        .toList();
  }

  /** Returns whether a correct system may avoid the effect of its faults of a kind. */
  public boolean isAvoidable(String kind) {
    return injects(kind, Mode.AVOIDABLE) || isRejectable(kind);
  }

  /** Returns whether the injection of its faults of a kind may throw for that reason. */
  public boolean isRejectable(String kind) {
    return injects(kind, Mode.REJECTABLE);
  }

  private boolean injects(String kind, Mode mode) {
    return instructions.stream()
        .anyMatch(one ->
            one instanceof Inject inject
                && inject.modes().contains(mode)
                && inject.fault().inject().equals(kind));
  }

  /** Returns whether its faults name roles, and not nodes. */
  public boolean needsLeader() {
    return instructions.stream().anyMatch(Elect.class::isInstance);
  }

  /** Returns whether it exists only to measure the reaction time of a cluster without roles. */
  public boolean awaitsTakeover() {
    return instructions.stream().anyMatch(AwaitTakeover.class::isInstance);
  }

  private boolean measuresReaction() {
    return awaitsTakeover() || (goals.contains(Goal.SUCCESSOR) && !restarts());
  }

  private boolean needsReaction() {
    return awaits(Leader.RIVAL)
        || instructions.stream()
            .anyMatch(one ->
                one instanceof Outlast
                    || (one instanceof AwaitClients await
                        && await.need() == Need.SUCCESS_IF_TOLERATED));
  }

  private boolean awaits(Leader wanted) {
    return instructions.stream()
        .anyMatch(one -> one instanceof Elect elect && elect.wanted() == wanted);
  }

  /** Returns whether each kind of its main faults must take effect, and not only one. */
  public boolean needsAllFaults() {
    return category == Category.HANDOVER || category == Category.CLUSTER;
  }

  /** Returns whether this ends processes, whose restart takes an unknown time. */
  public boolean restarts() {
    return faults().stream()
        .anyMatch(one -> FaultTraits.has(one.inject(), FaultTrait.ENDS_PROCESS));
  }

  /** Returns the name, which begins with the target and is the same in every run. */
  public String name() {
    return (target + ": " + form + " " + event).strip();
  }

  /** Returns the kind of its first main fault. */
  public String kind() {
    return mainFaults().get(0).inject();
  }

  /** Returns whether it is placed at a request or a point that a run has discovered. */
  public boolean isDiscovered() {
    return !event.isEmpty();
  }

  private boolean isQuick() {
    return flags.contains(Flag.QUICK)
        || (category == Category.HANDOVER && length().compareTo(LinkExperiments.LONG) < 0);
  }

  /** Returns the point at which it admits guests, which also describes it as a guest. */
  public Optional<Admit> admission() {
    return instructions.stream().filter(Admit.class::isInstance).map(Admit.class::cast).findFirst();
  }

  /**
   * Only a fault that waits for its own request may follow another. One that lasts for a time could
   * miss a worker that is still backing off, and a restart could revive a dead one.
   */
  private Optional<Experiment.Sharing> sharing() {
    return admission()
        .map(point -> new Experiment.Sharing(point.fault(), true))
        .or(() ->
            Optional.of(new Experiment.Sharing(form, false))
                .filter(any -> isDiscovered() && !restarts()));
  }

  /** Returns whether it disturbs the nodes of a replicated system, at no particular request. */
  public boolean isOfCluster() {
    return category != Category.GENERAL;
  }

  /** Returns whether the catalogue has set a flag. */
  public boolean has(Flag flag) {
    return flags.contains(flag);
  }

  /** Returns whether it damages files for good. */
  public boolean leavesDamage() {
    return category == Category.DAMAGE;
  }

  /** Returns what the planner needs to know about it. */
  public Experiment describe(Checks checks) {
    var traits = Stream.of(Trait.values()).filter(trait -> has(trait, checks));
    return new Experiment(
        name(),
        target,
        kind(),
        form,
        length(),
        repair(),
        sharing(),
        traits.collect(Collectors.toSet()));
  }

  /**
   * A mix runs alone, so that shrinking sees only its faults. Late damage, such as a delayed retry,
   * is that of an application. If all experiments of a cluster run alone, the mixes wait for it.
   */
  private boolean has(Trait trait, Checks checks) {
    boolean isMix = category == Category.MIX;
    boolean runAllAlone = checks.isSimulated() || (isOfCluster() && !checks.areComplete());
    return switch (trait) {
      case QUICK -> isQuick();
      case HANDOVER -> category == Category.HANDOVER;
      case RANDOM -> isMix;
      case OF_CLUSTER -> isOfCluster();
      case OF_LINK -> isOfLink();
      case MEASURES_REACTION -> measuresReaction();
      case NEEDS_REACTION -> needsReaction();
      case TESTS_SURVIVAL -> instructions.contains(new Instruction.Survive());
      case NEEDS_OWN_STACK -> leavesDamage();
      case PREFERS_OWN_STACK -> isMix || runAllAlone || has(Flag.PREFERS_LITTLE_DATA);
      case OPTIONAL -> false;
      case DAMAGES_LATE -> isMix ? runAllAlone : !isOfCluster() || checks.awaitEffects();
    };
  }

  /** Returns how long it takes if its events come at once, without restarts and its check. */
  public Duration length() {
    return instructions.stream()
        .takeWhile(one -> !(one instanceof Instruction.EndIfCaughtUp))
        .map(Procedure::lengthOf)
        .reduce(Duration.ZERO, Duration::plus);
  }

  private static Duration lengthOf(Instruction one) {
    return switch (one) {
      case Wait wait -> wait.time();
      case Outlast wait -> wait.least();
      case WaitAtRandom wait -> wait.mean();
      default -> Duration.ZERO;
    };
  }

  private Repair repair() {
    if (isOfApplication() && restarts()) {
      return faults().stream()
              .anyMatch(one -> one.inject().equals(ConnectionFaults.LOSE_RESPONSES.name()))
          ? Repair.DISTURBED_RESTART
          : Repair.RESTART;
    }
    return kind().equals(ConnectionFaults.SILENCE.name()) ? Repair.NONE : Repair.RESET;
  }
}
