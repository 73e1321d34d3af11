package dev.ordeal.systems.paxos;

import dev.ordeal.harness.Trial;
import dev.ordeal.systems.BuggySystemTests;
import org.junit.jupiter.api.Tag;

/**
 * Tests that Ordeal detects the bug of {@code paxos-votes}: it relies on majority votes alone, so
 * it can decide two values for one slot.
 */
@Tag("ci")
class VotesPaxosTrial extends BuggySystemTests {
  VotesPaxosTrial() {
    super("paxos-votes", "changed-decision");
  }

  @Override
  protected Trial exposing(Trial trial) {
    return PaxosTrials.votes(trial);
  }
}
