package dev.ordeal.nemesis.internal.experiments.steps;

import dev.ordeal.nemesis.internal.experiments.catalogue.Procedure;
import dev.ordeal.nemesis.internal.experiments.planner.CheckOverhead;
import dev.ordeal.nemesis.internal.experiments.planner.Experiment;
import dev.ordeal.nemesis.internal.experiments.planner.Group;
import dev.ordeal.nemesis.internal.experiments.planner.Planner;
import dev.ordeal.nemesis.internal.experiments.planner.Progress;
import dev.ordeal.nemesis.internal.experiments.planner.SelectedList;
import dev.ordeal.nemesis.internal.experiments.planner.Selection;
import dev.ordeal.nemesis.internal.experiments.planner.Session;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Holds what the sessions of a run share, and applies the decisions of the {@link Planner} to it,
 * one at a time. It decides nothing itself. Thread-safe.
 */
public final class Dispatcher {
  private final ReactionTimes reactionTimes;
  private final Map<String, Procedure> procedures = new ConcurrentHashMap<>();
  private final Map<String, Experiment> initial = new LinkedHashMap<>();
  private final Map<String, Experiment> later = new LinkedHashMap<>();
  private volatile Planner planner;

  /** Begins a run, without a list. */
  public Dispatcher(Selection selection, ReactionTimes reactionTimes) {
    this.reactionTimes = reactionTimes;
    planner = new Planner(new SelectedList(List.of(), List.of(), selection), Progress.NONE);
  }

  /** Returns the planner for the present state. */
  public Planner planner() {
    return planner;
  }

  /** Returns the selection, whose patterns match the current names. */
  public Selection selection() {
    return planner.list().selection();
  }

  /** Returns whether a baseline has found the list. */
  public boolean hasList() {
    return !planner.list().all().isEmpty();
  }

  ReactionTimes reactionTimes() {
    return reactionTimes;
  }

  Procedure procedure(Experiment one) {
    return Objects.requireNonNull(procedures.get(one.name()));
  }

  /**
   * Adds experiments to the list, or replaces those of the same names.
   *
   * @param scripts the procedures of those that have one
   */
  synchronized void offer(List<Experiment> experiments, List<Procedure> scripts) {
    scripts.forEach(one -> procedures.put(one.name(), one));
    boolean isFirst = !hasList();
    boolean hasChanged = false;
    for (Experiment one : experiments) {
      var part = isFirst || initial.containsKey(one.name()) ? initial : later;
      hasChanged |= !one.equals(part.put(one.name(), one));
    }
    if (hasChanged) {
      var list =
          new SelectedList(List.copyOf(initial.values()), List.copyOf(later.values()), selection());
      planner = new Planner(list, planner.progress());
    }
  }

  /** Records a change of the progress. */
  public synchronized void record(UnaryOperator<Progress> change) {
    planner = new Planner(planner.list(), change.apply(planner.progress()));
    notifyAll();
  }

  /** Records a change of one session. */
  public void record(int session, UnaryOperator<Session> change) {
    record(progress -> progress.with(change.apply(progress.session(session))));
  }

  /**
   * Begins the session that {@link Planner#nextSession} chooses, and returns it. If there is none,
   * this waits for as long as the running sessions may change that.
   */
  public synchronized Optional<Session> beginSession(
      Supplier<List<String>> suspects, boolean isCopy) throws InterruptedException {
    Optional<Session> next;
    while ((next = planner.nextSession(suspects.get(), isCopy)).isEmpty()
        && planner.progress().mayChange()) {
      wait();
    }
    next.ifPresent(session -> record(progress -> progress.with(session)));
    return next;
  }

  /**
   * Begins the group that {@link Planner#nextGroup} chooses, and returns it.
   *
   * @param spent the trial time that the session has used since it last asked
   */
  public synchronized Optional<Group> beginGroup(
      int session, Duration spent, boolean mayHide, CheckOverhead overhead) {
    record(session, own -> own.after(spent));
    Optional<Group> next = planner.nextGroup(session, mayHide, overhead);
    record(session, own -> own.running(next));
    return next;
  }
}
