package dev.ordeal.harness.client.http;

import dev.ordeal.history.FailureCause;
import dev.ordeal.history.Op;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Tracks whether the requests of one operation may have taken effect so far. Thread-safe. */
final class OperationLog {
  private final @Nullable Op op;
  private boolean earlierMayHaveChanged;
  private boolean earlierIsIndeterminate;
  private @Nullable Attempt lastChange;
  private @Nullable HttpAnswer notFound;

  /** Creates the log of an operation, or of requests that belong to none. */
  OperationLog(@Nullable Op op) {
    this.op = op;
  }

  /** Returns the function of the operation, if there is one. */
  Optional<String> f() {
    return Optional.ofNullable(op).map(Op::f);
  }

  /** Returns the input of the operation. */
  @Nullable Object input() {
    return op == null ? null : op.value();
  }

  synchronized void add(Attempt attempt, boolean isReadOnly) {
    if (lastChange != null) {
      earlierMayHaveChanged = true;
      earlierIsIndeterminate |= lastChange.type() == Op.Type.INFO;
    }
    lastChange = isReadOnly || attempt.isDefinite() ? null : attempt;
    notFound = attempt.response().filter(HttpAnswer::isMissingData).orElse(null);
  }

  /** Returns whether any request may have changed something. */
  synchronized boolean mayHaveChanged() {
    return earlierMayHaveChanged || lastChange != null;
  }

  /**
   * Returns whether the client can know that the operation had no effect. It can interpret the last
   * response, such as {@code 200 {"granted": false}}, but that covers no other request.
   */
  synchronized boolean mayFail() {
    return !earlierMayHaveChanged && (lastChange == null || lastChange.cause().isResponse());
  }

  /** Returns whether a write before the last request had an indeterminate outcome. */
  synchronized boolean hasIndeterminateAttempt() {
    return earlierIsIndeterminate;
  }

  /** Returns the last response if it reported missing data. */
  synchronized Optional<HttpAnswer> notFound() {
    return Optional.ofNullable(notFound);
  }

  /** Returns the cause for an operation of which at least one request was sent. */
  static FailureCause afterSending(@Nullable FailureCause last) {
    return last == null || last == FailureCause.NOT_SENT ? FailureCause.NO_RESPONSE : last;
  }
}
