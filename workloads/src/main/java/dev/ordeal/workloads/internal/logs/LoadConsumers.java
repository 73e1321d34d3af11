package dev.ordeal.workloads.internal.logs;

import dev.ordeal.checkers.logs.internal.LogSteps;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;

/**
 * The consumers of the load during a final phase. They continue without a seek, which would hide a
 * watch that has not resumed, until they have received the markers. A consumer whose operation
 * fails has lost its position, and gives up. A member joins the group again instead.
 *
 * @param due for each client that is to follow, when it may poll next
 * @param markers for each key, the offset after its marker, or {@link #UNKNOWN}
 * @param joins the outcomes of the phase's subscriptions
 */
record LoadConsumers(
    Consuming consumers,
    int clients,
    Map<Integer, Long> due,
    Map<String, Long> markers,
    Set<Op.Type> joins) {
  private static final long UNKNOWN = Long.MAX_VALUE;
  private static final long IN_FLIGHT = Long.MAX_VALUE;

  /** Returns an instance in which no consumer follows. */
  static LoadConsumers none(Consuming consumers, int clients) {
    return new LoadConsumers(consumers, clients, Map.of(), Map.of(), Set.of());
  }

  /** Returns the consumers as a history has left them. */
  static LoadConsumers after(History history, Consuming fresh, int clients) {
    Consuming consumers = fresh;
    var due = new TreeMap<Integer, Long>();
    for (int at = 0; at < history.size(); at++) {
      if (history.process(at) % clients >= Consuming.first(clients)) {
        consumers = consumers.after(history.get(at), clients);
        due.put(history.process(at) % clients, 0L);
      }
    }
    var markers = new TreeMap<String, Long>();
    fresh.keys().forEach(key -> markers.put(key, UNKNOWN));
    return new LoadConsumers(consumers, clients, due, markers, Set.of());
  }

  private LoadConsumers with(int client, long time) {
    var all = new TreeMap<>(due);
    all.put(client, time);
    return new LoadConsumers(consumers, clients, all, markers, joins);
  }

  /** Returns whether a client still follows, and so must not seek. */
  boolean isBehind(int client) {
    if (!due.containsKey(client)) {
      return false;
    } else if (consumers.isMember(client, clients)) {
      // Each function that a final phase has tried must succeed once.
      return isGroupBehind() || !(joins.isEmpty() || joins.contains(Op.Type.OK));
    }
    return consumers.state(client).attached() == Consuming.Attached.BY_SEEK
        && lacksMarker(List.of(client));
  }

  private boolean isGroupBehind() {
    return lacksMarker(
        due.keySet().stream().filter(one -> consumers.isMember(one, clients)).toList());
  }

  /** Returns whether the markers have been sent, and a consumer has not received them. */
  boolean awaitMarkers() {
    return !markers.containsValue(UNKNOWN) && due.keySet().stream().anyMatch(this::isBehind);
  }

  private boolean lacksMarker(List<Integer> together) {
    return markers.entrySet().stream()
        .anyMatch(marker ->
            together.stream()
                .map(one -> consumers.state(one).next().getOrDefault(marker.getKey(), 0L))
                .allMatch(next -> next < marker.getValue()));
  }

  /** Returns whether a client's operation in flight is one of {@link #due(int, long)}. */
  boolean isBusy(int client) {
    return due.getOrDefault(client, 0L) == IN_FLIGHT;
  }

  /** Returns the operation that a client is to begin at a time, if there is one. */
  Optional<Op> due(int client, long now) {
    if (due.getOrDefault(client, IN_FLIGHT) > now || !isBehind(client)) {
      return Optional.empty();
    }
    boolean subscribes =
        consumers.isMember(client, clients)
            && (consumers.state(client).attached() != Consuming.Attached.TO_GROUP
                || !isGroupBehind());
    return Optional.of(subscribes ? Op.invoke("subscribe", consumers.keys()) : LogOps.POLL);
  }

  LoadConsumers begin(int client) {
    return with(client, IN_FLIGHT);
  }

  /** Returns whether a completion brings its client new records. */
  boolean advances(Op completion) {
    int client = completion.process() % clients;
    return !consumers
        .state(client)
        .next()
        .equals(consumers.after(completion, clients).state(client).next());
  }

  /**
   * Returns the consumers after any operation of the phase.
   *
   * @param later when a client that got nothing polls again
   */
  LoadConsumers after(Op completion, long later) {
    int client = completion.process() % clients;
    var known = new TreeMap<>(markers);
    if (completion.type() == Op.Type.OK && completion.f().equals("send")) {
      LogSteps.of(completion.value())
          .sends()
          .forEach(one -> known.put(one.key(), one.offset() + 1));
    }
    var outcomes = new HashSet<>(joins);
    if (completion.f().equals("subscribe")) {
      outcomes.add(completion.type());
    }
    var all =
        new LoadConsumers(consumers.after(completion, clients), clients, due, known, outcomes);
    return isBusy(client) ? all.with(client, advances(completion) ? 0 : later) : all;
  }

  LongStream alarms() {
    return due.values().stream().mapToLong(Long::longValue).filter(time -> time != IN_FLIGHT);
  }
}
