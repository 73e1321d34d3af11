package dev.ordeal.workloads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.Run;
import dev.ordeal.harness.client.http.Http;
import dev.ordeal.history.Op;
import dev.ordeal.workloads.jdbc.Sql;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the login of clients and observers, and the hooks for the set-up. */
@Tag("ci")
class LoginTest extends NotesFixture {
  private static final Map<String, String> USER = Map.of("password", NotesServer.PASSWORD);
  private static final Http COOKIE = HTTP.login(http -> http.post("/login?form").json(USER));
  private static final Http BEARER =
      HTTP.login(http -> http.post("/login").json(USER), 400)
          .header("Authorization", "Bearer ${login./data/jwt}");

  private static Actions notes(Http api) {
    return create(api).matchedBy(LIST.through(api).fields("id", "title"));
  }

  @ParameterizedTest
  @CsvSource({"true, 401", "true, 400", "false, 403", "false, 302"})
  void a_login_is_renewed_once_after_a_restart_and_is_not_stored(boolean isBearer, int status)
      throws IOException {
    server.anonymous = status;
    fault = server.tokens::clear;
    Run run = run(notes(isBearer ? BEARER : COOKIE.ok(302))).assertValid();
    assertThat(run.history().stream()).noneMatch(op -> op.type() == Op.Type.FAIL);
    assertThat(server.tokens).hasSize(1);
    assertThat(run.directory().resolve("history.jsonl")).content().contains("failed for");
    try (var files = Files.walk(run.directory())) {
      assertThat(files.filter(Files::isRegularFile))
          .allSatisfy(file ->
              assertThat(file)
                  .content(StandardCharsets.ISO_8859_1)
                  .doesNotContain(NotesServer.PASSWORD, server.tokens.iterator().next()));
    }
  }

  @Test
  void a_list_that_an_expired_login_empties_shows_no_loss() {
    server.anonymous = 200;
    fault = server.tokens::clear;
    run(create(BEARER).matchedBy(LIST.through(COOKIE).fields("id", "title"))).assertValid();
  }

  @Test
  void a_wrong_password_or_field_is_named() {
    assertInconclusive(
        notes(HTTP.login(http -> http.post("/login"))), "the login failed: POST /login: 401");
    assertInconclusive(
        notes(BEARER.header("Authorization", "${login.token}")), "but the fields [data]");
  }

  @Test
  void a_request_of_the_setup_authenticates_and_must_succeed() throws Exception {
    server.anonymous = 401;
    server.tokens.add("Basic QWxhZGRpbjpvcGVuIHNlc2FtZQ==");
    Http.Request request = http -> http.post("/notes").json(note(1));
    HTTP.basicAuth("Aladdin", "open sesame").setup("app", request).run(List.of(server.node()));
    assertThat(server.notes).hasSize(1);
    assertThatThrownBy(() -> HTTP.setup("app", request).run(List.of(server.node())))
        .hasMessageContaining("POST /notes: 401");
  }

  @Test
  void a_script_runs_all_its_statements(@TempDir Path folder) throws Exception {
    var sql = Sql.at("jdbc:h2:" + folder.resolve("db"));
    Path file =
        Files.writeString(
            folder.resolve("schema.sql"),
            "\uFEFFcreate table t(a text); -- one; row\r\ninsert into t values ('a;b');\r\n");
    sql.script(file).run(List.of(server.node()));
    assertThat(sql.rows("select a from t").observe(server.node())).singleElement().isEqualTo("a;b");
    assertThatThrownBy(() -> sql.script("select 1; drop table u").run(List.of(server.node())))
        .hasMessageContaining("\"U\"");
  }
}
