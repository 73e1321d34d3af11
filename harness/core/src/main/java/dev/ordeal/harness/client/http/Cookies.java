package dev.ordeal.harness.client.http;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.Month;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The cookies of one login at one server. Not thread-safe.
 *
 * <p>As in RFC 6265, a name, a domain and a path identify a cookie. Unlike a browser, this class
 * does not restrict a cookie to its domain or to HTTPS, because a trial uses other addresses than
 * production does. A path only decides between cookies of the same name.
 */
final class Cookies {
  /** The dates of RFC 1123 and of Netscape, with a year of two or four digits. */
  private static final Pattern DATE =
      Pattern.compile("(\\d{1,2})[ -](\\p{Alpha}{3})[ -](\\d{2,4}) (\\d\\d:\\d\\d:\\d\\d)");

  private record Id(String name, String domain, String path) {
    /** RFC 6265, 5.1.4. */
    boolean matches(String request) {
      return request.equals(path) || request.startsWith(path.endsWith("/") ? path : path + "/");
    }
  }

  private final Map<Id, String> values = new LinkedHashMap<>();
  private Set<Id> ofLogin = Set.of();

  /**
   * Keeps the present cookies even if the server clears them. It must then reject them, which
   * renews the login. Without them, it might serve an anonymous user.
   */
  void pin() {
    ofLogin = Set.copyOf(values.keySet());
  }

  /** Applies the {@code Set-Cookie} headers of the response to a request for a path. */
  void update(String path, HttpAnswer response) {
    // A fault may have skewed the server's clock.
    Instant now = response.header("Date").flatMap(Cookies::date).orElseGet(Instant::now);
    for (String header : response.headers("Set-Cookie")) {
      String[] parts = header.split(";", -1);
      String[] cookie = parts[0].split("=", 2);
      if (cookie.length < 2 || cookie[0].isBlank()) {
        continue;
      }
      var attributes = new HashMap<String, String>();
      for (int i = 1; i < parts.length; i++) {
        String[] pair = parts[i].split("=", 2);
        attributes.put(lowerCase(pair[0].strip()), pair.length < 2 ? "" : pair[1].strip());
      }
      String scope = attributes.getOrDefault("path", "");
      var id =
          new Id(
              cookie[0].strip(),
              lowerCase(attributes.getOrDefault("domain", "")).replaceFirst("^\\.", ""),
              scope.startsWith("/")
                  ? scope
                  : path.substring(0, Math.max(1, path.lastIndexOf('/'))));
      String value = cookie[1].strip();
      if (!value.isEmpty() && !hasExpired(attributes, now)) {
        values.put(id, value);
      } else if (!ofLogin.contains(id)) {
        values.remove(id);
      }
    }
  }

  private static String lowerCase(String text) {
    return text.toLowerCase(Locale.ROOT);
  }

  private static boolean hasExpired(Map<String, String> attributes, Instant now) {
    String age = attributes.getOrDefault("max-age", "");
    return age.matches("-?\\d+")
        ? age.matches("-\\d+|0+")
        : date(attributes.getOrDefault("expires", "")).filter(end -> !end.isAfter(now)).isPresent();
  }

  private static Optional<Instant> date(String text) {
    var found = DATE.matcher(text);
    if (!found.find()) {
      return Optional.empty();
    }
    int written = Integer.parseInt(found.group(3));
    int year = written + (written < 70 ? 2000 : written < 100 ? 1900 : 0);
    try {
      return Stream.of(Month.values())
          .filter(month -> month.name().regionMatches(true, 0, found.group(2), 0, 3))
          .findFirst()
          .map(month -> LocalDate.of(year, month, Integer.parseInt(found.group(1))))
          .map(day -> day.atTime(LocalTime.parse(found.group(4))).toInstant(ZoneOffset.UTC));
    } catch (DateTimeException invalid) {
      return Optional.empty();
    }
  }

  /** Returns the names and values for a request, with longer paths first. */
  List<Map.Entry<String, String>> sentTo(String path) {
    var matched = values.keySet().stream().filter(id -> id.matches(path)).map(Id::name).toList();
    return values.entrySet().stream()
        .filter(one -> one.getKey().matches(path) || !matched.contains(one.getKey().name))
        .sorted(Comparator.comparingInt(one -> -one.getKey().path.length()))
        .map(one -> Map.entry(one.getKey().name, one.getValue()))
        .toList();
  }

  Collection<String> values() {
    return values.values();
  }
}
