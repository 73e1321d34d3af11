package dev.ordeal.harness.client.http;

import static dev.ordeal.harness.client.http.ScriptedServer.cookies;
import static dev.ordeal.harness.client.http.ScriptedServer.redirect;
import static dev.ordeal.harness.client.http.ScriptedServer.status;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.client.Rpc;
import dev.ordeal.harness.client.RpcException;
import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.history.Op;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the redirects and cookies of an application that is made for browsers. */
class FormsTest {
  private final Http http = Http.within(Duration.ofSeconds(20));
  private final Http loggedIn = http.login(session -> session.post("/session"));

  private record Server(InetSocketAddress address) implements Node {
    @Override
    public String name() {
      return "app";
    }

    @Override
    public Rpc rpc() {
      throw new UnsupportedOperationException();
    }
  }

  /** Sends a write through a new client, as after an indeterminate one, and returns its outcome. */
  private static String write(
      Http http, ScriptedServer server, String f, UnaryOperator<HttpCall> declaration)
      throws Exception {
    var connector =
        http.connector(session -> op -> declaration.apply(session.post("/notes")).complete(op));
    try (Client client = connector.connect(new Server(server.address()))) {
      client.invoke(Op.invoke(f, 7).withProcess(0));
      return "ok";
    } catch (RpcException failure) {
      return (failure.definite() ? "fail " : "info ") + failure.getMessage();
    }
  }

  private static String write(Http http, ScriptedServer server) throws Exception {
    return write(http, server, "create", call -> call.ok(302));
  }

  @ParameterizedTest
  @CsvSource({
    "/notes/1, /notes/2?saved=1, ok",
    "/notes/abc, /notes/a1, ok",
    "/notes;jsessionid=A1, notes#top, ok",
    "/notes/note 1, /notes/note 2, ok",
    "/notes/1, /users/sign_in?next=/notes, info",
    "/users/1, /users/sign_in, info",
    "/notes, /error, info",
    "/, https://sso.invalid/, info"
  })
  void only_a_redirect_like_the_first_acknowledges(String first, String later, String outcome)
      throws Exception {
    try (var server =
        new ScriptedServer(redirect(302, first), redirect(302, later), redirect(302, first))) {
      assertThat(write(http, server)).isEqualTo("ok");
      assertThat(write(http, server)).startsWith(outcome);
      assertThat(write(http, server)).isEqualTo("ok");
    }
  }

  @Test
  void a_redirect_to_a_login_page_at_another_path_renews_the_login() throws Exception {
    try (var server =
        new ScriptedServer(
            cookies("sid=first"),
            redirect(302, "/notes/1"),
            redirect(302, "/signin"),
            cookies("sid=second"),
            redirect(302, "/signin"),
            cookies("sid=third"),
            redirect(302, "/archive"))) {
      assertThat(write(loggedIn, server)).isEqualTo("ok");
      assertThat(write(loggedIn, server))
          .startsWith("info")
          .contains("to /signin, but at first to /notes/1", "redirectsTo(...)");
      assertThat(write(loggedIn.ok(302), server, "archive", call -> call)).startsWith("info");
      assertThat(write(loggedIn.ok(302), server, "archive", call -> call)).isEqualTo("ok");
      assertThat(server.requests().get(6)).contains("sid=third");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "/notes/*, /notes/abc, ok",
    "/notes/*?saved, /notes/abc?saved, ok",
    "/notes, /notes?error=1, info",
    "/notes/*, /signin?next=/notes/1, info",
    "/notes, /notes/new, info",
    "/index.php?page=note*, /index.php?page=note&id=1, ok",
    "/index.php?page=note*, /index.php?page=login, info"
  })
  void a_declaration_decides_even_the_first_redirect(String path, String location, String outcome)
      throws Exception {
    try (var server = new ScriptedServer(redirect(303, location))) {
      assertThat(write(http, server, "create", call -> call.redirectsTo("/other", path)))
          .startsWith(outcome);
    }
  }

  @Test
  void a_declared_page_is_a_path() {
    HttpCall call = http.at(new HostPort("127.0.0.1", 1)).post("/notes");
    assertThatThrownBy(() -> call.redirectsTo("notes")).hasMessageContaining("[notes]");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          sid=deleted; Max-Age=0; Path=/admin | sid=a; flash=b
          sid=deleted; expires=Thu, 01-Jan-1970 00:00:01 GMT; path=/admin | sid=a; flash=b
          sid=""; Expires=Thu, 01 Jan 70 00:00:10 GMT; Domain=other.invalid; Path=/ | sid=a; flash=b
          sid=deleted; Max-Age=-1; Path=/ | sid=a; flash=b
          sid=c; Path=/note | sid=a; flash=b
          sid=c; Path=/notes | sid=c; sid=a; flash=b
          sid=c | sid=c; flash=b
          sid=c; Max-Age=60; Expires=Thu, 01 Jan 1970 00:00:00 GMT; Path=/ | sid=c; flash=b
          sid=c; Expires=Thu, 99 Jan 1970 00:00:00 GMT; Path=/ | sid=c; flash=b
          flash=deleted; Max-Age=0 | sid=a
          csrf=c; Path=/auth; Secure | csrf=c; sid=a; flash=b
          """)
  void a_cookie_changes_only_the_one_with_its_name_domain_and_path(String set, String sent)
      throws Exception {
    try (var server =
        new ScriptedServer(
            cookies("sid=a; Path=/; HttpOnly"), cookies("flash=b"), cookies(set), status(200))) {
      for (int i = 0; i < 3; i++) {
        assertThat(write(loggedIn, server)).isEqualTo("ok");
      }
      assertThat(server.requests().get(3).lines()).contains("Cookie: " + sent);
    }
  }
}
