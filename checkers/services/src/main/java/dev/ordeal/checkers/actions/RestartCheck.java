package dev.ordeal.checkers.actions;

import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.actions.internal.Action;
import dev.ordeal.checkers.actions.internal.Action.Attempt;
import dev.ordeal.checkers.actions.internal.Recurrence;
import dev.ordeal.checkers.actions.internal.Rule;
import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.checkers.internal.timeline.FinalWindow;
import dev.ordeal.history.Op;
import dev.ordeal.history.internal.Notation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks that no restart ended a stall under load. The final phase cannot show such a stall,
 * because the restart has replaced the thread that ended, or the pool that leaked.
 *
 * <p>As in the final phase, a stall lasts for half of the recovery time without a fault. It also
 * lasts more than twice as long as any pause that ended by itself.
 */
record RestartCheck(ActionHistory run, FinalWindow end) {
  /**
   * A time in which work was waiting, but made no progress.
   *
   * @param resumed when the next progress was seen
   */
  private record Pause(long from, long to, long resumed) {}

  /** Returns a finding for each effect, kind of action and job whose stall ended in a restart. */
  Evidence evidence() {
    var byKind = run.actions().stream().collect(Collectors.groupingBy(Action::kind));
    var ofEffects =
        run.observers().stream()
            .filter(one -> one.declared().rule().isRequired())
            .map(one ->
                finding(
                    one.declared().name(),
                    pauses(one, byKind.getOrDefault(one.declared().subject(), List.of()))));
    var ofActions =
        run.attempts().stream()
            .collect(Collectors.groupingBy(Attempt::kind, TreeMap::new, Collectors.toList()))
            .entrySet()
            .stream()
            .map(kind -> finding(kind.getKey(), pauses(kind.getValue())));
    var ofJobs =
        run.observers().stream()
            .filter(one -> one.declared().rule() == Rule.RECURRENCE && !one.results().isEmpty())
            .map(one -> finding(one.declared().name(), silences(one)));
    return Evidence.missing(
        Stream.of(ofEffects, ofActions, ofJobs)
            .flatMap(some -> some.flatMap(Optional::stream))
            .toList());
  }

  /** Returns the times in which a job was overdue, once it had run. */
  private static List<Pause> silences(Observed job) {
    var pauses = new ArrayList<Pause>();
    var seen = Recurrence.since(job.results().get(0));
    for (Op result : job.results()) {
      Budget.spend(1);
      var next = seen.after(job.invocation(result), result);
      if (seen.runs() > 0
          && next.runs() > seen.runs()
          && seen.silence() > Thresholds.STUCK_PAUSES * job.declared().period()) {
        pauses.add(new Pause(seen.lastRun(), seen.lastRun() + seen.silence(), result.time()));
      }
      seen = next;
    }
    return pauses;
  }

  /** Returns the pauses in an effect's growth, once it has begun to grow. */
  private static List<Pause> pauses(Observed effect, List<Action> actions) {
    var acknowledged = new TreeSet<Long>();
    actions.stream()
        .filter(one -> one.outcome() == Op.Type.OK)
        .forEach(one -> acknowledged.add(one.last().time()));
    var pauses = new ArrayList<Pause>();
    int size = Integer.MAX_VALUE;
    Long waitingSince = null;
    long previous = 0;
    for (Op sample : effect.results()) {
      Budget.spend(1);
      int now = effect.declared().size(sample);
      if (now > size) {
        if (waitingSince != null && waitingSince < previous) {
          pauses.add(new Pause(waitingSince, previous, sample.time()));
        }
        waitingSince = acknowledged.ceiling(sample.time());
      }
      size = now;
      previous = sample.time();
    }
    return pauses;
  }

  /** Returns the times between two successes in which attempts failed. */
  private static List<Pause> pauses(List<Attempt> actions) {
    var pauses = new ArrayList<Pause>();
    long success = -1;
    long from = Long.MAX_VALUE;
    long to = 0;
    for (Attempt one :
        actions.stream().sorted(Comparator.comparingLong(any -> any.last().time())).toList()) {
      long time = one.last().time();
      if (one.outcome() != Op.Type.OK) {
        from = Math.min(from, Math.max(success, one.invocation().time()));
        to = time;
        continue;
      }
      if (success >= 0 && from < to) {
        pauses.add(new Pause(from, to, time));
      }
      success = time;
      from = Long.MAX_VALUE;
    }
    return pauses;
  }

  private Optional<Gap> finding(String subject, List<Pause> pauses) {
    FaultContext faults = run.faults();
    long usual =
        pauses.stream()
            .mapToLong(one ->
                faults.timeWithoutFaults(
                    faults.lastRestart(one.from, one.resumed).orElse(one.from), one.to))
            .max()
            .orElse(0);
    for (Pause pause : pauses) {
      var restart = faults.lastRestart(pause.from, pause.resumed);
      while (restart.isPresent()) {
        long began = restart.getAsLong();
        // The short times between several crashes are no stall of one process.
        restart = faults.lastRestart(pause.from, began - 1);
        long from = Math.max(restart.orElse(pause.from), faults.lastPassedCheck(began));
        long stalled = faults.timeWithoutFaults(from, Math.min(pause.to, began));
        if (stalled >= end.recovery() / Thresholds.STUCK_DIVISOR
            && stalled > Thresholds.STUCK_PAUSES * usual) {
          String text =
              ("%s made no progress from %s until the restart at %s, although no fault was active"
                      + " for %s of that time. The stall began %s.")
                  .formatted(
                      subject,
                      Notation.moment(from),
                      Notation.moment(began),
                      Notation.moment(stalled),
                      faults.during(from, from));
          return Optional.of(Gap.of(Gap.Cause.RECOVERED_BY_RESTART, subject, text));
        }
      }
    }
    return Optional.empty();
  }
}
