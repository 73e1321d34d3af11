package dev.ordeal.results.report.internal.text;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.internal.events.Events;
import dev.ordeal.checkers.internal.events.Goal;
import dev.ordeal.checkers.internal.events.RunEvent;
import dev.ordeal.checkers.internal.experiments.Goals;
import dev.ordeal.checkers.internal.judge.Blame;
import dev.ordeal.history.History;
import dev.ordeal.results.report.internal.ValueText;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Names the failover after which an anomaly appeared, and the client's usual mistake. */
public final class FailoverHint {
  /** The usual fixes for a lost write, and for work that has stopped. */
  private record Fixes(String ofLoss, String ofStall) {}

  /** The new leader issues the ids of lost rows again, and returns older values. */
  private static final Set<String> SIGNS_OF_LOSS = Set.of("duplicate-id", "stale-read");

  private static final Fixes GENERAL =
      new Fixes(
          "acknowledge a write only when the next leader is sure to have it",
          "give the client the addresses of all nodes, and a timeout for each call");

  private static final Map<String, Fixes> BY_SERVER =
      Map.of(
          "mongodb",
          new Fixes(
              "use the write concern w=majority instead of w=1",
              "list all members in the URL, without directConnection, and set timeoutMS"),
          "redis",
          new Fixes(
              "send WAIT after each write, and check its result; Redis replicates asynchronously",
              "use the driver's Sentinel or cluster client; Lettuce also needs its topology"
                  + " refresh and a command timeout"),
          "rabbitmq",
          new Fixes(
              "use quorum queues, wait for publisher confirms, and consume without autoAck",
              "use quorum queues, list all nodes, and keep automatic recovery and topology"
                  + " recovery on"),
          "postgresql",
          new Fixes(
              "use a synchronous standby (Replication.SYNCHRONOUS), and keep synchronous_commit=on",
              "list both hosts in the JDBC URL, with targetServerType=primary and a socketTimeout"),
          "kafka",
          new Fixes(
              "set acks=all instead of acks=1, and check the result of each send",
              "list all brokers in bootstrap.servers, and keep polling after an exception"));

  private FailoverHint() {}

  /**
   * Returns the hint, if the blamed experiment had a failover, and work was lost or has stopped.
   */
  public static Optional<String> of(Blame blame, History history, Anomaly anomaly) {
    Goals goals = blame.attempt().goals();
    String server =
        Events.all(history, RunEvent.Goals.class)
            .map(Events.Recorded::event)
            .filter(one -> one.service().equals(goals.service()))
            .map(RunEvent.Goals::server)
            .findFirst()
            .orElse("");
    boolean isOfDependency =
        goals.declared().contains(Goal.APPLICATION_SERVICE)
            || goals.declared().contains(Goal.UNREPLICATED_WRITE);
    Fixes fixes = BY_SERVER.getOrDefault(server, GENERAL);
    boolean isStall =
        Blame.isStall(anomaly) || goals.missed().equals(Optional.of(Goal.APPLICATION_SERVICE));
    boolean isLoss = anomaly.isDataLoss() || SIGNS_OF_LOSS.contains(anomaly.name());
    if ((server.isEmpty() && !isOfDependency) || !(isStall || isLoss)) {
      return Optional.empty();
    }
    return goals.seen().stream()
        .filter(one -> one.kind() == RunEvent.Reaction.Kind.SUCCESSOR)
        .findFirst()
        .map(successor ->
            "%s failed over to %s. The usual fix: %s."
                .formatted(
                    ValueText.escape(goals.service(), EpisodeText.WIDTH),
                    ValueText.escape(successor.node(), EpisodeText.WIDTH),
                    isStall ? fixes.ofStall : fixes.ofLoss));
  }
}
