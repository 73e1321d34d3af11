package dev.ordeal.nemesis.internal.experiments.planner;

import dev.ordeal.checkers.internal.experiments.ExperimentLog.Omission;
import dev.ordeal.checkers.internal.experiments.ExperimentLog.Reason;
import dev.ordeal.nemesis.internal.experiments.planner.Experiment.Repair;
import dev.ordeal.nemesis.internal.experiments.planner.Experiment.Trait;
import dev.ordeal.nemesis.internal.experiments.planner.Session.Purpose;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides what runs next, as a pure function of the list and of the progress. A session gets its
 * groups one at a time, because a run discovers further experiments, and copies share the list.
 *
 * <p>These rules apply, in this order:
 *
 * <ol>
 *   <li>A new session first looks for the cause of a failure; see {@link Repetitions}.
 *   <li>The experiments are due in the order of their {@link Round}s; see {@link Backlog}.
 *   <li>If the checks can miss a dead thread, the restarts come first, so that they hide none.
 *   <li>An experiment that needs the reaction time waits until its measurement has ended.
 *   <li>An experiment that runs alone waits for a new session. So does one whose acceptances differ
 *       from those of the running session, so that no late damage passes as an accepted anomaly.
 *   <li>A session ends if a fresh stack would repay its start by faster checks; see {@link
 *       CheckOverhead}.
 *   <li>Experiments without acceptances precede those with some.
 *   <li>A copy prefers long faults and restarts, so that all copies finish at about the same time.
 *   <li>The due experiments that can share the restart or the check of the chosen one join it.
 * </ol>
 */
public record Planner(SelectedList list, Progress progress) {
  /**
   * Returns a further session, if there is work for one.
   *
   * @param suspects the names of the experiments that the judge needs again, most suspect first
   * @param isCopy whether it will run beside another session
   */
  public Optional<Session> nextSession(List<String> suspects, boolean isCopy) {
    int number = progress.sessions().size() + 1;
    if (!progress.hasFreshStacks()) {
      return Optional.empty();
    } else if (list.all().isEmpty()) {
      return Optional.of(Session.of(number, Purpose.LIST, isCopy, List.of()))
          .filter(any -> progress.stop().isEmpty() && progress.counted().findAny().isEmpty());
    }
    Backlog backlog = backlog();
    boolean hasTime = progress.stop().isEmpty() && backlog.fits(Duration.ZERO);
    return suspects.stream()
        .flatMap(name -> list.all().stream().filter(one -> one.name().equals(name)))
        .map(one -> new Repetitions(progress).of(one, hasTime))
        .filter(some -> !some.isEmpty())
        .findFirst()
        .map(some -> some.stream().map(one -> Group.of(one, List.of())).toList())
        .map(groups -> Session.of(number, Purpose.REPETITION, isCopy, groups))
        .or(() ->
            first(backlog, backlog.due(any -> false), isCopy, false)
                .map(one ->
                    Session.of(
                        number,
                        runsAlone(one) ? Purpose.ALONE : Purpose.LIST,
                        isCopy,
                        List.of(groupOf(one)))));
  }

  /**
   * Returns the next group of an idle session, if any suits it.
   *
   * @param mayHide whether its checks can miss a dead thread, which a restart would then revive
   * @param overhead what the data on its stack adds to its checks
   */
  public Optional<Group> nextGroup(int number, boolean mayHide, CheckOverhead overhead) {
    Session session = progress.session(number);
    List<Experiment> earlier = session.hosts();
    if (!session.planned().isEmpty() || session.purpose() != Purpose.LIST) {
      return session.planned().stream().findFirst();
    } else if (earlier.isEmpty() && list.selection().isMissingFrom(list.all())) {
      return revealingRestart();
    }
    Backlog backlog = backlog();
    Repair reached = earlier.isEmpty() ? Repair.RESTART : earlier.get(earlier.size() - 1).repair();
    var due =
        (mayHide ? backlog.dueAfter(reached, this::runsAlone) : backlog.due(this::runsAlone))
            .stream()
                .filter(one -> !runsAlone(one))
                .filter(one ->
                    earlier.isEmpty()
                        || !progress.hasFreshStacks()
                        || list.accepted(one).equals(list.accepted(earlier.get(0))))
                .sorted(Comparator.comparingInt(one -> list.accepted(one).size()))
                .toList();
    if (progress.hasFreshStacks() && overhead.justifiesFreshStack(due.size())) {
      return Optional.empty();
    }
    return first(backlog, due, session.isCopy() && !mayHide, mayHide).map(this::groupOf);
  }

  /** The user may name a point of a recovery, which only a restart reveals. */
  private Optional<Group> revealingRestart() {
    return list.all().stream()
        .filter(one -> one.repair() == Repair.RESTART && !one.has(Trait.NEEDS_OWN_STACK))
        .filter(list.selection()::mayShareTarget)
        .filter(one -> list.selection().exclusion(one).isEmpty())
        .findFirst()
        .map(one -> Group.of(one, List.of()));
  }

  /** A restart that could hide damage cannot wait for a measurement. */
  private Optional<Experiment> first(
      Backlog backlog, List<Experiment> due, boolean prefersLong, boolean mayHide) {
    return Stream.of(
            due.stream().filter(one -> prefersLong && backlog.round(one) == Round.LONG),
            due.stream().filter(one -> prefersLong && one.restartsApplication()),
            due.stream())
        .flatMap(some -> some)
        .filter(one -> progress.stop().isEmpty() && backlog.endsInTime(one))
        .filter(one -> (mayHide && one.restartsApplication()) || !backlog.awaitsMeasurement(one))
        .findFirst();
  }

  private Group groupOf(Experiment host) {
    Group alone = Group.of(host, List.of());
    if (!mayShare(host)) {
      return alone;
    }
    int next = progress.sessions().size() + 1;
    Progress withHost = progress.with(Session.of(next, Purpose.LIST, false, List.of(alone)));
    return Group.of(
        host,
        new Backlog(list, withHost)
            .due(any -> false).stream()
                .filter(one -> one.sharing().equals(host.sharing()) && mayShare(one))
                .toList());
  }

  /**
   * A failed group must be split on a fresh stack, which an accepted anomaly would make necessary
   * in every run. Only the quick list shares checks, because one fault may repair another's damage.
   */
  private boolean mayShare(Experiment one) {
    return progress.hasFreshStacks()
        && list.accepted(one).isEmpty()
        && one.sharing()
            .filter(what ->
                what.isOfFault()
                    || (list.selection().isQuick() && !runsAlone(one) && !hasEndedChain(one)))
            .isPresent();
  }

  /**
   * An experiment may have had no effect because of the one before it, so it gets its own check.
   */
  private boolean hasEndedChain(Experiment one) {
    return progress
        .begun()
        .flatMap(group -> group.candidates().stream().limit(1))
        .anyMatch(one::is);
  }

  /**
   * Returns whether the check of a session's latest experiment leaves the read-back to a later one.
   * Only the handovers of the quick list do, because a later fault may repair their damage. A run
   * that may end early could not repeat them all to find a culprit.
   */
  public boolean defersReads(int number) {
    Session session = progress.session(number);
    Predicate<Experiment> mayDefer =
        one -> one.has(Trait.HANDOVER) && !runsAlone(one) && list.accepted(one).isEmpty();
    Selection selection = list.selection();
    return selection.isQuick()
        && selection.cap().isEmpty()
        && !selection.failsFast()
        && progress.hasFreshStacks()
        && session.purpose() == Purpose.LIST
        && mayDefer.test(session.hosts().get(session.hosts().size() - 1))
        && left().stream().anyMatch(mayDefer);
  }

  private boolean runsAlone(Experiment one) {
    return one.has(Trait.NEEDS_OWN_STACK)
        || (one.has(Trait.PREFERS_OWN_STACK) && progress.hasFreshStacks());
  }

  /**
   * Returns whether the load continues for the recovery time after some experiments, so that late
   * damage appears. A cap, a rerun or the quick list asks for speed instead. Of the experiments
   * that run alone, only the mixes wait.
   */
  public boolean awaitsLateDamage(List<Experiment> some) {
    Selection selection = list.selection();
    return some.stream()
        .anyMatch(one ->
            !list.accepted(one).isEmpty()
                || (one.has(Trait.DAMAGES_LATE)
                    && (one.has(Trait.RANDOM) || !runsAlone(one))
                    && selection.cap().isEmpty()
                    && !selection.isQuick()
                    && !selection.names(one.name())));
  }

  /** Returns the selected experiments that no session has taken. */
  public List<Experiment> left() {
    return backlog().left();
  }

  /**
   * Returns why each of those was left, by its name, once the run has ended.
   *
   * @param needsAll whether the run is incomplete without those that need a fresh stack
   */
  public Map<String, Omission> reasons(boolean needsAll) {
    Backlog backlog = backlog();
    return backlog.left().stream()
        .collect(
            Collectors.toMap(
                Experiment::name, one -> reason(one, backlog.hasTimeFor(one), needsAll)));
  }

  private Omission reason(Experiment one, boolean hasTime, boolean needsAll) {
    if (progress.stop().isPresent()) {
      return new Omission(Reason.STOPPED, progress.stop().get());
    } else if (!hasTime) {
      return new Omission(Reason.TIME, "the trial's time was used up");
    }
    boolean isDispensable = !progress.hasFreshStacks() && (!needsAll || one.has(Trait.OPTIONAL));
    return new Omission(
        isDispensable ? Reason.UNSUPPORTED : Reason.STOPPED,
        progress
            .whyNoFreshStack()
            .map("it needs a fresh stack, but "::concat)
            .orElse("no session could run it"));
  }

  private Backlog backlog() {
    return new Backlog(list, progress);
  }
}
