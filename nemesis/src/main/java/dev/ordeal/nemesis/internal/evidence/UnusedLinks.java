package dev.ordeal.nemesis.internal.evidence;

import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.Services;
import dev.ordeal.harness.cluster.Services.Member;
import dev.ordeal.harness.cluster.Traffic;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Builds the message that explains why a network fault affected none of the system's traffic. The
 * message names the nodes involved and suggests a fix.
 */
final class UnusedLinks {
  private static final int NAMED = 3;
  private static final String HINT = ": does it read place.peers()?";
  private static final String IF_INTENDED = " If this is intended, use .withoutTraffic()";
  private static final Comparator<Link> BY_NAME =
      Comparator.comparing(Link::from).thenComparing(Link::to);

  private final Traffic traffic;
  private final Set<Link> disturbed;
  private final Optional<Services> services;

  UnusedLinks(Traffic traffic, Set<Link> disturbed, Optional<Services> services) {
    this.services = services;
    this.traffic = traffic;
    this.disturbed = disturbed;
  }

  private String hint(Link link) {
    return service(link.to())
        .map(to -> ": does it connect to ${" + to.name() + ".address}?")
        .orElse(HINT);
  }

  private Optional<Member> service(String node) {
    return services.flatMap(all -> all.of(node));
  }

  private boolean isDeclared(Link link) {
    return service(link.from())
        .flatMap(from -> service(link.to()).map(to -> from.dependencies().contains(to.name())))
        .orElse(false);
  }

  static Link back(Link link) {
    return new Link(link.to(), link.from());
  }

  private static boolean isSilent(Link link, Set<Link> used) {
    return !used.contains(link) && !used.contains(back(link));
  }

  private static String others(List<Link> links) {
    if (links.size() == 1) {
      return "";
    }
    var named = new ArrayList<String>();
    links.stream()
        .skip(1)
        .limit(NAMED)
        .forEach(link -> named.add(link.from() + " and " + link.to()));
    int more = links.size() - 1 - NAMED;
    return " The same applies to "
        + String.join(", ", named)
        + (more > 0 ? ", and " + more + " more." : ".");
  }

  /** Explains why the links had no traffic. */
  String silence() {
    var ever = traffic.ever();
    var silent = disturbed.stream().filter(link -> isSilent(link, ever)).toList();
    var pairs =
        silent.stream()
            .filter(link -> !isOfClients(link))
            .map(this::callerFirst)
            .distinct()
            .sorted(BY_NAME)
            .toList();
    if (!pairs.isEmpty()) {
      return noTrafficText(pairs.get(0)) + others(pairs) + fixes();
    }
    if (silent.isEmpty() && disturbed.stream().allMatch(UnusedLinks::isOfClients)) {
      return "the clients used these links, but only at startup or long before the fault:"
          + " do they switch from node.address() to an advertised address?"
          + IF_INTENDED;
    }
    if (silent.isEmpty() && services.isPresent()) {
      return "the services used these links, but only at startup or long before the fault: is the"
          + " dependent down, blocked or idle?"
          + IF_INTENDED;
    }
    return silent.isEmpty()
        ? "the system used these links, but only at startup or long before the fault: do nodes"
            + " advertise addresses other than those of place.peers()?"
            + fixes()
        : "no client ever used the address of "
            + silent.stream()
                .map(UnusedLinks::node)
                .distinct()
                .sorted()
                .collect(Collectors.joining(" or "))
            + ": do clients connect to node.address()?"
            + (ever.stream().anyMatch(UnusedLinks::isOfClients) ? IF_INTENDED : "");
  }

  /** A stack cannot drop packets, and clients always connect through the proxies. */
  private String fixes() {
    return services.isEmpty()
            && traffic.isAvoidable()
            && !disturbed.stream().allMatch(UnusedLinks::isOfClients)
        ? " To cut direct connections, use .packets() on the backend." + IF_INTENDED
        : IF_INTENDED;
  }

  static boolean isOfClients(Link link) {
    return link.from().equals(Network.CLIENTS) || link.to().equals(Network.CLIENTS);
  }

  private static String node(Link ofClients) {
    return ofClients.from().equals(Network.CLIENTS) ? ofClients.to() : ofClients.from();
  }

  /** Puts the dependent first. Among peers, the later node is usually the one that connects. */
  private Link callerFirst(Link link) {
    if (isDeclared(link) != isDeclared(back(link))) {
      return isDeclared(link) ? link : back(link);
    }
    return link.from().compareTo(link.to()) < 0 ? back(link) : link;
  }

  private String noTrafficText(Link pair) {
    return traffic.isAvoidable()
        ? pair.from() + " never used its address for " + pair.to() + hint(pair)
        : pair.from() + " and " + pair.to() + " never communicated: do they need to?";
  }
}
