package dev.ordeal.history;

import dev.ordeal.history.internal.Notation;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One event of a history: the invocation or the completion of an operation.
 *
 * <p>An {@link Type#INVOKE} begins an operation. Its completion is {@link Type#OK} if it took
 * effect, {@link Type#FAIL} if it certainly did not, and {@link Type#INFO} if it is indeterminate.
 * An indeterminate operation may take effect at any later time or never, so it retires its client
 * process.
 *
 * @param index the position in the history, from 0; {@link #UNPLACED} outside a history
 * @param time the nanoseconds since the run began
 * @param process the logical client, from 0, or {@link #NEMESIS}
 * @param type the kind of event
 * @param f the name of the invoked function, such as {@code read} or {@code acquire}
 * @param value the input of an invocation or the result of an {@code ok}, as {@link PlainData}
 * @param error why the operation failed or is indeterminate, as plain data
 * @param cause the typed cause of a client's failed or indeterminate operation; null for all other
 *     ops. It only classifies the error, so {@link #equals} and the notation ignore it.
 */
public record Op(
    int index,
    long time,
    int process,
    Type type,
    String f,
    @Nullable Object value,
    @Nullable Object error,
    @Nullable FailureCause cause) {

  /** The kinds of event: an invocation, or one of three completions. */
  public enum Type {
    /** The operation began. */
    INVOKE,
    /** The operation took effect. */
    OK,
    /** The operation certainly did not take effect. */
    FAIL,
    /**
     * The operation is indeterminate: it may or may not take effect. For the nemesis, this is the
     * normal completion of an injection or a heal.
     */
    INFO;

    /** Returns whether this type is a completion, which every type except {@link #INVOKE} is. */
    public boolean completes() {
      return this != INVOKE;
    }
  }

  /** The process number of the nemesis. */
  public static final int NEMESIS = -1;

  /**
   * The placeholder that is used as the index and as the process number of an op that is not yet
   * part of a history.
   */
  public static final int UNPLACED = -2;

  private static final String SERVED_BY = "served-by";

  /**
   * Creates an op, and converts its value and error with {@link PlainData#of}.
   *
   * @throws IllegalArgumentException if the value or the error is not plain data
   */
  public Op {
    Objects.requireNonNull(type, "type");
    Objects.requireNonNull(f, "f");
    f = PlainData.text(f);
    value = PlainData.of(value);
    error = PlainData.of(error);
    if (process == NEMESIS || type == Type.INVOKE || type == Type.OK) {
      cause = null;
    } else if (cause == null) {
      cause = UntypedErrors.cause(type, error);
    }
  }

  /**
   * Creates an op without an explicit {@code FailureCause}. For a failed or indeterminate client
   * operation, the cause is inferred from the error.
   */
  public Op(
      int index,
      long time,
      int process,
      Type type,
      String f,
      @Nullable Object value,
      @Nullable Object error) {
    this(index, time, process, type, f, value, error, null);
  }

  /**
   * Returns an invocation of {@code f} without input. Its process, index and time are set when it
   * runs.
   */
  public static Op invoke(String f) {
    return invoke(f, null);
  }

  /**
   * Returns an invocation of {@code f} with an input. Its process, index and time are set when it
   * runs.
   *
   * @throws IllegalArgumentException if the input is not {@linkplain PlainData plain data}
   */
  public static Op invoke(String f, @Nullable Object value) {
    return new Op(UNPLACED, 0, UNPLACED, Type.INVOKE, f, value, null);
  }

  /**
   * Returns an invocation of {@code f} on a key, whose input is the list {@code [key, value]}.
   * Unlike with {@code List.of}, the value may be null, as it is in a read.
   *
   * @throws IllegalArgumentException if the key or the value is not {@linkplain PlainData plain
   *     data}
   */
  public static Op invoke(String f, Object key, @Nullable Object value) {
    return invoke(f, Arrays.asList(key, value));
  }

  /** Returns a successful completion of this op that repeats its value. */
  public Op ok() {
    return complete(Type.OK, value, null, null);
  }

  /**
   * Returns a successful completion of this op with the given result.
   *
   * @throws IllegalArgumentException if the result is not {@linkplain PlainData plain data}
   */
  public Op ok(@Nullable Object output) {
    return complete(Type.OK, output, null, null);
  }

  /** Returns a completion for an operation that the system rejected and that had no effect. */
  public Op fail(Object why) {
    return fail(FailureCause.REJECTED, why);
  }

  /** Returns a completion for an operation that had no effect, with the given cause. */
  public Op fail(FailureCause newCause, Object why) {
    return complete(Type.FAIL, value, why, newCause);
  }

  /**
   * Returns a completion for an indeterminate operation. Its cause is inferred from {@code why};
   * the default is {@link FailureCause#NO_RESPONSE}.
   */
  public Op info(Object why) {
    return complete(Type.INFO, value, why, null);
  }

  /** Returns a completion for an indeterminate operation, with the given cause. */
  public Op info(FailureCause newCause, Object why) {
    return complete(Type.INFO, value, why, newCause);
  }

  /**
   * Returns a copy of this successful completion that names the node which served it, for a client
   * that follows redirects. Verdicts then show that node beside the client's own. The name is
   * stored in place of the error, so any other op is returned unchanged.
   */
  public Op servedBy(String node) {
    return type == Type.OK ? complete(type, value, Map.of(SERVED_BY, node), null) : this;
  }

  /** Returns the node that {@link #servedBy(String)} has named, or empty if it has not. */
  public Optional<String> server() {
    return type == Type.OK
            && error instanceof Map<?, ?> fields
            && fields.get(SERVED_BY) instanceof String node
        ? Optional.of(node)
        : Optional.empty();
  }

  /** Returns whether this op belongs to the nemesis rather than a client. */
  public boolean isNemesis() {
    return process == NEMESIS;
  }

  /** Returns a copy of this op with the given process. */
  public Op withProcess(int newProcess) {
    return new Op(index, time, newProcess, type, f, value, error, cause);
  }

  /** Returns a copy of this op with the given time, in nanoseconds since the run began. */
  public Op withTime(long newTime) {
    return new Op(index, newTime, process, type, f, value, error, cause);
  }

  /** Returns a copy of this op with the given position in a history. */
  public Op withIndex(int newIndex) {
    return new Op(newIndex, time, process, type, f, value, error, cause);
  }

  /** Returns a copy of this op with the given value, which must be plain data. */
  public Op withValue(@Nullable Object newValue) {
    return new Op(index, time, process, type, f, newValue, error, cause);
  }

  /**
   * Returns this op in the history {@link Notation}, such as {@code 4.012s p3 ok acquire token 17}.
   */
  @Override
  public String toString() {
    return Notation.print(this);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Op that
        && index == that.index
        && time == that.time
        && process == that.process
        && type == that.type
        && f.equals(that.f)
        && Objects.equals(value, that.value)
        && Objects.equals(error, that.error);
  }

  @Override
  public int hashCode() {
    return Objects.hash(index, time, process, type.ordinal(), f, value, error);
  }

  private Op complete(
      Type completion,
      @Nullable Object newValue,
      @Nullable Object newError,
      @Nullable FailureCause newCause) {
    return new Op(UNPLACED, time, process, completion, f, newValue, newError, newCause);
  }
}
