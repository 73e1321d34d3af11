package dev.ordeal.checkers.internal.rules;

import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap.Cause;
import dev.ordeal.checkers.Obligation;
import dev.ordeal.checkers.internal.events.Events;
import dev.ordeal.checkers.internal.events.IoMeasure;
import dev.ordeal.checkers.internal.events.RunEvent;
import dev.ordeal.checkers.internal.facts.RunFacts;
import dev.ordeal.checkers.internal.timeline.PointTable;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Decides whether a sweep saw the I/O of the program, and exercised it. */
public final class SweepRule {
  private static final String POINTS = PointTable.SUBJECT;

  private SweepRule() {}

  /** Returns the obligations and findings about the sweep, if the plan has one. */
  public static Evidence check(RunFacts facts) {
    if (facts.recorded().declared().stream().noneMatch(one -> one.kind() == Obligation.Kind.SWEEP)
        && Agenda.in(facts.history()).isStepwise()) {
      return PointTable.of(facts.timeline())
          .map(table -> partial(table, facts))
          .orElse(Evidence.none());
    }
    return PointTable.of(facts.timeline()).stream()
        .flatMap(table ->
            Stream.concat(
                table.io().stream().map(measure -> io(measure, table.hasEnded())),
                Stream.of(hooks(table), points(table, facts))))
        .reduce(Evidence.none(), Evidence::and);
  }

  /** Experiments have their own results. Up to run format 11, a sweep got the spare time. */
  private static Evidence partial(PointTable table, RunFacts facts) {
    var unseen =
        table.io().stream()
            .filter(one -> one.result() == IoMeasure.Result.UNSEEN)
            .map(one -> Obligation.open(Obligation.Kind.SWEEP, one.subject()))
            .map(one -> one.notApplicable("the I/O has no points"));
    var rest =
        Stream.of("The sweep of I/O calls ended with " + table.summary() + "; more time may help.")
            .filter(any -> !table.unexercised().isEmpty())
            .filter(any ->
                Events.all(facts.history(), RunEvent.Step.class)
                    .anyMatch(one -> !one.event().id().isOfExperiment()));
    return Evidence.noting(Evidence.NoteKind.UNTESTED, rest.toList())
        .and(Evidence.of(unseen.toList()));
  }

  private static Evidence hooks(PointTable table) {
    return table.brokenHooks().isEmpty()
        ? Evidence.none()
        : Evidence.missing(
            Cause.SWEEP_BLIND,
            "hooks",
            "The sweep misses points, because hooks of the Java agent do not work: %s."
                .formatted(String.join(", ", table.brokenHooks())));
  }

  private static Evidence points(PointTable table, RunFacts facts) {
    if (!table.hasEnded() && StepRule.hasEndedEarly(facts.history())) {
      return incomplete(
          POINTS, "The sweep ended at a check of the recovery, with " + table.summary() + ".");
    } else if (!table.hasEnded()) {
      return incomplete(
          POINTS,
          "The time ended before the sweep did, with %s: raise Trial.time, or narrow the sweep."
              .formatted(table.summary()));
    } else if (!table.down().isEmpty()) {
      return incomplete(
          POINTS,
          "The sweep ended with %s, because these nodes stayed down: %s."
              .formatted(table.summary(), String.join(", ", table.down())));
    } else if (table.isAborted()) {
      return incomplete(
          POINTS,
          "The sweep ended early with %s, because a restart or another heal failed."
              .formatted(table.summary()));
    } else if (table.unexercised().size() == table.rows().size()) {
      return incomplete(
          POINTS,
          "The sweep ended with %s: check its nodes, packages, methods and actions."
              .formatted(table.summary()));
    }
    return met(POINTS, table.summary()).and(unexercised(table));
  }

  private static Evidence unexercised(PointTable table) {
    var evidence = Evidence.none();
    var rare = new ArrayList<String>();
    for (var row : table.rows().stream().filter(one -> one.faults().isEmpty()).toList()) {
      String point = row.found().point();
      if (table.hit().contains(point)) {
        String text = "A thread waited at the point \"%s\", but no fault took effect there.";
        evidence = evidence.and(incomplete(point, text.formatted(point)));
      } else if (row.found().stack().isEmpty()) {
        String text = "No thread ever reached the point \"%s\": check the name of the method.";
        evidence = evidence.and(incomplete(point, text.formatted(point)));
      } else {
        rare.add(point);
      }
    }
    String reason = "not reached again while the sweep waited: " + String.join(", ", rare);
    return rare.isEmpty() ? evidence : evidence.and(notApplicable("rare points", reason));
  }

  private static Evidence io(IoMeasure measure, boolean hasEnded) {
    String subject = measure.subject();
    return switch (measure.result()) {
      case SEEN -> met(subject, "the agent saw this I/O, and it has points");
      case EXCLUDED ->
          notApplicable(
              subject, "its I/O is background work, or outside the sweep's packages or actions");
      case UNMEASURED ->
          Evidence.missing(
              Cause.SWEEP_BLIND,
              subject,
              ("It is unknown whether the sweep saw the I/O of %s, because the agent did not"
                      + " respond, or no proxy reports that traffic, as with packets().")
                  .formatted(subject));
      // The rest of an unfinished sweep might have reached the package.
      case UNSEEN ->
          measure.kind() == IoMeasure.Kind.PACKAGE && !hasEnded
              ? incomplete(subject, "No I/O call has come from " + subject + " yet.")
              : Evidence.missing(Cause.SWEEP_BLIND, subject, unseen(measure));
    };
  }

  private static String unseen(IoMeasure measure) {
    String text =
        switch (measure.kind()) {
          case LINK ->
              "The link %s carried data that has no points, as from native code, an asynchronous"
                  + " channel or a child process: test it with network faults, and waive this.";
          case FILE ->
              "The file %s has writes without points, as from native code, a memory mapping, an"
                  + " asynchronous channel or a child process: test it with timed crashes, and"
                  + " waive this.";
          case PROCESS ->
              "The node runs child processes (%s), whose I/O has no points: test it with timed"
                  + " faults, and waive this.";
          case PACKAGE -> "No I/O call came from the package %s: check the name in Sweep.in.";
        };
    return text.formatted(measure.subject());
  }

  private static Evidence incomplete(String subject, String text) {
    return Evidence.missing(Cause.SWEEP_INCOMPLETE, subject, text);
  }

  private static Evidence met(String subject, String measurement) {
    return Evidence.of(List.of(Obligation.open(Obligation.Kind.SWEEP, subject).met(measurement)));
  }

  private static Evidence notApplicable(String subject, String reason) {
    return Evidence.of(
        List.of(Obligation.open(Obligation.Kind.SWEEP, subject).notApplicable(reason)));
  }
}
