package dev.ordeal.systems.consensus;

import dev.ordeal.systems.port.Bodies;
import dev.ordeal.systems.port.Host;
import dev.ordeal.systems.port.WriteAhead;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One node's share of a set of replicated registers: its acceptor, its proposer, and their messages
 * to other nodes. There is no leader, so any node accepts any change.
 *
 * <p>Each register is linearizable as long as acceptors lose no durable state, and available as
 * long as a majority of the nodes is connected. The algorithm is Rystsov's <a
 * href="https://arxiv.org/abs/1802.07000">CASPaxos</a>, 2018.
 */
public final class CasPaxos {
  private final Host host;
  private final Acceptor acceptor;
  private final Proposer proposer;

  /**
   * Creates the acceptor and proposer of a node.
   *
   * @param storage the host's storage, which all of the program's writes must use
   * @param timeout how long a change may take before it is abandoned
   * @param retry how long to wait for the preferred majority before a request is sent to all
   *     acceptors
   */
  public CasPaxos(Host host, WriteAhead storage, Duration timeout, Duration retry) {
    this.host = host;
    this.acceptor = new Acceptor(storage);
    this.proposer = new Proposer(host, storage, this::send, timeout, retry);
  }

  /**
   * Submits a change that is likely to write.
   *
   * @param done receives the outcome once, within the timeout
   */
  public void change(String key, Change change, Consumer<Outcome> done) {
    proposer.change(key, change, done);
  }

  /**
   * Submits a change that is unlikely to write. It first reads the state in one round trip without
   * a disk write, and runs the prepare and accept phases only if necessary.
   *
   * @param done receives the outcome once, within the timeout
   */
  public void read(String key, Change change, Consumer<Outcome> done) {
    proposer.read(key, change, done);
  }

  /**
   * Handles a message from another node.
   *
   * @throws dev.ordeal.systems.port.MalformedBodyException if a field is missing or invalid
   */
  public void receive(String src, Map<String, @Nullable Object> body) {
    switch (Bodies.type(body)) {
      case "peek" -> acceptor.peek(body, reply -> send(src, reply));
      case "prepare" -> acceptor.prepare(body, reply -> send(src, reply));
      case "accept" -> acceptor.accept(body, reply -> send(src, reply));
      default -> proposer.receive(src, body);
    }
  }

  private void send(String dest, Map<String, @Nullable Object> body) {
    if (dest.equals(host.name())) {
      receive(dest, body);
    } else {
      host.send(dest, body);
    }
  }
}
