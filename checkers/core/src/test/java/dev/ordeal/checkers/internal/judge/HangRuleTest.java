package dev.ordeal.checkers.internal.judge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Expectations;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.events.TimeoutSettings;
import dev.ordeal.checkers.internal.facts.RecordedFacts;
import dev.ordeal.checkers.internal.facts.RunFacts;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.history.History;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what follows from the recorded release of a stuck system. */
class HangRuleTest {
  private static final String STALLS =
      "stalls [{anomaly stalled-effect, because b, witness [0 1], breaks 1}]";

  private static Verdict judged(String release, String result, String later, String waiver) {
    var history =
        History.parse(
            "p0 invoke add\np0 ok add\n".repeat(100)
                + "nemesis invoke release-hangs {"
                + release.replace("STALLS", STALLS)
                + "}\nnemesis info release-hangs {"
                + result
                + "}");
    var recorded =
        new RecordedFacts(
            List.of(),
            waiver.isEmpty() ? List.of() : List.of(waiver),
            List.of(),
            Map.of(),
            Optional.empty());
    var facts =
        new RunFacts(
            FaultTimeline.of(history, Map.of()),
            Expectations.standard(),
            List.of(),
            Duration.ZERO,
            recorded);
    return Judge.verdict(
        later.isEmpty()
            ? Verdict.valid()
            : Verdict.of(List.of(Anomaly.of(later, "", history.get(3)))),
        facts);
  }

  private static String codes(Verdict verdict) {
    return Stream.concat(
            verdict.anomalies().stream().map(Anomaly::name),
            VerdictPolicy.findings(verdict).stream().map(gap -> gap.cause().code()))
        .distinct()
        .sorted()
        .collect(Collectors.joining(" "));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "passed true | wait exclusive, read true | hung-call",
        "passed true | protocol postgresql, wait exclusive, dumped true, thread t | hung-call",
        "passed true | protocol http, wait exclusive, dumped true, thread t | connections-hung",
        "STALLS | wait shared, read true, dumped true, thread t | hung-call",
        "passed true | wait exclusive, read false | ''",
        "passed true | wait shared, read true, dumped true | ''",
        "passed true | wait shared, read true | connections-hung",
        "passed true | wait unknown, read true, dumped true | connections-hung",
        "passed true | wait exclusive, read true, dumped true | connections-hung",
        "passed false | wait exclusive, read false | connections-hung",
        "STALLS | wait shared, read true, dumped true | stalled-effect",
        "STALLS | wait exclusive, read true, undetectable true | silence-undetectable"
      })
  void a_call_is_hung_only_if_its_sender_still_waited(String release, String call, String codes) {
    assertThat(codes(judged(release, "calls [{from app, to db, " + call + "}]", "", "")))
        .isEqualTo(codes);
  }

  @Test
  void a_hang_hides_no_loss_even_if_it_is_withdrawn() {
    String call = "calls [{from app, to db, wait exclusive, read true, undetectable true}]";
    assertThat(codes(judged("STALLS", call, "lost-effect", "")))
        .isEqualTo("lost-effect silence-undetectable");
    assertThat(codes(judged("STALLS", call, "lost-effect", "silence-undetectable")))
        .isEqualTo("hung-call lost-effect");
  }

  @ParameterizedTest
  @CsvSource({
    "app, '', stalled-effect",
    "app, lost-effect, lost-effect stalled-effect",
    "app, stalled-effect, stalled-effect still-stuck",
    "'', '', stalled-effect still-stuck"
  })
  void a_stall_survives_the_restart_that_ends_it(String restarted, String later, String codes) {
    Verdict verdict = judged("restart true, STALLS", "restarted [" + restarted + "]", later, "");
    assertThat(codes(verdict)).isEqualTo(codes);
    assertThat(verdict.anomalies()).anyMatch(one -> one.breaks().index() == 1);
  }

  @ParameterizedTest
  @CsvSource({"lost-effect", "partial-effect", "repeated-effect"})
  void damage_comes_before_the_hang(String damage) {
    String call = "from app, to db, protocol postgresql, wait exclusive, read true";

    assertThat(judged("passed true", "calls [{" + call + "}]", damage, "").anomalies())
        .map(one -> one.name())
        .containsExactly(damage, "hung-call");
  }

  @ParameterizedTest
  @CsvSource({
    "http, okhttp3.Call.execute org.springframework.web.client.RestTemplate.execute,"
        + " org.springframework.web.client.RestTemplate",
    "http, okhttp3.Call.execute io.grpc.stub.ServerCalls.run, okhttp3.",
    "mysql, org.mariadb.jdbc.Statement.execute, org.mariadb.jdbc.",
    "tls, org.postgresql.core.PGStream.receive, org.postgresql.",
    "redis, org.postgresql.core.PGStream.receive shop.jvm.any, ''"
  })
  void the_stack_shows_the_client_whose_setting_the_user_knows(
      String protocol, String frames, String client) {
    String stack = (" " + frames).replace(" ", "\tat ");

    assertThat(TimeoutSettings.clientIn(stack, protocol).orElse("")).isEqualTo(client);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "dumped true, thread t | a socket timeout (pgjdbc: socketTimeout, in seconds)",
        "dumped true, thread t, client reactor.core.publisher.Mono.block | a timeout (Reactor:"
            + " Mono.timeout, or block(Duration))",
        "dumped true, thread t, client of.a.later.release | a socket timeout (pgjdbc:"
            + " socketTimeout, in seconds)",
        "dumped false | a socket timeout or a client-side query deadline"
      })
  void the_advice_names_a_java_driver_only_for_a_jvm(String caller, String setting) {
    String call = "from app, to db, protocol postgresql, wait exclusive, read true, " + caller;

    assertThat(judged("passed true", "calls [{" + call + "}]", "", "").anomalies().get(0).because())
        .contains("Set " + setting + ", or raise");
  }
}
