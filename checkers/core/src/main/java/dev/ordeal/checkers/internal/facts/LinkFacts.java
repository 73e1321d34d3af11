package dev.ordeal.checkers.internal.facts;

import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.internal.events.FaultTargets.Link;
import dev.ordeal.history.internal.fields.PlainFields;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What was measured about the links of a run.
 *
 * @param services the services except jobs; empty unless the cluster is a stack
 * @param uses the links that are proxies
 * @param undeclared for each node that has one, a server outside the trial to which it was
 *     connected for most of the run
 * @param undeclaredHttp for each service that received HTTP or TLS without being declared as such,
 *     {@code http} or {@code https}
 * @param silenced the requests that waited on silenced connections when the final phase ended
 * @param mayMissBypass whether a backend without proxies reports that it cannot see all connections
 */
public record LinkFacts(
    List<Service> services,
    List<LinkUse> uses,
    Map<String, String> undeclared,
    Map<String, String> undeclaredHttp,
    List<Silenced> silenced,
    boolean mayMissBypass) {
  /** The subject that stands for the links of the clients. */
  public static final String CLIENTS = Link.CLIENTS;

  /** The subject that stands for the links between nodes that belong to no named service. */
  public static final String NODES = "nodes";

  /** The facts of a run whose links were not measured. */
  public static final LinkFacts NONE =
      new LinkFacts(List.of(), List.of(), Map.of(), Map.of(), List.of(), false);

  private static final String KEY = "links";

  /** A service, its nodes, and the services to which it declares links. */
  public record Service(String name, List<String> nodes, List<String> dependencies) {
    private Map<String, Object> plain() {
      return new TreeMap<>(Map.of("name", name, "nodes", nodes, "dependencies", dependencies));
    }

    private static Service of(PlainFields fields) {
      return new Service(fields.text("name"), fields.texts("nodes"), fields.texts("dependencies"));
    }
  }

  /**
   * The silenced connections of a link on which the sender waited for a response.
   *
   * @param waiting their number when the final phase ended
   * @param hung the number that the sender did not close within the time limit
   * @param longest the longest wait that was observed
   */
  public record Silenced(String from, String to, long waiting, long hung, Duration longest) {
    private Map<String, Object> plain() {
      return new TreeMap<>(
          Map.of(
              "from",
              from,
              "to",
              to,
              "waiting",
              waiting,
              "hung",
              hung,
              "longest-ms",
              longest.toMillis()));
    }

    private static Silenced of(PlainFields fields) {
      return new Silenced(
          fields.text("from"),
          fields.text("to"),
          fields.number("waiting"),
          fields.number("hung"),
          Duration.ofMillis(fields.number("longest-ms")));
    }
  }

  /** Returns the measurements of a run, if it has any. */
  public static Optional<LinkFacts> in(RecordedFacts recorded) {
    return Optional.ofNullable(recorded.measurements().get(KEY))
        .map(PlainFields::lenient)
        .map(fields ->
            new LinkFacts(
                fields.objects("services", Service::of),
                fields.objects("uses", LinkUse::of),
                fields.entries("undeclared", PlainFields::text),
                fields.entries("undeclared-http", PlainFields::text),
                fields.objects("silenced", Silenced::of),
                fields.flag("may-miss-bypass")));
  }

  /** Returns a copy with these silenced connections. */
  public LinkFacts with(List<Silenced> waiting) {
    return new LinkFacts(services, uses, undeclared, undeclaredHttp, waiting, mayMissBypass);
  }

  /** Returns a copy of the recorded facts with these measurements. */
  public RecordedFacts addedTo(RecordedFacts recorded) {
    var plain = new LinkedHashMap<String, Object>();
    plain.put("services", services.stream().map(Service::plain).toList());
    plain.put("uses", uses.stream().map(LinkUse::plain).toList());
    plain.put("undeclared", new TreeMap<>(undeclared));
    plain.put("undeclared-http", new TreeMap<>(undeclaredHttp));
    plain.put("silenced", silenced.stream().map(Silenced::plain).toList());
    plain.put("may-miss-bypass", mayMissBypass);
    return recorded.with(KEY, plain);
  }

  /** Returns the subjects of the links that some services declare, such as {@code app->db}. */
  public static List<String> declaredBy(List<Service> services) {
    return services.stream()
        .flatMap(from ->
            services.stream()
                .filter(to -> from.dependencies().contains(to.name()))
                .map(to -> new Link(from.name(), to.name()).name()))
        .toList();
  }

  /** Returns a finding for each link among some nodes that was or may have been bypassed. */
  public List<Gap> bypasses(Collection<String> nodes) {
    var gaps = new ArrayList<Gap>();
    for (LinkUse use : uses) {
      if (nodes.contains(use.from()) && nodes.contains(use.to())) {
        String subject = subject(use.from(), use.to());
        bypass(subject, List.of(use))
            .or(() -> new BypassSigns(this).find(subject, List.of(use)))
            .ifPresent(gaps::add);
      }
    }
    return gaps;
  }

  /**
   * Returns whether a link's sender is expected to connect. A dependency is not expected to connect
   * to the service that uses it.
   */
  public boolean isCaller(LinkUse use) {
    return use.isUsed()
        || services.isEmpty()
        || serviceOf(use.from())
            .flatMap(from -> serviceOf(use.to()).map(to -> from.dependencies().contains(to.name())))
            .orElse(false);
  }

  /** Returns the links whose senders are {@linkplain #isCaller expected to connect}, by subject. */
  public Map<String, List<LinkUse>> callers() {
    return uses.stream()
        .filter(this::isCaller)
        .collect(
            Collectors.groupingBy(
                use -> subject(use.from(), use.to()), TreeMap::new, Collectors.toList()));
  }

  /** Returns a finding if some of the links of a subject had direct connections. */
  public static Optional<Gap> bypass(String subject, List<LinkUse> uses) {
    var direct = uses.stream().filter(use -> !use.directPorts().isEmpty()).toList();
    String others = direct.size() > 1 ? ", and " + (direct.size() - 1) + " more" : "";
    return direct.stream()
        .findFirst()
        .map(use ->
            "Direct connections bypassed %s, so faults missed them: %s to %s%s."
                .formatted(name(subject), use.from(), use.directTarget(), others))
        .map(text -> Gap.of(Gap.Cause.LINK_BYPASSED, subject, text));
  }

  /** Returns a subject as part of a sentence. */
  public static String name(String subject) {
    return switch (subject) {
      case CLIENTS -> "the links of the clients";
      case NODES -> "the links between the nodes";
      default -> "the link " + subject;
    };
  }

  /** Returns the service of a node; empty for a job, and outside a stack. */
  public Optional<Service> serviceOf(String node) {
    return services.stream().filter(one -> one.nodes().contains(node)).findFirst();
  }

  /**
   * Returns the subject of the obligation that covers both directions between two ends. Replicas
   * share one, and the service that calls the other comes first.
   */
  public String subject(String one, String other) {
    if (one.equals(CLIENTS) || other.equals(CLIENTS)) {
      return CLIENTS;
    }
    if (services.isEmpty()) {
      return NODES;
    }
    Service first = serviceOf(one).orElse(new Service(one, List.of(), List.of()));
    Service second = serviceOf(other).orElse(new Service(other, List.of(), List.of()));
    int lead = rank(first, second) - rank(second, first);
    return lead > 0 || (lead == 0 && first.name().compareTo(second.name()) < 0)
        ? new Link(first.name(), second.name()).name()
        : new Link(second.name(), first.name()).name();
  }

  /**
   * Returns the link that has this {@linkplain #subject subject}, if both its ends are services.
   */
  public Optional<Link> betweenServices(String subject) {
    return services.stream()
        .flatMap(from -> services.stream().map(to -> new Link(from.name(), to.name())))
        .filter(link -> link.name().equals(subject))
        .findFirst();
  }

  private int rank(Service from, Service to) {
    boolean calls =
        uses.stream()
            .filter(LinkUse::isUsed)
            .anyMatch(use -> from.nodes().contains(use.from()) && to.nodes().contains(use.to()));
    return from.dependencies().contains(to.name()) ? 2 : calls ? 1 : 0;
  }
}
