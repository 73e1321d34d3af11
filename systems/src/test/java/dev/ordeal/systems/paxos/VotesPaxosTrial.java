package dev.ordeal.systems.paxos;

import dev.ordeal.harness.Trial;
import dev.ordeal.systems.ConvictedInEveryWorld;

/** Majorities alone decide a slot twice. */
class VotesPaxosTrial extends ConvictedInEveryWorld {
  VotesPaxosTrial() {
    super("paxos-votes");
  }

  @Override
  protected void convict(Trial trial) {
    PaxosTrials.votes(trial).run().assertAnomaly("changed-decision");
  }
}
