package dev.ordeal.checkers.sessions;

import dev.ordeal.checkers.internal.Digraph;
import dev.ordeal.checkers.internal.StrongComponents;
import java.util.Arrays;
import java.util.Optional;

/**
 * The constraints that the session guarantees impose on the versions of one key, as a graph of "not
 * newer than" edges.
 *
 * <p>The vertices are the key's versions and, for each operation, the newest version that its
 * session has written so far (for a write) or read so far (for a read). Under any version order,
 * the newest of a set of versions is one of them, so these extra vertices also have a place in that
 * order. A few edges per operation then express all constraints:
 *
 * <ul>
 *   <li>neither the version that an operation wrote or read nor the previous newest version is
 *       newer than the newest so far;
 *   <li>each guarantee: the newest version that the session wrote or read earlier is not newer than
 *       the one that it now reads, or is older than the one that it now writes;
 *   <li>the initial version is older than every other.
 * </ul>
 *
 * <p>A version order that satisfies the guarantees exists if and only if no strongly connected
 * component contains two versions or an "older than" edge. If one does, two distinct versions would
 * each be not newer than the other, or a version would be older than itself. If none does, a
 * topological order of the components is such an order: every path leads to the same version or a
 * later one, and to a later one if it includes an "older than" edge.
 */
final class KeyGraph {
  /** Kinds of edges that apply regardless of the guarantees being checked. */
  private static final int STRUCTURE = Guarantee.values().length;

  private static final int INITIAL_FIRST = STRUCTURE + 1;
  private static final int ALWAYS = 1 << STRUCTURE | 1 << INITIAL_FIRST;
  private static final int NONE = -1;

  private final RegisterObservations observed;
  private final int key;
  private final int base;
  private final int versions;
  private final Digraph graph;

  private KeyGraph(RegisterObservations observed, int key) {
    this.observed = observed;
    this.key = key;
    this.base = observed.versionBase()[key];
    this.versions = observed.versionBase()[key + 1] - base;
    int operations = observed.keyBase()[key + 1] - observed.keyBase()[key];
    this.graph = new Digraph(versions + operations, versions + 4 * operations);
  }

  /**
   * Each session's latest write and read vertices. An entry is valid only for the key in its stamp.
   */
  static final class Sessions {
    private final int[] stamp;
    private final int[] written;
    private final int[] read;

    Sessions(int sessions) {
      stamp = new int[sessions];
      written = new int[sessions];
      read = new int[sessions];
      Arrays.fill(stamp, NONE);
    }

    private void enter(int session, int key) {
      if (stamp[session] != key) {
        stamp[session] = key;
        written[session] = NONE;
        read[session] = NONE;
      }
    }
  }

  /** Builds the graph of a key. {@code sessions} is scratch space that all keys share. */
  static KeyGraph of(RegisterObservations observed, int key, Sessions sessions) {
    var graph = new KeyGraph(observed, key);
    for (int version = 1; version < graph.versions; version++) {
      graph.graph.add(0, version, INITIAL_FIRST);
    }
    int from = observed.keyBase()[key];
    int to = observed.keyBase()[key + 1];
    for (int at = from; at < to; at++) {
      graph.add(observed.byKey()[at], graph.versions + at - from, sessions);
    }
    return graph;
  }

  private void add(int operation, int newest, Sessions sessions) {
    int session = observed.session()[operation];
    int version = observed.version()[operation] - base;
    sessions.enter(session, key);
    int written = sessions.written[session];
    int read = sessions.read[session];
    boolean isWrite = observed.isWrite()[operation];
    int before = isWrite ? written : read;
    graph.add(version, newest, STRUCTURE);
    if (before != NONE) {
      graph.add(before, newest, STRUCTURE);
    }
    if (written != NONE) {
      var guarantee = isWrite ? Guarantee.MONOTONIC_WRITES : Guarantee.READ_YOUR_WRITES;
      graph.add(written, version, guarantee.ordinal());
    }
    if (read != NONE) {
      var guarantee = isWrite ? Guarantee.WRITES_FOLLOW_READS : Guarantee.MONOTONIC_READS;
      graph.add(read, version, guarantee.ordinal());
    }
    (isWrite ? sessions.written : sessions.read)[session] = newest;
  }

  /**
   * Returns the position of each version in an order that satisfies the guarantees, if there is
   * one.
   *
   * @param guarantees a set of {@link Guarantee#bit}s
   */
  Optional<int[]> order(int guarantees) {
    int[] component = StrongComponents.of(graph, guarantees | ALWAYS);
    if (broken(component, guarantees) != NONE) {
      return Optional.empty();
    }
    return Optional.of(places(Arrays.copyOf(component, versions)));
  }

  /** Returns the topological position of each version, given their distinct components. */
  static int[] places(int[] components) {
    int[] last = components.clone();
    Arrays.sort(last);
    int[] place = new int[last.length];
    Arrays.setAll(place, at -> last.length - 1 - Arrays.binarySearch(last, components[at]));
    return place;
  }

  /**
   * Returns the versions of a strongly connected component that cannot be ordered, or an empty
   * array if there is none.
   */
  int[] contradiction(int guarantees) {
    int[] component = StrongComponents.of(graph, guarantees | ALWAYS);
    int broken = broken(component, guarantees);
    if (broken == NONE) {
      return new int[0];
    }
    int count = 0;
    int[] members = new int[versions];
    for (int version = 0; version < versions; version++) {
      if (component[version] == broken) {
        members[count++] = version;
      }
    }
    int[] narrow =
        NarrowCycle.of(
            graph, guarantees | ALWAYS, component, versions, Arrays.copyOf(members, count));
    for (int i = 0; i < narrow.length; i++) {
      narrow[i] += base;
    }
    return narrow;
  }

  private int broken(int[] component, int guarantees) {
    boolean[] holds = new boolean[graph.vertices()];
    for (int version = 0; version < versions; version++) {
      if (holds[component[version]]) {
        return component[version];
      }
      holds[component[version]] = true;
    }
    for (int vertex = versions; vertex < graph.vertices(); vertex++) {
      for (int edge = graph.first(vertex); edge >= 0; edge = graph.next(edge)) {
        if (isStrict(graph.kind(edge))
            && (guarantees >>> graph.kind(edge) & 1) != 0
            && component[vertex] == component[graph.to(edge)]) {
          return component[vertex];
        }
      }
    }
    return NONE;
  }

  private static boolean isStrict(int kind) {
    return kind < STRUCTURE && Guarantee.values()[kind].isStrict();
  }
}
