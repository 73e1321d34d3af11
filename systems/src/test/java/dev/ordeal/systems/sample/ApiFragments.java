package dev.ordeal.systems.sample;

import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.client.http.Http;
import dev.ordeal.workloads.Actions;
import dev.ordeal.workloads.HttpJson;
import dev.ordeal.workloads.jdbc.Sql;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Holds the code fragments of the manual's page on HTTP APIs, so that they compile. */
final class ApiFragments {
  private ApiFragments() {}

  static Map<String, ?> note(long n) {
    return Map.of("title", "Note " + n);
  }

  static Actions notes(Http api) {
    var notes = HttpJson.at("http://${app.address}/notes").through(api).items("notes");
    return Actions.of("create", api, (http, n) -> http.post("/notes").json(note(n)))
        .generatesId("id")
        .matchedBy(notes.fields("id", "title"))
        .stores(notes.fields("id", ""), n -> note(n))
        .then(Actions.step("delete", api, (http, id) -> http.delete("/notes/" + id)).deletes());
  }

  static Http login(String password) {
    var api =
        Http.within(ofSeconds(3))
            .login(http -> http.post("/login").json(Map.of("user", "ada", "password", password)))
            .header("Authorization", "Bearer ${login.token}");
    return api;
  }

  static Trial setup(Trial trial, Sql sql, Http api) {
    return trial
        .setup(sql.script(Path.of("schema.sql")))
        .setup(api.setup("app", http -> http.post("/notebooks").json(Map.of("name", "test"))));
  }

  static List<HttpJson> lists(HttpJson notes) {
    return List.of(
        notes.pages("skip=${offset}"),
        notes.pages("page=${page}"),
        notes.pages("after=${last.id}"),
        notes.pages("cursor=${nextCursor}"),
        HttpJson.at("http://${app.address}/notes/${id}"));
  }

  static Actions unique(Actions actions, Sql sql) {
    return actions.always(sql.noRows("select name from users group by name having count(*) > 1"));
  }
}
