package dev.ordeal.checkers.services.internal;

import dev.ordeal.checkers.vocabulary.Reading;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
import dev.ordeal.history.Operation;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A client operation. If it took effect, it did so at one instant between its invocation and its
 * completion. Operations whose endpoints have equal times are concurrent.
 *
 * @param key the object that it addresses; {@link #ONLY} if there is only one
 * @param input the argument
 * @param output the result; null unless the operation succeeded
 * @param invoke the invocation
 * @param completion the completion; null if there is none
 */
public record ClientOperation(
    Object key,
    @Nullable Object input,
    @Nullable Object output,
    Op invoke,
    @Nullable Op completion) {

  /** The key of all operations in a history without keys. */
  public static final Object ONLY = "";

  /** Returns the operations of the given functions, in invocation order. */
  public static List<ClientOperation> in(Reading reading, String... fs) {
    boolean isKeyed = reading.vocabulary().isKeyed();
    var known = Set.of(fs);
    return reading
        .plain()
        .operations()
        .filter(operation -> known.contains(operation.f()))
        .map(operation -> of(operation, isKeyed))
        .toList();
  }

  private static ClientOperation of(Operation operation, boolean isKeyed) {
    Op invoke = operation.invoke();
    Op end = operation.completion().orElse(null);
    Object output = end != null && end.type() == Type.OK ? end.value() : null;
    if (isKeyed && invoke.value() instanceof List<?> pair && pair.get(0) != null) {
      return new ClientOperation(pair.get(0), pair.get(1), second(output), invoke, end);
    }
    return new ClientOperation(ONLY, invoke.value(), output, invoke, end);
  }

  private static @Nullable Object second(@Nullable Object output) {
    return output instanceof List<?> pair && pair.size() == 2 ? pair.get(1) : output;
  }

  public String f() {
    return invoke.f();
  }

  /** Returns whether the operation was acknowledged. */
  public boolean isOk() {
    return completion != null && completion.type() == Type.OK;
  }

  /** Returns whether the operation definitely had no effect. */
  public boolean isFailed() {
    return completion != null && completion.type() == Type.FAIL;
  }

  public long begin() {
    return invoke.time();
  }

  /** Returns the time of the acknowledgement, or {@link Long#MAX_VALUE} if there was none. */
  public long end() {
    return completion != null && isOk() ? completion.time() : Long.MAX_VALUE;
  }

  /** Returns whether this operation was acknowledged before the other one began. */
  public boolean isBefore(ClientOperation other) {
    return end() < other.begin();
  }

  /** Returns the completion of an operation that has one. */
  public Op response() {
    return Objects.requireNonNull(completion);
  }

  /** Returns the elements that a read of a collection returned. */
  List<?> items() {
    return output instanceof List<?> items ? items : List.of();
  }

  /** Returns an object that identifies a value in the collection that this operation addresses. */
  Object element(@Nullable Object value) {
    return Arrays.asList(key, value);
  }

  /** Returns a description for messages, such as {@code p3's read}. */
  public String who() {
    return "p" + invoke.process() + "'s " + invoke.f();
  }

  /** Returns the invocations and completions of the operations, in history order. */
  public static List<Op> witness(Stream<ClientOperation> operations) {
    // By index: hashing a read of thousands of elements for each of them would be quadratic.
    var ops = new TreeSet<>(Comparator.comparingInt(Op::index));
    operations
        .flatMap(operation -> Stream.of(operation.invoke, operation.completion))
        .filter(op -> op != null)
        .forEach(ops::add);
    return List.copyOf(ops);
  }
}
