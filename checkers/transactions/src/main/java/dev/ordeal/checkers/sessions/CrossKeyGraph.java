package dev.ordeal.checkers.sessions;

import dev.ordeal.checkers.internal.Digraph;
import dev.ordeal.checkers.internal.StrongComponents;
import dev.ordeal.checkers.internal.budget.Budget;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The constraints that the session guarantees impose on the versions of all keys together. It is a
 * graph of "not newer than" edges, which has an order under the same condition as a {@link
 * KeyGraph}.
 *
 * <p>A write <em>depends</em> on the earlier writes of its session (monotonic writes), and on those
 * that its session has read (writes follow reads). It is newer than those, and a read that sees it
 * sees them too. A read also sees the earlier writes of its session (read your writes), and those
 * that the session has read (monotonic reads). It returns the newest version that it sees.
 *
 * <p>Each session has two <em>chains</em> of operations: its writes and its reads. A read sees the
 * versions in a prefix of each chain, so a vector clock describes them. Besides the versions, the
 * graph has two vertices for each operation: the newest version in its chain so far, and the newest
 * one of its key.
 */
final class CrossKeyGraph {
  private static final int NOT_NEWER = 0;
  private static final int OLDER = 1;
  private static final int NONE = -1;

  private final RegisterObservations observed;
  private final int guarantees;
  private final Digraph graph;

  /** For each operation, the previous one of its session. */
  private final int[] previous;

  /** For each key, its operations in each chain, in order. */
  private final List<Map<Integer, List<Integer>>> chainsOfKey = new ArrayList<>();

  /** For each version, the number of reads that have not been added yet. */
  private final int[] readers;

  /** For each version, what it depends on; null once no read needs that. */
  private final int[] @Nullable [] dependencies;

  /** For each session, what its writes and its reads so far depend on, including themselves. */
  private final int[] @Nullable [] ofWrites;

  private final int[] @Nullable [] ofReads;

  /** The clock that includes nothing. An entry is the last included operation of a chain. */
  private final int[] empty;

  private CrossKeyGraph(RegisterObservations observed, int guarantees) {
    this.observed = observed;
    this.guarantees = guarantees;
    int operations = observed.operations();
    graph = new Digraph(observed.versions() + 2 * operations, 6 * operations);
    previous = new int[operations];
    readers = new int[observed.versions()];
    dependencies = new int[observed.versions()][];
    ofWrites = new int[observed.sessions()][];
    ofReads = new int[observed.sessions()][];
    empty = new int[2 * observed.sessions()];
    Arrays.fill(empty, NONE);
  }

  /** Returns whether some guarantees relate different keys. */
  static boolean linksKeys(int guarantees) {
    return (guarantees & (Guarantee.MONOTONIC_WRITES.bit() | Guarantee.WRITES_FOLLOW_READS.bit()))
        != 0;
  }

  /**
   * Returns, for each key, the position of each version in an order that satisfies the guarantees,
   * if there is one.
   *
   * @param guarantees a set of {@link Guarantee#bit}s
   */
  static Optional<List<int[]>> orders(RegisterObservations observed, int guarantees) {
    var all = new CrossKeyGraph(observed, guarantees);
    all.addChains();
    return all.addReads() ? all.orders() : Optional.empty();
  }

  private boolean requires(Guarantee guarantee) {
    return (guarantees & guarantee.bit()) != 0;
  }

  private int chain(int operation) {
    return 2 * observed.session()[operation] + (observed.isWrite()[operation] ? 0 : 1);
  }

  private int newest(int operation) {
    return observed.versions() + operation;
  }

  private int newestOfKey(int operation) {
    return observed.versions() + observed.operations() + operation;
  }

  /** Adds the edges along the chains, and those that order a write after its dependencies. */
  private void addChains() {
    for (int key = 0; key < observed.keys(); key++) {
      chainsOfKey.add(new LinkedHashMap<>());
      int initial = observed.versionBase()[key];
      for (int version = initial + 1; version < observed.versionBase()[key + 1]; version++) {
        graph.add(initial, version, OLDER);
      }
    }
    int[] last = empty.clone();
    for (int at = 0; at < observed.operations(); at++) {
      int version = observed.version()[at];
      int wrote = last[2 * observed.session()[at]];
      int read = last[2 * observed.session()[at] + 1];
      previous[at] = Math.max(wrote, read);
      if (!observed.isWrite()[at]) {
        readers[version]++;
      } else {
        addDependency(Guarantee.MONOTONIC_WRITES, wrote, version);
        addDependency(Guarantee.WRITES_FOLLOW_READS, read, version);
      }
      graph.add(version, newest(at), NOT_NEWER);
      graph.add(version, newestOfKey(at), NOT_NEWER);
      if (last[chain(at)] != NONE) {
        graph.add(newest(last[chain(at)]), newest(at), NOT_NEWER);
      }
      last[chain(at)] = at;
      var ofKey =
          chainsOfKey.get(observed.key()[at]).computeIfAbsent(chain(at), _ -> new ArrayList<>());
      if (!ofKey.isEmpty()) {
        graph.add(newestOfKey(ofKey.getLast()), newestOfKey(at), NOT_NEWER);
      }
      ofKey.add(at);
    }
  }

  private void addDependency(Guarantee guarantee, int operation, int version) {
    if (requires(guarantee) && operation != NONE) {
      graph.add(newest(operation), version, OLDER);
    }
  }

  /**
   * Visits each operation after those that its clock is derived from. Returns false if there is no
   * such order, because a write depends on itself.
   */
  private boolean addReads() {
    var hasNext = new BitSet();
    Arrays.stream(previous).filter(at -> at != NONE).forEach(hasNext::set);
    var entered = new BitSet();
    var done = new BitSet();
    var path = new ArrayDeque<Integer>();
    for (int root = 0; root < observed.operations(); root = done.nextClearBit(root)) {
      path.push(root);
      while (!path.isEmpty()) {
        int at = path.element();
        entered.set(at);
        int source = previous[at] == NONE || done.get(previous[at]) ? source(at) : previous[at];
        if (source == NONE || done.get(source)) {
          visit(path.pop(), !hasNext.get(at));
          done.set(at);
        } else if (entered.get(source)) {
          return false;
        } else {
          path.push(source);
        }
      }
    }
    return true;
  }

  /**
   * Returns the write whose clock a read needs. Only writes that follow reads have to be stored.
   */
  private int source(int operation) {
    return observed.isWrite()[operation] || !requires(Guarantee.WRITES_FOLLOW_READS)
        ? NONE
        : observed.writer()[observed.version()[operation]];
  }

  private void visit(int at, boolean endsSession) {
    Budget.spend(empty.length);
    int session = observed.session()[at];
    int version = observed.version()[at];
    if (observed.isWrite()[at]) {
      int[] reads = orEmpty(requires(Guarantee.WRITES_FOLLOW_READS) ? ofReads[session] : null);
      dependencies[version] = readers[version] > 0 ? reads : null;
      ofWrites[session] = including(at, reads);
    } else {
      int[] returned = orEmpty(dependencies[version]);
      if (requires(Guarantee.MONOTONIC_WRITES) && !observed.isInitial(version)) {
        returned = including(observed.writer()[version], returned);
      }
      if (--readers[version] == 0) {
        dependencies[version] = null;
      }
      addSeen(at, requires(Guarantee.READ_YOUR_WRITES) ? ofWrites[session] : null, returned);
      addSeen(at, requires(Guarantee.MONOTONIC_READS) ? ofReads[session] : null, returned);
      int[] merged = including(at, orEmpty(ofReads[session]));
      for (int chain = 0; chain < merged.length; chain++) {
        merged[chain] = Math.max(merged[chain], returned[chain]);
      }
      ofReads[session] = merged;
    }
    if (endsSession) {
      ofWrites[session] = null;
      ofReads[session] = null;
    }
  }

  private int[] orEmpty(int @Nullable [] clock) {
    return clock == null ? empty : clock;
  }

  /** Returns a copy of a clock that includes an operation's chain up to that operation. */
  private int[] including(int operation, int[] clock) {
    int[] copy = clock.clone();
    copy[chain(operation)] = Math.max(copy[chain(operation)], operation);
    return copy;
  }

  /**
   * Orders the versions of its key that a read sees before the one that it returned.
   *
   * @param implied what that version depends on, and so needs no further edge
   */
  private void addSeen(int read, int @Nullable [] seen, int[] implied) {
    if (seen == null) {
      return;
    }
    chainsOfKey
        .get(observed.key()[read])
        .forEach((chain, operations) -> {
          if (seen[chain] > implied[chain]) {
            int found = Collections.binarySearch(operations, seen[chain]);
            int last = found >= 0 ? found : -found - 2;
            if (last >= 0 && operations.get(last) > implied[chain]) {
              graph.add(newestOfKey(operations.get(last)), observed.version()[read], NOT_NEWER);
            }
          }
        });
  }

  private Optional<List<int[]>> orders() {
    int[] component = StrongComponents.of(graph, 1 << NOT_NEWER | 1 << OLDER);
    var taken = new BitSet();
    for (int vertex = 0; vertex < graph.vertices(); vertex++) {
      if (vertex < observed.versions()) {
        if (taken.get(component[vertex])) {
          return Optional.empty();
        }
        taken.set(component[vertex]);
      }
      for (int edge = graph.first(vertex); edge != Digraph.NONE; edge = graph.next(edge)) {
        if (graph.kind(edge) == OLDER && component[vertex] == component[graph.to(edge)]) {
          return Optional.empty();
        }
      }
    }
    var orders = new ArrayList<int[]>();
    for (int key = 0; key < observed.keys(); key++) {
      int[] bases = observed.versionBase();
      orders.add(KeyGraph.places(Arrays.copyOfRange(component, bases[key], bases[key + 1])));
    }
    return Optional.of(orders);
  }
}
