package dev.ordeal.systems.paxos;

import dev.ordeal.systems.consensus.CasPaxos;
import dev.ordeal.systems.consensus.Change;
import dev.ordeal.systems.replicated.Majority;
import dev.ordeal.systems.service.Request;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Correct single-decree Paxos (Paxos Made Simple, section 2). Each slot is a replicated write-once
 * register. With a write-once change function, {@link CasPaxos} is equivalent to Paxos.
 */
final class SingleDecree extends DecisionNode {
  private final Duration timeout;
  private final Duration retry;
  private @Nullable CasPaxos registers;

  SingleDecree(Duration timeout, Duration retry) {
    this.timeout = timeout;
    this.retry = retry;
  }

  @Override
  protected void begin() {
    registers = new CasPaxos(host(), storage(), timeout, retry);
    storage().whenDurable(this::resumed);
  }

  @Override
  void decide(Request request, long slot, Object proposal) {
    Map<String, @Nullable Object> wanted = decided(slot, proposal);
    Change first =
        state -> state == null ? new Change.Become(wanted, wanted) : new Change.Keep(state);
    started(registers)
        .change(
            "slot/" + slot,
            first,
            outcome -> {
              if (outcome.votes() > 0) {
                Majority.tell(host(), outcome.votes(), host().nodes());
              }
              request.answer(outcome.answer());
            });
  }

  @Override
  protected void fromPeer(String src, Map<String, @Nullable Object> body) {
    started(registers).receive(src, body);
  }
}
