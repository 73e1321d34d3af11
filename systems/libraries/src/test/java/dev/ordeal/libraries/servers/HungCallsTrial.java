package dev.ordeal.libraries.servers;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Gap;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.results.internal.contents.DiagnosisFiles;
import dev.ordeal.testing.ExperimentSelection;
import dev.ordeal.workloads.Actions;
import dev.ordeal.workloads.Effect;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.Jedis;

/** Tests which waits on silent connections are hangs, and what an accepted one may not hide. */
@Tag("benchmark")
@ExtendWith(OrdealExtension.class)
class HungCallsTrial {

  private static List<String> words(String text) {
    return Stream.of(text.split(" ")).filter(word -> !word.isEmpty()).toList();
  }

  private static Service app(String traits) {
    Clusters.assumeInstalled("redis-server");
    return Service.java("app", QueueApp.class)
        .dependsOn(Service.redis("db"))
        .arguments("${port}", "${db.port}")
        .arguments(words(traits).toArray(String[]::new))
        .readyAt("/");
  }

  private static List<String> done(Node node) {
    var at = node.direct("db");
    try (var redis = new Jedis(at.host(), at.port(), 60_000)) {
      return redis.lrange("done", 0, -1);
    }
  }

  private static Trial on(Trial trial, Service app) {
    var actions = Actions.of("enqueue", (http, id) -> http.post("/" + id));
    return trial
        .on(Stack.of(app))
        .workload(actions.eventually(Effect.exactlyOnce(HungCallsTrial::done)))
        .recovery(ofSeconds(10));
  }

  private static Run only(String experiment, Trial trial) {
    return ExperimentSelection.only("app->db: " + experiment, trial.allExperiments()::run);
  }

  @ParameterizedTest
  @CsvSource({
    "'', silence the open connections, '', ''",
    "ABANDONS, silence the open connections, '', ''",
    "HANGS, silence the open connections, '', hung-call",
    "HANGS, silence the open connections, hung-call, ''",
    "STALLS, silence the open connections, '', stalled-effect",
    "STALLS, silence the open connections, stalled-effect, ''",
    "STALLS LOSES, silence the response to BLPOP queue, stalled-effect, lost-effect"
  })
  void an_experiment_shows_the_hang_and_the_loss_behind_it(
      String traits, String experiment, String accepted, String anomalies, Trial trial) {

    Trial base = on(trial, app(traits));
    Run run = only(experiment, accepted.isEmpty() ? base : base.accept("*", accepted, "known"));

    if (anomalies.isEmpty()) {
      run.assertValid();
    } else {
      run.assertAnomaly(anomalies);
    }
    assertThat(run.verdict().counts().keySet()).containsExactlyElementsOf(words(anomalies));
    assertThat(run.experiments().stream().anyMatch(one -> one.status().name().equals("ACCEPTED")))
        .isEqualTo(!accepted.isEmpty() && anomalies.isEmpty());
  }

  @Test
  void an_accepted_stall_is_inconclusive_without_a_restart(Trial trial) {
    Run run =
        only(
            "silence the open connections",
            on(trial, app("STALLS").exemptFromFaults()).accept("*", "stalled-effect", "known"));

    assertThatThrownBy(run::assertValid).hasMessageContaining("may hide lost data");
    assertThat(run.verdict().evidence().causes()).extracting(Gap::code).contains("still-stuck");
  }

  @Test
  void a_timed_run_ends_with_the_request_the_setting_and_the_blocked_thread(Trial trial) {
    var plan =
        Plan.parse("lose-responses app->db 1 silence \"RPUSH queue\" 2, once for 2 s after 1 s");
    Run run = on(trial, app("HANGS")).faults(plan).time(ofSeconds(4)).run();

    run.assertAnomaly("no-progress");
    assertThat(run.verdict().anomalies())
        .singleElement()
        .extracting(Anomaly::because)
        .asString()
        .contains(
            "RPUSH queue on app->db", "(2 requests were waiting there)", "socketTimeoutMillis");
    assertThat(run.directory().resolve("app" + DiagnosisFiles.DUMP))
        .content()
        .contains("QueueApp.enqueue");
  }
}
