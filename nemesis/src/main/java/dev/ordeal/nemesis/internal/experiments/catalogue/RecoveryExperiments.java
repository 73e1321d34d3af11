package dev.ordeal.nemesis.internal.experiments.catalogue;

import static dev.ordeal.nemesis.internal.experiments.catalogue.ClusterExperiments.served;
import static dev.ordeal.nemesis.internal.experiments.catalogue.LinkExperiments.MEDIUM;
import static dev.ordeal.nemesis.internal.experiments.catalogue.ServiceExperiments.MOMENT;

import dev.ordeal.checkers.internal.events.Goal;
import dev.ordeal.checkers.internal.events.RunEvent.Reaction;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.Targets;
import dev.ordeal.nemesis.internal.experiments.catalogue.ClusterExperiments.Subject;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Await;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.AwaitClients;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.CatchUp;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Heal;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Interrupt;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Join;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Mode;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Need;
import dev.ordeal.nemesis.internal.triggers.CatchUpCondition;
import dev.ordeal.nemesis.internal.triggers.CatchUpCondition.Swept;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The experiments that disturb a cluster while it recovers or changes its members, and those of a
 * disk that fails under a running leader. The first node stands for the leader or for any source of
 * data, and the second for a follower.
 */
record RecoveryExperiments(ClusterExperiments cluster) {
  /**
   * The writes of a catch-up at which a node crashes, unless they are swept. Only the first turn is
   * sure to follow a long absence, and a crash before the first write has ended would leave nothing
   * half done.
   */
  private static final List<Integer> OWN_CRASHES = List.of(2, 3, 4, 1);

  /**
   * Likewise, since the log line of a snapshot. Its installation may end after one polled write.
   */
  private static final List<Integer> SNAPSHOT_CRASHES = List.of(1, 0, 2, 3);

  /** Ends the sweep of a node whose steps never stop varying. */
  private static final int MOST_TURNS = 64;

  /** The time of an fsync that outlasts each experiment. */
  private static final Duration STALL = Duration.ofHours(1);

  private static final List<Integer> SOURCE_CRASHES = List.of(1, 2);

  private static final Instruction SERVED = new AwaitClients(Need.SUCCESS_IF_TOLERATED, MEDIUM);

  private Subject follower() {
    return cluster.second();
  }

  /**
   * Returns all but those that erase a member.
   *
   * @param isSimulated whether a node's join blocks the nemesis, so that no crash can interrupt it
   */
  Stream<Procedure> all(boolean isSimulated) {
    Stream<Procedure> replacements =
        withoutData("replace", "joins as a new member", Fault::replace)
            .filter(one -> !isSimulated || !one.goals().contains(Goal.CATCH_UP));
    Stream<Procedure> crashes =
        Stream.of(catchUps(), fullDisk(), Stream.of(interruptedChanges(isSimulated)), replacements)
            .flatMap(some -> some);
    return Stream.of(
            cluster.ifKeepingWrites(crashes), disconnection(), stalledDisk(), partitionsOfMembers())
        .flatMap(some -> some);
  }

  private Stream<Procedure> catchUps() {
    String lagging = follower().name();
    String source = cluster.first().name();
    String own = "kill %s while it catches up".formatted(lagging);
    return Stream.of(
        cluster.hasDisks()
            ? sweptCatchUp(own)
            : catchUp(own, follower(), logsSnapshots() ? SNAPSHOT_CRASHES : OWN_CRASHES),
        inQuorum(
            catchUp(
                "kill %s while %s catches up".formatted(source, lagging),
                cluster.first(),
                SOURCE_CRASHES)));
  }

  /** Lets the follower miss writes and return. A long absence may need a snapshot. */
  private Procedure returned(Procedure begun, Duration absence) {
    Fault cut = cluster.lag(List.of(follower().node()));
    return expectingSnapshot(missing(begun.inject(cut).support(slowdown()), absence)).heal(cut);
  }

  private boolean logsSnapshots() {
    return cluster.service().seen().logsSnapshots();
  }

  /** Without a declaration, only a cluster with one leader is likely to have snapshots. */
  private Procedure expectingSnapshot(Procedure absent) {
    Procedure expecting = absent.then(new Instruction.ExpectSnapshot(follower().node()));
    if (logsSnapshots()) {
      return expecting.reaching(Goal.SNAPSHOT);
    }
    return cluster.service().hasOneLeader() ? expecting : absent;
  }

  /**
   * The source repeats its transfer, while the follower is still busy with the first one. A
   * follower may write only at the end of a transfer, so resets after growing numbers of round
   * trips precede the one at its write.
   */
  private Stream<Procedure> disconnection() {
    Fault reset = Fault.disconnect(cluster.apart(List.of(follower().node())));
    Procedure begun =
        cluster.begin("disconnect %s while it catches up".formatted(follower().name()));
    Procedure receiving = untilWrite(0, Swept.NOTHING, returned(begun, MEDIUM));
    for (int trips : logsSnapshots() ? List.of(0, 1, 2, 4) : List.of(1, 2, 4)) {
      Duration gap = ClusterExperiments.LATENCY.multipliedBy(2L * trips);
      receiving = receiving.lasting(gap).inject(reset).heal(reset);
    }
    Procedure writing = untilWrite(1, Swept.NOTHING, receiving.then(SERVED));
    Procedure repeated = writing.inject(reset).heal(reset).outlastingReaction(MOMENT);
    return Stream.of(inQuorum(repeated.heal(slowdown())))
        .filter(any -> cluster.service().fit().offers(reset));
  }

  /**
   * Cuts off other followers, so that the quorum needs the one that has returned. One that never
   * catches up could otherwise hide that by forwarding its requests.
   */
  private Procedure inQuorum(Procedure caughtUp) {
    List<String> nodes = cluster.nodes();
    if (!cluster.service().hasOneLeader() || nodes.size() < 3) {
      return caughtUp;
    }
    List<String> others = nodes.subList(nodes.size() - cluster.minority(), nodes.size());
    return caughtUp
        .then(new Instruction.NextLoss())
        .inject(Fault.partition(cluster.apart(others)))
        .surviving();
  }

  /**
   * Only a slow disk or the log line of a snapshot makes the moments exact enough to be worth a
   * long absence in each turn.
   */
  private Procedure catchUp(String form, Subject victim, List<Integer> moments) {
    Procedure all = cluster.begin(form);
    for (int writes : moments) {
      boolean isLong = cluster.hasDisks() || logsSnapshots() || writes == moments.get(0);
      Duration absence = isLong ? MEDIUM : Duration.ZERO;
      all =
          crashedAt(
              writes, Swept.NOTHING, cluster.crash(List.of(victim.node())), returned(all, absence));
      all = victim.leads() ? cluster.withLeader(all) : all;
    }
    return all;
  }

  /**
   * Crashes the follower at each step of its catch-up. Many systems keep a log as large as their
   * state, so the more data they have, the longer the absence that needs a snapshot. The experiment
   * therefore prefers a fresh stack, and the follower stays down between the turns: once it had
   * caught up, it might never need a snapshot again.
   */
  private Procedure sweptCatchUp(String form) {
    Fault crash = cluster.crash(List.of(follower().node()));
    Procedure all = returned(cluster.begin(form), MEDIUM);
    for (int turn = 1; turn <= MOST_TURNS; turn++) {
      if (turn > 1) {
        // The node may be ready only when it has caught up.
        all = expectingSnapshot(missing(resumed(all, turn), MEDIUM)).then(new Heal(crash, false));
      }
      all = untilWrite(ownCrash(turn), Swept.SYNCS, all).inject(crash);
    }
    return all.flagged(Procedure.Flag.PREFERS_LITTLE_DATA);
  }

  /** Begins a turn. Those after the first few run only while the sweep finds further steps. */
  private static Procedure resumed(Procedure earlier, int turn) {
    return turn > OWN_CRASHES.size() ? earlier.then(new Instruction.EndIfCaughtUp()) : earlier;
  }

  private static int ownCrash(int turn) {
    return turn > OWN_CRASHES.size() ? turn : OWN_CRASHES.get(turn - 1);
  }

  /**
   * Returns the experiments in which the follower loses its data, and so needs a snapshot. It may
   * refuse to start without data, which ends them. Otherwise what it has stored must last through
   * its next start, also if that interrupts the transfer. A kill keeps the unsynced writes, which
   * the power loss of the other catch-ups discards.
   */
  Stream<Procedure> withoutData(String verb, String rejoins, Function<Targets, Fault> erasure) {
    Fault loss = erasure.apply(follower().targets());
    UnaryOperator<Procedure> rejoined =
        begun ->
            begun
                .inject(loss)
                .heal(loss)
                .then(new Join(), new Instruction.Reached(Reaction.Kind.STARTED_EMPTY), SERVED)
                .outlastingReaction(MOMENT)
                .reaching(Goal.EMPTY_START);
    String name = follower().name();
    Fault kill = Fault.kill(follower().targets());
    Procedure interrupted =
        rejoined.apply(cluster.begin("kill %s while it %s".formatted(name, rejoins)));
    // A start may write much before the transfer. Only a slow disk tells those steps apart.
    int turns = cluster.hasDisks() ? MOST_TURNS : OWN_CRASHES.size();
    Swept swept = cluster.hasDisks() ? Swept.SYNCS_AND_NAMES : Swept.NOTHING;
    for (int turn = 1; turn <= turns; turn++) {
      Procedure next = resumed(interrupted, turn);
      Procedure down = missing(next.support(slowdown()).inject(loss), Duration.ZERO);
      // The node may be ready only when it has caught up.
      Procedure starting = down.then(new Heal(loss, false));
      interrupted = crashedAt(ownCrash(turn), swept, kill, starting).lasting(MOMENT);
    }
    return Stream.of(
        rejoined.apply(cluster.begin("%s and restart %s".formatted(verb, name))).inject(kill),
        interrupted);
  }

  /** Returns what stretches a catch-up: a slow disk, or else a slow network. */
  private Fault slowdown() {
    return cluster.hasDisks()
        ? Fault.slowSync(follower().targets(), CatchUpCondition.SLOW_SYNC)
        : cluster.slowPeers(follower().node());
  }

  /** Lets the clients write without the nodes that are absent. */
  static Procedure missing(Procedure absent, Duration length) {
    return absent.then(SERVED).underLoad(length, 4 * Procedure.FEW);
  }

  private Procedure crashedAt(int writes, Swept swept, Fault crash, Procedure returned) {
    return untilWrite(writes, swept, returned)
        .inject(crash)
        .heal(slowdown())
        .heal(crash)
        .then(new Join());
  }

  private Procedure untilWrite(int writes, Swept swept, Procedure returned) {
    return returned
        .then(
            new CatchUp(follower().node(), cluster.nodes(), writes, swept),
            new Await(Instruction.FAILOVER, 0, false))
        .reaching(Goal.CATCH_UP);
  }

  /** A system need not call fsync. */
  private Stream<Procedure> stalledDisk() {
    return cluster.ofLeader(one ->
        cluster.impairment(
            "stall the disk of %s", one, Fault.slowSync(one.targets(), STALL), Mode.AVOIDABLE));
  }

  /** A system that allocates its files in advance may need no space. */
  private Stream<Procedure> fullDisk() {
    return cluster.ofLeader(one ->
        cluster.impairment(
            "fill the disk of %s", one, Fault.fullDisk(one.targets()), Mode.AVOIDABLE));
  }

  private Stream<Procedure> partitionsOfMembers() {
    String leaving = follower().name();
    return Stream.of(
            removalUnder("remove %s while it is isolated".formatted(leaving), follower()),
            removalUnder(
                "remove %s while %s is isolated".formatted(leaving, cluster.first().name()),
                cluster.first()))
        .filter(any -> cluster.nodes().size() > 2);
  }

  /** A safe system may reject the change, or complete it only after the heal. */
  private Procedure removalUnder(String form, Subject isolated) {
    Fault cut = cluster.isolation(isolated.node());
    Fault leave = Fault.leave(follower().targets());
    Procedure requested =
        cluster.begin(form).inject(cut).inject(leave, Mode.REJECTABLE, Mode.CONCURRENT);
    Procedure changed =
        served(requested.outlastingReaction(MOMENT))
            .then(
                new Instruction.Removal(leave, follower().node()),
                new Await(Instruction.BRIEFLY, 0, false))
            .reaching(Goal.RECONFIGURATION);
    return served(changed.heal(cut).then(new Join()));
  }

  /**
   * The leader crashes while a follower leaves, and again while it joins. Slow links stretch the
   * changes, and the first two show how long they take. A crash may abort its removal, so each join
   * follows an undisturbed one.
   */
  private Procedure interruptedChanges(boolean isSimulated) {
    Subject leader = cluster.first();
    Fault slow = cluster.slowPeers(leader.node());
    Fault leave = Fault.leave(follower().targets());
    Procedure all =
        cluster
            .begin("kill %s while the members change".formatted(leader.name()))
            .support(slow)
            .inject(leave, Mode.REJECTABLE)
            .heal(leave)
            .heal(slow)
            .then(new Join());
    for (double share : Interrupt.SHARES) {
      Procedure leaving =
          all.support(slow)
              .inject(leave, Mode.REJECTABLE, Mode.CONCURRENT)
              .then(new Interrupt(leave, share, Reaction.Kind.LEAVING, isSimulated));
      Procedure joining =
          crashedLeader(leaving, slow)
              .heal(leave)
              .then(new Join())
              .inject(leave, Mode.REJECTABLE)
              .support(slow)
              .then(
                  new Heal(leave, false),
                  new Interrupt(leave, share, Reaction.Kind.JOINING, isSimulated));
      all = crashedLeader(joining, slow);
    }
    return all.reaching(Goal.INTERRUPTED_CHANGE);
  }

  private Procedure crashedLeader(Procedure changing, Fault slow) {
    Fault crash = cluster.crash(List.of(cluster.first().node()));
    return cluster.withLeader(
        served(changing.inject(crash).heal(slow).heal(crash).then(new Join())));
  }
}
