package dev.ordeal.harness.internal.agent;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import dev.ordeal.agent.Protocol.Scope;
import dev.ordeal.agent.Protocol.Sight;
import dev.ordeal.checkers.internal.events.IoMeasure;
import dev.ordeal.checkers.internal.events.IoMeasure.Kind;
import dev.ordeal.checkers.internal.events.IoMeasure.Result;
import dev.ordeal.harness.internal.agent.IoAudit.Connection;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;

/**
 * What the agents of one node saw, compared with its traffic and its files. Time is divided into
 * periods, each of which ends with an audit. Thread-safe.
 */
final class NodeIo {
  private static final int MOST_FILES = 20;

  /** A crash can lose an agent's last report, so one unexplained period proves nothing. */
  private static final int BLIND_PERIODS = 2;

  private record Part(Scope scope, String name) {
    static Part ofPeer(String peer) {
      return new Part(peer.isEmpty() ? Scope.INCOMING : Scope.OUTGOING, peer);
    }
  }

  private final String node;
  private final Map<Part, Sight> visibilities = new HashMap<>();
  private final Map<Part, Integer> lastSeen = new HashMap<>();

  /** For each peer with traffic, the number of periods in which the agents saw none of it. */
  private final Map<String, Integer> unexplained = new TreeMap<>();

  /** For each audit, the files whose change no JVM of the node saw. */
  private final Map<String, Set<String>> unseenFiles = new HashMap<>();

  /**
   * For each peer, the source ports with traffic in each period in which no agent reported them.
   */
  private final Map<String, List<List<Integer>>> unreported = new HashMap<>();

  private Map<String, Instant> sent = Map.of();
  private Set<Connection> connections = Set.of();
  private int starts;
  private int period;
  private boolean hasChangedFiles;

  NodeIo(String node) {
    this.node = node;
  }

  synchronized void saw(Scope scope, String name, Sight visibility) {
    var part = new Part(scope, name);
    visibilities.merge(part, visibility, BinaryOperator.maxBy(Comparator.<Sight>naturalOrder()));
    lastSeen.put(part, period);
  }

  synchronized void audited(String number, boolean hasChanges, List<String> unseen) {
    hasChangedFiles |= hasChanges;
    unseenFiles.computeIfAbsent(number, any -> new TreeSet<>(unseen)).retainAll(Set.copyOf(unseen));
  }

  /**
   * Ends a period. The first one only establishes the baseline.
   *
   * @param lastSent as {@link IoAudit.Proxies#lastSent} returns it
   */
  synchronized void endPeriod(Map<String, Instant> lastSent) {
    lastSent.forEach((peer, time) -> {
      if (period > 0 && !time.equals(sent.get(peer))) {
        // Data may reach the proxy in the period after its call.
        boolean isSeen = lastSeen.getOrDefault(Part.ofPeer(peer), -1) >= period - 1;
        unexplained.merge(peer, isSeen ? 0 : 1, Integer::sum);
      }
    });
    sent = lastSent;
    period++;
  }

  /**
   * Notes the connections that sent data unseen since the last call, which the calls seen on other
   * connections of the same link do not explain. A period with a crash may have lost reports.
   *
   * @param newStarts the number of JVMs that the node has started
   */
  synchronized void compare(Set<Connection> recent, int newStarts) {
    if (newStarts == starts) {
      recent.stream()
          .filter(one -> !connections.contains(one) && isUnseen(one.port()))
          .collect(groupingBy(Connection::peer, mapping(Connection::port, toList())))
          .forEach((peer, ports) ->
              unreported.computeIfAbsent(peer, any -> new ArrayList<>()).add(ports));
    }
    connections = recent;
    starts = newStarts;
  }

  private boolean isUnseen(int port) {
    return !visibilities.containsKey(new Part(Scope.CONNECTION, Integer.toString(port)));
  }

  /** The report of a port may follow the response of another JVM of the node. */
  private boolean hasUnseenConnections(String peer) {
    return unreported.getOrDefault(peer, List.of()).stream()
            .filter(ports -> ports.stream().anyMatch(this::isUnseen))
            .count()
        >= BLIND_PERIODS;
  }

  synchronized boolean hasPointsIn(String packageName) {
    return visibilities.containsKey(new Part(Scope.PACKAGE, packageName));
  }

  synchronized List<IoMeasure> measures() {
    var all = new ArrayList<IoMeasure>();
    unexplained.forEach((peer, periods) ->
        all.add(
            new IoMeasure(
                Kind.LINK,
                peer.isEmpty() ? "any->" + node : node + "->" + peer,
                periods >= BLIND_PERIODS || hasUnseenConnections(peer)
                    ? Result.UNSEEN
                    : result(Part.ofPeer(peer)))));
    if (visibilities.containsKey(new Part(Scope.CHILDREN, ""))) {
      all.add(new IoMeasure(Kind.PROCESS, node + "->children", Result.UNSEEN));
    }
    var files = unseenNames();
    files.forEach(file -> all.add(new IoMeasure(Kind.FILE, node + "/" + file, Result.UNSEEN)));
    if (unseenFiles.isEmpty()) {
      all.add(new IoMeasure(Kind.FILE, node + "/", Result.UNMEASURED));
    } else if (hasChangedFiles && files.isEmpty()) {
      all.add(new IoMeasure(Kind.FILE, node + "/", result(new Part(Scope.FILES, ""))));
    }
    return all;
  }

  /**
   * Returns names that are the same in each run, as a waiver needs: without numbers, and without
   * short-lived companions such as {@code orders.db-journal}.
   */
  private List<String> unseenNames() {
    var names = new TreeSet<String>();
    unseenFiles
        .values()
        .forEach(some -> some.forEach(one -> names.add(one.replaceAll("\\d+", "N"))));
    return names.stream()
        .filter(name -> !names.contains(name.substring(0, Math.max(0, name.lastIndexOf('-')))))
        .limit(MOST_FILES)
        .toList();
  }

  private Result result(Part part) {
    return switch (visibilities.getOrDefault(part, Sight.NAMELESS)) {
      case NAMELESS -> Result.UNSEEN;
      case EXCLUDED -> Result.EXCLUDED;
      case POINTS -> Result.SEEN;
    };
  }
}
