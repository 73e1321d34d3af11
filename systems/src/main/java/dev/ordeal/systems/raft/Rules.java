package dev.ordeal.systems.raft;

import dev.ordeal.systems.replicated.ReplicatedLog;

/**
 * The rules that Raft needs beyond the basic ideas of terms, votes and majorities, such as the
 * election restriction and durable votes. Raft appears to work without these rules, so simplified
 * descriptions often omit them. The deliberately buggy subclass {@link VotesAlone} turns them all
 * off.
 */
class Rules {

  /**
   * Returns whether the term and the vote survive a restart (Raft paper, figure 2, persistent
   * state).
   */
  boolean rememberVotes() {
    return true;
  }

  /**
   * Returns whether a candidate's log is at least as up to date as this node's, which is required
   * for a vote (the election restriction, Raft paper, section 5.4.1).
   */
  boolean mayLead(long lastTerm, long last, ReplicatedLog own) {
    return lastTerm != own.lastTerm() ? lastTerm > own.lastTerm() : last >= own.last();
  }

  /**
   * Returns whether a leader may commit an entry by counting replicas. Entries of earlier terms are
   * committed only together with one of the current term (Raft paper, section 5.4.2).
   */
  boolean mayCommit(long termOfEntry, long term) {
    return termOfEntry == term;
  }

  /**
   * Returns whether a leader serves a read only after a majority has confirmed its leadership and
   * it knows all committed entries (ReadIndex, Ongaro's thesis, section 6.4).
   */
  boolean confirmReads() {
    return true;
  }

  /**
   * Returns whether a node runs a pre-vote, so that a candidate that cannot win does not disrupt
   * the cluster (Ongaro's thesis, section 9.6).
   */
  boolean preVote() {
    return true;
  }

  /**
   * Returns whether a leader steps down when a majority stops responding (Ongaro's thesis, section
   * 6.2).
   */
  boolean checkQuorum() {
    return true;
  }
}
