package dev.ordeal.harness.internal.packets;

import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.Network.Disturbance;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Probes;
import dev.ordeal.harness.cluster.Question;
import dev.ordeal.harness.internal.InParallel;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Probes each link from within the network namespace of its source node. */
public final class PacketProbes implements Probes {
  private static final int TIMED_OUT = 124;
  private static final int BROKEN_OFF = 1;

  /** Additional time for the shell to start. */
  private static final Duration OF_SHELL = Duration.ofMillis(500);

  /**
   * Connects, sends the probe, and waits for the expected response, any byte, or the end of the
   * stream.
   */
  private static final String SCRIPT =
      """
      exec 3<>/dev/tcp/$0/$1 || exit 9
      [ -z "$2" ] && exit 0
      printf '%b' "$2" >&3
      while IFS= LC_ALL=C read -r -N 1 byte <&3; do
        said+=$byte
        [[ $said == *"$3"* ]] && exit 0
      done
      [ -z "$3" ]
      """;

  private final Question question;
  private final Probes direct;
  private final Function<String, Optional<NetworkNamespace>> namespaces;
  private final Function<String, Optional<HostPort>> homes;

  /**
   * Creates the probes.
   *
   * @param direct probes the client links
   * @param namespaces returns the namespace of a running node, by name
   * @param homes returns the address at which a running node listens, by name
   */
  public PacketProbes(
      Question question,
      Probes direct,
      Function<String, Optional<NetworkNamespace>> namespaces,
      Function<String, Optional<HostPort>> homes) {
    this.question = question;
    this.direct = direct;
    this.namespaces = namespaces;
    this.homes = homes;
  }

  @Override
  public Reply node(Node node) {
    return direct.node(node);
  }

  @Override
  public void prepare(Collection<Node> nodes) {
    direct.prepare(nodes);
  }

  @Override
  public boolean reachesDirectly(Node node) {
    return direct.reachesDirectly(node);
  }

  /** Only client links can be a problem: with dropped packets, even connecting fails visibly. */
  @Override
  public Optional<String> objection(Collection<Link> links, Disturbance disturbance) {
    return direct.objection(ofClients(links), disturbance);
  }

  private static List<Link> ofClients(Collection<Link> links) {
    return links.stream().filter(link -> link.from().equals(Network.CLIENTS)).toList();
  }

  @Override
  public Map<Link, Reply> links(Collection<Link> links, int bytes, Duration patience) {
    var replies = new ConcurrentHashMap<>(direct.links(ofClients(links), bytes, patience));
    var others = links.stream().filter(link -> !link.from().equals(Network.CLIENTS)).toList();
    InParallel.run(
        "probing",
        others,
        link -> ask(link, patience).ifPresent(reply -> replies.put(link, reply)));
    return replies.entrySet().stream()
        .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  private Optional<Reply> ask(Link link, Duration patience) {
    var home = homes.apply(link.to());
    return namespaces
        .apply(link.from())
        .flatMap(namespace -> home.map(to -> ask(namespace, to, patience)));
  }

  private Reply ask(NetworkNamespace namespace, HostPort to, Duration patience) {
    long start = System.nanoTime();
    var command =
        List.of(
            "timeout",
            String.format(Locale.ROOT, "%.3f", patience.plus(OF_SHELL).toMillis() / 1e3),
            "bash",
            "-c",
            SCRIPT,
            to.host(),
            "" + to.port(),
            escaped(question.says()),
            question.answer().orElse(""));
    int code = namespace.run(command, "").code();
    var answer =
        switch (code) {
          case 0 -> Answer.ANSWERED;
          case TIMED_OUT -> Answer.SILENT;
          case BROKEN_OFF -> Answer.RESET;
          default -> Answer.REFUSED;
        };
    return new Reply(answer, Duration.ofNanos(System.nanoTime() - start));
  }

  /** Escapes each byte in octal, for {@code printf %b}. */
  private static String escaped(String bytes) {
    return bytes
        .chars()
        .mapToObj(c -> String.format(Locale.ROOT, "\\0%03o", c))
        .collect(Collectors.joining());
  }
}
