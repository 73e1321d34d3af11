package dev.ordeal.workloads;

import static com.github.tomakehurst.wiremock.client.WireMock.containing;
import static com.github.tomakehurst.wiremock.client.WireMock.created;
import static com.github.tomakehurst.wiremock.client.WireMock.equalTo;
import static com.github.tomakehurst.wiremock.client.WireMock.get;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static com.github.tomakehurst.wiremock.client.WireMock.post;
import static com.github.tomakehurst.wiremock.client.WireMock.serverError;
import static com.github.tomakehurst.wiremock.core.WireMockConfiguration.options;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.tomakehurst.wiremock.WireMockServer;
import dev.ordeal.harness.client.Rpc;
import dev.ordeal.harness.client.http.Http;
import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.Node;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@link HttpJson}, and the Javadoc's recipe for WireMock's journal, against WireMock. */
class HttpJsonTest {
  private static final WireMockServer SERVER =
      new WireMockServer(options().bindAddress("127.0.0.1").dynamicPort());
  private static final HttpJson ORDERS = HttpJson.at("http://${pay.address}/orders?all=true");

  private record At(int port) implements Node {
    @Override
    public String name() {
      return "n1";
    }

    @Override
    public HostPort direct(String service, String portName) {
      return new HostPort("127.0.0.1", port);
    }

    @Override
    public InetSocketAddress address() {
      throw new UnsupportedOperationException();
    }

    @Override
    public Rpc rpc() {
      throw new UnsupportedOperationException();
    }
  }

  @BeforeAll
  static void start() {
    SERVER.start();
  }

  @AfterAll
  static void stop() {
    SERVER.stop();
  }

  @BeforeEach
  void reset() {
    SERVER.resetAll();
  }

  private static List<Object> read(Observer observer) throws Exception {
    return new ArrayList<>(observer.observe(new At(SERVER.port())));
  }

  private static void orders(String json) {
    SERVER.stubFor(get("/orders?all=true").willReturn(okJson(json.replace('\'', '"'))));
  }

  @Test
  void a_constant_parameter_of_the_pages_also_applies_to_the_first() throws Exception {
    SERVER.stubFor(get("/orders?all=true&limit=1").willReturn(okJson("[7]")));
    SERVER.stubFor(get("/orders?all=true&limit=1&skip=1").willReturn(okJson("[]")));
    assertThat(read(ORDERS.pages("limit=1&skip=${offset}").fields(""))).containsExactly(7L);
  }

  @Test
  void ids_that_are_made_distinct_are_a_set_which_cannot_show_duplicates() throws Exception {
    var journal = HttpJson.at("http://${pay.address}/__admin/requests").items("requests");

    assertThat(journal.distinctBy("id").fields("id").observe(new At(SERVER.port())))
        .isInstanceOf(Set.class);
    assertThat(journal.distinctBy("key").fields("id").observe(new At(SERVER.port())))
        .isInstanceOf(List.class);
  }

  @Test
  void a_misspelt_key_is_named_instead_of_showing_duplicates() {
    orders("[{'id': 1, 'key': 'a'}, {'id': 1, 'key': 'a'}]");

    assertThatThrownBy(() -> read(ORDERS.distinctBy("kye").fields("id")))
        .hasMessageContaining("there is no field 'kye'");
  }

  /** After its first request, this client uses HTTP/2, whose header names are in lower case. */
  @Test
  void the_journal_shows_each_accepted_charge_once_for_its_key() throws Exception {
    Observer charges =
        HttpJson.at("http://${pay.address}/__admin/requests")
            .items("requests")
            .newestFirst()
            .where("/request/url", "/charges")
            .where("/response/status", 201)
            .distinctBy("/request/headers/Idempotency-Key")
            .fields("/request/body/bookingId");
    SERVER.stubFor(post("/charges").willReturn(created()));
    SERVER.stubFor(post("/charges").withRequestBody(containing("13")).willReturn(serverError()));
    var client = HttpClient.newBuilder().proxy(HttpClient.Builder.NO_PROXY).build();
    assertThat(read(charges)).isEmpty();

    for (String call :
        List.of(
            "charges 1 a",
            "charges 1 a",
            "refunds 2 b",
            "charges 13 c",
            "charges 3 d",
            "charges 3 e",
            "charges 3 e",
            "charges 4",
            "charges 4")) {
      String[] parts = call.split(" ");
      var request =
          HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + SERVER.port() + "/" + parts[0]))
              .POST(BodyPublishers.ofString("{\"bookingId\":" + parts[1] + "}"));
      if (parts.length > 2) {
        request.header("Idempotency-Key", parts[2]);
      }
      client.send(request.build(), BodyHandlers.discarding());
    }

    assertThat(read(charges)).containsExactly(1L, 3L, 3L, 4L, 4L);
  }

  @Test
  void a_row_is_a_scalar_or_a_list() throws Exception {
    orders("[{'id':1,'to':{'a/b':'x'},'paid':true},{'id':'2','paid':false}]");

    assertThat(read(ORDERS.fields("id"))).containsExactly(1L, "2");
    assertThat(read(ORDERS.fields("id", "/to/a~1b")))
        .containsExactly(List.of(1L, "x"), Arrays.asList("2", null));
    assertThat(read(ORDERS.where("paid", false).where("id", 2).fields("id"))).containsExactly("2");
    assertThat(ORDERS.fields("id").name()).isEqualTo("orders");
  }

  @Test
  void a_header_is_sent_and_the_empty_field_is_the_item() throws Exception {
    SERVER.stubFor(
        get("/orders?all=true").withHeader("Token", equalTo("t")).willReturn(okJson("[7,7]")));

    assertThat(read(ORDERS.header("Token", "t").fields(""))).containsExactly(7L, 7L);
  }

  @Test
  void the_accept_header_of_the_api_is_kept() throws Exception {
    SERVER.stubFor(
        get("/orders?all=true")
            .withHeader("Accept", equalTo("application/hal+json"))
            .willReturn(okJson("[7]")));
    var api = Http.within(Duration.ofSeconds(60)).header("accept", "application/hal+json");

    assertThat(read(ORDERS.through(api).fields(""))).containsExactly(7L);
  }

  @ParameterizedTest
  @CsvSource({"?page=2", "orders?page=2", "shop/orders?page=2", "/v1/shop/orders?page=2"})
  void a_relative_link_is_followed(String link) throws Exception {
    SERVER.stubFor(
        get("/v1/shop/orders").willReturn(okJson("{\"data\":[1],\"next\":\"" + link + "\"}")));
    SERVER.stubFor(get("/v1/shop/orders?page=2").willReturn(okJson("{\"data\":[2]}")));

    assertThat(read(HttpJson.at("http://${pay.address}/v1/shop/orders").items("data").fields("")))
        .containsExactly(1L, 2L);
  }

  @Test
  void an_error_names_its_cause() throws IOException {
    assertThatThrownBy(() -> read(ORDERS.fields("id"))).hasMessageContaining("GET /orders: 404");
    orders("{'content':[{'id':1},{'key':2}]}");
    assertThatThrownBy(() -> read(ORDERS.fields("id")))
        .hasMessageContaining("no JSON array")
        .hasMessageContaining("items(...)");
    HttpJson content = ORDERS.items("content");
    assertThatThrownBy(() -> read(content.fields("di")))
        .hasMessageStartingWith("there is no field 'di' in [{id 1}]. Check its name");
    assertThatThrownBy(() -> read(content.where("kye", 2).fields("id")))
        .hasMessageContaining("no field 'kye'");
    assertThatThrownBy(() -> ORDERS.fields()).hasMessageContaining("at least one");
    assertThatThrownBy(() -> HttpJson.at("${pay.address}/x")).hasMessageContaining("http://");
    try (var closed = new Socket()) {
      closed.bind(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0));
      assertThatThrownBy(() -> ORDERS.fields("id").observe(new At(closed.getLocalPort())))
          .hasMessageContaining(
              "no response from http://127.0.0.1:" + closed.getLocalPort() + ": GET /orders");
    }
  }
}
