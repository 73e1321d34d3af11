package dev.ordeal.checkers.anomalies.internal;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.Model.Illegal;
import dev.ordeal.checkers.Role;
import dev.ordeal.checkers.Structure;
import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.checkers.models.Register;
import dev.ordeal.checkers.models.RegisterStore;
import dev.ordeal.checkers.models.internal.ModelCauses;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Searches the whole history for the cause of an anomaly. The anomaly thus gets the same name
 * whichever checking algorithm found it, and its witness includes the operations that caused it.
 *
 * <p>A checking algorithm only reports a few operations that have no legal order, and may stop at a
 * read of an unexplained value. This class determines why that read is impossible. The value may
 * never have been written, or only by a failed operation, or only after the read. It may also have
 * been written fewer times than it appears. A write that a read misses may be lost for good.
 */
public final class Diagnosis {
  private Diagnosis() {}

  /**
   * Searches the history for the cause of an anomaly, and returns the anomaly with a name and an
   * explanation that describe that cause. If no more specific cause is found, the witness and the
   * explanation stay as they are.
   */
  public static Anomaly of(History history, Model<?> model, Anomaly found) {
    return unlessTooLate(() -> cause(history, model, found))
        .map(one -> argued(one, found))
        .orElseGet(() -> named(found, nameOf(history, model, found)));
  }

  private static Optional<Anomaly> cause(History history, Model<?> model, Anomaly found) {
    var own = ModelCauses.of(model);
    if (own.isPresent()) {
      return own.get().in(history);
    }
    var flow = new ValueFlow<>(model, true);
    return model.structure() instanceof Structure.Counter counter
        ? new CounterCauses(history, model, counter.initial()).missing(found)
        : new ValueOrigins(history, flow)
            .missing(found)
            .or(() -> new ForkedReads(history, flow).in(found))
            .or(() -> new LostForGood(history, flow).in(found));
  }

  /** Keeps the algorithm's argument if the witness is unchanged. */
  private static Anomaly argued(Anomaly cause, Anomaly found) {
    return cause.witness().equals(found.witness())
        ? new Anomaly(
            cause.name(), cause.because(), cause.witness(), found.argument(), cause.breaks())
        : cause;
  }

  /**
   * Refines a generic name. An impossible take is a false empty or is out of order, depending on
   * its result. A compare-and-set that replaced an already overwritten value is a lost update.
   */
  private static String nameOf(History history, Model<?> model, Anomaly found) {
    if (found.name().equals(Illegal.NONLINEARIZABLE) && isChange(history, model, found.breaks())) {
      return "lost-update";
    }
    if (!found.name().equals("lost-value")) {
      return found.name();
    }
    int invocation = history.partner(found.breaks().index());
    boolean isEmpty = model.role(ValueFlow.ended(history, invocation)) instanceof Role.TakeNothing;
    return isEmpty ? "false-empty" : "out-of-order";
  }

  private static boolean isChange(History history, Model<?> model, Op completion) {
    int invocation = history.partner(completion.index());
    return completion.type() == Type.OK
        && new ValueFlow<>(model, true).isChange(ValueFlow.ended(history, invocation));
  }

  /**
   * Searches a register history for the cause of a violated session guarantee, and returns the
   * anomaly with a name and an explanation that describe that cause. Real-time order is ignored, so
   * a client may read a value whose write by another client has a later timestamp.
   */
  public static Anomaly ofSessions(History history, boolean isKeyed, Anomaly found) {
    var flow =
        isKeyed
            ? new ValueFlow<>(new RegisterStore(), false)
            : new ValueFlow<>(new Register(), false);
    return unlessTooLate(() -> new ValueOrigins(history, flow).missing(found))
        .orElseGet(() -> named(found, found.name()));
  }

  /** Returns no cause if the search for one reaches a limit, so that the anomaly is kept. */
  private static Optional<Anomaly> unlessTooLate(Supplier<Optional<Anomaly>> cause) {
    return Budget.search(Budget.UNLIMITED, cause, limit -> Optional.empty());
  }

  private static Anomaly named(Anomaly found, String called) {
    String name = AnomalyTable.nameOf(called);
    return new Anomaly(name, found.because(), found.witness(), found.argument(), found.breaks());
  }
}
