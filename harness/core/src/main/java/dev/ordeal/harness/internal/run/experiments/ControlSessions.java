package dev.ordeal.harness.internal.run.experiments;

import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.actions.ForeignRows;
import dev.ordeal.checkers.actions.internal.ObservedIds;
import dev.ordeal.checkers.actions.internal.RowKind;
import dev.ordeal.checkers.internal.experiments.Symptom;
import dev.ordeal.checkers.internal.judge.ExperimentJudge;
import dev.ordeal.harness.RunConnector;
import dev.ordeal.harness.internal.run.experiments.Dispatcher.Assignment;
import dev.ordeal.results.ExperimentFolder;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs sessions without faults, to find out whether another session's failure needed one.
 * Thread-safe.
 */
final class ControlSessions {
  private final SessionRunner.Shared shared;
  private final ExperimentFolder folder;
  private final Listener listener;
  private final AtomicBoolean hasTestedObservers = new AtomicBoolean();
  private Duration listTestedFor = Duration.ZERO;
  private boolean isListCut;

  /**
   * Receives what happens here.
   *
   * @param results receives the control sessions that count for the verdict
   */
  record Listener(
      Consumer<String> console, Consumer<String> problems, Consumer<SessionRunner> results) {}

  ControlSessions(SessionRunner.Shared shared, ExperimentFolder folder, Listener listener) {
    this.shared = shared;
    this.folder = folder;
    this.listener = listener;
  }

  /**
   * Returns whether a later session failed only because a stub, a running service or the test
   * itself has kept state.
   */
  boolean hasOldState(SessionRunner session, List<SessionRunner> earlier) {
    boolean isDoubtful =
        session.hasAnomalies()
            ? shared.stacks().mayMisreadOldData()
                || (session.hasFailedEarly() && !shared.stacks().isIndependent())
            : isUnusable(session);
    if (!isDoubtful
        || earlier.isEmpty()
        || isUnusable(earlier.get(0))
        || Thread.currentThread().isInterrupted()
        || session
            .result()
            .filter(one -> one.verdict().counts().containsKey("failed-restart"))
            .isPresent()) {
      return false;
    }
    var control = new SessionRunner(shared, Assignment.control(Duration.ZERO), false).run(folder);
    control.discard();
    return isUnusable(control);
  }

  /** Returns whether a session fails the trial only by rows that also appear without faults. */
  boolean hasOnlyBackgroundRows(SessionRunner session) {
    var violations =
        violations(session).map(Symptom::anomaly).collect(Collectors.toCollection(HashSet::new));
    if (Thread.currentThread().isInterrupted()
        || !(violations.remove(ForeignRows.ANOMALY) || session.has(Gap.Cause.OBSERVER_MISMATCH))) {
      return false;
    }
    ForeignRows rows = session.foreignRows();
    var explained =
        shared
            .survey()
            .explain(
                rows,
                load ->
                    run(load, "whether unexplained rows also appear", any -> false).foreignRows());
    if (explained.isEmpty() || shared.survey().background().equals(session.background())) {
      return false;
    }
    boolean isRepeated = violations.isEmpty() && explained.equals(rows.unexplained().keySet());
    if (isRepeated && shared.survey().isAmbiguous(rows)) {
      // A repetition would pass if the surplus rows are damage that does not recur.
      run(Duration.ZERO, "whether the system passes", any -> true);
      shared
          .dispatcher()
          .stop(
              "session "
                  + session.number()
                  + " has rows that may be damage or the application's own: exclude its own in the"
                  + " observer");
      return true;
    }
    listener.problems.accept(
        ("session %d %s the application also writes these of its"
                + " unexplained rows without faults: %s")
            .formatted(
                session.number(),
                isRepeated ? "was repeated, because" : "counts, although",
                ObservedIds.excerpt(explained.stream().map(RowKind::name).sorted().toList())));
    return isRepeated;
  }

  /**
   * Returns whether the first observer that leaves an experiment undecided also fails without
   * faults, as one does whose list outgrows a page.
   */
  boolean hasBrokenObserver(SessionRunner session) {
    if (!failsToObserve(session)
        || session.hasAnomalies()
        || session.isFinished()
        || session.hasFailedEarly()
        || !shared.dispatcher().mayContinue()
        || hasTestedObservers.getAndSet(true)) {
      return false;
    }
    return failsToObserve(
        run(outlasting(session), "whether the observer also fails", any -> false));
  }

  /** Returns whether a session's stall is only the end of a list that its server cuts off. */
  boolean hasCutList(SessionRunner session) {
    var found = violations(session).toList();
    return shared.settings().workload().connector() instanceof RunConnector connector
        && found.stream().anyMatch(one -> one.anomaly().equals("stalled-effect"))
        && found.stream().allMatch(one -> connector.mayBeCutOff(one.observer()))
        && shared.stacks().isIndependent()
        && !session.hasFailedEarly()
        && stopsGrowing(session);
  }

  /** Runs a control, unless an earlier one has decided this for a list that is as long. */
  private synchronized boolean stopsGrowing(SessionRunner session) {
    if (!isListCut && session.lastCheck().compareTo(listTestedFor) > 0) {
      listTestedFor = outlasting(session);
      isListCut =
          failsToObserve(
              run(
                  listTestedFor,
                  "whether the list also stops growing",
                  ControlSessions::failsToObserve));
    }
    return isListCut;
  }

  private static boolean failsToObserve(SessionRunner session) {
    return session.has(Gap.Cause.OBSERVER_FAILED);
  }

  private Duration outlasting(SessionRunner session) {
    return session.lastCheck().plus(shared.settings().recovery());
  }

  /** Returns the symptoms that are neither those of the baseline nor accepted. */
  private Stream<Symptom> violations(SessionRunner session) {
    ExperimentJudge judge = shared.board().judge();
    var experiments = session.experiments();
    return session.anomalies().stream()
        .filter(
            one ->
                experiments.isEmpty()
                    || !experiments.stream().allMatch(any -> judge.accepts(any.name(), one)))
        .map(Symptom::of)
        .filter(one -> !judge.baselineSymptoms().contains(one.text()));
  }

  /** Runs the load on a fresh stack. A violation or an error always counts for the verdict. */
  private SessionRunner run(Duration load, String question, Predicate<SessionRunner> counts) {
    listener.console.accept(
        "  checking for " + load.toSeconds() + " s " + question + " without faults");
    var control = new SessionRunner(shared, Assignment.control(load), false).run(folder);
    if (violations(control).findAny().isPresent()
        || control.error().isPresent()
        || counts.test(control)) {
      listener.results.accept(control);
    } else {
      listener.problems.accept(
          "session " + control.number() + " was only a control session without faults");
      control.discard();
    }
    return control;
  }

  private static boolean isUnusable(SessionRunner session) {
    return session.hasFailedEarly()
        || (!session.hasAnomalies() && session.has(Gap.Cause.OBSERVER_MISMATCH));
  }
}
