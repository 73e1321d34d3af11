package dev.ordeal.nemesis.internal.evidence;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Membership;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.nemesis.internal.time.Polling;
import java.time.Duration;
import java.util.Optional;

/** Asks the system whether a node is a member, and the node too if it can be asked. */
public record MembershipProbe(Cluster cluster, Membership membership, Node node) {
  /** How long a change of members may take. */
  public static final Duration PATIENCE = Duration.ofSeconds(5);

  /** Whether it becomes a member, or ceases to be one, by the word of the system and its own. */
  public ProbeResult becomes(boolean member) throws InterruptedException {
    boolean bit =
        Polling.until(
            cluster,
            PATIENCE,
            () ->
                systemSays().equals(Optional.of(member))
                    && membership.claims(node).orElse(member) == member);
    var own =
        membership.claims(node).map(is -> is ? ", and says it is one" : ", and says it is none");
    var system =
        systemSays()
            .map(is -> is ? " is a member" : " is no member")
            .orElse(" may be a member: nobody can be asked");
    return new ProbeResult(bit, node.name() + system + own.orElse(""));
  }

  /** Whether the system says so in time. */
  public boolean systemComesToSay(boolean member) throws InterruptedException {
    return Polling.until(cluster, PATIENCE, () -> systemSays().equals(Optional.of(member)));
  }

  /** None if nobody can be asked just now. */
  private Optional<Boolean> systemSays() {
    try {
      return Optional.of(membership.members().contains(node.name()));
    } catch (RuntimeException notNow) {
      return Optional.empty();
    }
  }
}
