package dev.ordeal.harness.cluster;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Replaces the placeholders in a text with the values of a node; see {@link NodePlace#fill}. */
final class PlaceText {
  private static final Pattern OPEN = Pattern.compile("(\\$?)(\\$\\{([^}]*)})");

  private final NodePlace place;

  PlaceText(NodePlace place) {
    this.place = place;
  }

  String fill(String text) {
    return OPEN.matcher(text).replaceAll(found -> Matcher.quoteReplacement(replacement(found)));
  }

  /** A second dollar sign escapes a text that is no placeholder, such as a shell's variable. */
  private String replacement(MatchResult found) {
    var escape = found.group(1);
    return value(found.group(3))
        .map(escape::concat)
        .or(() -> Optional.of(found.group(2)).filter(literal -> !escape.isEmpty()))
        .orElseThrow(() -> unknown(found.group(2)));
  }

  private Optional<String> value(String words) {
    return switch (words) {
      case "name" -> Optional.of(place.name());
      case "number" -> Optional.of(number());
      case "data" -> Optional.of(place.data());
      case "trust.pem" -> Optional.of(trust().pem());
      case "trust.pkcs12" -> Optional.of(trust().pkcs12());
      default -> {
        var segments = List.of(words.split("\\.", -1));
        yield address(new ArrayDeque<>(segments))
            .or(() -> ofService(place.endpoints(), segments))
            .or(() -> advertised(segments));
      }
    };
  }

  private NodePlace.TrustFiles trust() {
    return place
        .trust()
        .orElseThrow(() ->
            new SetupFailure(
                place.name()
                    + " should trust the certificates of HTTPS links, but there are none:"
                    + " declare its dependency with .https()"));
  }

  /** Returns 2 for {@code n2} and {@code app-2}, and 1 for the only node of a service. */
  private String number() {
    return place.services().contains(place.name())
        ? "1"
        : place.name().replaceFirst(".*-(?=\\d+$)", "").replaceAll("\\D", "");
  }

  /** Resolves {@code db.host}, {@code db.admin.host} and the like. */
  private static Optional<String> ofService(
      List<NodePlace.Endpoint> endpoints, List<String> words) {
    if (words.size() != 2 && words.size() != 3) {
      return Optional.empty();
    }
    var all = NodePlace.addresses(endpoints, words.get(0), words.size() == 3 ? words.get(1) : "");
    return all.isEmpty() ? Optional.empty() : part(words.get(words.size() - 1), all.get(0), all);
  }

  /** Resolves {@code advertised.host}, {@code db.admin.advertised.host} and the like. */
  private Optional<String> advertised(List<String> words) {
    var plain = new ArrayList<>(words);
    if (plain.size() < 2 || !plain.remove(plain.size() - 2).equals("advertised")) {
      return Optional.empty();
    }
    var own = Stream.concat(Stream.of(place.name()), plain.stream()).toList();
    return ofService(place.advertised(), own).or(() -> ofService(place.advertised(), plain));
  }

  /**
   * Resolves {@code host}, {@code n2.host}, {@code peer.host}, {@code n2.peer.host} and the like.
   */
  private Optional<String> address(Deque<String> words) {
    var node = Optional.ofNullable(taken(words, place.all())).orElse(place.name());
    var port = taken(words, place.ports());
    var all = port == null ? place.all() : place.all(port);
    var at = all.get(node);
    if (at == null || words.size() != 1) {
      return Optional.empty();
    }
    return part(words.element(), at, all.values());
  }

  private static Optional<String> part(String word, HostPort at, Collection<HostPort> all) {
    return switch (word) {
      case "host" -> Optional.of(at.host());
      case "port" -> Optional.of("" + at.port());
      case "address" -> Optional.of(at.toString());
      case "addresses" ->
          Optional.of(all.stream().map(Object::toString).collect(Collectors.joining(",")));
      default -> Optional.empty();
    };
  }

  /** Removes and returns the first segment, if it is a known key and not the last segment. */
  private static @Nullable String taken(Deque<String> words, Map<String, ?> known) {
    return words.size() > 1 && known.containsKey(words.element()) ? words.remove() : null;
  }

  private SetupFailure unknown(String open) {
    return new SetupFailure(
        ("unknown placeholder %s for %s: use ${name}, ${number}, ${data}, ${host}, ${port},"
             + " ${address} or ${addresses}. The last four can refer to another node or port, as in"
             + " ${n1.host}, ${peer.host} or ${n1.peer.host}; the nodes are %s, and the ports are"
             + " %s")
                .formatted(open, place.name(), place.all().keySet(), place.ports().keySet())
            + (place.services().isEmpty()
                ? ""
                : "; the services with ports are "
                    + place.services()
                    + ", and one that Ordeal starts also has ${advertised.address}")
            + ". To keep the text as it is, write $"
            + open);
  }
}
