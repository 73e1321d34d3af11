package dev.ordeal.checkers.services;

import dev.ordeal.checkers.vocabulary.Reading;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
import dev.ordeal.history.Operation;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An operation of a client: if it happened, then at one time between its beginning and its end.
 * Endpoints that touch are concurrent.
 *
 * @param key to which of several objects it goes; {@link #ONLY} if there is one
 * @param input what it asks for
 * @param output what it was answered; null if nobody saw it succeed
 * @param invoke the op that began it
 * @param completion the op that ended it; null while it is open
 */
record ClientOperation(
    Object key,
    @Nullable Object input,
    @Nullable Object output,
    Op invoke,
    @Nullable Op completion) {

  /** The key of all where nobody names one. */
  static final Object ONLY = "";

  /** The operations of these functions, in the order in which they began. */
  static List<ClientOperation> in(Reading reading, String... fs) {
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

  String f() {
    return invoke.f();
  }

  /** Whether somebody saw it succeed. */
  boolean isOk() {
    return completion != null && completion.type() == Type.OK;
  }

  /** Whether it certainly did not happen. */
  boolean isFailed() {
    return completion != null && completion.type() == Type.FAIL;
  }

  long begin() {
    return invoke.time();
  }

  /** When it had happened for certain; never, if nobody saw it succeed. */
  long end() {
    return completion != null && isOk() ? completion.time() : Long.MAX_VALUE;
  }

  /** Whether it had happened for certain before the other one began. */
  boolean isBefore(ClientOperation other) {
    return end() < other.begin();
  }

  /** Returns the completion of an operation that has one. */
  Op response() {
    return Objects.requireNonNull(completion);
  }

  /** Returns the elements that a read of a collection returned. */
  List<?> items() {
    return output instanceof List<?> items ? items : List.of();
  }

  /** How a sentence names it: {@code p3's read}. */
  String who() {
    return "p" + invoke.process() + "'s " + invoke.f();
  }

  /** The ops of these, in the order of the history. */
  static List<Op> witness(Stream<ClientOperation> operations) {
    // By index: hashing a read of thousands of elements for each of them would be quadratic.
    var ops = new TreeSet<>(Comparator.comparing(Op::index));
    operations
        .flatMap(operation -> Stream.of(operation.invoke, operation.completion))
        .filter(op -> op != null)
        .forEach(ops::add);
    return List.copyOf(ops);
  }
}
