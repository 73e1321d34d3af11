package dev.ordeal.nemesis.internal.schedule;

import dev.ordeal.harness.cluster.internal.capabilities.LinkRequests;
import dev.ordeal.nemesis.internal.catalogue.Procedure;
import dev.ordeal.nemesis.internal.catalogue.SeenRequest;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the experiments that would only repeat another one of the same transaction. A fault rolls
 * an uncommitted transaction back, whichever statement it meets. The first write, the last write
 * and the commit therefore stand for all statements, and the first write and the commit suffice for
 * a restart.
 *
 * @param places those of the statements that always follow a write
 */
record Transactions(Map<SeenRequest, LinkRequests.Place> places) {
  static final Transactions NONE = new Transactions(Map.of());

  static Transactions of(Map<SeenRequest, List<LinkRequests.Request>> requests) {
    var places = new HashMap<SeenRequest, LinkRequests.Place>();
    requests.forEach(
        (key, alike) ->
            places.put(
                key, Collections.min(alike.stream().map(LinkRequests.Request::place).toList())));
    places.values().removeIf(LinkRequests.Place.OUTER::equals);
    return new Transactions(places);
  }

  boolean isRedundant(Procedure one) {
    return places.entrySet().stream()
        .anyMatch(
            statement ->
                statement.getKey().isEventOf(one)
                    && (statement.getValue() == LinkRequests.Place.INNER || one.restarts()));
  }
}
