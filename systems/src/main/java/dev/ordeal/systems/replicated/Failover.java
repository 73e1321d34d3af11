package dev.ordeal.systems.replicated;

import dev.ordeal.systems.port.Host;
import java.time.Duration;

/**
 * Measures a failover in three phases: detecting that the leader is silent, electing a new leader,
 * and the new leader's catch-up. The node that takes over logs them as {@code failover-detect},
 * {@code failover-elect} and {@code failover-catch-up}.
 */
public final class Failover {
  private final Host host;
  private long since;

  /** Creates the failover timer of one node. It logs nothing until the node suspects the leader. */
  public Failover(Host host) {
    this.host = host;
  }

  /**
   * Ends the detection phase, when this node starts to take over.
   *
   * @param lastHeard when it last received a message from a leader, by {@link Host#now}
   */
  public void suspects(long lastHeard) {
    since = lastHeard;
    tell("failover-detect");
  }

  /** Ends the election phase, when this node has been elected. */
  public void isChosen() {
    tell("failover-elect");
  }

  /** Ends the catch-up phase, when this node starts to serve clients. */
  public void serves() {
    tell("failover-catch-up");
  }

  private void tell(String phase) {
    long now = host.now();
    host.phase(phase, Duration.ofNanos(now - since));
    since = now;
  }
}
