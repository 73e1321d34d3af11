package dev.ordeal.checkers.actions;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Obligation;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.actions.internal.Action;
import dev.ordeal.checkers.actions.internal.Action.Attempt;
import dev.ordeal.checkers.actions.internal.Entity;
import dev.ordeal.checkers.actions.internal.Flows;
import dev.ordeal.checkers.actions.internal.ObservedIds;
import dev.ordeal.checkers.actions.internal.Rule;
import dev.ordeal.checkers.internal.Findings;
import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.checkers.internal.timeline.ClientNodes;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.Op;
import dev.ordeal.history.internal.Notation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Checks what the responses alone show about flows: each action has its own generated id, and no
 * two competing steps are acknowledged. It also checks that steps did compete, and that idempotent
 * actions were repeated.
 */
final class FlowCheck {
  private final ActionHistory run;
  private final Findings findings = new Findings();
  private final Doubts doubts = new Doubts();
  private final List<Obligation> obligations = new ArrayList<>();

  FlowCheck(ActionHistory run) {
    this.run = run;
  }

  Verdict verdict() {
    for (Flows.Kind kind : run.flows().kinds()) {
      var actions = run.actions().stream().filter(one -> one.kind().equals(kind.name())).toList();
      if (kind.generatesId()) {
        uniqueIds(actions);
        freshIds(kind.name(), actions);
      }
      if (kind.isIdempotent()) {
        repeats(kind, actions);
      }
      if (run.flows().next(kind.name()).size() > 1) {
        competition(run.flows().next(kind.name()));
      }
    }
    return doubts.verdict(findings).withEvidence(Evidence.of(obligations));
  }

  /**
   * Notes the actions that a real client would have retried, and that this run's clients did not.
   */
  static Evidence unrepeated(ActionHistory run) {
    var plain =
        run.actions().stream().filter(one -> !run.flows().kind(one.kind()).isIdempotent()).toList();
    // It names them all, so that every session of a run has the same note.
    var kinds = new TreeSet<>(plain.stream().map(Action::kind).toList());
    run.flows().kinds().stream()
        .filter(one -> !one.isIdempotent())
        .forEach(one -> kinds.add(one.name()));
    String note = "No %s was sent twice: if your clients retry, add .idempotent().";
    return plain.stream().noneMatch(FlowCheck::wasIndeterminate)
        ? Evidence.none()
        : Evidence.noting(
            Evidence.NoteKind.UNTESTED, List.of(note.formatted(String.join(" or ", kinds))));
  }

  private void uniqueIds(List<Action> actions) {
    var owners = new HashMap<Object, Action>();
    for (Action action :
        actions.stream().sorted(Comparator.comparingInt(one -> one.last().index())).toList()) {
      var ids = action.generatedIds();
      if (ids.size() > 1) {
        String problem = "was repeated, and got different ids: " + Notation.value(ids);
        report("repeated-effect", action.title() + " " + problem, action, action);
      }
      for (Object id : ids) {
        Action earlier = owners.put(id, action);
        if (earlier != null
            && run.entities().entity(earlier.id()).flatMap(run.flows()::deletion).isEmpty()) {
          String problem =
              "%s and %s both got the id %s"
                  .formatted(earlier.title(), action.title(), Notation.value(id));
          report("duplicate-id", problem, earlier, action);
        }
      }
    }
  }

  /** The effects on an id that already existed cannot be told from older ones. */
  private void freshIds(String kind, List<Action> actions) {
    var reused =
        actions.stream()
            .filter(one -> run.entities().isPreexisting(one.id()))
            .flatMap(one -> run.entities().entity(one.id()).orElseThrow().generated().stream())
            .toList();
    if (!reused.isEmpty()) {
      doubts.add(
          Gap.Cause.OBSERVER_MISMATCH,
          kind,
          ("%s got ids that an observer had before the first action: %s. Reset all observed data"
                  + " together, such as the database and the topic")
              .formatted(kind, ObservedIds.excerpt(reused)));
    } else if (actions.stream().anyMatch(one -> one.last().type() == Op.Type.OK)
        && actions.stream().allMatch(one -> one.generatedIds().isEmpty())) {
      doubts.add(
          Gap.Cause.NOTHING_TO_CHECK,
          kind,
          "no response to " + kind + " had an id: check the argument of generatesId");
    }
  }

  private void repeats(Flows.Kind kind, List<Action> actions) {
    String name = kind.name();
    var repeated =
        actions.stream()
            .filter(one -> one.outcome() == Op.Type.OK && sent(one).count() > 1)
            .toList();
    var obligation = obligation("repeats of " + name);
    boolean showsDuplicates =
        kind.generatesId()
            || run.observers().stream()
                .map(Observed::declared)
                .anyMatch(one ->
                    one.subject().equals(name)
                        && one.rule() != Rule.AT_LEAST_ONCE
                        && one.rule() != Rule.COMPENSATION);
    if (repeated.isEmpty()) {
      doubts.add(
          Gap.Cause.NOTHING_TO_CHECK,
          name,
          ("no acknowledged %s was repeated, so its idempotence was not tested:"
                  + " raise the rate or the time")
              .formatted(name));
    } else if (showsDuplicates) {
      obligations.add(
          obligation.met(
              "%d repeated: %d after an indeterminate result, %d concurrently, %d on another node"
                  .formatted(
                      repeated.size(),
                      repeated.stream().filter(FlowCheck::wasIndeterminate).count(),
                      repeated.stream().filter(one -> overlap(sent(one))).count(),
                      repeated.stream().filter(this::usedSeveralNodes).count())));
    } else {
      obligations.add(obligation.notApplicable("no effect of it can show a duplicate"));
    }
  }

  private static Stream<Attempt> sent(Action action) {
    return action.attempts().stream().filter(one -> one.last().cause() != FailureCause.NOT_SENT);
  }

  private static boolean wasIndeterminate(Action action) {
    return action.attempts().stream().anyMatch(one -> one.outcome() == Op.Type.INFO);
  }

  private boolean usedSeveralNodes(Action action) {
    var nodes = new ClientNodes(run.end().map(end -> end.settings().nodes()).orElse(List.of()));
    return sent(action).map(one -> nodes.indexOf(one.invocation().process())).distinct().count()
        > 1;
  }

  /** Returns whether any of some attempts, which are in order, began before the previous ended. */
  private static boolean overlap(Stream<Attempt> attempts) {
    int end = -1;
    for (Attempt attempt : attempts.toList()) {
      Budget.spend(1);
      if (attempt.invocation().index() < end) {
        return true;
      }
      end = attempt.last().index();
    }
    return false;
  }

  private void competition(List<String> steps) {
    String names = String.join("/", steps);
    long contested = 0;
    for (Entity entity : run.entities().all()) {
      var tried = steps.stream().map(entity.actions()::get).filter(Objects::nonNull).toList();
      var won = tried.stream().filter(one -> one.outcome() == Op.Type.OK).toList();
      if (won.size() > 1) {
        String problem =
            "%s and %s compete, but both were acknowledged"
                .formatted(won.get(0).title(), won.get(1).title());
        report("conflicting-steps", problem, won.get(0), won.get(1));
      }
      boolean isContested =
          tried.stream().filter(one -> sent(one).findAny().isPresent()).count() > 1;
      contested += isContested && !won.isEmpty() ? 1 : 0;
    }
    if (contested == 0) {
      doubts.add(
          Gap.Cause.NOTHING_TO_CHECK,
          names,
          "the steps %s never competed for an entity: raise the rate or the time".formatted(names));
    } else {
      obligations.add(
          obligation("competition of " + names)
              .met("they competed for " + contested + " entities"));
    }
  }

  private static Obligation obligation(String subject) {
    return Obligation.open(Obligation.Kind.CHECK, subject);
  }

  private void report(String name, String problem, Action first, Action second) {
    findings.add(
        second.id(),
        name,
        () -> {
          var witness = ActionHistory.witness(Stream.concat(first.ops(), second.ops()));
          String when =
              run.faults().during(witness.get(0).time(), witness.get(witness.size() - 1).time());
          return new Anomaly(name, problem + ". That happened " + when, witness);
        });
  }
}
