package dev.ordeal.checkers.sessions;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The successful reads and the non-failed writes of a register history, stored in arrays in
 * invocation order.
 *
 * <p>Values are unique, so a read's value identifies the write that it observed. A <i>version</i>
 * is one value of one key. The versions of a key are numbered consecutively, starting with the
 * initial version, null, which has no writer. Keys whose values are not unique are omitted, and
 * {@link #doubt} reports that.
 *
 * @param invocation for each operation, the index of its invocation in the history
 * @param session for each operation, its session, from 0
 * @param key for each operation, its key, from 0
 * @param version for each operation, the version that it wrote or read
 * @param isWrite for each operation, whether it is a write
 * @param isSeen for each operation, whether it completed with ok; other writes may not have taken
 *     effect
 * @param versionBase for each key, the number of its initial version, followed by an end sentinel
 * @param writer for each version, the operation that wrote it, or -1 for an initial version
 * @param byKey the operations grouped by key, in invocation order
 * @param keyBase for each key, the index of its first operation in {@code byKey}, followed by an
 *     end sentinel
 * @param sessions the number of sessions
 * @param impossible the anomalies for reads of values that were never written; these reads are
 *     omitted
 * @param doubt why part of the history cannot be checked, if that is the case
 */
record RegisterObservations(
    History history,
    int[] invocation,
    int[] session,
    int[] key,
    int[] version,
    boolean[] isWrite,
    boolean[] isSeen,
    int[] versionBase,
    int[] writer,
    int[] byKey,
    int[] keyBase,
    int sessions,
    List<Object> keyNames,
    List<Anomaly> impossible,
    Optional<String> doubt) {

  /** The placeholder key of a single-register history. */
  static final Object ONE_REGISTER = new Object();

  int operations() {
    return invocation.length;
  }

  int keys() {
    return keyNames.size();
  }

  int versions() {
    return writer.length;
  }

  boolean isInitial(int version) {
    return writer[version] < 0;
  }

  /** Returns the number of reads. Without reads, the history shows nothing about the writes. */
  int reads() {
    return (int) IntStream.range(0, operations()).filter(at -> !isWrite[at]).count();
  }

  /** Returns the name of a register for messages. */
  String register(int ofKey) {
    Object name = keyNames.get(ofKey);
    return name == ONE_REGISTER ? "the register" : "register " + text(name);
  }

  /** Returns the value of a version for messages. */
  String value(int ofVersion) {
    if (isInitial(ofVersion)) {
      return text(null);
    }
    int write = writer[ofVersion];
    Object value = history.get(invocation[write]).value();
    boolean isBare = keyNames.get(key[write]) == ONE_REGISTER;
    return text(isBare || !(value instanceof List<?> pair) ? value : pair.get(1));
  }

  static String text(@Nullable Object value) {
    return value == null ? "nil" : String.valueOf(value);
  }

  /** Returns the invocations and completions of the given operations, in history order. */
  List<Op> ops(Set<Integer> operations) {
    var ops = new ArrayList<Op>();
    for (int operation : operations) {
      Op invoke = history.get(invocation[operation]);
      ops.add(invoke);
      history.completion(invoke).ifPresent(ops::add);
    }
    ops.sort(Comparator.comparingInt(Op::index));
    return List.copyOf(ops);
  }

  /**
   * Returns the observations of the given operations alone, which should include the writes that
   * their reads observed.
   */
  RegisterObservations only(Set<Integer> operations) {
    boolean isKeyed = keyNames.get(0) != ONE_REGISTER;
    int[] invocations = operations.stream().mapToInt(at -> invocation[at]).sorted().toArray();
    return ObservationReader.of(history, isKeyed, invocations);
  }

  /** Describes an operation for messages, as in {@code p1 read 3}. */
  String describe(int operation, boolean isKeyed) {
    var process = "p" + history.process(invocation[operation]);
    var of = isKeyed ? " on key " + text(keyNames.get(key[operation])) : "";
    return process + (isWrite[operation] ? " wrote " : " read ") + value(version[operation]) + of;
  }
}
