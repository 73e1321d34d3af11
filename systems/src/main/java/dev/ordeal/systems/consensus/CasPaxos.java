package dev.ordeal.systems.consensus;

import dev.ordeal.systems.port.Bodies;
import dev.ordeal.systems.port.Host;
import dev.ordeal.systems.port.WriteAhead;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs CASPaxos on one node, for a set of registers that are replicated on all nodes. It contains
 * the node's acceptor and proposer, and exchanges their messages with the other nodes. There is no
 * leader, so a change to any register may be submitted at any node.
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
   * @param retry how long to wait for the majority of acceptors that is contacted first, before the
   *     request is sent to all acceptors
   */
  public CasPaxos(Host host, WriteAhead storage, Duration timeout, Duration retry) {
    this.host = host;
    this.acceptor = new Acceptor(storage);
    this.proposer = new Proposer(host, storage, this::send, timeout, retry);
  }

  /**
   * Applies a change function to the replicated register with the given key. Use this method if the
   * function is likely to modify the register.
   *
   * @param done receives the outcome once, within the timeout
   */
  public void change(String key, Change change, Consumer<Outcome> done) {
    proposer.change(key, change, done);
  }

  /**
   * Applies a change function that is unlikely to modify the replicated register, such as a read.
   * The proposer first reads the register's state in one round trip without a disk write, and runs
   * the prepare and accept phases only if necessary.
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
