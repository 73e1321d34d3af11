package dev.ordeal.nemesis.internal.experiments.steps;

import dev.ordeal.checkers.internal.events.Goal;
import dev.ordeal.checkers.internal.events.InjectionId;
import dev.ordeal.checkers.internal.events.RunEvent;
import dev.ordeal.checkers.internal.events.RunEvent.Reaction;
import dev.ordeal.checkers.internal.events.RunEvent.Reaction.Kind;
import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.AwaitTakeover;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Leader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Decides how long one experiment waits for its cluster to react, and collects what the cluster
 * did. This class is mutable.
 */
final class Reactions {
  private final String service;
  private final InjectionId step;
  private final ReactionTimes times;
  private final Duration startTime;
  private final List<Goal> goals;
  private final OutageWatch outages;
  private final List<Reaction> seen = new ArrayList<>();
  private final List<Reaction> takeovers = new ArrayList<>();

  /** Whether the experiment has shown a reaction time, or that there is none to outlast. */
  private boolean hasMeasured;

  private Optional<Duration> slowest = Optional.empty();

  Reactions(
      String service,
      List<Goal> goals,
      InjectionId step,
      Assignment assignment,
      OutageWatch outages) {
    this.outages = outages;
    this.service = service;
    this.goals = new ArrayList<>(goals);
    this.step = step;
    times = assignment.dispatcher().reactionTimes();
    startTime = assignment.startTime();
  }

  /**
   * Ends an experiment whose faults took effect, and returns the events for the history: the
   * reactions, the outage, and then the goals that apply.
   *
   * @param server the kind of server that the cluster runs; may be empty
   */
  List<RunEvent.Request> conclude(String server) {
    if (hasMeasured) {
      times.record(service, slowest);
    }
    Optional<RunEvent.Outage> outage = outages.result(step, service);
    outage.flatMap(RunEvent.Outage::survival).ifPresent(any -> goals.add(Goal.SURVIVAL));
    outage
        .filter(RunEvent.Outage::isSurvived)
        .flatMap(RunEvent.Outage::longest)
        .ifPresent(longest -> add(Kind.SURVIVED, "", longest));
    var asked = goals.stream().filter(goal -> times.asksFor(goal, service)).toList();
    var events = new ArrayList<RunEvent.Request>(seen);
    outage.ifPresent(events::add);
    if (!events.isEmpty() || !asked.isEmpty()) {
      events.add(new RunEvent.Goals(step, service, asked, server));
    }
    return events;
  }

  OutageWatch outages() {
    return outages;
  }

  /** Drops a goal that does not apply to the node which the experiment has hit. */
  void drop(Goal goal) {
    goals.remove(goal);
  }

  /** Returns how long a restarted node gets to become ready under a partition. */
  Duration restart() {
    return startTime.multipliedBy(Thresholds.REACTION_MARGIN).plus(toleration(Duration.ZERO));
  }

  /** Returns a time that outlasts the reaction, or a default if the reaction time is unknown. */
  private Duration outlasting(Duration otherwise) {
    return times
        .of(service)
        .map(known -> known.multipliedBy(Thresholds.REACTION_MARGIN))
        .orElse(otherwise);
  }

  /** Returns a time that outlasts both the reaction and a minimum. */
  Duration atLeast(Duration least) {
    return Collections.max(List.of(least, outlasting(least)));
  }

  /**
   * Returns how long a cluster gets to work around a fault. Its nodes may have to start or to
   * reconnect first, which a short reaction time does not cover.
   */
  Duration toleration(Duration otherwise) {
    return Collections.max(List.of(outlasting(otherwise), Instruction.UNKNOWN_REACTION));
  }

  /** Records that a fault has outlasted the reaction, or that its time is unknown. */
  void outlasted() {
    if (has(Kind.OUTLASTED)) {
      return;
    }
    times.of(service).ifPresent(known -> add(Kind.OUTLASTED, "", known));
    if (times.isUnmeasured(service) && !hasMeasured) {
      add(Kind.UNMEASURED, "", Duration.ZERO);
    }
  }

  /** Returns the leader to wait for. A cluster that never fails over owes no successor. */
  private Leader expected(Leader wanted) {
    return !wanted.isNew() || times.expectsFailover() ? wanted : Leader.RIVAL;
  }

  /** Returns the longest wait for a leader, given that of the instruction. */
  Duration timeout(Leader wanted, Duration limit) {
    return switch (expected(wanted)) {
      case ANY, RECEIVER -> limit;
      case SOLE -> times.asksFor(Goal.SOLE_LEADER, service) ? limit : Duration.ZERO;
      case RIVAL -> outlasting(Instruction.UNKNOWN_REACTION);
      case SUCCESSOR, PROMOTED -> atLeast(limit);
    };
  }

  /**
   * Records a leader.
   *
   * @param isOfSilence whether the former one became silent, and neither crashed nor returned
   */
  void elected(Leader wanted, String node, Duration after, boolean isOfSilence) {
    if (wanted.isNew()) {
      add(Kind.SUCCESSOR, node, after);
    }
    if ((wanted == Leader.SUCCESSOR || wanted == Leader.PROMOTED) && isOfSilence) {
      measured(after);
    }
  }

  /** Records that a deposed leader is the only one again. It may have kept a shard throughout. */
  void returned(String node) {
    if (times.asksFor(Goal.SOLE_LEADER, service)) {
      add(Kind.RETURNED, node, Duration.ZERO);
    }
  }

  private void measured(Duration time) {
    hasMeasured = true;
    slowest = slowest.filter(other -> other.compareTo(time) > 0).or(() -> Optional.of(time));
  }

  /** Records that the wait for a leader has timed out. */
  void notElected(Leader wanted, Duration limit, List<String> claimants) {
    if (wanted == Leader.SOLE) {
      if (claimants.size() > 1 && times.asksFor(Goal.SOLE_LEADER, service)) {
        add(Kind.SEVERAL_LEADERS, "", limit);
      }
    } else if (expected(wanted) == Leader.SUCCESSOR) {
      add(Kind.NO_SUCCESSOR, "", timeout(wanted, limit));
    } else if (expected(wanted) == Leader.RIVAL) {
      outlasted();
    }
  }

  /**
   * Records the end of the pause of one node, and returns whether that ends the measurement. The
   * slowest takeover counts.
   */
  boolean paused(AwaitTakeover await, String node, Takeover takeover, long usualLatency) {
    boolean hasRecovered = takeover.hasRecovered();
    if (hasRecovered && takeover.wasNoticed(usualLatency)) {
      takeovers.add(new Reaction(step, Kind.TAKEOVER, service, node, takeover.time()));
      measured(takeover.time());
    }
    if (hasRecovered && !await.isLast(takeovers.size())) {
      return false;
    }
    hasMeasured |= !goals.contains(Goal.TAKEOVER);
    takeovers.stream().max(Comparator.comparing(Reaction::time)).ifPresent(seen::add);
    if (!hasRecovered) {
      add(Kind.NO_TAKEOVER, node, Instruction.FAILOVER);
    } else if (takeovers.isEmpty()) {
      add(Kind.UNNOTICED, "", Duration.ZERO);
    }
    return true;
  }

  /** Returns whether a reaction of a kind has been recorded. */
  boolean has(Kind kind) {
    return seen.stream().anyMatch(one -> one.kind() == kind);
  }

  /** Records a reaction without a node or a time, unless an earlier turn has. */
  void addOnce(Kind kind) {
    if (!has(kind)) {
      add(kind, "", Duration.ZERO);
    }
  }

  /** Records a reaction. */
  void add(Kind kind, String node, Duration time) {
    seen.add(new Reaction(step, kind, service, node, time));
  }
}
