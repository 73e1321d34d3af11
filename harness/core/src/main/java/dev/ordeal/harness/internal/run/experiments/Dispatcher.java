package dev.ordeal.harness.internal.run.experiments;

import dev.ordeal.checkers.internal.experiments.Acceptance;
import dev.ordeal.checkers.internal.experiments.ExperimentLog;
import dev.ordeal.checkers.internal.experiments.ExperimentLog.Entry;
import dev.ordeal.checkers.internal.experiments.ExperimentLog.Omission;
import dev.ordeal.checkers.internal.experiments.ExperimentLog.Reason;
import dev.ordeal.checkers.internal.experiments.Symptom;
import dev.ordeal.harness.cluster.internal.capabilities.Experiment;
import dev.ordeal.harness.cluster.internal.capabilities.Experiment.Repair;
import dev.ordeal.harness.cluster.internal.capabilities.ExperimentBacklog;
import dev.ordeal.harness.cluster.internal.capabilities.ExperimentBacklog.Round;
import dev.ordeal.harness.cluster.internal.capabilities.ReactionTimes;
import dev.ordeal.harness.internal.run.configure.ExperimentOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which session runs which experiment. The experiments of one session have the same
 * acceptances, so that an accepted anomaly cannot be the late damage of one that has none.
 * Thread-safe.
 */
final class Dispatcher {
  /** How long the baseline looks for an experiment that the user has named. */
  private static final Duration SEARCH = Duration.ofSeconds(30);

  /** The shortest baseline. It sees the work of a timer of 5 s, however fast the machine is. */
  private static final Duration DISCOVERY = Duration.ofMillis(5500);

  private static final Predicate<Experiment> NEEDS_START = FirstStartCrash.class::isInstance;

  private final ExperimentOptions givenOptions;
  private final Selection givenSelection;
  private volatile ExperimentOptions options;
  private volatile Selection selection;
  private final ExperimentBacklog backlog;
  private final Map<String, Omission> omissions = new HashMap<>();
  private final Repetitions repetitions = new Repetitions();
  private final Measurements measurements = new Measurements();
  private final ReactionTimes reactionTimes;

  /** The experiments that had no effect as followers. */
  private final Set<String> missed = new HashSet<>();

  private Optional<String> stop = Optional.empty();
  private Optional<String> whyNoFreshStack = Optional.empty();
  private Predicate<Experiment> runsAlone = any -> false;
  private final boolean isCapped;
  private boolean hasList;
  private int longOnes;

  Dispatcher(ExperimentOptions options, Selection selection, Optional<Duration> cap) {
    this.givenOptions = options;
    this.givenSelection = selection;
    this.options = options;
    this.selection = selection;
    this.isCapped = cap.isPresent() && selection.only().isEmpty();
    this.backlog = new ExperimentBacklog(cap.filter(any -> isCapped));
    this.reactionTimes = new ReactionTimes(options.reaction(), isCapped);
  }

  ReactionTimes reactionTimes() {
    return reactionTimes;
  }

  /** Lets the trial's patterns match what the baseline has found so far. */
  void translate(FormerNames names) {
    options = names.translate(givenOptions);
    selection = names.translate(givenSelection);
  }

  ExperimentOptions options() {
    return options;
  }

  Selection selection() {
    return selection;
  }

  /** Returns the experiments that will run, unless that depends on the time. */
  synchronized Optional<List<Experiment>> planned() {
    return Optional.of(backlog.left()).filter(due -> !isCapped && !due.isEmpty());
  }

  synchronized boolean hasList() {
    return hasList;
  }

  synchronized List<Experiment> list() {
    return backlog.all();
  }

  /** One named experiment needs no more than its own event, which may be a rare one. */
  boolean suffices(List<? extends Experiment> found, boolean isSettled, Duration elapsed) {
    Duration least =
        selection.isMissingFrom(found)
                && found.stream()
                    .filter(selection::mayShareTarget)
                    .anyMatch(Dispatcher::mayHaveEvents)
            ? SEARCH
            : DISCOVERY;
    return (isSettled && elapsed.compareTo(least) >= 0) || found.stream().anyMatch(this::isNamed);
  }

  /** Only links and applications have experiments that a run discovers. */
  private static boolean mayHaveEvents(Experiment one) {
    return one.isOfLink() || one.repair() == Repair.RESTART;
  }

  /**
   * Shards agree on a hash even if their lists differ. The few long faults are dealt in turn. The
   * quick list is added first, so that no other experiment takes the early place of its kind.
   */
  synchronized void offer(List<? extends Experiment> experiments) {
    Comparator<Experiment> quickFirst =
        Comparator.comparing(one -> selection.isQuick() && !one.isQuick());
    for (Experiment one : experiments.stream().sorted(quickFirst).toList()) {
      if (backlog.add(one)) {
        int key = backlog.round(one) == Round.LONG ? longOnes++ : one.name().hashCode();
        selection
            .omission(one, hasList ? OptionalInt.empty() : OptionalInt.of(key))
            .ifPresent(why -> omit(one, why));
      }
    }
    if (!hasList && reactionTimes.needsMeasurement()) {
      var allowed = backlog.all().stream().filter(one -> !isExcluded(one)).toList();
      for (Experiment one : measurements.choose(allowed, backlog.left())) {
        omissions.remove(one.name());
        backlog.putBack(one);
      }
    }
    hasList = true;
  }

  private boolean isExcluded(Experiment one) {
    return options.exclusions().stream().anyMatch(any -> any.experiments().matches(one.name()));
  }

  private void omit(Experiment one, Omission why) {
    backlog.drop(one);
    omissions.put(one.name(), why);
  }

  boolean isNamed(Experiment one) {
    return selection.only().filter(name -> name.text().equals(one.name())).isPresent();
  }

  synchronized void skip(Experiment unreached) {
    backlog.skip(unreached);
  }

  synchronized void spend(Duration time) {
    backlog.spend(time);
  }

  /** Makes the experiments of a session that does not count due again. */
  synchronized void putBack(List<Experiment> some) {
    some.forEach(backlog::putBack);
  }

  /** Begins no further experiment, except to find the cause of a failure. */
  synchronized void stop(String why) {
    stop = stop.or(() -> Optional.of(why));
  }

  /** Begins no further session. */
  synchronized void haveNoFreshStack(String why) {
    whyNoFreshStack = whyNoFreshStack.or(() -> Optional.of(why));
  }

  synchronized boolean hasFreshStacks() {
    return whyNoFreshStack.isEmpty();
  }

  /**
   * Returns the work of another session, if there is any.
   *
   * @param unresolved the experiments that must run again, the most suspect first
   * @param prefersLong whether it runs beside another, so that long faults should overlap
   */
  synchronized Optional<Assignment> assign(List<String> unresolved, boolean prefersLong) {
    if (whyNoFreshStack.isPresent()) {
      return Optional.empty();
    } else if (!hasList) {
      return Optional.of(Assignment.ANY).filter(any -> stop.isEmpty());
    }
    boolean hasTime = stop.isEmpty() && backlog.fits(Duration.ZERO);
    var suspects =
        unresolved.stream()
            .flatMap(name -> backlog.all().stream().filter(one -> one.name().equals(name)));
    for (Experiment one : suspects.toList()) {
      var repetition = repetitions.assign(one, hasTime);
      if (repetition.isPresent()) {
        return repetition;
      }
    }
    return first(stop.isPresent() ? List.of() : backlog.due(NEEDS_START), prefersLong)
        .map(backlog::take)
        .map(one -> new Assignment(List.of(one), !needsOwnSession(one), false));
  }

  /**
   * Records that the result of a session is known.
   *
   * @param begun the experiments that it has begun
   */
  synchronized void end(Assignment assignment, List<Experiment> begun) {
    measurements.ended(assignment.experiments());
    measurements.ended(begun);
    if (assignment.isRepetition()) {
      repetitions.end(assignment.experiments(), begun.size());
    }
  }

  /** Gives each of some experiments a session of its own, if there can be fresh stacks. */
  synchronized void separate(Predicate<Experiment> some) {
    runsAlone = some;
  }

  private synchronized boolean needsOwnSession(Experiment one) {
    return NEEDS_START.test(one)
        || one.leavesDamage()
        || (whyNoFreshStack.isEmpty() && runsAlone.test(one));
  }

  /**
   * The short experiments come last for a copy, so that all copies finish at about the same time.
   */
  private Optional<Experiment> first(List<Experiment> due, boolean prefersLong) {
    return Stream.of(
            due.stream().filter(one -> prefersLong && backlog.round(one) == Round.LONG),
            due.stream().filter(one -> prefersLong && one.restartsApplication()),
            due.stream())
        .flatMap(some -> some)
        .filter(measurements::allows)
        .findFirst();
  }

  /**
   * Returns the next experiment for a running session, if one suits it.
   *
   * @param earlier those that it has run
   * @param mayHide whether its checks can miss a dead thread, which a restart would then revive
   */
  synchronized Optional<Experiment> take(
      List<Experiment> earlier, boolean mayHide, boolean prefersLong) {
    measurements.ended(earlier);
    if (earlier.isEmpty() && selection.isMissingFrom(backlog.all())) {
      // Only a restart reveals the points of a recovery.
      return backlog.all().stream()
          .filter(one -> one.repair() == Repair.RESTART && !NEEDS_START.test(one))
          .filter(one -> !one.leavesDamage())
          .filter(selection::mayShareTarget)
          .filter(one -> !isExcluded(one))
          .findFirst();
    }
    Repair reached = earlier.isEmpty() ? Repair.RESTART : earlier.get(earlier.size() - 1).repair();
    var due =
        (mayHide
                ? backlog.dueAfter(reached, this::needsOwnSession)
                : backlog.due(this::needsOwnSession))
            .stream()
                .filter(one -> stop.isEmpty() && !needsOwnSession(one))
                .filter(
                    one ->
                        earlier.isEmpty()
                            || whyNoFreshStack.isPresent()
                            || acceptAlike(one, earlier.get(0)))
                .sorted(Comparator.comparing(one -> acceptances(one).size()))
                .toList();
    return first(due, prefersLong && !mayHide).map(backlog::take);
  }

  /**
   * Returns another experiment for the fault of a running one.
   *
   * @param isWanted sees only those that can share it
   */
  synchronized Optional<Experiment> takeGuest(Experiment host, Predicate<Experiment> isWanted) {
    return takeBeside(
        host,
        one ->
            one.sharedFault().isPresent()
                && one.sharedFault().equals(host.sharedFault())
                && isWanted.test(one));
  }

  /** Returns another experiment of the quick list for the check of a running one. */
  synchronized Optional<Experiment> takeFollower(Experiment host) {
    return takeBeside(
        host,
        one ->
            selection.isQuick()
                && one.form().equals(host.form())
                && Stream.of(host, one)
                    .allMatch(
                        any ->
                            any.mayShareCheck()
                                && !needsOwnSession(any)
                                && !missed.contains(any.name())));
  }

  /**
   * There must be fresh stacks to separate the two after a failure. An accepted anomaly would make
   * that necessary in every run.
   */
  private Optional<Experiment> takeBeside(Experiment host, Predicate<Experiment> isWanted) {
    if (stop.isPresent() || !hasFreshStacks() || !acceptances(host).isEmpty()) {
      return Optional.empty();
    }
    return backlog.due(any -> false).stream()
        .filter(isWanted)
        .filter(one -> acceptances(one).isEmpty())
        .findFirst()
        .map(backlog::take);
  }

  /** Records that two experiments have run together. Each crash of a start needs its own stack. */
  synchronized void share(Experiment host, Experiment guest) {
    if (!NEEDS_START.test(guest)) {
      repetitions.share(host, guest);
    }
  }

  /** Makes a follower due again, with a check of its own. */
  synchronized void miss(Experiment follower) {
    missed.add(follower.name());
    backlog.putBack(follower);
  }

  /**
   * Returns whether the load continues for the recovery time after an experiment, so that late
   * damage appears. A cap, a rerun or the quick list asks for speed instead. A session with one
   * experiment does not wait either, except that the mixes do if no experiments of the cluster
   * share a session.
   */
  boolean awaitsLateDamage(Experiment one) {
    boolean isOnlyChance =
        one.isRandom()
            && list().stream().filter(Experiment::isOfCluster).allMatch(this::needsOwnSession);
    boolean isBrief =
        isCapped || selection.isQuick() || isNamed(one) || (needsOwnSession(one) && !isOnlyChance);
    return !acceptances(one).isEmpty() || !isBrief;
  }

  /** Returns the waivers that the acceptances of some experiments imply. */
  List<String> waivers(List<Experiment> some) {
    return some.stream().flatMap(one -> options.waiver(one).stream()).distinct().toList();
  }

  /** Returns whether two experiments accept the same anomalies. */
  boolean acceptAlike(Experiment one, Experiment other) {
    return acceptances(one).equals(acceptances(other));
  }

  private Set<Symptom> acceptances(Experiment one) {
    return options.acceptances().stream()
        .filter(any -> any.experiments().matches(one.name()))
        .map(Acceptance::symptom)
        .collect(Collectors.toSet());
  }

  /**
   * Gives each experiment that is left its reason.
   *
   * @param hasPassedAll whether no failure has ended a session
   */
  synchronized void close(boolean hasPassedAll) {
    for (Experiment one : backlog.left()) {
      if (stop.isPresent()) {
        omit(one, new Omission(Reason.STOPPED, stop.get()));
      } else if (whyNoFreshStack.isPresent() && backlog.hasTimeFor(one)) {
        boolean isOptional = one instanceof FirstStartCrash || (hasPassedAll && !options.isWhole());
        omit(
            one,
            new Omission(
                isOptional ? Reason.UNSUPPORTED : Reason.STOPPED,
                "it needs a fresh stack, but " + whyNoFreshStack.get()));
      } else {
        omit(one, new Omission(Reason.TIME, "the trial's time was used up"));
      }
    }
  }

  synchronized List<Entry> entries(UnaryOperator<String> command) {
    var entries = new ArrayList<Entry>();
    entries.add(
        new Entry(
            ExperimentLog.BASELINE, "", command.apply(ExperimentLog.BASELINE), Optional.empty()));
    for (Experiment one : backlog.all()) {
      entries.add(
          new Entry(
              one.name(),
              one.target(),
              command.apply(one.name()),
              Optional.ofNullable(omissions.get(one.name()))));
    }
    return entries;
  }
}
