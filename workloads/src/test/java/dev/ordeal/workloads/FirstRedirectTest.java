package dev.ordeal.workloads;

import static dev.ordeal.workloads.Effect.exactlyOnce;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.Run;
import dev.ordeal.harness.client.http.Http;
import dev.ordeal.results.run.Outcome;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests a correct form whose first redirects lead to its login page, with the status of a success.
 */
@Tag("ci")
class FirstRedirectTest extends NotesFixture {
  @ParameterizedTest
  @ValueSource(ints = {1, 45, Integer.MAX_VALUE})
  void the_run_is_inconclusive_and_shows_the_declaration(int rejected) {
    server.hasErrors = false;
    server.isForm = true;
    server.signedOutWrites.set(rejected);
    Http api = Http.within(ofSeconds(60)).ok(302);
    var actions =
        Actions.of("create", api, (http, n) -> http.post("/notes").json(Map.of("n", n)))
            .rate(15)
            .observerTimeout(ofSeconds(60))
            .eventually(exactlyOnce(LIST.fields("n")));

    Run run = trial(actions).recovery(ofSeconds(4)).run();

    assertThat(run.outcome()).as(run.text()).isEqualTo(Outcome.INCONCLUSIVE);
    assertThat(run.text()).contains("redirectsTo(...)");
  }
}
