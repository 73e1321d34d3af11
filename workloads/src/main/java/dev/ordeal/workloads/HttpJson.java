package dev.ordeal.workloads;

import dev.ordeal.harness.client.http.Http;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.results.internal.secrets.Secrets;
import dev.ordeal.workloads.internal.RowList;
import dev.ordeal.workloads.internal.actions.JsonFields;
import dev.ordeal.workloads.internal.http.Endpoint;
import dev.ordeal.workloads.internal.http.ListSource;
import dev.ordeal.workloads.internal.http.PageQuery;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Creates {@linkplain Observer observers} that read a JSON array with a GET request. Instances are
 * immutable.
 *
 * <pre>{@code
 * HttpJson.at("http://${pay.address}/charges").where("status", "captured").fields("orderId")
 * }</pre>
 *
 * <p>A field is a name, or a JSON Pointer such as {@code /order/id}. A pointer continues into text
 * that contains JSON, such as a recorded request body. A pointer ignores the case of a name if it
 * finds no exact match.
 *
 * <p>An observer follows a {@code Link} header, or a URL in a common field such as {@code next}.
 * For other lists, declare their {@link #pages}. A list that stays at its largest size while it
 * lacks acknowledged actions may be cut off by a limit. An absence in it then proves nothing,
 * unless the list is declared {@link #complete}, or holds more actions in the fault-free control.
 *
 * <p>The following observer reads the request journal of WireMock, which simulates a payment
 * service. It returns the booking id of each successful charge, and counts requests with the same
 * idempotency key as one charge. The journal is in memory, so do not kill WireMock or limit the
 * journal's size.
 *
 * <pre>{@code
 * HttpJson.at("http://${pay.address}/__admin/requests")
 *     .items("requests")
 *     .newestFirst()
 *     .where("/request/url", "/charges")
 *     .where("/response/status", 201)
 *     .distinctBy("/request/headers/Idempotency-Key")
 *     .fields("/request/body/bookingId")
 * }</pre>
 */
public final class HttpJson {
  private final ListSource source;
  private final boolean isReversed;
  private final JsonFields selection;

  private HttpJson(ListSource source, boolean isReversed, JsonFields selection) {
    this.source = source;
    this.isReversed = isReversed;
    this.selection = selection;
  }

  private HttpJson with(Endpoint endpoint, String array, Optional<PageQuery> pages) {
    return new HttpJson(
        new ListSource(source.url(), endpoint, array, pages, source.isComplete()),
        isReversed,
        selection);
  }

  private HttpJson with(Endpoint endpoint) {
    return with(endpoint, source.array(), source.pages());
  }

  /**
   * Returns a source of observers for a URL. The placeholders {@code ${pay.address}}, {@code
   * ${pay.host}} and {@code ${pay.port}} give the {@linkplain Node#direct direct address} of the
   * service or node {@code pay}.
   *
   * <p>With {@code ${id}}, each observation requests the URL for every entity of the run. A
   * response is an item, an array of items, or the status 404 or 410. Such an observer cannot see
   * an entity whose id neither a client nor another observer knows. An invariant is unchecked until
   * a lookup has found something.
   *
   * @throws IllegalArgumentException if the URL is not one of HTTP, or a placeholder is malformed
   */
  public static HttpJson at(String url) {
    if (!url.startsWith("http://") && !url.startsWith("https://")) {
      throw new IllegalArgumentException(
          "url must begin with http:// or https://, as in http://${pay.address}/charges");
    }
    return new HttpJson(
        new ListSource(url, Endpoint.PLAIN, "", Optional.empty(), false), false, JsonFields.ALL);
  }

  /**
   * Returns a copy that sends a header.
   *
   * @throws IllegalArgumentException if the JDK's HTTP client does not allow the name or the value
   */
  public HttpJson header(String name, String value) {
    HttpRequest.newBuilder().header(name, value);
    Secrets.rememberHeader(name, value);
    Endpoint endpoint = source.endpoint();
    var headers = new LinkedHashMap<>(endpoint.headers());
    headers.put(name, value);
    return with(new Endpoint(endpoint.http(), headers, endpoint.client()));
  }

  /**
   * Returns a copy that sends its requests through a client, for example to trust a certificate.
   */
  public HttpJson through(HttpClient client) {
    return with(
        new Endpoint(source.endpoint().http(), source.endpoint().headers(), Optional.of(client)));
  }

  /** Returns a copy that uses the headers, the login and the client of an {@code Http}. */
  public HttpJson through(Http http) {
    return with(
        new Endpoint(
            Objects.requireNonNull(http, "http"),
            source.endpoint().headers(),
            source.endpoint().client()));
  }

  /**
   * Returns a copy that requests further pages with these query parameters, such as {@code
   * skip=${offset}}.
   *
   * <ul>
   *   <li>{@code ${offset}} is the number of items so far.
   *   <li>{@code ${page}} is the number of the next page, whether the server counts from 0 or from
   *       1.
   *   <li>{@code ${last.id}} is the field {@code id} of the last item so far.
   *   <li>Any other name is a cursor: a field or a header of the previous response.
   * </ul>
   *
   * <p>The list ends with a response without a cursor, or else with an empty page.
   *
   * @throws IllegalArgumentException if the query has no placeholder, or the URL has {@code ${id}}
   */
  public HttpJson pages(String query) {
    return with(source.endpoint(), source.array(), Optional.of(new PageQuery(query)));
  }

  /**
   * Returns a copy that declares that the response, with its further pages, always has all items. A
   * list needs this if it does not have an item for every action, such as one of products or of
   * refunds. By default, such a list may be cut off by a limit, and the run is inconclusive.
   */
  public HttpJson complete() {
    return new HttpJson(
        new ListSource(source.url(), source.endpoint(), source.array(), source.pages(), true),
        isReversed,
        selection);
  }

  /**
   * Returns a copy that reads the array in a field. By default, the whole body is the array. A
   * server may omit an empty array.
   */
  public HttpJson items(String field) {
    return with(source.endpoint(), Objects.requireNonNull(field, "field"), source.pages());
  }

  /**
   * Returns a copy that reads the array backwards, for a server that lists the newest item first.
   */
  public HttpJson newestFirst() {
    return new HttpJson(source, true, selection);
  }

  /** Returns a copy that keeps only the items in which a field has a value. */
  public HttpJson where(String field, Object value) {
    return new HttpJson(source, isReversed, selection.where(field, value));
  }

  /**
   * Returns a copy that drops an item if an earlier one has the same value in a field, as a server
   * does with an idempotency key. Items without that field are kept, but some item must have it.
   */
  public HttpJson distinctBy(String field) {
    return new HttpJson(source, isReversed, selection.distinctBy(field));
  }

  /**
   * Returns an observer with one row for each item: the value of one field, or a list of the values
   * of several. The empty field is the item itself. The observer is named after the last segment of
   * the URL's path.
   *
   * @throws IllegalArgumentException if there is no field
   */
  public Observer fields(String... fields) {
    var columns = List.of(fields);
    if (columns.isEmpty()) {
      throw new IllegalArgumentException("fields must name at least one field, such as \"id\"");
    }
    String name =
        source
            .url()
            .replaceAll("/[^/?]*\\$\\{id}[^/?]*", "")
            .replaceFirst("/*([?#].*)?$", "")
            .replaceFirst("^\\w+://[^/]*(.*/)?", "");
    return Observer.named(name, node -> read(node, columns));
  }

  private Collection<?> read(Node node, List<String> columns)
      throws IOException, InterruptedException {
    RowList rows =
        source.read(
            node,
            columns.get(0),
            items -> {
              var ordered = new ArrayList<@Nullable Object>(items);
              if (isReversed) {
                Collections.reverse(ordered);
              }
              return selection.rows(ordered, columns);
            });
    // An effect that must show duplicates rejects a set.
    return selection.hidesDuplicatesOf(columns) ? rows.distinct() : rows;
  }
}
