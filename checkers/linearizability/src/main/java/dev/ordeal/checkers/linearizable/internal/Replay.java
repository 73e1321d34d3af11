package dev.ordeal.checkers.linearizable.internal;

import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.Model.Illegal;
import dev.ordeal.checkers.Model.To;
import dev.ordeal.checkers.linearizable.internal.graph.PrecedenceGraph;
import dev.ordeal.checkers.models.RegisterStore;
import dev.ordeal.history.History;
import dev.ordeal.history.History.Pair;
import dev.ordeal.history.Op.Type;
import dev.ordeal.history.internal.callers.Callers;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Verifies the linearizations of some of a history's keys by replaying them; other threads verify
 * the remaining keys. Each key's linearization is replayed from start to end. For memory locality,
 * the history is processed in windows, and all linearizations advance through one window before the
 * next begins. An instance is used once, by one thread.
 */
final class Replay<S> {
  static final String PRECEDES = " is placed after an operation that it precedes in real time";

  /** The number of ops that fit into a CPU cache. */
  private static final int WINDOW = 1 << 15;

  private final History history;
  private final Model<S> model;
  private final boolean isKeyed;

  private final Set<Object> keys;
  private final int[][] orders;
  private final int first;
  private final int every;
  private final boolean isTimed;
  private final boolean isReplayed;
  private final BitSet placed = new BitSet();
  private final long[] latestBegin;
  private final List<S> states;
  private final @Nullable Object[] own;
  private final long[] pair = new long[2];

  /** For each order, the index of its deferred write plus one, or 0, and that write's value. */
  private final int[] deferred;

  private final long[] written;

  /** For each order, how many of its operations have been checked. */
  private final int[] seen;

  /**
   * The window size in ops. For each op in the window, {@code claimant} holds the index of its
   * order plus one, or 0.
   */
  private final int window;

  private final int[] claimant;
  private boolean isTouched;

  /**
   * Creates a replay of the orders at {@code first}, {@code first + every}, and so on.
   *
   * @param keys the keys that have an order, shared among all threads
   * @param isTimed whether to check real-time precedence
   * @param isReplayed whether to execute the model's steps
   */
  Replay(
      History history,
      Model<S> model,
      Set<Object> keys,
      int[][] orders,
      int first,
      int every,
      boolean isTimed,
      boolean isReplayed) {
    this.history = history;
    this.model = model;
    this.keys = keys;
    this.isKeyed = model.structure().isKeyedRegister();
    this.orders = orders;
    this.first = first;
    this.every = every;
    this.isTimed = isTimed;
    this.isReplayed = isReplayed;
    latestBegin = new long[orders.length];
    states = new ArrayList<>(Collections.nCopies(orders.length, model.initial()));
    own = new @Nullable Object[orders.length];
    deferred = new int[orders.length];
    written = new long[orders.length];
    seen = new int[orders.length];
    // With many short orders, widen the window so that visits do not outnumber operations.
    window = (int) Math.min(history.size(), Math.max(WINDOW, 16L * orders.length));
    claimant = new int[orders.length > 1 ? window : 0];
  }

  /** Checks each order on its own and returns the first error. */
  Optional<String> sweep() {
    for (long base = 0; base < history.size(); base += window) {
      var wrong =
          isReplayed && orders.length > 1 ? findMisplaced((int) base) : Optional.<String>empty();
      for (int o = first; o < orders.length && wrong.isEmpty(); o += every) {
        int to = until(o, (int) base);
        wrong = look(o, to);
        seen[o] = to;
      }
      if (wrong.isPresent()) {
        return wrong;
      }
    }
    return IntStream.range(0, orders.length)
        .filter(o -> o % every == first && seen[o] < orders[o].length)
        .mapToObj(o -> "the history has no op at index " + orders[o][seen[o]])
        .findFirst();
  }

  /** Returns the position at which an order first leaves the window. */
  private int until(int order, int base) {
    int[] row = orders[order];
    long bound = Math.min((long) base + window, history.size());
    int at = seen[order];
    while (at < row.length && row[at] < bound) {
      at++;
    }
    return at;
  }

  /**
   * Finds an operation that is in the order of another key. The window is read sequentially here,
   * which also loads it into the cache for the random accesses that follow.
   */
  private Optional<String> findMisplaced(int base) {
    for (int o = first; o < orders.length; o += every) {
      for (int at = seen[o], to = until(o, base); at < to; at++) {
        int index = orders[o][at];
        if (index >= base) {
          claimant[index - base] = o + 1;
        } else if (!isOfKey(index, o)) {
          return misplacedAt(index);
        }
      }
    }
    for (int i = 0; i < claimant.length; i++) {
      if (claimant[i] > 0 && !isOfKey(base + i, claimant[i] - 1)) {
        return misplacedAt(base + i);
      }
      claimant[i] = 0;
    }
    return Optional.empty();
  }

  private Optional<String> misplacedAt(int index) {
    return Optional.of(history.get(index) + " is placed in the linearization of another key");
  }

  private Optional<String> look(int order, int to) {
    int[] row = orders[order];
    for (int at = seen[order]; at < to && isTimed; at++) {
      String wrong = place(order, row[at]);
      if (wrong != null) {
        return Optional.of(history.get(row[at]) + wrong);
      }
    }
    for (int at = seen[order]; at < to && isReplayed; at++) {
      if (!isDeferred(order, row[at])) {
        Optional<String> wrong = replay(order, row[at]);
        if (wrong.isPresent()) {
          return wrong;
        }
      }
    }
    return Optional.empty();
  }

  /**
   * Accepts a write of a long to a {@link RegisterStore}, or a read of that long, without decoding
   * the call. The model gets only the last such write, and only if another call follows it.
   */
  private boolean isDeferred(int order, int index) {
    if (!(model instanceof RegisterStore && own[order] instanceof Long key)) {
      return false;
    }
    String f = history.f(index);
    if (f.equals("write") && history.pair(index, pair) == Pair.LONGS) {
      deferred[order] = index + 1;
      written[order] = pair[1];
      return true;
    }
    return deferred[order] > 0
        && f.equals("read")
        && history.outcome(index) == Type.OK
        && history.pair(history.partner(index), pair) == Pair.LONGS
        && pair[0] == key
        && pair[1] == written[order];
  }

  private Optional<String> replay(int order, int index) {
    if (deferred[order] > 0) {
      int write = deferred[order] - 1;
      deferred[order] = 0;
      return replay(order, write).or(() -> replay(order, index));
    }
    var step = model.step(states.get(order), PrecedenceGraph.call(history, index));
    if (step instanceof Illegal<S> illegal) {
      return Optional.of(history.get(index) + " is placed where " + illegal.because());
    }
    states.set(order, ((To<S>) step).state());
    return Optional.empty();
  }

  private @Nullable String place(int order, int index) {
    int end = history.partner(index);
    if (history.type(index) != Type.INVOKE
        || placed.get(index)
        || end >= 0 && history.type(end) == Type.FAIL) {
      return " is placed twice, or is placed although it failed";
    }
    placed.set(index);
    if (end >= 0 && history.type(end) == Type.OK) {
      if (history.time(end) < latestBegin[order]) {
        return PRECEDES;
      }
      isTouched = isTouched || continuesAtOnce(end);
    }
    latestBegin[order] = Math.max(latestBegin[order], history.time(index));
    return null;
  }

  /**
   * Returns whether a call belongs to the key of its order. The first call of an order defines that
   * key.
   */
  private boolean isOfKey(int index, int order) {
    if (isKeyed && own[order] instanceof Long key && history.pair(index, pair) != Pair.NONE) {
      return key == pair[0];
    }
    var key = model.key(PrecedenceGraph.call(history, index));
    if (own[order] == null && key.isPresent() && keys.add(key.get())) {
      own[order] = key.get();
    }
    return key.isPresent() && key.get().equals(own[order]);
  }

  /** The operations that were placed, by the index of their invocations. */
  BitSet placed() {
    return placed;
  }

  /**
   * Returns whether any process continues at the instant at which its previous operation completed.
   */
  boolean isTouched() {
    return isTouched;
  }

  /** Returns whether the client of a completion has a later op with the same timestamp. */
  private boolean continuesAtOnce(int end) {
    for (int at = end + 1; at < history.size() && history.time(at) == history.time(end); at++) {
      if (Callers.client(history, at) == history.process(end)) {
        return true;
      }
    }
    return false;
  }
}
