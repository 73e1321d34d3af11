package dev.ordeal.results.report.internal.page;

import dev.ordeal.checkers.internal.timeline.AppliedFault;
import dev.ordeal.results.report.internal.ValueText;
import dev.ordeal.results.run.RunInfo.ClusterInfo;
import dev.ordeal.results.run.RunInfo.ServiceInfo;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** The services of a run and the links between them, each with the faults that it met. */
final class PageServices {
  private static final String CLIENTS = "clients";
  private static final int WORDS = 200;

  /** Five nodes have ten links. */
  private static final int MOST_PEERS = 5;

  private PageServices() {}

  /** Returns each service, dependents first, followed by the links that start at it. */
  static List<Map<String, Object>> of(ClusterInfo cluster, List<AppliedFault> faults) {
    var services = new ArrayList<>(cluster.services());
    Collections.reverse(services);
    var rows = new ArrayList<Map<String, Object>>();
    for (ServiceInfo service : services) {
      if (!Collections.disjoint(service.nodes(), cluster.clientsAt())) {
        rows.add(link(CLIENTS, List.of(CLIENTS), service, faults));
      }
    }
    for (ServiceInfo service : services) {
      String about =
          service.kind()
              + (service.nodes().size() > 1 ? ": " + String.join(" ", service.nodes()) : "")
              + (service.isExempt() ? ", exempt from faults" : "");
      Predicate<AppliedFault> hits =
          fault -> !Collections.disjoint(fault.targets().nodes(), service.nodes());
      var amongPeers = between(service.nodes(), service.nodes());
      rows.add(row(service.name(), about, false, faults, hits.or(amongPeers)));
      if (faults.stream().anyMatch(amongPeers)) {
        rows.addAll(peerLinks(service, faults));
      }
      cluster.services().stream()
          .filter(other -> service.dependencies().contains(other.name()))
          .forEach(other -> rows.add(link(service.name(), service.nodes(), other, faults)));
    }
    return rows;
  }

  /** Returns a row for each pair of a service's nodes, or one for all if they are many. */
  private static List<Map<String, Object>> peerLinks(
      ServiceInfo service, List<AppliedFault> faults) {
    List<String> nodes = service.nodes();
    if (nodes.size() > MOST_PEERS) {
      return List.of(
          row(service.name() + " ↔ " + service.name(), "", true, faults, between(nodes, nodes)));
    }
    var rows = new ArrayList<Map<String, Object>>();
    for (String one : nodes) {
      for (String other : nodes.subList(nodes.indexOf(one) + 1, nodes.size())) {
        rows.add(row(one + " ↔ " + other, "", true, faults, between(List.of(one), List.of(other))));
      }
    }
    return rows;
  }

  private static Map<String, Object> link(
      String from, List<String> senders, ServiceInfo to, List<AppliedFault> faults) {
    String about = to.isHttp() ? "HTTP" : "";
    return row(from + " → " + to.name(), about, true, faults, between(senders, to.nodes()));
  }

  /** A fault of either direction affects the connections of a link. */
  private static Predicate<AppliedFault> between(List<String> some, List<String> others) {
    return fault ->
        fault.targets().links().stream()
            .anyMatch(link ->
                (some.contains(link.from()) && others.contains(link.to()))
                    || (some.contains(link.to()) && others.contains(link.from())));
  }

  private static Map<String, Object> row(
      String name,
      String about,
      boolean isLink,
      List<AppliedFault> faults,
      Predicate<AppliedFault> hits) {
    return Map.of(
        "name",
        name,
        "about",
        ValueText.escape(about, WORDS),
        "isLink",
        isLink,
        "faults",
        IntStream.range(0, faults.size()).filter(at -> hits.test(faults.get(at))).boxed().toList());
  }
}
