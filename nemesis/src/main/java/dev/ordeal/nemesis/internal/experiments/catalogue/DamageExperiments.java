package dev.ordeal.nemesis.internal.experiments.catalogue;

import static dev.ordeal.nemesis.internal.experiments.catalogue.LinkExperiments.MEDIUM;
import static dev.ordeal.nemesis.internal.experiments.catalogue.ServiceExperiments.MOMENT;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.nemesis.Targets;
import dev.ordeal.nemesis.internal.catalogue.FaultFit;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.AwaitClients;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Need;
import dev.ordeal.nemesis.internal.experiments.catalogue.Procedure.Category;
import dev.ordeal.nemesis.internal.injection.ClusterNames;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The experiments that damage the files of one node of a cluster. Each gets a fresh cluster, so the
 * damage never accumulates.
 *
 * <p>A node that only rejoins is often overwritten by the leader, or never asked, which would test
 * nothing. So a minority first misses some writes. After the damage, the intact nodes that have
 * those writes are cut off. A quorum then needs the damaged node, which alone has the writes, and
 * an election prefers it. A correct cluster may refuse to serve until the others return.
 *
 * <p>The wait for that quorum to serve is limited. An experiment can therefore miss a slow bug,
 * such as a node that tries to repair its files for 30 s, and only then serves without the writes.
 */
record DamageExperiments(ClusterExperiments peers, Cluster cluster, boolean hasSessions) {
  /** The smallest cluster that has a minority. */
  private static final int FEWEST_NODES = 3;

  /** Enough to hit live data in a file that has free space, too. */
  private static final int FLIPPED_BYTES = 16;

  /** Limits the time that a node is down. */
  private static final int MOST_FILES = 200;

  private ServiceExperiments service() {
    return peers.service();
  }

  private Targets damaged() {
    return Targets.named(peers.nodes().get(0));
  }

  private boolean isDeclared() {
    return ClusterNames.toleratingDamage(cluster).containsAll(peers.nodes());
  }

  private boolean mayDeclare() {
    return peers.nodes().size() >= FEWEST_NODES && !service().service().kind().equals("running");
  }

  /** Returns why a service that has declared its tolerance cannot be tested, if it cannot. */
  private Optional<String> obstacle() {
    if (peers.nodes().size() < FEWEST_NODES) {
      return Optional.of("it has no minority that faults may target");
    } else if (!service().keepsWrites()) {
      return Optional.of("it may lose writes in any restart");
    } else if (!hasSessions) {
      return Optional.of("only Plan.everything() by itself gives each experiment a fresh cluster");
    }
    Fault any = Fault.deleteFile(damaged(), FileKind.ANY.glob());
    return service().fit().supports(any)
        ? Optional.empty()
        : FaultFit.lackFor(Plan.of(any), cluster);
  }

  /** Returns the sentence with which a verdict lists these experiments as not tested. */
  Optional<String> omission() {
    Optional<String> why =
        isDeclared()
            ? obstacle()
            : Optional.of("declare .toleratesFileDamage() if it must survive that on a minority")
                .filter(any -> mayDeclare());
    return why.map(reason ->
        "Damage to the files of %s was left out: %s."
            .formatted(service().service().name(), reason));
  }

  Stream<Procedure> all() {
    if (!isDeclared() || obstacle().isPresent()) {
      return Stream.of();
    }
    var erasures =
        new RecoveryExperiments(peers)
            .withoutData("erase", "rejoins without data", Fault::loseDisk);
    var kinds =
        service().seen().files().getOrDefault(service().service().name(), List.of(FileKind.ANY));
    return Stream.concat(kinds.stream().flatMap(this::of), erasures)
        .map(one -> one.in(Category.DAMAGE));
  }

  private Stream<Procedure> of(FileKind kind) {
    String glob = kind.glob();
    Procedure deletion = damage("deletion", kind, Fault.deleteFile(damaged(), glob));
    return kind.hasData()
        ? Stream.of(
            damage("flipped bytes", kind, Fault.corruptFile(damaged(), glob, FLIPPED_BYTES)),
            damage("truncation", kind, Fault.truncateFile(damaged(), glob)),
            deletion,
            reversion(kind))
        : Stream.of(deletion);
  }

  private Procedure damage(String means, FileKind kind, Fault unlimited) {
    Fault damage = unlimited.atMost(MOST_FILES);
    return needing(damage, withLaggingNodes(begin(means, kind)).inject(damage));
  }

  /** The kill keeps the node down when its files have been reverted. */
  private Procedure reversion(FileKind kind) {
    Fault revert = Fault.revertFile(damaged(), kind.glob()).atMost(MOST_FILES);
    Fault kill = Fault.kill(damaged());
    Procedure copied = begin("an older version", kind).inject(revert);
    return needing(kill, withLaggingNodes(copied).support(kill).heal(revert));
  }

  private Procedure begin(String means, FileKind kind) {
    String form = "damage %s by %s".formatted(kind.name(), means);
    return ClusterExperiments.served(peers.begin(form)).lasting(MOMENT);
  }

  private Fault lag() {
    List<String> nodes = peers.nodes();
    return peers.lag(nodes.subList(nodes.size() - peers.minority(), nodes.size()));
  }

  private Procedure withLaggingNodes(Procedure begun) {
    return begun
        .support(lag())
        .then(new AwaitClients(Need.SUCCESS, MEDIUM))
        .underLoad(MOMENT, Procedure.FEW);
  }

  /** Starts the damaged node, by healing its outage, while no quorum can do without it. */
  private Procedure needing(Fault outage, Procedure down) {
    Fault cut = Fault.partition(peers.apart(peers.nodes().subList(1, 1 + peers.minority())));
    Procedure needed =
        down.support(cut)
            .heal(lag())
            .heal(outage)
            .then(new AwaitClients(Need.SUCCESS_IF_TOLERATED, MEDIUM), new Instruction.Reread())
            .underLoad(MOMENT, Procedure.FEW);
    return ClusterExperiments.served(needed.heal(cut)).lasting(MOMENT);
  }
}
