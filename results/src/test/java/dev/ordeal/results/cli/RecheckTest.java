package dev.ordeal.results.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.lock.LockCheckers;
import dev.ordeal.history.History;
import dev.ordeal.results.Samples;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the choice of a checker for {@code ordeal recheck}, and what it stores. */
class RecheckTest extends StoreCommands {
  static final Model<Long> RISING_TOKENS =
      Model.of(
          "rising-tokens",
          0L,
          (last, call) ->
              call.f().equals("acquire")
                      && call.output() instanceof Map<?, ?> grant
                      && grant.get("token") instanceof Long token
                  ? token > last ? Model.Step.to(token) : Model.Step.illegal("the token is old")
                  : Model.Step.to(last));

  private static final String OWN = "dev.ordeal.results.cli.RecheckTest";

  @ParameterizedTest
  @CsvSource({
    "--model fenced-lock, 1, is INVALID",
    "--model dev.ordeal.checkers.models.FencedLock, 1, is INVALID",
    "--model " + OWN + "#RISING_TOKENS, 0, is VALID",
    "--model " + OWN + "#OWN, 3, a static field that holds a Model",
    "--model java.lang.String, 3, implements Model",
    "--model my.Missing, 3, the class my.Missing is missing",
    "--model nothing, 3, cas-register",
    "--model mutex --checker bank, 3, exactly one",
    "--model counter, 2, is INCONCLUSIVE"
  })
  void a_model_is_chosen_as_for_check(String options, int code, String text) {
    Path run = finished("lock", VIOLATION).directory();
    for (var command :
        List.of(
            List.of("recheck", "lock"),
            List.of("check", run.resolve("history.jsonl").toString()))) {
      var words = Stream.concat(command.stream(), Stream.of(options.split(" ")));
      assertThat(ordeal(words.toArray(String[]::new))).as("%s%s", out, err).isEqualTo(code);
      assertThat(out.toString() + err).contains(text);
    }
  }

  @Test
  void every_replaced_verdict_is_kept() throws IOException {
    Path run = finished("lock", VIOLATION).directory();
    String original = Files.readString(run.resolve("verdict.json"));
    assertThat(ordeal("recheck", "lock", "--model", OWN + "#RISING_TOKENS", "--write")).isZero();
    assertThat(ordeal("show", "lock")).isZero();
    assertThat(out.toString()).contains("replaced the first outcome, which was invalid");
    String second = Files.readString(run.resolve("verdict.json"));
    assertThat(ordeal("recheck", "lock", "--write")).isEqualTo(1);
    assertThat(out.toString()).contains("the replaced verdict is in verdict.2.json");
    assertThat(run.resolve("verdict.1.json"))
        .content(StandardCharsets.UTF_8)
        .isEqualTo(original)
        .isNotEqualTo(second);
    assertThat(run.resolve("verdict.2.json")).content(StandardCharsets.UTF_8).isEqualTo(second);
  }

  @ParameterizedTest
  @CsvSource({"1, is INVALID: odd", "2, check-undecided:own"})
  void a_check_that_cannot_be_repeated_keeps_its_result(int code, String text) {
    Verdict own =
        code == 1
            ? Verdict.of(List.of(Anomaly.of("odd", "it is odd", CORRECT.get(0))))
            : Verdict.unknown("no idea");
    Checker both =
        Checker.compose(
            Map.<String, Checker>of("fenced", LockCheckers.fenced(), "own", any -> own));
    Samples.store(store(), "lock", CORRECT).conclude(Samples.judge(CORRECT, both));
    for (int times = 0; times < 2; times++) {
      assertThat(ordeal("recheck", "lock", "--write")).isEqualTo(code);
      assertThat(out.toString()).contains(text, "not rechecked: own,").doesNotContain("DIFFER");
    }
    assertThat(ordeal("recheck", "lock", "--checker", "lock-fenced", "--write")).isZero();
    assertThat(ordeal("recheck", "lock")).isEqualTo(code);
  }

  @Test
  void a_finding_of_the_named_checker_keeps_the_name_of_its_part() {
    History odd = History.parse(Samples.CORRECT + "8s p9 invoke odd\n9s p9 ok odd\n");
    Checker composed =
        history -> Verdict.compose(Map.of("mine", LockCheckers.fenced().check(history)));
    Samples.store(store(), "lock", odd).conclude(Samples.judge(odd, composed));
    assertThat(ordeal("recheck", "lock")).isEqualTo(2);
    assertThat(out.toString()).contains("unreadable-history:mine").doesNotContain("DIFFER");
  }
}
