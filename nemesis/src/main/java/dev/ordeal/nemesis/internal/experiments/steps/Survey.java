package dev.ordeal.nemesis.internal.experiments.steps;

import dev.ordeal.checkers.internal.events.FaultTargets;
import dev.ordeal.checkers.internal.facts.Inventory.Item;
import dev.ordeal.checkers.internal.facts.Inventory.Kind;
import dev.ordeal.checkers.internal.facts.Inventory.Sent;
import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.internal.capabilities.LinkRequests.Request;
import dev.ordeal.harness.cluster.internal.capabilities.LinkRequests.Role;
import dev.ordeal.nemesis.internal.experiments.catalogue.Procedure;
import dev.ordeal.nemesis.internal.experiments.catalogue.SeenRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Takes the inventory of a session: every request that may write, whether or not it has got
 * experiments, and the tables and kinds of fault. This class is mutable.
 */
final class Survey {
  private final Supplier<List<Request>> seen;
  private final UnaryOperator<String> service;
  private final Predicate<Link> isTested;
  private final List<Request> atStart;
  private final Map<String, Procedure> listed = new LinkedHashMap<>();
  private Optional<List<Request>> atBaseline = Optional.empty();

  /**
   * Begins before the baseline.
   *
   * @param service returns the service of a node
   * @param isTested whether the requests of a link get experiments
   */
  Survey(Supplier<List<Request>> seen, UnaryOperator<String> service, Predicate<Link> isTested) {
    this.seen = seen;
    this.service = service;
    this.isTested = isTested;
    this.atStart = seen.get();
  }

  /** Takes note of the list. The first call ends the baseline. */
  void list(List<Procedure> experiments) {
    atBaseline = Optional.of(atBaseline.orElseGet(seen));
    experiments.forEach(one -> listed.put(one.name(), one));
  }

  List<Item> items() {
    var all = new ArrayList<Item>();
    var now = seen.get();
    var before = byName(atStart);
    var baseline = byName(atBaseline.orElse(now));
    byName(now)
        .forEach((key, alike) -> {
          long early = count(before.getOrDefault(key, List.of()));
          var underLoad = baseline.getOrDefault(key, List.of());
          long count = count(underLoad) - early;
          if (alike.stream().anyMatch(one -> one.role().compareTo(Role.WRITE) >= 0)) {
            all.addAll(items(alike, sent(alike, early, count), count > 0 ? underLoad : List.of()));
          }
        });
    var byKind = new TreeMap<String, List<String>>();
    for (Procedure one : listed.values()) {
      one.kinds()
          .forEach(kind -> byKind.computeIfAbsent(kind, any -> new ArrayList<>()).add(one.name()));
    }
    byKind.forEach((kind, names) -> all.add(new Item(Kind.FAULT, "", kind, Sent.REGULARLY, names)));
    return all.stream().distinct().toList();
  }

  private List<Item> items(List<Request> alike, Sent sent, List<Request> underLoad) {
    Request first = alike.get(0);
    var request =
        new SeenRequest(
            service.apply(first.link().from()),
            service.apply(first.link().to()),
            first.name(),
            first.role(),
            first.hasResponse(),
            Duration.ZERO);
    String link = new FaultTargets.Link(request.from(), request.to()).name();
    var experiments = listed.values().stream().filter(request::isEventOf).map(Procedure::name);
    var items =
        new ArrayList<>(
            List.of(new Item(Kind.REQUEST, link, first.name(), sent, experiments.toList())));
    alike.stream()
        .filter(one -> one.role() == Role.OPAQUE && sent != Sent.ELSEWHERE)
        .map(Request::unreadable)
        .max(String::compareTo)
        .ifPresent(
            protocol -> items.add(new Item(Kind.UNREADABLE, link, protocol, sent, List.of())));
    underLoad.stream()
        .flatMap(one -> one.tables().stream())
        .forEach(table -> items.add(new Item(Kind.TABLE, link, table, Sent.REGULARLY, List.of())));
    return items;
  }

  private Sent sent(List<Request> alike, long atItsStart, long inBaseline) {
    if (alike.stream().map(Request::link).noneMatch(isTested)) {
      return Sent.ELSEWHERE;
    } else if (inBaseline > 0) {
      return inBaseline == 1 ? Sent.ONCE : Sent.REGULARLY;
    }
    return atItsStart > 0 ? Sent.AT_START : Sent.AFTER_FAULT;
  }

  /** The requests of the clients are the actions themselves, and those to peers are replication. */
  private Map<List<String>, List<Request>> byName(List<Request> requests) {
    return requests.stream()
        .filter(one -> !one.link().from().equals(Network.CLIENTS))
        .filter(one -> !service.apply(one.link().from()).equals(service.apply(one.link().to())))
        .collect(
            Collectors.groupingBy(
                one ->
                    List.of(
                        service.apply(one.link().from()),
                        service.apply(one.link().to()),
                        one.name()),
                LinkedHashMap::new,
                Collectors.toList()));
  }

  private static long count(List<Request> requests) {
    return requests.stream().mapToLong(Request::count).sum();
  }
}
