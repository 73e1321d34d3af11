package dev.ordeal.harness.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.internal.interpreter.ClientContractException;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.Op;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpTimeoutException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.UnresolvedAddressException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class OutcomesTest {
  private static final Op WRITE = Op.invoke("write", 1).withProcess(0);
  private static final Op READ = Op.invoke("read").withProcess(0);

  static List<Exception> neverSent() {
    return List.of(
        new ConnectException("Connection refused"),
        new NoRouteToHostException(),
        new BindException("no port left"),
        new UnknownHostException("nowhere"),
        new UnresolvedAddressException(),
        new HttpConnectTimeoutException("HTTP connect timed out"),
        new SocketTimeoutException("Connect timed out"),
        new SocketTimeoutException("connect timed out"),
        new SSLHandshakeException("certificate_unknown"),
        new SSLPeerUnverifiedException("who is that"),
        new RpcException(true, ErrorCodes.ABORT, "not the leader"));
  }

  static List<Exception> perhapsDone() {
    return List.of(
        new SocketTimeoutException("Read timed out"),
        new SocketTimeoutException(),
        new HttpTimeoutException("request timed out"),
        new TimeoutException(),
        new SocketException("Connection reset"),
        new ClosedChannelException(),
        new InterruptedException(),
        new EOFException(),
        new IllegalStateException("a bug"),
        new RpcException(false, ErrorCodes.CRASH, "lost"));
  }

  @Test
  void a_programming_error_is_indeterminate_whatever_a_general_entry_says() {
    for (var table :
        List.of(Outcomes.standard().failByDefault(), Outcomes.standard().fail(Exception.class))) {
      Op completion = table.completion(WRITE, new ClassCastException("no list"));
      assertThat(completion.type()).isEqualTo(Op.Type.INFO);
      assertThat(completion.cause()).isEqualTo(FailureCause.CLIENT_DEFECT);
    }
  }

  @Test
  void a_listed_exception_is_no_programming_error() {
    var table = Outcomes.standard().fail(IllegalArgumentException.class);
    assertThat(table.completion(WRITE, new NumberFormatException()).cause())
        .isEqualTo(FailureCause.REJECTED);
  }

  @ParameterizedTest
  @MethodSource("neverSent")
  void an_unsent_request_has_failed(Exception thrown) {
    assertThat(Outcomes.standard().completion(WRITE, thrown).type()).isEqualTo(Op.Type.FAIL);
  }

  @ParameterizedTest
  @MethodSource("perhapsDone")
  void a_request_that_may_have_been_applied_is_info(Exception thrown) {
    assertThat(Outcomes.standard().completion(WRITE, thrown).type()).isEqualTo(Op.Type.INFO);
  }

  @ParameterizedTest
  @MethodSource("perhapsDone")
  void a_read_only_function_without_a_response_has_failed(Exception thrown) {
    var outcomes = Outcomes.standard().reads("read");
    assertThat(outcomes.completion(READ, thrown).type()).isEqualTo(Op.Type.FAIL);
    assertThat(outcomes.completion(WRITE, thrown).type()).isEqualTo(Op.Type.INFO);
  }

  @Test
  void an_unclassified_exception_is_classified_by_its_cause() {
    var wrapped = new CompletionException(new UncheckedIOException(new ConnectException("no")));
    assertThat(Outcomes.standard().isFail(wrapped)).isTrue();
    assertThat(Outcomes.standard().isFail(new IOException(new EOFException()))).isFalse();
  }

  @Test
  void a_timeout_is_indeterminate_although_the_last_attempt_was_refused() {
    var timeout = new TimeoutException("gave up");
    timeout.initCause(new ConnectException("Connection refused"));
    assertThat(Outcomes.standard().isFail(timeout)).isFalse();
  }

  @Test
  void an_attempt_that_may_have_been_done_is_not_undone_by_one_that_was_refused() {
    var refused = new ConnectException("Connection refused");
    refused.addSuppressed(new ConnectException("Connection refused"));
    assertThat(Outcomes.standard().isFail(refused)).isTrue();
    refused.addSuppressed(new SocketException("Connection reset"));
    assertThat(Outcomes.standard().isFail(refused)).isFalse();
  }

  @Test
  void the_stack_traces_that_netty_and_reactor_attach_are_no_attempts() {
    var refused = new ConnectException("Connection refused");
    refused.addSuppressed(new CompletionException("Rethrowing promise failure cause", null));
    refused.addSuppressed(new Exception("#block terminated with an error"));
    assertThat(Outcomes.standard().isFail(refused)).isTrue();
  }

  @Test
  void a_cycle_of_causes_terminates() {
    var one = new IOException();
    one.initCause(new IOException(one));
    assertThat(Outcomes.standard().isFail(one)).isFalse();
  }

  @Test
  void the_nearest_class_of_the_table_counts() {
    var outcomes = Outcomes.standard().fail(IOException.class).info(EOFException.class);
    assertThat(outcomes.isFail(new IOException())).isTrue();
    assertThat(outcomes.isFail(new EOFException())).isFalse();
    assertThat(outcomes.isFail(new SocketException())).isFalse();
  }

  @Test
  void an_exception_can_specify_its_own_outcome() {
    var outcomes =
        Outcomes.standard().failIf(IOException.class, e -> "full".equals(e.getMessage()));
    assertThat(outcomes.isFail(new IOException("full"))).isTrue();
    assertThat(outcomes.isFail(new IOException("lost"))).isFalse();
  }

  @Test
  void the_default_holds_only_for_what_is_not_in_the_table() {
    var outcomes = Outcomes.standard().failByDefault();
    assertThat(outcomes.isFail(new IllegalStateException())).isTrue();
    assertThat(outcomes.isFail(new TimeoutException())).isFalse();
  }

  @Test
  void a_client_completes_operations_according_to_its_table() throws Exception {
    var client =
        Outcomes.standard()
            .reads("read")
            .around(
                Client.on("read", op -> op.info("no answer"))
                    .on("write", op -> failing(new ConnectException("Connection refused"))));
    assertThat(client.invoke(READ)).isEqualTo(READ.fail("no answer"));
    assertThat(client.invoke(WRITE)).isEqualTo(WRITE.fail("ConnectException: Connection refused"));
  }

  @Test
  void an_async_client_stays_async() throws Exception {
    AsyncClient refused = op -> CompletableFuture.failedStage(new ConnectException());
    var client = Outcomes.standard().around(refused);
    assertThat(client).isInstanceOf(AsyncClient.class);
    assertThat(client.invoke(WRITE)).isEqualTo(WRITE.fail("ConnectException"));
  }

  @Test
  void a_contract_violation_of_a_client_is_reported_and_not_classified() {
    var client = Outcomes.standard().around(Client.on("read", op -> op.ok(1)));
    assertThatThrownBy(() -> client.invoke(WRITE))
        .isInstanceOf(ClientContractException.class)
        .hasMessageContaining("no handler for write");
  }

  @Test
  void a_client_that_threw_is_closed_and_another_one_opened() throws Exception {
    var events = new ArrayList<String>();
    var opened = new ArrayDeque<>(List.of("first", "second"));
    Client.Connector connector =
        node -> {
          var name = opened.removeFirst();
          events.add("open " + name);
          return Client.on("read", op -> name.equals("first") ? failing(new EOFException()) : op)
              .closing(() -> events.add("close " + name));
        };
    var client = Outcomes.standard().reads("read").connector(connector).connect(new Somewhere());
    assertThat(client.invoke(READ)).isEqualTo(READ.fail("EOFException"));
    client.invoke(READ);
    client.close();
    assertThat(events).containsExactly("open first", "close first", "open second", "close second");
    assertThat(client.invoke(READ).type()).isEqualTo(Op.Type.FAIL);
  }

  private static Op failing(Exception thrown) throws Exception {
    throw thrown;
  }
}
