package dev.ordeal.nemesis.internal.experiments.planner;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a run has done so far.
 *
 * @param sessions in the order of their numbers
 * @param stop why no further experiment begins, except to find the cause of a failure
 * @param whyNoFreshStack why no further session begins
 */
public record Progress(
    List<Session> sessions, Optional<String> stop, Optional<String> whyNoFreshStack) {
  /** The progress before the first session. */
  public static final Progress NONE = new Progress(List.of(), Optional.empty(), Optional.empty());

  /** Returns the session with a number. */
  public Session session(int number) {
    return sessions.get(number - 1);
  }

  /** Returns a copy with a new session, or with a later state of one. */
  public Progress with(Session session) {
    var all = new ArrayList<>(sessions);
    if (session.number() > all.size()) {
      all.add(session);
    }
    all.set(session.number() - 1, session);
    return new Progress(List.copyOf(all), stop, whyNoFreshStack);
  }

  /** Returns a copy that is stopped. The first reason is kept. */
  public Progress stopped(String why) {
    return new Progress(sessions, stop.or(() -> Optional.of(why)), whyNoFreshStack);
  }

  /** Returns a copy that can start no further stack. The first reason is kept. */
  public Progress withoutFreshStacks(String why) {
    return new Progress(sessions, stop, whyNoFreshStack.or(() -> Optional.of(why)));
  }

  /** Returns whether a running session may still release work for a further one. */
  public boolean mayChange() {
    return hasFreshStacks() && stop.isEmpty() && sessions.stream().anyMatch(Session::isRunning);
  }

  /** Returns whether a further session can begin. */
  public boolean hasFreshStacks() {
    return whyNoFreshStack.isEmpty();
  }

  /** Returns the sessions that were not discarded. */
  Stream<Session> counted() {
    return sessions.stream().filter(one -> one.state() != Session.State.DISCARDED);
  }

  /** Returns the groups that have begun, in the sessions that count. */
  Stream<Group> begun() {
    return counted().flatMap(one -> one.begun().stream());
  }

  /** Returns the groups that are running, or that a running session has planned. */
  Stream<Group> open() {
    return sessions.stream().flatMap(Session::open);
  }

  /** Returns the names of the experiments that have run, or that a session has reserved. */
  Set<String> taken() {
    return Stream.concat(
            begun().flatMap(group -> group.members().stream()),
            open().flatMap(one -> Stream.concat(Stream.of(one.host()), one.candidates().stream())))
        .map(Experiment::name)
        .collect(Collectors.toSet());
  }

  /** Returns the links and services that have had an experiment, or are about to. */
  Set<String> tested() {
    return Stream.concat(begun(), open())
        .filter(Group::isReached)
        .flatMap(group -> group.members().stream())
        .map(Experiment::target)
        .collect(Collectors.toSet());
  }

  /** Returns the trial time that the sessions have used. */
  Duration spent() {
    return counted().flatMap(one -> one.times().stream()).reduce(Duration.ZERO, Duration::plus);
  }

  /** Returns the most by which a baseline or a group has exceeded its planned length. */
  Duration excess() {
    Duration most = Duration.ZERO;
    for (Session one : sessions) {
      for (int i = 0; i < one.times().size() && i <= one.begun().size(); i++) {
        Duration planned = i == 0 ? Duration.ZERO : one.begun().get(i - 1).host().length();
        most = Collections.max(List.of(most, one.times().get(i).minus(planned)));
      }
    }
    return most;
  }
}
