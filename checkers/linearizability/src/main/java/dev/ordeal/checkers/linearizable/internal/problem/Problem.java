package dev.ordeal.checkers.linearizable.internal.problem;

import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.Model.Call;
import dev.ordeal.history.History;
import java.util.Arrays;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The input of a linearizability check: the operations of a history, stored in arrays in invocation
 * order.
 *
 * <p>Operation {@code a} precedes {@code b} if a's completion comes before b's invocation and has a
 * strictly smaller timestamp. Endpoints with equal timestamps <i>touch</i>, and the operations
 * count as concurrent, because the clock does not reveal their order. Within one process, the order
 * is always known. An indeterminate operation with a stand-in process counts as one of its client,
 * so several operations may touch the same earlier one.
 *
 * <p>Failed operations are omitted because they did not take effect, and so are indeterminate
 * operations that cannot change the state. Any other indeterminate operation is <i>optional</i>: it
 * may take effect at any time after its invocation, or never.
 *
 * <p>An operation's invocation is event {@code 2 * operation} and its completion is event {@code 2
 * * operation + 1}. Events are sorted by time, with invocations first among equal timestamps.
 */
public final class Problem {
  /** Calls are cached only for problems with at most this many operations. */
  private static final int FEW = 10_000;

  private final History history;

  /** The cached calls, filled on demand. */
  private @Nullable Call @Nullable [] calls;

  /** Position in the history of each invocation. */
  private final int[] invocation;

  private final Intervals intervals;

  /**
   * For each operation, the operation of the same process that ends at the instant at which it
   * begins, or -1. Empty if there are no such pairs.
   */
  private final int[] touching;

  /** The decoded register accesses, if they are already known. */
  private final @Nullable RegisterAccesses accesses;

  private volatile int @Nullable [] events;

  Problem(
      History history,
      int[] invocation,
      Intervals intervals,
      int[] touching,
      @Nullable RegisterAccesses accesses) {
    this.history = history;
    this.invocation = invocation;
    this.intervals = intervals;
    this.touching = touching;
    this.accesses = accesses;
  }

  /** Returns the problem of checking a history against a model. */
  public static Problem of(History history, Model<?> model) {
    return new HistoryScan(history, model).read();
  }

  /**
   * Returns the problem formed by the first {@code count} events. Operations that have begun but
   * not ended by then are optional. If a prefix is not linearizable, no longer prefix is.
   */
  public Problem until(int count) {
    return ofEvents(Arrays.copyOf(events(), count));
  }

  /** Returns a copy of this problem in which an operation never completes. */
  public Problem withIndeterminate(int operation) {
    return ofEvents(Arrays.stream(events()).filter(event -> event != 2 * operation + 1).toArray());
  }

  /**
   * Returns this problem without indeterminate reads, which specialised algorithms do not expect.
   */
  public Problem withoutIndeterminateReads(Model<?> model) {
    return only(
        IntStream.range(0, size()).filter(i -> !isOptional(i) || !model.isPure(call(i))).toArray());
  }

  private Problem ofEvents(int[] known) {
    int begun = (int) Arrays.stream(known).filter(event -> (event & 1) == 0).count();
    var intervalsThen = Intervals.of(begun, known);
    int[] touches = Arrays.copyOf(touching, isTied() ? begun : 0);
    for (int i = 0; i < touches.length; i++) {
      touches[i] = touches[i] >= 0 && intervalsThen.isOptional(touches[i]) ? -1 : touches[i];
    }
    boolean isTied = Arrays.stream(touches).anyMatch(before -> before >= 0);
    return new Problem(
        history,
        Arrays.copyOf(invocation, begun),
        intervalsThen,
        isTied ? touches : new int[0],
        null);
  }

  /** Returns the subproblem of the given operations, which must be in ascending order. */
  public Problem only(int... operations) {
    return part(operations.clone(), null);
  }

  /** Returns the intervals of the given ascending operations, with ranks renumbered among them. */
  private Intervals intervalsOf(int[] some) {
    return Intervals.ranked(gather(intervals.begin(), some), gather(intervals.end(), some));
  }

  /** A loop without branches lets the processor overlap the cache misses of scattered entries. */
  private static int[] gather(int[] column, int[] operations) {
    int[] some = new int[operations.length];
    for (int i = 0; i < some.length; i++) {
      some[i] = column[operations[i]];
    }
    return some;
  }

  /**
   * Returns the subproblem of the given operations.
   *
   * @param members the operations, in ascending order
   * @param all the register accesses of all operations, if they are known
   */
  Problem part(int[] members, @Nullable RegisterAccesses all) {
    int[] begins = gather(invocation, members);
    int[] touches = new int[isTied() ? members.length : 0];
    for (int i = 0; i < touches.length; i++) {
      int before = touching(members[i]);
      // Skip omitted operations, so that the order between the remaining ones is preserved.
      while (before >= 0 && Arrays.binarySearch(members, before) < 0) {
        before = touching(before);
      }
      touches[i] = before < 0 ? -1 : Arrays.binarySearch(members, before);
    }
    boolean isTied = isTied() && Arrays.stream(touches).anyMatch(before -> before >= 0);
    var own = all == null || all.isForeign() ? null : all.part(members);
    var part =
        new Problem(history, begins, intervalsOf(members), isTied ? touches : new int[0], own);
    var known = calls;
    if (known != null) {
      @Nullable Call[] some = new Call[members.length];
      for (int i = 0; i < members.length; i++) {
        some[i] = known[members[i]];
      }
      part.calls = some;
    }
    return part;
  }

  /** The number of operations. */
  public int size() {
    return invocation.length;
  }

  /** Returns an operation as the model sees it. For a long history, the result is not cached. */
  public Call call(int operation) {
    if (size() > FEW) {
      return read(operation);
    }
    var known = calls;
    if (known == null) {
      known = new Call[size()];
      calls = known;
    }
    if (known[operation] == null) {
      known[operation] = read(operation);
    }
    return known[operation];
  }

  private Call read(int operation) {
    int begin = invocation[operation];
    int end = completion(operation);
    return new Call(
        history.process(begin),
        history.f(begin),
        history.value(begin),
        end >= 0,
        end >= 0 ? history.value(end) : null);
  }

  /** All operations as a model sees them. */
  public Call[] calls() {
    return Parallel.range(size(), size()).mapToObj(this::call).toArray(Call[]::new);
  }

  /** Returns the operations decoded as register reads and writes. */
  public RegisterAccesses accesses(Model<?> model) {
    return accesses == null ? RegisterAccesses.of(this, model) : accesses;
  }

  /** Returns the underlying history. */
  public History history() {
    return history;
  }

  /** The position of an operation's invocation in the history. */
  public int invocation(int operation) {
    return invocation[operation];
  }

  /**
   * Returns the position of an operation's completion in the history, or -1 if it is indeterminate.
   */
  public int completion(int operation) {
    return isOptional(operation) ? -1 : history.partner(invocation[operation]);
  }

  /** Returns the events in order. The caller must not modify the array. */
  public int[] events() {
    int[] known = events;
    if (known == null) {
      int ends = (int) Arrays.stream(intervals.end()).filter(end -> end != Intervals.NEVER).count();
      known = new int[size() + ends];
      for (int i = 0; i < size(); i++) {
        known[intervals.begin()[i]] = 2 * i;
        if (!isOptional(i)) {
          known[intervals.end()[i]] = 2 * i + 1;
        }
      }
      events = known;
    }
    return known;
  }

  /**
   * Returns the invocation times of the given operations and the completion times of those that
   * have one.
   */
  public LongStream times(IntStream operations) {
    return operations
        .flatMap(one -> IntStream.of(invocation[one], completion(one)))
        .filter(at -> at >= 0)
        .mapToLong(history::time);
  }

  /** Returns whether an operation is indeterminate. */
  public boolean isOptional(int operation) {
    return intervals.isOptional(operation);
  }

  /**
   * Returns the operations' intervals, in which touching endpoints are concurrent even within one
   * process.
   */
  public Intervals intervals() {
    return intervals;
  }

  /**
   * Returns whether any process invokes an operation at the instant at which its previous one
   * completes.
   */
  public boolean isTied() {
    return touching.length > 0;
  }

  /**
   * Returns the operation of the same process that ends at the instant at which the given one
   * begins, or -1.
   */
  public int touching(int operation) {
    return touching.length == 0 ? -1 : touching[operation];
  }

  /**
   * Returns the intervals that result from treating the line order of the history as time order.
   */
  public Intervals linesAsTimes() {
    int[] ends = new int[size()];
    for (int i = 0; i < ends.length; i++) {
      ends[i] = isOptional(i) ? Intervals.NEVER : completion(i);
    }
    return Intervals.ranked(invocation.clone(), ends);
  }

  /** Returns a copy of this problem that treats the line order of the history as time order. */
  public Problem byLines() {
    return untied(linesAsTimes());
  }

  /** Returns a copy of this problem in which touching operations of one process are concurrent. */
  public Problem untied() {
    return untied(intervals);
  }

  private Problem untied(Intervals order) {
    var copy = new Problem(history, invocation, order, new int[0], accesses);
    copy.calls = calls;
    return copy;
  }

  /** Returns the operation that is invoked at a position of the history. */
  public int operationAt(int position) {
    return Arrays.binarySearch(invocation, position);
  }

  /** Returns whether an order respects process order between touching operations. */
  public boolean keepsProcessOrder(int[] order) {
    int[] place = new int[size()];
    Arrays.fill(place, Integer.MAX_VALUE);
    for (int i = 0; i < order.length; i++) {
      place[order[i]] = i;
    }
    return IntStream.range(0, touching.length)
        .noneMatch(i -> touching[i] >= 0 && place[i] < place[touching[i]]);
  }

  /** Whether one operation precedes another. */
  public boolean precedes(int first, int second) {
    // A stand-in has the client of the operation that it touches.
    int own = touching(second) < 0 ? second : touching(second);
    return intervals.precedes(first, second)
        || !isOptional(first)
            && completion(first) < invocation[second]
            && history.process(invocation[first]) == history.process(invocation[own]);
  }
}
