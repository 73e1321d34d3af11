package dev.ordeal.checkers.internal.experiments;

import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.internal.events.Goal;
import dev.ordeal.checkers.internal.events.RunEvent.Outage;
import dev.ordeal.checkers.internal.events.RunEvent.Reaction;
import dev.ordeal.checkers.internal.events.Survival;
import dev.ordeal.history.internal.fields.PlainFields;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The goals of one experiment, and what its cluster did.
 *
 * @param service the name of that cluster
 */
public record Goals(
    String service, List<Goal> declared, List<Reaction> seen, Optional<Outage> outage) {
  /** Those of an experiment that only needs its fault to take effect. */
  public static final Goals NONE = new Goals("", List.of(), List.of(), Optional.empty());

  private static final Set<Reaction.Kind> REPEATED =
      Set.of(
          Reaction.Kind.RESTARTED,
          Reaction.Kind.CATCHING_UP,
          Reaction.Kind.TASK_BEGUN,
          Reaction.Kind.LEAVING,
          Reaction.Kind.JOINING,
          Reaction.Kind.TASK_FAILED,
          Reaction.Kind.OVERTAKEN);

  private static final Set<Reaction.Kind> OF_WORK =
      EnumSet.range(Reaction.Kind.WORK_DONE, Reaction.Kind.WORK_UNCHECKED);

  private static final String DECLARE =
      "If it must fail over, add .survivesLossOf(1) to the trial, which makes this an anomaly. If"
          + " it has no failover, add .neverFailsOver(). If it reacts later, add"
          + " .reactionTime(...).";

  private static final String STUCK_JOB =
      "Give the job that does this work the addresses of all nodes, and a timeout for each call.";

  /** Returns the finding about an optional effect of an action that waited for the old leader. */
  public static Gap lateWork(String cluster, String observer, String action) {
    return gap(
        cluster,
        Goal.APPLICATION_WORK,
        "%s failed over, but %s reached %s only after the old leader had returned. %s"
            .formatted(cluster, action, observer, STUCK_JOB));
  }

  /** Returns whether a finding says that a goal was missed. */
  public static boolean isMissed(Goal goal, Gap finding) {
    return finding.cause() == Gap.Cause.GOAL_MISSED
        && finding.subject().endsWith("/" + PlainFields.word(goal));
  }

  /** Returns whether the cluster has not survived a loss that it is declared to survive. */
  public boolean isViolated() {
    return outage.filter(Outage::isViolation).isPresent();
  }

  /** Returns whether a cluster had to survive the loss of at least this many nodes. */
  public boolean tests(String cluster, int nodes) {
    return service.equals(cluster)
        && outage.flatMap(Outage::survival).filter(one -> one.lost().size() >= nodes).isPresent();
  }

  /** Returns the finding about a declared loss that a whole run has not tested. */
  public static Gap untestedLoss(String cluster, int nodes) {
    return gap(
        cluster,
        Goal.SURVIVAL,
        ("It is unknown whether %s survives the loss of %s, because no such experiment ran. Check"
                + " the trial's exclusions and its time, or remove .survivesLossOf(...).")
            .formatted(cluster, nodes == 1 ? "a node" : nodes + " nodes"));
  }

  private static Gap gap(String cluster, Goal goal, String text) {
    return Gap.of(Gap.Cause.GOAL_MISSED, cluster + "/" + PlainFields.word(goal), text);
  }

  /** Returns the first goal that no reaction shows, unless a violation explains that. */
  public Optional<Goal> missed() {
    var kinds = seen.stream().map(Reaction::kind).toList();
    return declared.stream().filter(goal -> !goal.isShownBy(kinds) && !isViolated()).findFirst();
  }

  /** Returns the finding if a required goal was missed. */
  public Optional<Gap> finding() {
    return missed().filter(Goal::isRequired).map(goal -> gap(service, goal, text(goal)));
  }

  /** Returns what a missed goal has left untested, and what to declare. */
  public String text(Goal goal) {
    return switch (goal) {
      case SUCCESSOR ->
          ("No other node became the leader of %s, so no failover was tested. Check the leader"
                  + " query; if a node can lead several shards, use .leaderOf(...). %s")
              .formatted(service, DECLARE);
      case SERVICE ->
          ("The new leader of %s served no clients during the fault, so it acknowledged no write"
               + " that the old one lacks. Check that the other nodes have clients, and that those"
               + " find the new leader. If it needs over a minute, add .reactionTime(...).")
              .formatted(service);
      case APPLICATION_SERVICE ->
          ("%s failed over, but %s kept failing while the old leader was down. Give the application"
                  + " the addresses of all nodes, and a timeout for each call.")
              .formatted(service, named(Reaction.Kind.KEPT_FAILING).orElse("some requests"));
      case APPLICATION_WORK -> unfinishedWork();
      case UNREPLICATED_WRITE ->
          ("The application sent no write to %s when its leader was to be cut off, so the failover"
                  + " could lose none. Let the workload cause such writes more often.")
              .formatted(service);
      case DEPOSED_CLIENTS ->
          ("The old leader of %s had no clients, so it could not return stale data. Set the"
                  + " concurrency to at least the number of nodes.")
              .formatted(service);
      case SOLE_LEADER ->
          ("The old leader of %s led after the heal, although it had a successor. It may have"
               + " failed to step down, which is a bug, or the leader query may be wrong. If it has"
               + " shards or takes its role back, the fault may have ended before the slowest"
               + " failover; then add .reactionTime(...) to the trial.")
              .formatted(service);
      case TAKEOVER ->
          "No other node of %s did the work of a paused one, so no failover was tested. %s"
              .formatted(service, DECLARE);
      case REACTION ->
          ("The reaction time of %s was not measured, so a fault may have ended before any node"
                  + " noticed it. Add .reactionTime(...) to the trial, or .neverFailsOver() if it"
                  + " has no failover.")
              .formatted(service);
      case SURVIVAL ->
          outage.flatMap(Outage::survival).filter(Survival::isBusy).isPresent()
              ? ("It is unknown whether %s survives a loss: operations or elections kept failing,"
                      + " but the test machine was short of CPU. Run the trial on a quieter one.")
                  .formatted(service)
              : ("It is unknown whether %s survives a loss, because its other nodes served too few"
                     + " operations during the fault, or failed more often than without it. Set the"
                     + " concurrency to at least the number of nodes, and send at least a few"
                     + " operations per second.")
                  .formatted(service);
      case SNAPSHOT ->
          ("No fault was injected while a follower of %s received a snapshot, because it did not"
               + " log the line of .snapshotLogLine(...) while it caught up. Check the expression"
               + " against its log, and that it does not buffer the line. Configure the nodes so"
               + " that a follower needs a snapshot after it has missed 12 s of the load, or raise"
               + " the pace.")
              .formatted(service);
      case POSSIBLE_SUCCESSOR ->
          "A failover of %s after several faults: it had none, which may be its safe choice."
              .formatted(service);
      case POSSIBLE_TAKEOVER ->
          "A failover of %s: no other node did the work of a paused one. %s"
              .formatted(service, DECLARE);
      case RESTART ->
          "A restart of a node of %s under a partition: it was not ready until the heal."
              .formatted(service);
      case EMPTY_START ->
          ("The return of a node of %s without its data: it did not start, which may be its safe"
                  + " choice.")
              .formatted(service);
      case CATCH_UP ->
          ("A fault while a node of %s catches up: it was not seen to store missed writes. If it"
                  + " has files, keep them in ${data}, and declare .withDisks().")
              .formatted(service);
      case INTERRUPTION ->
          ("A crash during the maintenance of %s: the task had failed before. Let it succeed when"
                  + " it is repeated.")
              .formatted(service);
      case INTERRUPTED_CHANGE ->
          ("A crash while the members of %s change: each removal, or each join, had failed or"
                  + " ended before.")
              .formatted(service);
      case RECONFIGURATION ->
          ("A change of the members of %s during a partition: it was not confirmed until the heal,"
                  + " which may be its safe choice.")
              .formatted(service);
      case OVERTAKING ->
          "A late request on %s: no newer one succeeded while it was held.".formatted(service);
    };
  }

  private String unfinishedWork() {
    String unknown =
        "It is unknown whether the application finished its work after the failover of " + service;
    if (seen.stream().anyMatch(one -> one.kind() == Reaction.Kind.WORK_UNCHECKED)) {
      return unknown
          + ", because the final phase of this workload cannot run during a fault. Use Actions, or"
          + " waive this finding if the application has no background work.";
    }
    return named(Reaction.Kind.WORK_UNOBSERVED)
        .map(observer ->
            ("%s, because the observer %s kept failing while the old leader was down. Give it, or"
                 + " the endpoint that it calls, the addresses of all nodes and a short timeout.")
                .formatted(unknown, observer))
        .orElseGet(() ->
            ("%s failed over, but the application did not finish its work while the old leader was"
                    + " down%s. %s If it is only slow, raise .recovery(...).")
                .formatted(
                    service,
                    named(Reaction.Kind.WORK_UNFINISHED)
                        .map(", as the observer %s shows"::formatted)
                        .orElse(""),
                    STUCK_JOB));
  }

  /** Returns the name in a reaction of a kind, if there is one. */
  private Optional<String> named(Reaction.Kind kind) {
    return seen.stream()
        .filter(one -> one.kind() == kind && !one.node().isEmpty())
        .map(Reaction::node)
        .findFirst();
  }

  /**
   * Returns a clause for each reaction, such as {@code etcd-2 led after 1.4 s}. The turns of one
   * kind share a clause.
   */
  public List<String> clauses() {
    var clauses = new ArrayList<String>();
    var listed = EnumSet.noneOf(Reaction.Kind.class);
    // The harness records the check of the work before the experiment records its reactions.
    var ordered = seen.stream().sorted(Comparator.comparing(one -> OF_WORK.contains(one.kind())));
    for (Reaction one : ordered.toList()) {
      if (!REPEATED.contains(one.kind())) {
        clauses.add(clause(one));
      } else if (listed.add(one.kind())) {
        var alike = seen.stream().filter(other -> other.kind() == one.kind());
        clauses.add(
            clause(one, alike.map(any -> seconds(any.time())).collect(Collectors.joining(", "))));
      }
    }
    return clauses;
  }

  /** Returns a text such as {@code 1.4 s}. */
  public static String seconds(Duration time) {
    return String.format(Locale.ROOT, "%.1f s", time.toMillis() / 1e3);
  }

  /** Returns the clause for one reaction. */
  public static String clause(Reaction one) {
    return clause(one, seconds(one.time()));
  }

  private static String clause(Reaction one, String time) {
    return switch (one.kind()) {
      case SUCCESSOR -> one.node() + " led after " + time;
      case NO_SUCCESSOR -> "no other node led within " + time;
      case SERVED -> "served after " + time;
      case DEPOSED_CLIENTS -> "the old leader " + one.node() + " had clients";
      case UNREPLICATED -> "a write arrived that the leader could not replicate";
      case KEPT_FAILING -> "not served within " + time;
      case WORK_DONE -> "finished its work";
      case WORK_UNFINISHED -> "its work was unfinished " + time + " later";
      case WORK_UNOBSERVED -> "the observer " + one.node() + " kept failing";
      case WORK_UNCHECKED -> "its work was not checked";
      case SEVERAL_LEADERS -> "several nodes led " + time + " after the heal";
      case RETURNED -> one.node() + " alone led after the heal";
      case RESTARTED -> "ready after " + time;
      case CATCHING_UP -> one.node() + " was writing at the fault, " + time + " after its return";
      case SNAPSHOT, UNTIMED_SNAPSHOT -> "it had begun to receive a snapshot";
      case UNKNOWN_SNAPSHOT -> "it may have needed no snapshot";
      case STARTED_EMPTY -> "ready without its data after " + time;
      case TASK_BEGUN -> "crashed " + time + " after the start of the task";
      case LEAVING -> "crashed " + time + " into a removal";
      case JOINING -> "crashed " + time + " into a join";
      case TASK_FAILED -> "the request failed within " + time;
      case RECONFIGURED -> one.node() + " left during the partition";
      case OVERTAKEN -> "newer requests succeeded first";
      case TAKEOVER -> "the other nodes did the work of " + one.node() + " after " + time;
      case NO_TAKEOVER -> "no other node did the work of " + one.node() + " within " + time;
      case UNNOTICED -> "the clients of the other nodes noticed no pause of a node";
      case SURVIVED -> "survived with an outage of " + time;
      case UNMEASURED -> "the reaction time was not measured";
      case OUTLASTED -> "outlasted the reaction time of " + time;
    };
  }
}
