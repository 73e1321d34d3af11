package dev.ordeal.harness.client.http;

import dev.ordeal.harness.internal.json.ExactJson;
import dev.ordeal.harness.internal.json.PlainJson;
import dev.ordeal.results.internal.secrets.Secrets;
import java.net.http.HttpHeaders;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The response to an {@link HttpCall}. */
public final class HttpAnswer {
  private static final int BRIEF = 1_000;

  private final int status;
  private final HttpHeaders headers;
  private final String body;

  /** The method and path of the request, if this response reports missing data; else null. */
  private final @Nullable String missing;

  private volatile boolean wasInspected;

  HttpAnswer(int status, HttpHeaders headers, String body) {
    this(status, headers, body, null);
  }

  private HttpAnswer(int status, HttpHeaders headers, String body, @Nullable String missing) {
    this.status = status;
    this.headers = headers;
    this.body = body;
    this.missing = missing;
  }

  /** Returns this response as a report of missing data, whose body is an error page. */
  HttpAnswer asMissingData(String request) {
    return new HttpAnswer(status, headers, body, request);
  }

  boolean isMissingData() {
    return missing != null;
  }

  /** Returns whether the client has looked at the status or the body. */
  boolean wasInspected() {
    return wasInspected;
  }

  String describe() {
    return missing + ": " + this;
  }

  /** Returns the HTTP status, such as 200. */
  public int status() {
    wasInspected = true;
    return status;
  }

  /** Returns whether the status is 2xx. It is false for a read of missing data (404 or 410). */
  public boolean isFound() {
    return status() / 100 == 2;
  }

  /** Returns all values of the given header. */
  public List<String> headers(String name) {
    return headers.allValues(name);
  }

  /** Returns the first value of the given header, if it is present. */
  public Optional<String> header(String name) {
    return headers.firstValue(name);
  }

  /**
   * Returns the body as UTF-8 text.
   *
   * @throws IllegalStateException if a read found no data; check {@link #isFound} first
   */
  public String text() {
    if (isMissingData()) {
      throw new IllegalStateException(
          "cannot return the response body, because the read found no data; check isFound() first");
    }
    return body;
  }

  /**
   * Returns the body as a plain value. The body is parsed as JSON regardless of its content type;
   * if it is not JSON, its text is returned. Returns null if the body is empty, or if a read found
   * no data (404 or 410).
   */
  public @Nullable Object value() {
    wasInspected = true;
    return isMissingData() || body.isBlank()
        ? null
        : PlainJson.read(body).orElse(new PlainJson.Read(body)).value();
  }

  /**
   * Returns the {@link #value}, with a {@code BigDecimal} wherever a double would lose digits.
   * Public only for observers.
   */
  public @Nullable Object exactValue() {
    wasInspected = true;
    return isMissingData() || body.isBlank()
        ? null
        : ExactJson.read(body).orElse(new PlainJson.Read(body)).value();
  }

  /**
   * Returns a field of the JSON object in the body. Returns null if there is no such field, or if a
   * read found no data.
   *
   * @throws IllegalStateException if the body is not a JSON object
   */
  public @Nullable Object field(String name) {
    if (value() instanceof Map<?, ?> object) {
      return object.get(name);
    }
    if (isMissingData()) {
      return null;
    }
    throw new IllegalStateException(
        "cannot read the field " + name + ", because the body is not a JSON object: " + this);
  }

  /**
   * Returns the value at a JSON Pointer in the body, such as {@code /users/0/name}, or null if
   * there is none.
   *
   * @throws IllegalArgumentException if the pointer is not empty and does not start with a slash
   * @see <a href="https://www.rfc-editor.org/rfc/rfc6901">RFC 6901</a>
   */
  public @Nullable Object at(String pointer) {
    return PlainJson.at(value(), pointer);
  }

  /** Returns the status and the start of the body, on one line. */
  @Override
  public String toString() {
    var line = Secrets.redact(body).strip().replaceAll("\\s+", " ");
    var brief = line.length() <= BRIEF ? line : line.substring(0, BRIEF) + "...";
    return status + (brief.isEmpty() ? "" : " " + brief);
  }
}
