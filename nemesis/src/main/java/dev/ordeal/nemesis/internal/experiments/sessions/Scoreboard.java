package dev.ordeal.nemesis.internal.experiments.sessions;

import dev.ordeal.checkers.ExperimentResult.Status;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.experiments.ExperimentLog;
import dev.ordeal.checkers.internal.experiments.ExperimentLog.Attempt;
import dev.ordeal.checkers.internal.experiments.ExperimentLog.Session;
import dev.ordeal.checkers.internal.experiments.ExperimentRow;
import dev.ordeal.checkers.internal.judge.ExperimentJudge;
import dev.ordeal.results.internal.store.ExperimentFolder;
import dev.ordeal.results.report.internal.ExperimentText;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/** Keeps the results of a run as they arrive, on disk and on the console. Thread-safe. */
final class Scoreboard {
  private final Function<List<Session>, ExperimentLog> log;
  private final ExperimentFolder folder;
  private final Consumer<String> console;
  private final Map<Integer, Session> sessions = new TreeMap<>();
  private final Map<Integer, Verdict> verdicts = new HashMap<>();
  private final Map<Integer, String> phases = new TreeMap<>();
  private final Map<String, Status> printed = new HashMap<>();
  private final long began = System.nanoTime();
  private boolean isAbandoned;

  Scoreboard(
      Function<List<Session>, ExperimentLog> log,
      ExperimentFolder folder,
      Consumer<String> console) {
    this.log = log;
    this.folder = folder;
    this.console = console;
  }

  synchronized ExperimentJudge judge() {
    return new ExperimentJudge(log.apply(List.copyOf(sessions.values())), verdicts);
  }

  /** Records what a session has done, and what it does now. */
  synchronized void update(int number, List<Attempt> attempts, String phase) {
    sessions.put(number, new Session(number, attempts, ""));
    phases.put(number, phase);
    publish(false);
  }

  synchronized void show(int number, String phase) {
    awaitHaltIfAbandoned();
    phases.put(number, phase);
  }

  /**
   * Ends the run for a JVM that is shutting down. The nodes end now, which the sessions must not
   * take for a failure, so none of them gets past this object again.
   */
  synchronized void abandon() {
    publish(false);
    isAbandoned = true;
  }

  synchronized void awaitHaltIfAbandoned() {
    while (isAbandoned) {
      try {
        wait();
      } catch (InterruptedException irrelevant) {
        // The JVM halts when its shutdown hooks have ended.
      }
    }
  }

  synchronized void end(Session session, Optional<Verdict> verdict) {
    sessions.put(session.number(), session);
    verdict.ifPresent(one -> verdicts.put(session.number(), one));
    phases.remove(session.number());
    publish(false);
  }

  /**
   * Stores the results, and prints those that are new, unless a repetition may still change them.
   */
  synchronized ExperimentJudge publish(boolean isFinal) {
    awaitHaltIfAbandoned();
    ExperimentJudge judge = judge();
    folder.save(judge.log());
    var open = new HashSet<>(isFinal ? List.<String>of() : judge.unresolved());
    if (!open.isEmpty()) {
      open.add(ExperimentLog.SEQUENCE);
    }
    for (ExperimentRow row : judge.rows()) {
      boolean hasEnded =
          row.status() != Status.NOT_RUN
              || row.attempt()
                  .filter(one ->
                      one.ending() == ExperimentLog.Ending.SKIPPED
                          || (one.ending() == ExperimentLog.Ending.CHECKED
                              && one.goals().missed().isPresent()))
                  .isPresent();
      if (hasEnded
          && !open.contains(row.name())
          && printed.put(row.name(), row.status()) != row.status()) {
        console.accept(ExperimentText.line(row));
      }
    }
    return judge;
  }

  /** Returns the number of results, the time so far, and what each session does. */
  synchronized String progress() {
    var due =
        log.apply(List.of()).entries().stream()
            .skip(1)
            .filter(one -> one.omission().isEmpty())
            .toList();
    long done = due.stream().filter(one -> printed.containsKey(one.name())).count();
    return "%s%d s; %s"
        .formatted(
            due.isEmpty() ? "" : done + " of " + due.size() + " experiments, ",
            Duration.ofNanos(System.nanoTime() - began).toSeconds(),
            String.join(" | ", phases.values()));
  }
}
