import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.client.http.Http;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.harness.junit.Experiments;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.workloads.Actions;
import dev.ordeal.workloads.HttpJson;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(OrdealExtension.class)
class NotesTest {
  static final Service APP = Service.java("app", NotesServer.class).arguments("${host}", "${port}");

  static final Http API =
      Http.within(ofSeconds(3))
          .login(http -> http.post("/login").json(Map.of("user", "ada", "password", "lovelace")))
          .header("Authorization", "Bearer ${login.token}");

  static final HttpJson LIST =
      HttpJson.at("http://${app.address}/notes")
          .through(API)
          .items("notes")
          .pages("after=${last.id}");

  static final Actions NOTES =
      Actions.of("create", API, (http, n) -> http.post("/notes").json(note(n)))
          .generatesId("id")
          .matchedBy(LIST.fields("id", "title"))
          .stores(LIST.fields("id", ""), n -> note(n))
          .then(Actions.step("delete", API, (http, id) -> http.delete("/notes/" + id)).deletes());

  static Map<String, ?> note(long n) {
    return Map.of("title", "Note " + n);
  }

  @TestFactory
  Stream<DynamicTest> notes_stay_until_they_are_deleted(Trial trial) {
    return Experiments.of(trial.on(Stack.of(APP)).workload(NOTES).quick());
  }
}
