package dev.ordeal.harness.client.http;

import dev.ordeal.results.internal.secrets.Secrets;
import java.net.http.HttpRequest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The cookies and the response of one login. Thread-safe. */
final class Credentials {
  private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{login(?:\\.([^}]+))?}");

  private final Cookies cookies = new Cookies();
  private @Nullable HttpAnswer response;
  private String loginPath = "";

  /** The fields and headers of the response that placeholders have named. */
  private final Map<@Nullable String, Optional<Object>> fields = new HashMap<>();

  /** Returns whether the value of a header refers to the response of a login. */
  static boolean areNeededBy(String value) {
    return PLACEHOLDER.matcher(value).find();
  }

  /** Completes the login. */
  synchronized void grant(String path, HttpAnswer granted) {
    loginPath = path;
    response = granted;
    cookies.pin();
    cookies.values().forEach(Secrets::rememberValue);
    Secrets.rememberText(granted.text());
  }

  /** Keeps the cookies that the response to a request for a path sets. */
  synchronized void update(String path, HttpAnswer latest) {
    cookies.update(path, latest);
  }

  /** Returns whether a response redirects to the page of the login. */
  synchronized boolean isRedirectToLogin(HttpAnswer latest) {
    return latest.status() / 100 == 3
        && latest
            .header("Location")
            .filter(url -> url.replaceAll("^\\w+://[^/]*|[?;#].*", "").equals(loginPath))
            .isPresent();
  }

  /** Sets the headers of a request. During the login, those that need its response are left out. */
  synchronized void authorize(
      HttpRequest.Builder request, String path, Map<String, String> headers) {
    var all = new ArrayList<String>();
    headers.forEach((name, template) -> {
      if (response != null || !areNeededBy(template)) {
        String value =
            PLACEHOLDER
                .matcher(template)
                .replaceAll(found -> Matcher.quoteReplacement(value(found.group(1), path)));
        request.setHeader(name, value);
        if (name.equalsIgnoreCase("Cookie")) {
          all.add(value);
        }
      }
    });
    cookies.sentTo(path).forEach(one -> all.add(one.getKey() + "=" + one.getValue()));
    if (!all.isEmpty()) {
      request.setHeader("Cookie", String.join("; ", all));
    }
  }

  private static Optional<Object> find(HttpAnswer granted, @Nullable String field) {
    Optional<Object> found =
        field == null
            ? Optional.ofNullable(granted.value())
            : Optional.<Object>ofNullable(granted.at(field.startsWith("/") ? field : "/" + field))
                .or(() -> granted.header(field));
    found.ifPresent(value -> Secrets.rememberValue(value.toString()));
    return found;
  }

  private String value(@Nullable String field, String path) {
    HttpAnswer granted = Objects.requireNonNull(response);
    return fields
        .computeIfAbsent(field, any -> find(granted, field))
        .or(() ->
            cookies.sentTo(path).stream()
                .filter(one -> one.getKey().equals(field))
                .map(Map.Entry::getValue)
                .findFirst())
        .orElseThrow(() ->
            new NoSuchElementException(
                ("its response has no field, header or cookie '%s', but the fields %s and"
                        + " the cookies %s")
                    .formatted(
                        field,
                        granted.value() instanceof Map<?, ?> object ? object.keySet() : Set.of(),
                        cookies.sentTo(path).stream().map(Map.Entry::getKey).toList())))
        .toString()
        .strip();
  }
}
