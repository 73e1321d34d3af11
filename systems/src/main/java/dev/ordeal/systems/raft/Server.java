package dev.ordeal.systems.raft;

import dev.ordeal.systems.port.Bodies;
import dev.ordeal.systems.port.Host;
import dev.ordeal.systems.port.WriteAhead;
import dev.ordeal.systems.replicated.Agent;
import dev.ordeal.systems.replicated.Applier;
import dev.ordeal.systems.replicated.Failover;
import dev.ordeal.systems.replicated.Members;
import dev.ordeal.systems.replicated.ReplicatedLog;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The state that the components of one Raft node share: its host, its persistent state and its
 * current leader.
 */
final class Server {
  final Host host;
  final WriteAhead storage;
  final RaftOptions options;
  final Rules rules;
  final ReplicatedLog log;
  final Term term;
  final Applier applier;
  final Failover failover;
  private final Agent.Leadership leadership;

  /**
   * Loads the node's persistent state.
   *
   * @param leadership provides the current leader, and sends messages to other nodes
   */
  Server(
      Host host,
      WriteAhead storage,
      RaftOptions options,
      Rules rules,
      Agent.Leadership leadership) {
    this.host = host;
    this.storage = storage;
    this.options = options;
    this.rules = rules;
    this.leadership = leadership;
    List<String> nodes = host.nodes();
    var members = new Members(nodes.subList(0, Math.min(nodes.size(), options.members())));
    log = new ReplicatedLog(storage, host.random(), members);
    term = new Term(storage, rules.rememberVotes());
    applier = new Applier(log, options.snapshot());
    failover = new Failover(host);
  }

  String self() {
    return host.name();
  }

  List<String> members() {
    return log.members().current();
  }

  void send(String dest, Map<String, @Nullable Object> body) {
    leadership.send(dest, body);
  }

  /**
   * Sends a message once all earlier writes are durable, so that it reveals nothing that a crash
   * could undo.
   */
  void sendOnceDurable(String dest, Map<String, @Nullable Object> body) {
    storage.whenDurable(() -> leadership.send(dest, body));
  }

  /** Returns the leader of the current term, or null if none is known. */
  @Nullable String leader() {
    return leadership.leader();
  }

  /** Returns the body with the current term added. */
  Map<String, @Nullable Object> inTerm(Map<String, @Nullable Object> body) {
    return Bodies.with(body, "term", term.number());
  }
}
