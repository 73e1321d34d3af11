package dev.ordeal.nemesis.internal.experiments.sessions;

import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.checkers.internal.events.RunEvent;
import dev.ordeal.checkers.internal.experiments.ExperimentLog.Attempt;
import dev.ordeal.checkers.internal.experiments.ExperimentLog.Ending;
import dev.ordeal.checkers.internal.experiments.Goals;
import dev.ordeal.checkers.internal.judge.Waivers;
import dev.ordeal.checkers.internal.rules.StepRule;
import dev.ordeal.history.Op;
import dev.ordeal.nemesis.internal.experiments.planner.Group;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Divides the events of one session into its attempts. Not thread-safe. */
final class Attempts {
  private final Waivers waivers;
  private final Supplier<List<String>> notes;
  private final List<Attempt> all = new ArrayList<>();

  /** The experiments whose data no check has read back. */
  private final Set<String> unread = new HashSet<>();

  private final List<RunEvent.Reaction> reactions = new ArrayList<>();
  private Optional<RunEvent.Outage> outage = Optional.empty();
  private Goals goals = Goals.NONE;
  private Ending ending = Ending.CHECKED;
  private String detail = "";
  private Duration now = Duration.ZERO;

  /**
   * Begins with the load before the first step.
   *
   * @param notes returns the remarks since its previous call
   */
  Attempts(String first, Waivers waivers, Supplier<List<String>> notes) {
    this.waivers = waivers;
    this.notes = notes;
    begin(first, 0);
  }

  /**
   * Returns the attempts. That of a guest precedes that of its host, and differs only in name.
   *
   * @param groups those that the session has begun
   * @param isLastOpen whether the last one is unfinished even if its steps have ended
   * @param hasReadAll whether the final phase has made up for the reads that a check deferred
   */
  List<Attempt> all(List<Group> groups, boolean isLastOpen, boolean hasReadAll) {
    var expanded = new ArrayList<Attempt>();
    for (Attempt one : all) {
      boolean isOpen =
          (isLastOpen && one.equals(last())) || (!hasReadAll && unread.contains(one.experiment()));
      Attempt host = isOpen ? unfinished(one) : one;
      groups.stream()
          .filter(group -> group.host().name().equals(host.experiment()))
          .flatMap(group -> group.guests().stream())
          .forEach(guest -> expanded.add(as(guest.name(), host)));
      expanded.add(host);
    }
    return expanded;
  }

  private static Attempt unfinished(Attempt one) {
    return new Attempt(
        one.experiment(),
        one.position(),
        one.start(),
        one.duration(),
        Ending.UNFINISHED,
        "",
        one.notes(),
        one.goals());
  }

  private static Attempt as(String name, Attempt other) {
    return new Attempt(
        name,
        other.position(),
        other.start(),
        other.duration(),
        other.ending(),
        other.detail(),
        List.of(),
        Goals.NONE);
  }

  boolean hasSteps() {
    return all.size() > 1;
  }

  Attempt last() {
    return all.get(all.size() - 1);
  }

  /** Takes note of an event, and returns whether an attempt has ended with it. */
  boolean record(Op op) {
    now = Duration.ofNanos(op.time());
    RunEvent event = op.type().completes() ? null : EventCodec.decode(op);
    if (event instanceof RunEvent.Missed missed) {
      ending = ending(StepRule.finding(missed));
      detail =
          (missed.kind().isEmpty() ? "" : "its fault did not take effect: ") + missed.observation();
    } else if (event instanceof RunEvent.Reaction reaction) {
      reactions.add(reaction);
    } else if (event instanceof RunEvent.Outage measured) {
      outage = Optional.of(measured);
    } else if (event instanceof RunEvent.Goals declared) {
      goals = new Goals(declared.service(), declared.goals(), List.copyOf(reactions), outage);
    } else if (event instanceof RunEvent.Recovered check && check.defersReads()) {
      unread.add(last().experiment());
    } else if (event instanceof RunEvent.Recovered) {
      unread.clear();
    } else if (event instanceof RunEvent.Step step) {
      end(ending);
      begin(step.name(), op.index());
    } else if (event instanceof RunEvent.AgendaEnd) {
      end(ending);
    }
    return event instanceof RunEvent.Step || event instanceof RunEvent.AgendaEnd;
  }

  private Ending ending(Optional<Gap> finding) {
    return finding.filter(gap -> !waivers.cover(gap)).isPresent()
        ? Ending.UNCONFIRMED
        : Ending.SKIPPED;
  }

  /** Records that the current attempt had nothing to affect. */
  void skip(String why) {
    ending = Ending.SKIPPED;
    detail = why;
  }

  /** Extends the last attempt to the end of the session. */
  void close() {
    end(last().ending());
  }

  private void begin(String name, int position) {
    all.add(
        new Attempt(
            name, position, now, Duration.ZERO, Ending.UNFINISHED, "", List.of(), Goals.NONE));
    reactions.clear();
    outage = Optional.empty();
    goals = Goals.NONE;
    ending = Ending.CHECKED;
    detail = "";
  }

  private void end(Ending how) {
    Attempt open = all.remove(all.size() - 1);
    var remarks = Stream.concat(open.notes().stream(), notes.get().stream()).toList();
    all.add(
        new Attempt(
            open.experiment(),
            open.position(),
            open.start(),
            now.minus(open.start()),
            how,
            detail,
            remarks,
            goals));
  }
}
