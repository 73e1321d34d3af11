package dev.ordeal.nemesis.explore;

import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.checkers.internal.events.Events;
import dev.ordeal.checkers.internal.events.RunEvent;
import dev.ordeal.checkers.internal.timeline.AppliedFault;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.harness.FaultPlan;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.TrialAccess;
import dev.ordeal.harness.UnstoredRuns;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.nemesis.Targets;
import dev.ordeal.nemesis.Timeline;
import dev.ordeal.nemesis.Trigger;
import dev.ordeal.nemesis.internal.faults.FaultKinds;
import dev.ordeal.nemesis.internal.injection.FaultKind;
import dev.ordeal.nemesis.internal.injection.Parameters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Reads from a history which faults were injected, and when. */
final class Injections {
  private Injections() {}

  /**
   * Returns a timeline that repeats the faults of a run on the same nodes and links.
   *
   * @throws IllegalArgumentException if the run has a nemesis of its own
   */
  static Timeline of(Run run) {
    FaultPlan plan = TrialAccess.faults(run.trial());
    if (plan instanceof Timeline timeline) {
      return timeline;
    }
    if (!plan.kinds().isEmpty()
        && !(plan instanceof Plan
            && plan.kinds().keySet().stream()
                .allMatch(kind -> FaultKinds.find(kind).isPresent()))) {
      throw new IllegalArgumentException(
          "only runs of a built-in Plan can be shrunk, but the faults were " + plan.text());
    }
    History history = run.history();
    long origin = origin(run);
    long end = history.time(history.size() - 1);
    var steps = new ArrayList<Timeline.Step>();
    for (AppliedFault fault : FaultTimeline.of(history, plan.kinds()).faults()) {
      long began = fault.began().time();
      long healed = fault.healing().happened() ? fault.healing().time() : end;
      var when =
          fault
              .point()
              .<Trigger>map(point ->
                  Trigger.reaches(Targets.of(joined(fault.targets().nodes(), ",")), point));
      steps.add(
          new Timeline.Step(
              Duration.ofNanos(Math.max(0, began - origin)),
              when,
              Duration.ZERO,
              concrete(fault),
              Duration.ofNanos(Math.max(0, healed - began)),
              Optional.empty(),
              false));
    }
    return new Timeline(steps);
  }

  /** Returns the time in the history at which a timeline starts. */
  static long origin(Run run) {
    return UnstoredRuns.supports(run.trial())
        ? 0
        : run.history().stream()
            .filter(op -> op.type() == Op.Type.OK)
            .findFirst()
            .map(Op::time)
            .orElse(0L);
  }

  private static Fault concrete(AppliedFault fault) {
    FaultKind kind = FaultKinds.find(fault.kind()).orElseThrow();
    var aim = new LinkedHashMap<String, String>();
    for (String key : kind.keys()) {
      aim.computeIfAbsent(key, fault.request().parameters()::get);
    }
    var nodes = fault.targets().nodes();
    if (!nodes.isEmpty()) {
      aim.replace(Parameters.TARGETS, joined(nodes, ","));
    }
    String shape = aim.getOrDefault(Parameters.SHAPE, "");
    String links = links(fault.impact().grudges().getOrDefault(shape, Map.of()));
    if (!links.isEmpty()) {
      aim.put(Parameters.SHAPE, links);
    }
    return new Fault(kind.name(), kind.heal(), aim);
  }

  /** Returns a shape for the links of a map from each receiver to its senders. */
  private static String links(Map<String, List<String>> senders) {
    var receivers = new TreeMap<String, List<Object>>();
    senders.forEach((receiver, names) -> {
      if (!names.isEmpty()) {
        receivers.computeIfAbsent(joined(names, "+"), any -> new ArrayList<>()).add(receiver);
      }
    });
    var parts = new ArrayList<String>();
    receivers.forEach((from, names) -> {
      String to = joined(names, "+");
      if (!joined(receivers.getOrDefault(to, List.of()), "+").equals(from)) {
        parts.add(from + "->" + to);
      } else if (from.compareTo(to) <= 0) {
        parts.add(from + "|" + to);
      }
    });
    return String.join("&", parts);
  }

  private static String joined(Collection<?> names, String separator) {
    return names.stream().map(String::valueOf).sorted().collect(Collectors.joining(separator));
  }

  /**
   * Returns the steps of a timeline that were injected in its run. A step with a trigger starts
   * when it was first in its queue, so that it does not move if an earlier step is removed. Steps
   * that replace each other do move up, because each causes the trigger of the next.
   */
  static List<Timeline.Step> injected(Timeline plan, Run run) {
    var injected = new TreeSet<Integer>();
    for (Op op : invocations(run)) {
      int step = step(op);
      Fault fault = plan.steps().get(step).fault();
      if (op.f().equals(fault.heal())
          || (op.f().equals(fault.inject()) && hadTarget(op, run.history()))) {
        injected.add(step);
      }
    }
    var chained =
        plan.steps().stream()
            .filter(Timeline.Step::isReplaced)
            .map(Timeline.Step::when)
            .collect(Collectors.toSet());
    var starts = starts(plan, run);
    return injected.stream()
        .map(plan.steps()::get)
        .map(step ->
            chained.contains(step.when())
                ? step
                : Steps.at(step, starts.apply(step).orElse(step.at())))
        .toList();
  }

  /**
   * Returns when each step began: at its time, or when it was first in its queue, if it ever was.
   */
  static Function<Timeline.Step, Optional<Duration>> starts(Timeline plan, Run run) {
    var starts = new HashMap<List<Object>, Duration>();
    long origin = origin(run);
    for (Op op : invocations(run)) {
      if (EventCodec.is(op, RunEvent.Watch.class)) {
        var step = plan.steps().get(step(op));
        starts.putIfAbsent(
            List.of(step.at(), step.when()), Duration.ofNanos(Math.max(0, op.time() - origin)));
      }
    }
    return step ->
        step.when().isEmpty()
            ? Optional.of(step.at())
            : Optional.ofNullable(starts.get(List.of(step.at(), step.when())));
  }

  private static List<Op> invocations(Run run) {
    return Events.ops(run.history()).stream()
        .filter(op -> !op.type().completes() && !EventCodec.id(op).isEmpty())
        .toList();
  }

  private static int step(Op invocation) {
    return Integer.parseInt(EventCodec.id(invocation).position().get(0)) - 1;
  }

  private static boolean hadTarget(Op injection, History history) {
    return history
        .completion(injection)
        .filter(done -> EventCodec.result(done.value()).impact().hadNoTarget())
        .isEmpty();
  }
}
