package dev.ordeal.history;

import dev.ordeal.history.Op.Type;
import dev.ordeal.history.internal.Arena;
import dev.ordeal.history.internal.ArenaWriter;
import dev.ordeal.history.internal.Notation;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An immutable, well-formed sequence of {@linkplain Op ops}: the invocations and completions of all
 * clients and of the nemesis.
 *
 * <p>A history is well-formed if these rules hold:
 *
 * <ul>
 *   <li>Time never decreases.
 *   <li>A client process has at most one pending operation. The nemesis may have several.
 *   <li>A completion ends a pending operation of its process, and has the same {@code f}.
 *   <li>A client process is retired after an {@code info}, and invokes nothing more.
 *   <li>The nemesis completes its operations only with {@code info}.
 * </ul>
 *
 * <p>Operations may still be pending at the end.
 *
 * <p>A history is stored as a few columns and one array of packed values, so a million operations
 * take some tens of megabytes. Every {@link Op} that it returns is a new object.
 */
public final class History implements Iterable<Op> {
  private static final Type[] TYPES = Type.values();
  private static final FailureCause[] CAUSES = FailureCause.values();

  private final long[] times;
  private final int[] processes;
  private final byte[] types;
  private final byte[] causes;
  private final int[] fs;
  private final int[] partners;
  private final int[] values;
  private final BitSet ofNemesis;
  private final Arena arena;

  History(
      long[] times,
      int[] processes,
      byte[] types,
      byte[] causes,
      int[] fs,
      int[] partners,
      int[] values,
      BitSet ofNemesis,
      Arena arena) {
    this.times = times;
    this.processes = processes;
    this.types = types;
    this.causes = causes;
    this.fs = fs;
    this.partners = partners;
    this.values = values;
    this.ofNemesis = ofNemesis;
    this.arena = arena;
  }

  /**
   * Returns the history of the given ops, in their order. Their indexes are reassigned.
   *
   * @throws MalformedHistoryException if the ops do not form a well-formed history
   */
  public static History of(List<Op> ops) {
    var builder = builder();
    ops.forEach(builder::add);
    return builder.build();
  }

  /** Returns a builder to which ops are added one by one. */
  public static HistoryBuilder builder() {
    return new HistoryBuilder(new ArenaWriter(), 16);
  }

  /**
   * Parses a history in the text {@link Notation}. This is the inverse of {@link #toString}.
   *
   * @throws MalformedHistoryException if a line cannot be parsed, or the history is not well-formed
   */
  public static History parse(String text) {
    return Notation.parse(text);
  }

  /** Returns the number of ops. */
  public int size() {
    return times.length;
  }

  /** Returns the op at a position, counted from 0. */
  public Op get(int index) {
    var cursor = new Arena.Cursor(values[index]);
    Object value = arena.read(cursor);
    Object error = arena.read(cursor);
    return new Op(
        index, times[index], processes[index], type(index), f(index), value, error, cause(index));
  }

  /**
   * Returns the value of the op at a position. It may be a view that keeps all values of this
   * history in memory.
   */
  public @Nullable Object value(int index) {
    return arena.value(values[index]);
  }

  /**
   * Reads the value of the op at a position without allocating an object, if it is a two-item list
   * {@code [a b]} of longs, or {@code [a nil]}.
   *
   * @param into receives a at index 0 and b at index 1
   * @return which of these two forms the value has, or {@code NONE} if it has neither
   */
  public Pair pair(int index, long[] into) {
    return arena.pair(values[index], into);
  }

  /**
   * The result of {@link History#pair}: whether an op's value is a list of two longs, a list of a
   * long and nil, or something else.
   */
  public enum Pair {
    /** A pair of two longs. */
    LONGS,
    /** A pair of a long and nil. */
    LONG_AND_NIL,
    /** Any other value. */
    NONE
  }

  /**
   * Returns a fingerprint of the structure of the op's value at a position, or 0 if the value is
   * too complex. Two values have the same fingerprint only if their lists have the same sizes,
   * their maps have the same keys, and their scalars have the same types. The contents of scalars
   * are ignored.
   *
   * <p>For a large list, the fingerprint records only which types occur in it. For a transaction,
   * which is a list of steps {@code [f key value]}, it also records the function {@code f} of each
   * step.
   */
  public long outline(int index) {
    return Outline.of(arena, values[index]);
  }

  /**
   * Compares the transactions of the ops at two positions, without allocating objects. A
   * transaction is a list of steps {@code [f key value]}. Returns true only if the two are
   * certainly equal. The values of steps with the function {@code but} are not compared. This lets
   * the caller skip reads, whose values appear only in a transaction's completion.
   */
  public boolean isSameSteps(int one, int other, String but) {
    return arena.isSameSteps(values[one], values[other], but);
  }

  /** Returns the time of the op at a position, in nanoseconds since the run began. */
  public long time(int index) {
    return times[index];
  }

  /** Returns the process of the op at a position. */
  public int process(int index) {
    return processes[index];
  }

  /** Returns the type of the op at a position. */
  public Type type(int index) {
    return TYPES[types[index]];
  }

  /** Returns the {@linkplain Op#cause() cause} of the op at a position, or null if it has none. */
  public @Nullable FailureCause cause(int index) {
    return causes[index] < 0 ? null : CAUSES[causes[index]];
  }

  /** Returns the function of the op at a position. */
  public String f(int index) {
    return arena.string(fs[index]);
  }

  /**
   * Returns the position of the other op of the same operation: the completion for an invocation,
   * and the invocation for a completion. Returns -1 for an invocation that never completed.
   */
  public int partner(int index) {
    return partners[index];
  }

  /**
   * Returns the type of the completion of the operation that is invoked at a position, or {@code
   * INFO} if it never completed.
   */
  public Type outcome(int invocation) {
    int end = partners[invocation];
    return end < 0 ? Type.INFO : type(end);
  }

  /**
   * Returns the invocation that belongs to a completion.
   *
   * @throws IllegalArgumentException if the argument is an invocation
   */
  public Op invocation(Op completion) {
    if (!completion.type().completes()) {
      throw new IllegalArgumentException(completion + " is an invocation, not a completion");
    }
    return get(partners[completion.index()]);
  }

  /**
   * Returns the completion of an invocation, or empty if the operation never completed.
   *
   * @throws IllegalArgumentException if the argument is a completion
   */
  public Optional<Op> completion(Op invocation) {
    if (invocation.type().completes()) {
      throw new IllegalArgumentException(invocation + " is a completion, not an invocation");
    }
    int at = partners[invocation.index()];
    return at < 0 ? Optional.empty() : Optional.of(get(at));
  }

  /** Returns all ops in order. */
  public Stream<Op> stream() {
    return IntStream.range(0, size()).mapToObj(this::get);
  }

  /** Returns the positions of the clients' invocations in order. */
  public IntStream invocations() {
    return IntStream.range(0, size())
        .filter(at -> types[at] == Type.INVOKE.ordinal() && processes[at] != Op.NEMESIS);
  }

  /** Returns the position of the first op of the nemesis from a position on, or else the size. */
  public int nextOfNemesis(int from) {
    int at = ofNemesis.nextSetBit(from);
    return at < 0 ? size() : at;
  }

  /** Returns the client operations in the order of their invocations. */
  public Stream<Operation> operations() {
    return invocations().mapToObj(this::get).map(op -> new Operation(op, completion(op)));
  }

  /** Returns the ops of all clients in order, without those of the nemesis. */
  public Stream<Op> clientOps() {
    return IntStream.range(0, size()).filter(at -> processes[at] != Op.NEMESIS).mapToObj(this::get);
  }

  /** Returns the {@code ok} completions of the client operations of function {@code f}. */
  public Stream<Op> oks(String f) {
    return IntStream.range(0, size())
        .filter(at -> type(at) == Type.OK && f(at).equals(f))
        .mapToObj(this::get);
  }

  /** Returns the last op of any process that has the given type and function, if there is one. */
  public Optional<Op> last(Type type, String f) {
    for (int at = size() - 1; at >= 0; at--) {
      if (types[at] == type.ordinal() && f(at).equals(f)) {
        return Optional.of(get(at));
      }
    }
    return Optional.empty();
  }

  /**
   * Returns a history of the operations whose invocation matches a predicate, each with its
   * completion. The indexes are reassigned.
   */
  public History filter(Predicate<Op> invocation) {
    var builder = builder();
    boolean[] kept = new boolean[size()];
    for (int at = 0; at < kept.length; at++) {
      Op op = get(at);
      kept[at] = op.type().completes() ? kept[partners[at]] : invocation.test(op);
      if (kept[at]) {
        builder.add(op);
      }
    }
    return builder.build();
  }

  @Override
  public Iterator<Op> iterator() {
    return stream().iterator();
  }

  @Override
  public boolean equals(@Nullable Object other) {
    if (!(other instanceof History that)
        || !Arrays.equals(times, that.times)
        || !Arrays.equals(processes, that.processes)
        || !Arrays.equals(types, that.types)) {
      return false;
    }
    if (Arrays.equals(fs, that.fs)
        && Arrays.equals(values, that.values)
        && arena.sameAs(that.arena)) {
      return true;
    }
    // The bytes record the order of a map's keys, which equality ignores, so different bytes may be
    // equal ops.
    return IntStream.range(0, size()).allMatch(at -> get(at).equals(that.get(at)));
  }

  @Override
  public int hashCode() {
    return 31 * Arrays.hashCode(times) + Arrays.hashCode(processes);
  }

  /** Returns this history in the text {@link Notation}, with one op per line in aligned columns. */
  @Override
  public String toString() {
    return Notation.print(this);
  }
}
