package dev.ordeal.systems.raft;

import dev.ordeal.systems.port.Bodies;
import dev.ordeal.systems.replicated.Majority;
import dev.ordeal.systems.replicated.Silence;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Raft leader election (Raft paper, section 5.2). When a member's election timeout expires, it runs
 * a pre-vote to find out whether it could win. If it could, it enters the next term and requests
 * votes.
 */
final class Election {

  /** The callbacks through which an election changes its node's state. */
  interface Outcome {
    /** Called when this node becomes a candidate in a new term. */
    void enter(long term);

    /** Called when this node has won the current term. */
    void won();

    /** Called when no leader is known any more. */
    void leaderless();

    /** Returns whether this node is the leader. */
    boolean leads();
  }

  private final Server server;
  private final Outcome outcome;

  /** The nodes that granted a pre-vote for the next term. */
  private final Set<String> promised = new HashSet<>();

  /** The nodes that voted for this node in the current term. */
  private final Set<String> votes = new HashSet<>();

  private boolean standing;
  private final Silence silence;

  Election(Server server, Outcome outcome) {
    this.server = server;
    this.outcome = outcome;
    silence = new Silence(server.host, server.options.election(), this::missLeader);
    silence.watch();
  }

  /** Resets the election timer, after a message from the leader or after granting a vote. */
  void onMessage() {
    silence.heard();
  }

  private void missLeader(long lastContact) {
    if (!outcome.leads() && mayBeNeeded()) {
      server.failover.suspects(lastContact);
      outcome.leaderless();
      stand(server.rules.preVote());
    }
  }

  /**
   * Returns whether this node is a member, or its removal may be uncommitted. It may then be the
   * only node whose log can win an election (Ongaro's thesis, section 4.2.2).
   */
  private boolean mayBeNeeded() {
    return server.members().contains(server.self())
        || server.log.members().version() > server.applier.commit();
  }

  /** Discards all votes, because a new term has begun or the current term has a leader. */
  void end() {
    standing = false;
    votes.clear();
    promised.clear();
  }

  /**
   * Requests votes or pre-votes. Pre-votes from earlier attempts still count, because on a busy
   * machine a response may take longer than the election timeout.
   */
  private void stand(boolean preVote) {
    long term = server.term.number() + 1;
    if (!preVote) {
      outcome.enter(term);
      server.term.voteFor(server.self());
      standing = true;
    }
    server.storage.whenDurable(() -> {
      if (server.term.number() == (preVote ? term - 1 : term)) {
        requestVotes(term, preVote);
      }
    });
  }

  private void requestVotes(long term, boolean preVote) {
    Map<String, @Nullable Object> request =
        Bodies.of(
            "type",
            "vote",
            "term",
            term,
            "advance",
            preVote,
            "last",
            server.log.last(),
            "last-term",
            server.log.lastTerm());
    for (String member : server.members()) {
      if (!member.equals(server.self())) {
        server.send(member, request);
      }
    }
    count(server.self(), term, preVote);
  }

  /** Handles a request for a vote or a pre-vote. */
  void onRequest(String candidate, Map<String, @Nullable Object> request) {
    long last = Bodies.number(request, "last");
    long lastTerm = Bodies.number(request, "last-term");
    long term = Bodies.number(request, "term");
    boolean granted = server.rules.mayLead(lastTerm, last, server.log);
    if (Boolean.TRUE.equals(request.get("advance"))) {
      granted &= term > server.term.number() && !hasLeaderContact();
    } else {
      granted = granted && term == server.term.number() && server.term.voteFor(candidate);
      if (granted) {
        onMessage();
      }
    }
    server.sendOnceDurable(
        candidate,
        server.inTerm(
            Bodies.of(
                "type",
                "voted",
                "asked",
                term,
                "advance",
                request.get("advance"),
                "granted",
                granted)));
  }

  private boolean hasLeaderContact() {
    boolean recently = server.host.now() - silence.heardAt() < server.options.election().toNanos();
    return outcome.leads() || (server.leader() != null && recently);
  }

  /** Handles the response to a request for a vote or a pre-vote. */
  void onResponse(String voter, Map<String, @Nullable Object> response) {
    if (Boolean.TRUE.equals(response.get("granted"))) {
      count(voter, Bodies.number(response, "asked"), Boolean.TRUE.equals(response.get("advance")));
    }
  }

  private void count(String voter, long term, boolean preVote) {
    if (preVote && term == server.term.number() + 1 && !outcome.leads()) {
      promised.add(voter);
      if (Majority.isIn(promised, server.members())) {
        stand(false);
      }
    } else if (!preVote && term == server.term.number() && standing) {
      votes.add(voter);
      if (Majority.isIn(votes, server.members())) {
        Majority.tell(server.host, votes.size(), server.members());
        end();
        outcome.won();
      }
    }
  }
}
