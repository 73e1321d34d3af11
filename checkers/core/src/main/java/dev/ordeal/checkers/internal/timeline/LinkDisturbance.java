package dev.ordeal.checkers.internal.timeline;

import dev.ordeal.checkers.internal.events.FaultTargets.Link;
import dev.ordeal.checkers.timeline.FaultTrait;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a fault did to the links of the clients.
 *
 * @param kind the built-in kind of fault, or the one that a custom fault acted as
 */
public record LinkDisturbance(String kind, Set<Link> links) {
  /** The field of a custom fault's injection that names the built-in kind that it acts as. */
  public static final String ACTS_AS = "acts-as";

  /** The field of a custom fault's injection that lists its links, separated by spaces. */
  public static final String LINKS = "client-links";

  /** The field of a custom fault's heal that states that its links were disturbed until then. */
  public static final String STEADY = "steady";

  /** Returns the disturbance of a fault, or empty unless all its links are those of clients. */
  static Optional<LinkDisturbance> of(AppliedFault fault) {
    var parameters = fault.impact().parameters();
    var links =
        parameters.containsKey(ACTS_AS)
            ? Stream.of(parameters.getOrDefault(LINKS, "").split(" ", -1))
                .flatMap(name -> Link.parse(name).stream())
                .collect(Collectors.toSet())
            : fault.targets().links();
    return Optional.of(parameters.getOrDefault(ACTS_AS, fault.kind()))
        .filter(kind -> FaultTraits.has(kind, FaultTrait.AFFECTS_LINKS))
        .filter(any -> !links.isEmpty() && links.stream().allMatch(Link::isOfClients))
        .map(kind -> new LinkDisturbance(kind, links));
  }

  /** Returns whether it includes a link of a node. */
  boolean covers(String node) {
    return links.stream().anyMatch(link -> link.from().equals(node) || link.to().equals(node));
  }

  /** Returns whether it includes both directions of each link. */
  boolean isTwoWay() {
    return links.stream().allMatch(link -> links.contains(new Link(link.to(), link.from())));
  }
}
