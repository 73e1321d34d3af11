package dev.ordeal.nemesis.internal.evidence;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Membership;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.VirtualTime;
import dev.ordeal.nemesis.internal.time.Polling;
import java.time.Duration;
import java.util.Optional;

/** Confirms a membership change by querying the system and, if possible, the node itself. */
public record MembershipProbe(Cluster cluster, Membership membership, Node node) {
  /** A query that does not block may need several calls for a fresh result. */
  private static final Duration BRIEFLY = Duration.ofSeconds(5);

  /**
   * Returns how long a change may take. A real one moves data, and a simulated one stalls the
   * clients.
   */
  public Duration timeout() {
    return cluster.capability(VirtualTime.class).isPresent() ? BRIEFLY : Duration.ofMinutes(2);
  }

  /** Waits until both the system and the node report the given membership status. */
  public ProbeResult becomes(boolean member) throws InterruptedException {
    boolean confirmed =
        Polling.until(
            cluster,
            timeout(),
            () -> isReportedAs(member) && membership.claims(node).orElse(member) == member);
    var own =
        membership
            .claims(node)
            .map(is ->
                is ? ", and reports itself as a member" : ", and reports itself as a non-member");
    var system =
        reportedMembership()
            .map(is -> is ? " is a member" : " is not a member")
            .orElse(" may be a member: the membership query failed");
    return new ProbeResult(confirmed, node.name() + system + own.orElse(""));
  }

  /** Returns whether the system has made a change by now. The node may never learn of it. */
  public ProbeResult is(boolean member) throws InterruptedException {
    boolean isShown = Polling.until(cluster, BRIEFLY, () -> isReportedAs(member));
    String change = (isShown ? " had " : " had not ") + (member ? "joined" : "left");
    return new ProbeResult(isShown, node.name() + change + " by the heal");
  }

  /** Returns whether the system reports the given membership status before the timeout. */
  public boolean awaitMembership(boolean member) throws InterruptedException {
    return Polling.until(cluster, timeout(), () -> isReportedAs(member));
  }

  /** Returns whether the system now reports the given membership status. */
  public boolean isReportedAs(boolean member) {
    return reportedMembership().equals(Optional.of(member));
  }

  /** Returns empty if the membership query fails. */
  private Optional<Boolean> reportedMembership() {
    try {
      return Optional.of(membership.members().contains(node.name()));
    } catch (RuntimeException notNow) {
      return Optional.empty();
    }
  }
}
