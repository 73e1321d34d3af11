package dev.ordeal.checkers.internal.events;

import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What a plan or the harness records in a history, as the invocation or the completion of a nemesis
 * operation. {@link EventCodec} converts between events and ops.
 *
 * <p>A <em>mark</em> is an operation that neither injects nor heals a fault. Its completion repeats
 * its event, unless the event names another result.
 */
public sealed interface RunEvent {
  /** Returns this event as the value of an op, or null if it has no fields. */
  default @Nullable Map<String, Object> value() {
    return EventWriter.value(this);
  }

  /** An event that begins an operation. All others are results. */
  sealed interface Request extends RunEvent {
    /** Returns the invocation, without a process and a time. */
    default Op op() {
      String f = this instanceof FaultRequest fault ? fault.f() : EventCodec.function(getClass());
      return Op.invoke(f, value());
    }
  }

  /**
   * Injects or heals a fault. Its result is a {@link FaultResult}. For a user's nemesis, only the
   * plan's kinds or the name of the function show which of the two it does.
   *
   * @param parameters the fault's targets or shape, and its other parameters
   * @param id shared by an injection and its heal; a heal without one ends all faults of its kind
   * @param seed the seed of the random choices, which only the injections of Ordeal's plans have
   */
  record FaultRequest(String f, Map<String, String> parameters, InjectionId id, Optional<Long> seed)
      implements Request {
    /** Returns the injection of a fault. */
    public static FaultRequest injection(
        String kind, Map<String, String> parameters, InjectionId id, long seed) {
      return new FaultRequest(kind, parameters, id, Optional.of(seed));
    }

    /** Returns the heal of the injection with this id. */
    public static FaultRequest heal(String f, InjectionId id) {
      return new FaultRequest(f, Map.of(), id, Optional.empty());
    }
  }

  /**
   * The result of an injection or a heal.
   *
   * @param point the point of a JVM at which the fault was injected
   */
  record FaultResult(Impact impact, ProbeReport probe, Optional<String> point) implements RunEvent {
    /** Creates a result without a point. */
    public FaultResult(Impact impact, ProbeReport probe) {
      this(impact, probe, Optional.empty());
    }
  }

  /**
   * Heals all faults. Its result is an {@link AllHealed}.
   *
   * @param settings those of the final phase; absent in an aborted run, and in older runs
   */
  record HealAll(Optional<FinalHeal> settings) implements Request {}

  /** The results of the probes that ran when all faults were healed, and the state of the nodes. */
  record AllHealed(List<LateProbe> probes, NodeReport nodes) implements RunEvent {}

  /** The result of the probe of a fault that only a {@link HealAll} ended. */
  record LateProbe(String kind, InjectionId id, ProbeReport probe) {}

  /** The run was interrupted. This is appended for the checker, and never stored. */
  record BreakOff() implements Request {}

  /** A phase of a plan begins. Its length is plan text. */
  record Phase(String name, String length) implements Request {}

  /** A turn of a cycle is skipped, because its previous fault is still being healed. */
  record Skip(InjectionId id, String kind) implements Request {}

  /** A plan begins to wait for a trigger. The condition and what it starts are plan text. */
  record Watch(InjectionId id, String condition, String plan) implements Request {}

  /** A plan stops waiting for a trigger. */
  record Unwatch(InjectionId id) implements Request {}

  /**
   * The trigger of the {@link Watch} with this id has fired.
   *
   * @param node the node that fired it; absent if a client's operation did
   * @param cause the log line, point or operation that fired it
   * @param fault in a sweep, the kind of fault that is due
   * @param isIsolated whether that fault waits until the node's other threads are idle
   */
  record Hit(
      InjectionId id,
      Optional<String> node,
      String cause,
      Optional<String> fault,
      boolean isIsolated)
      implements Request {}

  /**
   * What a plan announces when it begins.
   *
   * @param isStepwise whether it has steps, which may not all fit into the trial; since run format
   *     21, each such plan has
   * @param service the one service whose links it tests; empty if it tests all
   * @param faults without steps, the plan text of the faults that it must inject
   * @param auxiliary the plan text of the faults that only make other faults more likely to expose
   *     a bug, and so need not be confirmed
   * @param exempt the services and nodes that it spares
   * @param mayOverrun whether the trial is prolonged until the plan has ended
   * @param requiresService whether the trial declares a loss that its clusters must survive
   */
  record Agenda(
      boolean isStepwise,
      String service,
      List<String> faults,
      List<String> auxiliary,
      List<String> exempt,
      boolean mayOverrun,
      boolean requiresService)
      implements Request {
    /** Returns whether nothing is exempt. Up to run format 5, an agenda had only its faults. */
    public boolean sparesNothing() {
      return exempt.isEmpty() && (isStepwise || !service.isEmpty());
    }
  }

  /**
   * A plan with an {@link Agenda} has ended, and repeats its flags. Only a stepwise one has lists.
   *
   * @param omitted the steps that did not fit
   * @param missed up to run format 11, the steps on nodes whose faults never took effect
   * @param untested the links and services that had no step at all
   */
  record AgendaEnd(
      boolean isStepwise,
      List<String> omitted,
      List<String> missed,
      List<String> untested,
      boolean mayOverrun)
      implements Request {}

  /**
   * A step of a plan begins. Its faults, a {@link RecoveryCheck} and {@link Recovered} follow.
   *
   * @param plan up to run format 11, the text of a plan that repeats this step alone
   * @param idleUntil the plan text, or only the kind, of the fault for whose injection the load
   *     waits
   */
  record Step(InjectionId id, String name, Optional<String> plan, Optional<String> idleUntil)
      implements Request {}

  /**
   * The fault of an experiment did not take effect.
   *
   * @param kind the kind of that fault; empty if the system gave it nothing to affect
   * @param link the experiment's target, if that is a link
   */
  record Missed(InjectionId id, String kind, String link, String observation) implements Request {}

  /**
   * How a cluster reacted to the fault of the experiment with this id.
   *
   * @param node the one that its kind refers to; otherwise empty
   */
  record Reaction(InjectionId id, Kind kind, String service, String node, Duration time)
      implements Request {
    /** What the cluster did. */
    public enum Kind {
      /** The node became the leader, this long after the fault. */
      SUCCESSOR,
      /** No other node became the leader within the time. */
      NO_SUCCESSOR,
      /** Each frequent function then succeeded at the other nodes, this long after the fault. */
      SERVED,
      /** A client of the node, which no longer led, then had an operation in flight. */
      DEPOSED_CLIENTS,
      /** An application sent a change to the cluster while its leader could not replicate. */
      UNREPLICATED,
      /** An application was not served again in this time. The node is a function that failed. */
      KEPT_FAILING,
      /** A check during the fault found no unfinished work, or the workload leaves none. */
      WORK_DONE,
      /**
       * It was unfinished after this time. The node is an observer that shows that, if any does.
       */
      WORK_UNFINISHED,
      /** That check could not read the data. The node is the name of the failing observer. */
      WORK_UNOBSERVED,
      /** The workload has no check that can run during a fault. */
      WORK_UNCHECKED,
      /** Several nodes still claimed to lead, this long after the heal. */
      SEVERAL_LEADERS,
      /** The node, which the fault had deposed, was the only leader right after the heal. */
      RETURNED,

      /** The crashed nodes were ready, this long after their restart under a partition. */
      RESTARTED,
      /** A node whose data was erased was ready again, this long after that. */
      STARTED_EMPTY,
      /** The node had missed writes, and was writing at a fault, this long after its return. */
      CATCHING_UP,
      /** It had logged the start of a snapshot, and its disk held a write until that fault. */
      SNAPSHOT,
      /** It had logged that start, but may have installed the snapshot before the fault. */
      UNTIMED_SNAPSHOT,
      /** No such line is declared, so the catch-up may have needed no snapshot. */
      UNKNOWN_SNAPSHOT,
      /** A crash came this long after the start of a maintenance task. */
      TASK_BEGUN,
      /** The leader crashed this long after the request to remove a member. */
      LEAVING,
      /** The leader crashed this long after the request to add a member. */
      JOINING,
      /** Such a task or request had failed before its crash. */
      TASK_FAILED,
      /** The node had left the cluster during a partition. */
      RECONFIGURED,
      /** Newer requests had succeeded while an abandoned one was still held. */
      OVERTAKEN,
      /** The clients of the other nodes were served again, this long after the node's pause. */
      TAKEOVER,
      /** They were not served again within the time. */
      NO_TAKEOVER,
      /** They did not notice the pause of any node. */
      UNNOTICED,
      /** The other nodes served their clients as is declared, and the leadership settled. */
      SURVIVED,

      /** The fault needs a reaction, whose time was neither declared nor measured. */
      UNMEASURED,
      /** The fault lasted for at least twice the time, which is the cluster's reaction time. */
      OUTLASTED
    }
  }

  /**
   * What the faults of the experiment with this id did to the availability of a cluster.
   *
   * @param longest the longest outage that the clients of the spared nodes saw; absent if the
   *     faults spared no majority, or none with clients
   * @param complete the longest time in which one of their functions had no success at all
   * @param witness the positions of the first and the last invocation of the longest outage
   * @param leaderChanges how often a node began to lead; absent if none is known to lead
   * @param survival present if the cluster is declared to survive these faults
   */
  record Outage(
      InjectionId id,
      String service,
      Optional<Duration> longest,
      Duration complete,
      List<Integer> witness,
      Optional<Integer> leaderChanges,
      Optional<Survival> survival)
      implements Request {
    /** Returns whether it contradicts the declaration, and no busy machine explains that. */
    public boolean isViolation() {
      return isTooLong() || survival.filter(one -> !one.isSettled() && !one.isBusy()).isPresent();
    }

    /** Returns whether it broke its limit. On a busy machine, only a complete outage can. */
    public boolean isTooLong() {
      return survival
          .filter(one -> one.isExceededBy(one.isBusy() ? complete : longest.orElse(complete)))
          .isPresent();
    }

    /** Returns whether the cluster has shown that it survives its loss. */
    public boolean isSurvived() {
      return survival
          .filter(one -> one.isServing() && one.isSettled())
          .filter(one -> !one.isExceededBy(longest.orElse(complete)))
          .isPresent();
    }
  }

  /**
   * The goals of the experiment with this id. This follows its reactions and its outage.
   *
   * @param server the kind of server that the service runs, such as {@code mongodb}; may be empty
   */
  record Goals(InjectionId id, String service, List<Goal> goals, String server)
      implements Request {}

  /**
   * The harness begins to check the recovery from a step. Its result is a {@link CheckBegun}.
   *
   * @param finalPhase present if the check is a tentative final phase, which becomes the final
   *     phase if no further event follows
   */
  record RecoveryCheck(InjectionId id, Optional<FinalHeal> finalPhase) implements Request {}

  /** The harness has started the nodes for a {@link RecoveryCheck}, unless one cannot start. */
  record CheckBegun(boolean isNodeDown) implements RunEvent {}

  /**
   * The plan emits this after a step, and the harness delays it until the check has passed.
   *
   * @param defersReads whether the check leaves the read-back of the data to a later one
   */
  record Recovered(InjectionId id, boolean defersReads) implements Request {
    /** Creates the mark of a whole check. */
    public Recovered(InjectionId id) {
      this(id, false);
    }
  }

  /** The system did not pass the check, so the load ends and the final heal follows. */
  record Unrecovered(InjectionId id) implements Request {}

  /**
   * After a check, the harness ends the connections that faults have left. Its result is a {@link
   * Released}. The check stays the final phase, unless another one follows.
   *
   * @param hasPassed whether the check had passed
   * @param restarts whether the applications are restarted too, because a stall is accepted
   */
  record Release(boolean hasPassed, List<Stall> stalls, boolean restarts) implements Request {}

  /** The overdue calls that a {@link Release} has ended, and the nodes that it has restarted. */
  record Released(List<EndedCall> calls, List<String> restarted) implements RunEvent {}

  /**
   * A sweep requests a {@link PointListing}.
   *
   * @param isAtStarts whether only the points of starting nodes are left
   * @param isLast whether the sweep has ended
   */
  record ListPoints(InjectionId id, boolean isAtStarts, boolean isLast) implements Request {}

  /**
   * The points that a sweep has discovered since its previous listing.
   *
   * @param down the nodes that were down
   * @param brokenHooks in the last listing, the hooks of the agent that did not work
   * @param io the comparison of the agent's view with other measures, if that has changed
   */
  record PointListing(
      ListPoints request,
      List<String> down,
      List<String> brokenHooks,
      Optional<List<IoMeasure>> io,
      List<FoundPoint> found)
      implements RunEvent {}

  /**
   * A point that a sweep discovered.
   *
   * @param node a node that reached it
   * @param isAtStart whether it was reached only while a node started
   * @param stack the frames of a thread at the point, innermost first
   */
  record FoundPoint(String point, String node, boolean isAtStart, List<String> stack) {}

  /** Begins a history that crashes preceded. Its result is a {@link FirstStart}. */
  record ReportFirstStart() implements Request {}

  /** The crashes during the first start of the cluster. */
  record FirstStart(FirstStartReport report) implements RunEvent {}

  /** Follows the final phase if there is anything to report. Its result is a {@link NodeReport}. */
  record ReportNodes() implements Request {}

  /**
   * What happened to the nodes since the previous report.
   *
   * @param notCovered the names of the {@code sometimes} assertions that never held
   */
  record NodeReport(
      List<FailedStart> failedStarts,
      List<NodeCrash> crashes,
      List<FailedAssertion> failedAssertions,
      List<String> notCovered,
      Optional<Extension> extension,
      LogReport logs)
      implements RunEvent {
    /** The report of nothing. */
    public static final NodeReport EMPTY =
        new NodeReport(List.of(), List.of(), List.of(), List.of(), Optional.empty());

    /** Creates a report without a search of the logs. */
    public NodeReport(
        List<FailedStart> failedStarts,
        List<NodeCrash> crashes,
        List<FailedAssertion> failedAssertions,
        List<String> notCovered,
        Optional<Extension> extension) {
      this(failedStarts, crashes, failedAssertions, notCovered, extension, LogReport.EMPTY);
    }

    /** Returns a copy with a search of the logs. */
    public NodeReport with(LogReport searched) {
      return new NodeReport(
          failedStarts, crashes, failedAssertions, notCovered, extension, searched);
    }
  }

  /**
   * Ends a history whose verdict depends on a fault-free run. Its result is a {@link Control}.
   *
   * @param openLists the observers whose last result may have been cut off by a limit
   */
  record RunControl(List<String> openLists) implements Request {
    /** The request of a workload that has nothing to tell its checker. */
    public static final RunControl PLAIN = new RunControl(List.of());

    /** Returns the request for a history, given which observers' results may be cut off. */
    public static RunControl of(History history, Predicate<String> mayBeCutOff) {
      return new RunControl(Observers.in(history).filter(mayBeCutOff).toList());
    }
  }

  /**
   * What the control showed: a run of the same workload on a fresh cluster, without faults.
   *
   * @param folder where it is stored, relative to the run; empty if it is not stored
   * @param summary the plain data that the checker compares; empty if there is a problem
   * @param problem why there is no usable control, as a clause; otherwise empty
   */
  record Control(String folder, Map<?, ?> summary, String problem) implements RunEvent {
    /** Returns the result if there is no usable control. */
    public static Control missing(String problem) {
      return new Control("", Map.of(), problem);
    }
  }

  /** The time by which the final phase was extended, and whether only its cap ended it. */
  record Extension(Duration length, boolean isSlow) {}
}
