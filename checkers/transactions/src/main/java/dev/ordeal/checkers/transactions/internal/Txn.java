package dev.ordeal.checkers.transactions.internal;

import dev.ordeal.history.History;
import dev.ordeal.history.Op.Type;
import dev.ordeal.history.Operation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A transaction in a history, with the results of its reads if it succeeded.
 *
 * @param operation the invocation and its completion
 * @param steps the steps of the response if it succeeded; otherwise those of the request
 */
public record Txn(Operation operation, List<Step> steps) {
  private static final String F = "txn";
  private static final int STEP_LENGTH = 3;
  private static final Set<String> WRITES = Set.of("w", "write", "put", "set", "append");

  /** Returns the transactions of a history, in invocation order. */
  public static List<Txn> of(History history) {
    return history.operations().filter(any -> any.f().equals(F)).map(Txn::of).toList();
  }

  /**
   * One step of a transaction.
   *
   * @param f {@code r}, {@code w} or {@code append}
   * @param value the value that is read, written or appended
   */
  public record Step(String f, Object key, @Nullable Object value) {
    public boolean isRead() {
      return f.equals("r");
    }

    /** Returns the key and the value of this step. */
    public Version version() {
      return new Version(key, value);
    }

    private boolean fits(Step requested) {
      return f.equals(requested.f)
          && key.equals(requested.key)
          && (isRead() || Objects.equals(value, requested.value));
    }
  }

  /** A value that was written to a key, or an element that was appended to it. */
  public record Version(Object key, @Nullable Object value) {
    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Version that
          && key.equals(that.key)
          && Objects.equals(value, that.value);
    }

    /** Scatters the key, because keys and values are usually small consecutive numbers. */
    @Override
    public int hashCode() {
      return key.hashCode() * 0x9E3779B1 + Objects.hashCode(value);
    }
  }

  /**
   * Returns the steps of a failed transaction that write. The vocabulary leaves a failed operation
   * as it was recorded, so it may use other names, or have any shape.
   */
  public static List<List<?>> failedWrites(@Nullable Object input) {
    var writes = new ArrayList<List<?>>();
    for (Object one : input instanceof List<?> list ? list : List.of()) {
      if (one instanceof List<?> step
          && step.size() == STEP_LENGTH
          && step.get(1) != null
          && step.get(0) instanceof String f
          && WRITES.contains(f)) {
        writes.add(Arrays.asList(f.equals("append") ? f : "w", step.get(1), step.get(2)));
      }
    }
    return writes;
  }

  private static Txn of(Operation operation) {
    if (operation.outcome() == Type.FAIL) {
      return new Txn(operation, steps(failedWrites(operation.invoke().value())).orElseThrow());
    }
    var requested =
        steps(operation.invoke().value())
            .orElseThrow(() ->
                new IllegalArgumentException(
                    "a transaction must be a list of [f key value], but was "
                        + operation.invoke().value()));
    var returned =
        operation.outcome() == Type.OK
            ? steps(operation.completion().orElseThrow().value()).orElse(List.of())
            : requested;
    return new Txn(operation, returned);
  }

  private static Optional<List<Step>> steps(@Nullable Object value) {
    if (!(value instanceof List<?> list)) {
      return Optional.empty();
    }
    var steps = new ArrayList<Step>();
    for (Object one : list) {
      if (!(one instanceof List<?> parts
          && parts.size() == STEP_LENGTH
          && parts.get(0) instanceof String f
          && parts.get(1) != null)) {
        return Optional.empty();
      }
      steps.add(new Step(f, Objects.requireNonNull(parts.get(1)), parts.get(2)));
    }
    return Optional.of(steps);
  }

  /** Returns whether the steps of the response differ from those of the request. */
  public boolean isMalformed() {
    var requested = steps(operation.invoke().value()).orElseThrow();
    if (requested.size() != steps.size()) {
      return true;
    }
    for (int i = 0; i < steps.size(); i++) {
      if (!steps.get(i).fits(requested.get(i))) {
        return true;
      }
    }
    return false;
  }

  public boolean isOk() {
    return operation.outcome() == Type.OK;
  }

  public boolean isFailed() {
    return operation.outcome() == Type.FAIL;
  }

  /**
   * Returns whether this transaction was acknowledged before the other began. Transactions of
   * different processes whose endpoints have equal times are concurrent.
   */
  public boolean precedes(Txn other) {
    return isOk() && precede(operation, other.operation);
  }

  public static boolean precede(Operation first, Operation second) {
    if (first.completion().isEmpty()) {
      return false;
    }
    var end = first.completion().get();
    return end.time() < second.invoke().time()
        || first.process() == second.process() && end.index() < second.invoke().index();
  }

  public long begin() {
    return operation.invoke().time();
  }

  /** Returns the completion time. */
  public long end() {
    return operation.completion().orElseThrow().time();
  }

  /** Returns the name of the process for messages, such as {@code p3}. */
  public String who() {
    return "p" + operation.process();
  }
}
