package dev.ordeal.systems.raft;

import dev.ordeal.systems.port.Bodies;
import dev.ordeal.systems.port.ErrorCode;
import dev.ordeal.systems.replicated.Agent;
import dev.ordeal.systems.replicated.Ask;
import dev.ordeal.systems.replicated.LogReceiver;
import dev.ordeal.systems.replicated.StoreNode;
import dev.ordeal.systems.service.Request;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A Raft node, which acts as follower or leader and dispatches each message to the responsible
 * component.
 */
final class RaftNode extends StoreNode {
  private final RaftOptions options;
  private final Rules rules;
  private @Nullable Server server;
  private @Nullable Election election;
  private @Nullable LogReceiver receiver;
  private @Nullable Leader leaderState;

  RaftNode(RaftOptions options, Rules rules) {
    super(new Agent.Patience(options.heartbeat(), options.election(), options.timeout()));
    this.options = options;
    this.rules = rules;
  }

  @Override
  protected void assemble() {
    server = new Server(host(), storage(), options, rules, this);
    receiver = new LogReceiver(server.log, server.applier, this::respond);
    election = new Election(server, new Transitions());
    server.applier.listener((index, response) -> {
      if (leaderState != null) {
        leaderState.applied(index, response);
      }
    });
  }

  /**
   * Responds to the current leader once all local writes are durable, because the leader relies on
   * them.
   */
  private void respond(String leader, Map<String, @Nullable Object> body) {
    server().sendOnceDurable(leader, server().inTerm(body));
  }

  /** Returns the state that the components share. */
  Server server() {
    return started(server);
  }

  private Election election() {
    return started(election);
  }

  private final class Transitions implements Election.Outcome {
    @Override
    public void enter(long term) {
      RaftNode.this.enter(term);
    }

    @Override
    public void won() {
      server().failover.isChosen();
      leaderState = new Leader(server(), RaftNode.this::resign);
      follow(host().name());
    }

    @Override
    public void leaderless() {
      follow(null);
    }

    @Override
    public boolean leads() {
      return isLeader();
    }
  }

  /** Enters a later term, whose leader is not known yet. */
  private void enter(long term) {
    resign();
    server().term.enter(term);
  }

  private void resign() {
    if (leaderState != null) {
      leaderState.end();
      leaderState = null;
    }
    election().end();
    follow(null);
  }

  @Override
  protected boolean serveMore(String type, Request request) {
    switch (type) {
      case "add" -> execute(request);
      case "join", "leave" -> change(request, type.equals("join"));
      case "members" -> request.answer(members());
      case "leader" ->
          request.answer(
              Bodies.of(
                  "type",
                  "leader_ok",
                  "node",
                  host().name(),
                  "leader",
                  leader(),
                  "term",
                  server().term.number()));
      default -> {
        return false;
      }
    }
    return true;
  }

  private void change(Request request, boolean join) {
    String node = Bodies.text(request.body(), "node");
    if (host().nodes().contains(node)) {
      submit(request, Bodies.of("node", node, "join", join));
    } else {
      request.refuse(ErrorCode.PRECONDITION_FAILED, "unknown node " + node);
    }
  }

  private Map<String, @Nullable Object> members() {
    var committed = server().log.members().upTo(server().applier.commit());
    return Bodies.of(
        "type",
        "members_ok",
        "node",
        host().name(),
        "version",
        committed.getKey(),
        "members",
        committed.getValue(),
        "settled",
        committed.getKey() == server().log.members().version());
  }

  @Override
  protected String vocabulary() {
    return "Raft supports read, write, cas, add, session, join, leave, members, leader, role and"
        + " ping";
  }

  @Override
  protected boolean take(Ask forwarded, Map<String, @Nullable Object> body) {
    return leaderState != null && leaderState.take(forwarded, body);
  }

  /**
   * Handles a Raft message. If the message has a later term than this node's, the node adopts that
   * term, unless the message is a pre-vote request (Raft paper, section 5.1).
   */
  @Override
  protected void fromServer(String src, Map<String, @Nullable Object> body) {
    long term = Bodies.number(body, "term");
    boolean isPreVote =
        Bodies.type(body).equals("vote") && Boolean.TRUE.equals(body.get("advance"));
    if (term > server().term.number() && !isPreVote) {
      enter(term);
    }
    boolean current = term == server().term.number();
    switch (Bodies.type(body)) {
      case "vote" -> election().onRequest(src, body);
      case "voted" -> election().onResponse(src, body);
      case "append", "install" -> {
        if (current) {
          fromLeader(src, body);
        } else {
          server().sendOnceDurable(src, server().inTerm(Bodies.of("type", "outdated")));
        }
      }
      case "appended", "received" -> {
        if (current && leaderState != null) {
          leaderState.onResponse(src, body);
        }
      }
      default -> {}
    }
  }

  private void fromLeader(String src, Map<String, @Nullable Object> body) {
    if (leaderState != null) {
      // Two leaders in one term, which is possible only if votes were forgotten.
      resign();
    }
    election().end();
    election().onMessage();
    follow(src);
    if (Bodies.type(body).equals("append")) {
      started(receiver).append(src, body);
    } else {
      if (Bodies.number(body, "offset") == 0) {
        server().host.log("receiving a snapshot from " + src);
      }
      started(receiver).install(src, body);
    }
  }

  @Override
  protected boolean isLeader() {
    return leaderState != null;
  }
}
