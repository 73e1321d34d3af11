package dev.ordeal.results.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.judge.EvidenceOf;
import dev.ordeal.history.History;
import dev.ordeal.results.Samples;
import dev.ordeal.results.report.internal.ReportPage;
import dev.ordeal.results.report.internal.VerdictText;
import dev.ordeal.results.run.Conclusion;
import dev.ordeal.results.run.RunInfo;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that the verdict, the console text and the HTML report agree on which faults were injected
 * and took effect.
 */
class FaultReportTest {
  private static final String END =
      """
      90s nemesis invoke heal
      90s nemesis info   heal %s
      91s p0 invoke read
      92s p0 ok     read
      """;

  @TempDir private Path dir;
  private String plan = "";
  private RunInfo info;
  private History history;
  private Conclusion conclusion;

  /** Returns the console text on one line. */
  private String run(String kind, String heal, String ops, Checker checker) {
    return run(Map.of(kind, heal), ops, checker);
  }

  private String run(Map<String, String> kinds, String ops, Checker checker) {
    RunInfo any = Samples.info("faults");
    info =
        new RunInfo(
            any.trial(),
            any.started(),
            any.seed(),
            any.workload(),
            any.checker(),
            any.cluster(),
            any.concurrency(),
            any.timeLimit(),
            new RunInfo.Faults(
                plan.isEmpty() ? String.join("; and ", new TreeSet<>(kinds.keySet())) : plan,
                kinds),
            any.expected(),
            any.options(),
            any.commit(),
            any.environment(),
            any.again(),
            Optional.empty());
    history = History.parse(ops);
    var verdict = EvidenceOf.complete(checker.check(history), history, kinds, any.expected());
    conclusion = Conclusion.of(verdict, Samples.END);
    return VerdictText.detailed(info, history, conclusion, dir).replaceAll("\\s+", " ");
  }

  private String run(String kind, String heal, String ops) {
    return run(kind, heal, ops, any -> Verdict.valid());
  }

  @Test
  void a_slow_sync_that_lasts_until_the_final_heal_is_confirmed_everywhere() {
    var ops =
        """
        1s nemesis invoke slow-sync {id a}
        1s nemesis info   slow-sync {nodes [n1], bit false, probe "no sync yet"}
        2s p0 invoke read
        3s p0 ok     read
        """;
    var healed = "{healed [{f slow-sync, id a, bit true, probe \"7 syncs\"}]}";

    assertThat(run("slow-sync", "hasten-sync", ops + END.formatted(healed)))
        .contains("is VALID", "slow-sync: 1 applied, 1 confirmed");
    assertThat(ReportPage.render(info, history, Optional.of(conclusion), "", dir))
        .contains("\"bit\":true", "7 syncs")
        .doesNotContain("\"bit\":false", "no sync yet");
  }

  private static final String POWER_LOSS =
      """
      0s p0 invoke read
      1s nemesis invoke power-loss {id a}
      1s nemesis info   power-loss {nodes [n1], bit true, applied-as kill, disks unused}
      2s nemesis invoke restore-power {id a}
      2s nemesis info   restore-power {id a%s}
      3s p0 ok read
      3s p0 invoke read
      4s p0 ok read
      """;

  private String everything(String ops) {
    plan = "everything";
    var kinds = Map.of("power-loss", "restore-power", "pause", "resume");
    return run(kinds, ops + END.formatted(""), any -> Verdict.valid());
  }

  @Test
  void hints_fit_a_short_run_of_everything_on_unused_disks() {
    assertThat(everything(POWER_LOSS.formatted("")))
        .contains("the plan \"everything\" needs about 180 s", "no file in their data folders")
        .contains("first success: kill (instead of power-loss)")
        .doesNotContain("withDisks()");
  }

  @Test
  void a_failed_heal_gets_no_hint_to_allow_more_time() {
    assertThat(everything(POWER_LOSS.formatted(", failed exited")))
        .contains("fix the injection or heal that failed")
        .doesNotContain("run for longer");
  }

  @Test
  void the_success_rate_of_a_short_fault_counts_its_failures() {
    var ops =
        """
        0s p0 invoke read
        5s p0 ok     read
        5s nemesis invoke kill {id a}
        5s nemesis info   kill {nodes [n1], bit true}
        5.1s p0 invoke read
        5.2s p0 fail   read ! refused
        5.3s p0 invoke read
        5.4s p0 ok     read
        6s nemesis invoke restart {id a}
        6s nemesis info   restart {id a}
        """;

    var kinds = Map.of("kill", "restart", "pause", "resume");
    var pause =
        """
        7s nemesis invoke pause {id b}
        7s nemesis info   pause {nodes [n1], bit true}
        7.1s p0 invoke read
        7.2s p0 ok     read
        """;
    assertThat(run(kinds, ops + pause + END.formatted(""), any -> Verdict.valid()))
        .contains("succeeded: 50.0 % of operations during kill, 100.0 % during pause");
  }

  @Test
  void a_question_of_a_probe_gets_no_full_stop() {
    var ops = "1s nemesis invoke kill\n1s nemesis info kill {bit false, probe \"is it up?\"}\n";
    assertThat(run("kill", "restart", ops + END.formatted(""))).contains("is it up? ");
  }

  private static final String KILLS =
      """
      0s p0 invoke read
      0s p1 invoke read
      0s p5 invoke read
      1s nemesis invoke kill {id a, draw 77}
      2s nemesis info   kill {nodes [n1], bit true, id a}
      2s p0 info   read ! timeout
      2s p1 info   read ! timeout
      2s p5 fail   read ! busy
      3s nemesis invoke restart {id a, late-ms 1500}
      4s nemesis invoke skip {id b, fault kill}
      4s nemesis info   skip {id b, fault kill}
      5s nemesis invoke skip {id c, fault kill}
      5s nemesis info   skip {id c, fault kill}
      6s nemesis info   restart {failed "n1 exited with code 1", id a}
      7s nemesis invoke kill {id d}
      7s nemesis info   kill {failed "no leader", nodes [], id d}
      """
          + END.formatted("").replace("p0", "p2");

  @Test
  void the_verdict_compares_the_plan_with_what_happened() {
    assertThat(run("kill", "restart", KILLS))
        .contains(
            "kill: 1 of 4 applied (2 skipped, 1 without a target), 1 confirmed, 1 heal failed,"
                + " up to 1.500s late, 1 of 3 operations interrupted",
            "The restart after kill failed at 6.000s: n1 exited with code 1.",
            "Only 1 of 4 planned kill faults were applied; most frequent reason (2 times): the"
                + " previous");
  }

  private String runBesideAKill(String f, int second, String result) {
    var kill =
        """
        10s nemesis invoke kill {id a}
        10s nemesis info   kill {nodes [n1], bit true, id a}
        11s p0 invoke read
        11s p0 ok     read
        12s nemesis invoke restart {id a}
        """;
    var restarted = "20s nemesis info restart {id a}\n";
    var attempt =
        "%1$ds nemesis invoke %2$s {id b}\n%1$ds nemesis info %2$s %3$s\n"
            .formatted(second, f, result);
    var ops = kill + (second < 20 ? attempt + restarted : restarted + attempt) + END.formatted("");
    return run(Map.of("kill", "restart", f, "undo"), ops, any -> Verdict.valid());
  }

  @Test
  void a_fault_that_never_takes_effect_names_the_fault_that_overlapped_it() {
    var noLeader = "{failed \"no leader\", nodes [], id b}";
    var unconfirmed = "{nodes [n1], bit false, probe \"still a member\", id b}";

    assertThat(runBesideAKill("pause", 15, noLeader))
        .contains("1 of 1 attempts to inject pause, such as kill of n1 from 10.000s to 20.000s.")
        .contains("a.then(b)");
    assertThat(runBesideAKill("leave", 15, unconfirmed))
        .contains("attempts to inject leave, such as kill of n1", "a.then(b)");
    assertThat(runBesideAKill("pause", 25, noLeader))
        .contains("never applied")
        .doesNotContain("Another fault", "a.then(b)");
  }

  @Test
  void a_violation_shows_a_failed_heal_and_no_bookkeeping() {
    Checker violated =
        all -> Verdict.of(List.of(Anomaly.of("stale-read", "x", all.get(0), all.get(19))));

    assertThat(run("kill", "restart", KILLS, violated))
        .contains("nemesis info kill n1 ", "heal failed: restart at 6.000s: n1 exited with code 1")
        .doesNotContain("id a", "late-ms", "draw", "info skip");
  }

  @Test
  void partitions_that_traffic_bypassed_are_named_with_the_most_frequent_reason() {
    var ops = new StringBuilder();
    for (int i = 1; i <= 12; i++) {
      String probe = i == 3 ? "the link responded" : "n" + (i % 3 + 1) + " bypassed the proxy";
      ops.append(
          """
          %1$ds nemesis invoke partition {id a%1$d}
          %1$ds nemesis info   partition {bit %2$s, probe "%3$s"}
          %1$ds p0 invoke read
          %1$ds p0 ok     read
          %1$ds nemesis invoke heal-partition {id a%1$d}
          %1$ds nemesis info   heal-partition
          """
              .formatted(i, i <= 2, probe));
    }

    assertThat(run("partition", "heal-partition", ops + END.formatted("")))
        .contains(
            "Only 2 of 12 partition faults took effect; most frequent reason (9 times): n2 bypassed"
                + " the proxy.");
  }
}
