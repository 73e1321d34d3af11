package dev.ordeal.systems.backup;

import dev.ordeal.systems.consensus.CasPaxos;
import dev.ordeal.systems.consensus.Change;
import dev.ordeal.systems.consensus.Outcome;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A CASPaxos register that holds the latest view of a primary-backup system, which names the
 * primary and its backups. Changing the register requires a majority of all nodes.
 */
final class ViewRegister {
  private static final String KEY = "view";

  private final CasPaxos registers;
  private final View first;
  private boolean busy;

  ViewRegister(CasPaxos registers, View first) {
    this.registers = registers;
    this.first = first;
  }

  /**
   * Replaces the view with the given number, if it is still the latest. The call is ignored while
   * another change is in flight, so the caller must retry.
   *
   * @param latest receives the resulting latest view, if a majority responded
   */
  void replace(long number, UnaryOperator<View> next, Consumer<View> latest) {
    if (busy) {
      return;
    }
    busy = true;
    registers.change(
        KEY,
        state -> decide(state == null ? first : View.of(state), number, next),
        outcome -> {
          busy = false;
          if (outcome instanceof Outcome.Chosen chosen) {
            latest.accept(View.of(chosen.answer()));
          }
        });
  }

  private static Change.Decision decide(View latest, long number, UnaryOperator<View> next) {
    View wanted = latest.number() == number ? next.apply(latest) : latest;
    Map<String, @Nullable Object> body = wanted.body();
    return wanted.equals(latest) ? new Change.Keep(body) : new Change.Become(body, body);
  }

  /** Handles a CASPaxos message from another node. */
  void receive(String src, Map<String, @Nullable Object> body) {
    registers.receive(src, body);
  }
}
