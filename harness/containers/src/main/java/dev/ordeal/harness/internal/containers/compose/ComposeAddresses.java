package dev.ordeal.harness.internal.containers.compose;

import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The host names and ports of the services in a Compose file. */
final class ComposeAddresses {
  private static final Pattern TCP_PORTS = Pattern.compile("(\\d+)(?:-(\\d+))?(?:/tcp)?");
  private static final int LAST_PORT = 65_535;

  private ComposeAddresses() {}

  /** Returns the name of a service, and then its other host names. */
  static Stream<String> names(Setting service) {
    return Stream.of(
            Stream.of(service.key()),
            Stream.of("container_name", "hostname")
                .flatMap(key -> service.get(key).text().stream()),
            service.get("networks").values().stream()
                .flatMap(one -> one.get("aliases").texts().stream()))
        .flatMap(names -> names)
        .distinct();
  }

  /** Returns the TCP ports inside the container: the published ones, and then the exposed ones. */
  static Stream<Integer> declaredPorts(Setting service) {
    var published =
        service.get("ports").items().stream()
            .filter(port -> !port.get("protocol").is("udp"))
            .flatMap(port -> port.get("target").text().stream());
    return Stream.concat(published, service.get("expose").texts().stream())
        .map(TCP_PORTS::matcher)
        .filter(Matcher::matches)
        .flatMap(range ->
            IntStream.rangeClosed(
                    Integer.parseInt(range.group(1)),
                    Integer.parseInt(Objects.requireNonNullElse(range.group(2), range.group(1))))
                .boxed())
        .distinct();
  }

  /** Returns the ports in the addresses of a server that occur in the settings of some services. */
  static List<Integer> mentionedPorts(Setting server, List<Setting> services) {
    return services.stream()
        .flatMap(one -> namesIn(one, server).flatMap(name -> ports(name, one)))
        .distinct()
        .sorted()
        .toList();
  }

  private static Stream<Integer> ports(String host, Setting service) {
    var address =
        Pattern.compile(
            "(?<![\\w.-])(?<!udp://)" + Pattern.quote(host) + ":(\\d{2,5})(?![\\w.@-])");
    return texts(service)
        .flatMap(text -> address.matcher(text).results())
        .map(match -> Integer.parseInt(match.group(1)))
        .filter(port -> port > 0 && port <= LAST_PORT);
  }

  /** Returns whether the settings of a service contain an address or a URL of a server. */
  static boolean hasAddressOf(Setting server, Setting service) {
    return namesIn(service, server)
        .map(Pattern::quote)
        .map("(?<![\\w.-])%1$s:\\d|(?://|@)%1$s(?![\\w.:@-])"::formatted)
        .anyMatch(address -> texts(service).anyMatch(Pattern.compile(address).asPredicate()));
  }

  /** Returns the names by which a service can reach a server. */
  static Stream<String> namesIn(Setting service, Setting server) {
    String link = server.key() + ":";
    return Stream.concat(
        names(server),
        service.get("links").texts().stream()
            .filter(entry -> entry.startsWith(link))
            .map(entry -> entry.substring(link.length())));
  }

  private static Stream<String> texts(Setting service) {
    return Stream.concat(
        Stream.of("entrypoint", "command").flatMap(key -> service.get(key).texts().stream()),
        service.get("environment").mapping().values().stream());
  }

  /** Returns whether the environment or the command of a service contains one of its host names. */
  static boolean mentions(Setting service, String name) {
    var word = Pattern.compile("(?<![\\w.-])" + Pattern.quote(name) + "(?![\\w.-])");
    return texts(service).anyMatch(word.asPredicate());
  }
}
