package dev.ordeal.toxiproxy;

import static dev.ordeal.toxiproxy.ConnectionFaultsTest.add;
import static dev.ordeal.toxiproxy.ConnectionFaultsTest.remove;
import static dev.ordeal.toxiproxy.RealApi.BROKEN;
import static dev.ordeal.toxiproxy.RealApi.OK;
import static dev.ordeal.toxiproxy.RealApi.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonParser;
import dev.ordeal.toxiproxy.RealApi.GrpcApi;
import dev.ordeal.toxiproxy.RealApi.Protocol;
import eu.rekawek.toxiproxy.model.ToxicDirection;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the faults of single requests with WireMock, the JDK's client and grpc-java. */
@Tag("ci")
class RealClientsTest {
  private static final Duration LONG = Duration.ofSeconds(60);
  private static final int CALLS = 32;

  private final ExecutorService threads = Executors.newFixedThreadPool(4);
  private final long seed = System.nanoTime();
  private Rig rig;
  private RealApi api;

  @BeforeEach
  void start() throws IOException {
    System.out.println("seed " + seed);
    rig = new Rig(ToxiproxyServer.builder().seed(seed), Rig::echoing);
  }

  @AfterEach
  void stop() throws IOException {
    threads.shutdownNow();
    api.close();
    rig.close();
  }

  private void connect(Protocol protocol) throws Exception {
    api = protocol.behind(rig);
    assertThat(api.call("first", "", LONG)).isEqualTo(OK);
  }

  private List<Long> connections() {
    return rig.server.connections().stream().map(connection -> connection.id()).toList();
  }

  /** The bodies of the discarded messages add up to more than the servers' flow control windows. */
  @ParameterizedTest
  @EnumSource
  void each_concurrent_request_meets_its_own_fault(Protocol protocol) throws Exception {
    connect(protocol);
    var before = connections();
    var random = new SplittableRandom(seed);
    for (String fault : List.of("http_before 429", "http_after 500", "lose_and_reset 503")) {
      String type = fault.split(" ")[0];
      String error = type.startsWith("http") ? fault.split(" ")[1] : BROKEN;
      add(rig, type, ",\"probability\":0.5,\"status\":" + fault.split(" ")[1]);
      var calls = new ArrayList<Callable<String>>();
      for (int i = 0; i < CALLS; i++) {
        String id = type + i;
        String body = "x".repeat(i % 2 == 0 ? random.nextInt(50) : random.nextInt(400_000));
        calls.add(() -> api.call(id, body, LONG));
      }
      var results = new ArrayList<String>();
      for (Future<String> result : threads.invokeAll(calls)) {
        results.add(result.get());
      }

      assertThat(results).as(fault).containsOnly(OK, error);
      assertThat(remove(rig)).isEqualTo("{\"p\":" + Collections.frequency(results, error) + "}");
      var processed = api.processed();
      for (int i = 0; i < CALLS; i++) {
        assertThat(processed.contains(type + i))
            .as(type + i)
            .isEqualTo(results.get(i).equals(OK) || !type.equals("http_before"));
      }
    }
    assertThat(api.call("last", "x".repeat(1_000_000), LONG)).isEqualTo(OK);
    if (protocol != Protocol.HTTPS_1_1) {
      assertThat(connections()).isEqualTo(before);
    }
  }

  @ParameterizedTest
  @EnumSource
  void the_first_request_of_a_connection_meets_a_fault_but_its_handshake_does_not(Protocol protocol)
      throws Exception {
    for (String type : List.of("http_before", "http_after", "lose_and_reset")) {
      if (api != null) {
        api.close();
      }
      api = protocol.behind(rig);
      add(rig, type, "");

      assertThat(api.call(type, "", LONG)).isEqualTo(type.startsWith("http") ? "503" : BROKEN);
      assertThat(remove(rig)).isEqualTo("{\"p\":1}");
      assertThat(api.processed().contains(type)).isEqualTo(!type.equals("http_before"));
      assertThat(api.call("next", "", LONG)).isEqualTo(OK);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "H2C_UPGRADE, silence_requests",
    "HTTPS_1_1, silence_requests",
    "GRPC_TLS, silence_requests",
    "HTTPS_2, lose_and_silence",
    "GRPC, lose_and_silence"
  })
  void a_silenced_request_gets_no_response_and_others_pass(Protocol protocol, String type)
      throws Exception {
    connect(protocol);
    add(rig, type, "");
    Future<String> waiting = threads.submit(() -> api.call("silenced", "", LONG));
    await().atMost(LONG).until(() -> pendingRequests() == 1);

    assertThat(remove(rig)).isEqualTo("{\"p\":1}");
    assertThat(api.call("next", "body", LONG)).isEqualTo(OK);
    assertThat(api.processed().contains("silenced")).isEqualTo(type.startsWith("lose"));
    assertThat(waiting).isNotDone();
    assertThat(pendingRequests()).isEqualTo(1);
  }

  @ParameterizedTest
  @EnumSource(names = {"H2C_UPGRADE", "GRPC"})
  void a_request_timeout_ends_a_silence_of_requests_but_not_of_connections(Protocol protocol)
      throws Exception {
    connect(protocol);
    var brief = Duration.ofMillis(100);
    add(rig, "silence_requests", "");
    await()
        .atMost(LONG)
        .until(() ->
            api.call("lost", "", brief).equals(TIMEOUT)
                && rig.wire().get("/ordeal/faults/f").body().contains("1"));
    remove(rig);
    await().atMost(LONG).until(() -> pendingRequests() == 0);
    assertThat(api.call("next", "", LONG)).isEqualTo(OK);

    add(rig, "silence", "");
    assertThat(List.of(api.call("a", "", brief), api.call("b", "", brief))).containsOnly(TIMEOUT);
  }

  @ParameterizedTest
  @ValueSource(strings = {"silence_requests", "lose_and_silence"})
  void a_silence_spares_a_grpc_stream_but_not_a_unary_call_without_a_deadline(String type)
      throws Exception {
    connect(Protocol.GRPC);
    String large = "x".repeat(100_000);
    assertThat(echo(GrpcApi.UNARY, large).get(LONG.toSeconds(), TimeUnit.SECONDS)).hasSize(1);
    add(rig, type, "");

    // The method is unknown at its first call. A later call with one message does not make it
    // unary.
    for (String[] sent : new String[][] {{large, "b"}, {"c"}, {"d"}}) {
      assertThat(echo(GrpcApi.STREAM, sent).get(LONG.toSeconds(), TimeUnit.SECONDS))
          .containsExactly(sent);
    }
    assertThat(rig.wire().get("/ordeal/obstacles").body()).contains("grpc_streams");

    var silenced = echo(GrpcApi.UNARY, "e");
    await().atMost(LONG).until(() -> pendingRequests() == 1);
    assertThat(remove(rig)).isEqualTo("{\"p\":1}");
    assertThat(silenced).isNotDone();
  }

  @ParameterizedTest
  @EnumSource
  void faults_select_requests_by_name(Protocol protocol) throws Exception {
    api = protocol.behind(rig);
    add(rig, "http_before", ",\"request\":\"GET /other\"");
    assertThat(api.call("0", "", LONG)).isEqualTo(OK);
    remove(rig);
    var names =
        JsonParser.parseString(rig.wire().get("/ordeal/requests").body())
            .getAsJsonArray()
            .get(0)
            .getAsJsonObject()
            .getAsJsonArray("requests");
    assertThat(names).hasSize(1);
    String once = ",\"count\":1,\"request\":" + names.get(0).getAsJsonObject().get("name");
    var types =
        List.of(
            "disconnect",
            "http_before",
            "hold_requests",
            "lose_and_reset",
            "http_after",
            "hold_responses");
    for (int i = 0; i < types.size(); i++) {
      String id = "1" + i;
      add(rig, types.get(i), once);
      Future<String> result = threads.submit(() -> api.call(id, "body", LONG));
      await().atMost(LONG).until(() -> rig.wire().get("/ordeal/faults/f").body().contains("1"));
      assertThat(api.processed().contains(id)).as(types.get(i)).isEqualTo(i >= 3);
      assertThat(types.get(i).startsWith("hold") && result.isDone()).isFalse();
      remove(rig);
      assertThat(result.get()).as(types.get(i)).isEqualTo(List.of(BROKEN, "503", OK).get(i % 3));
    }
  }

  /** Begins a call without a deadline, and returns its responses. */
  private Future<List<String>> echo(MethodDescriptor<String, String> method, String... messages) {
    var result = new CompletableFuture<List<String>>();
    var received = new ArrayList<String>();
    var call = ((GrpcApi) api).channel.newCall(method, CallOptions.DEFAULT);
    call.start(
        new ClientCall.Listener<>() {
          @Override
          public void onMessage(String message) {
            received.add(message);
          }

          @Override
          public void onClose(Status status, Metadata trailers) {
            result.complete(received);
          }
        },
        new Metadata());
    call.request(messages.length);
    List.of(messages).forEach(call::sendMessage);
    call.halfClose();
    return result;
  }

  private int pendingRequests() throws IOException {
    var traffic = JsonParser.parseString(rig.wire().get("/ordeal/traffic").body());
    var proxy = traffic.getAsJsonObject().getAsJsonArray("proxies").get(0).getAsJsonObject();
    return proxy.getAsJsonArray("unanswered").size();
  }

  @ParameterizedTest
  @CsvSource({"http_after, UNAVAILABLE", "lose_and_reset, INTERNAL"})
  void an_open_grpc_stream_fails_at_its_next_response(String type, Status.Code code)
      throws Exception {
    connect(Protocol.GRPC);
    var received = new LinkedBlockingQueue<Object>();
    var requests =
        ClientCalls.asyncBidiStreamingCall(
            ((GrpcApi) api).channel.newCall(GrpcApi.STREAM, CallOptions.DEFAULT),
            new StreamObserver<String>() {
              @Override
              public void onNext(String response) {
                received.add(response);
              }

              @Override
              public void onError(Throwable failure) {
                received.add(Status.fromThrowable(failure).getCode());
              }

              @Override
              public void onCompleted() {}
            });
    requests.onNext("one");
    assertThat(received.poll(LONG.toSeconds(), TimeUnit.SECONDS)).isEqualTo("one");
    add(rig, type, "");
    requests.onNext("two");

    assertThat(received.poll(LONG.toSeconds(), TimeUnit.SECONDS)).isEqualTo(code);
    await().atMost(LONG).until(() -> api.processed().containsAll(List.of("two", "cancelled")));
    remove(rig);
    assertThat(api.call("next", "", LONG)).isEqualTo(OK);
  }

  @ParameterizedTest
  @EnumSource(names = {"HTTPS_2", "GRPC_TLS"})
  void toxics_act_on_the_encrypted_bytes(Protocol protocol) throws Exception {
    api = protocol.behind(rig);
    rig.proxy.toxics().slicer("up", ToxicDirection.UPSTREAM, 7, 0);
    rig.proxy.toxics().slicer("down", ToxicDirection.DOWNSTREAM, 7, 0);
    assertThat(api.call("sliced", "body", LONG)).isEqualTo(OK);

    rig.proxy.toxics().timeout("cut", ToxicDirection.UPSTREAM, 0);
    assertThat(api.call("cut", "", Duration.ofMillis(100))).isEqualTo(TIMEOUT);
    assertThat(api.processed()).containsExactly("sliced");
  }
}
