package dev.ordeal.systems.raft;

import dev.ordeal.systems.replicated.ReplicatedLog;

/**
 * A deliberately naive variant of Raft with only two rules: a majority of votes elects a leader,
 * and a log entry is committed once a majority has stored it.
 *
 * <p><b>Bugs:</b> voters do not compare logs, a restarted node forgets its vote, and any node that
 * believes it is the leader serves reads.
 */
final class VotesAlone extends Rules {

  @Override
  boolean rememberVotes() {
    return false;
  }

  @Override
  boolean mayLead(long lastTerm, long last, ReplicatedLog own) {
    return true;
  }

  @Override
  boolean mayCommit(long termOfEntry, long term) {
    return true;
  }

  @Override
  boolean confirmReads() {
    return false;
  }

  @Override
  boolean preVote() {
    return false;
  }

  @Override
  boolean checkQuorum() {
    return false;
  }
}
