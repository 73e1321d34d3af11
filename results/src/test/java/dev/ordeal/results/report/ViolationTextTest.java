package dev.ordeal.results.report;

import static dev.ordeal.results.report.ReportsTest.DIR;
import static dev.ordeal.results.report.ReportsTest.STALE;
import static dev.ordeal.results.report.ReportsTest.conclude;
import static dev.ordeal.results.report.ReportsTest.golden;
import static dev.ordeal.results.report.ReportsTest.render;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Checkers;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.anomalies.internal.AnomalyTable;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.internal.Notation;
import dev.ordeal.results.Samples;
import dev.ordeal.results.report.internal.FailureText;
import dev.ordeal.results.report.internal.ValueText;
import dev.ordeal.results.report.internal.VerdictText;
import dev.ordeal.results.report.internal.diagnosis.OddResponses;
import dev.ordeal.results.report.internal.text.ActiveFaults;
import dev.ordeal.results.report.internal.text.OpLines;
import dev.ordeal.results.report.internal.text.Screen;
import dev.ordeal.results.run.RunInfo;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that the report of a violation shows the relevant values, faults and operations to a reader
 * who does not know the system.
 */
class ViolationTextTest {
  private static final String TORN =
      """
      0.000s nemesis invoke slow id s
      0.001s nemesis info   slow everybody {n1 [n2 n3] n2 [n1 n3] n3 [n1 n2]} sync "8 ms" bit false
      1.000s p7 invoke txn [[append k8 376] [append k9 378]]
      1.050s nemesis invoke hit id a
      1.051s nemesis info   hit id a
      1.100s nemesis invoke kill id a
      1.101s nemesis info   kill nodes [n1] bit true probe "n1 has no process, and was refused"
      1.500s nemesis invoke restart id a
      1.501s nemesis info   restart nodes [n1]
      2.000s p7 info txn [[append k8 376] [append k9 378]] ! "no answer from n1 in 1000 ms"
      3.000s p5 invoke txn [[r k8 nil] [r k3 nil]]
      3.100s p5 ok txn [[r k8 [2 4 6 8 10 12 14 16 18 20 376 22 24 26]] [r k3 [1 3 5 7 9 11 13 15]]]
      4.000s nemesis invoke kill id b
      4.001s nemesis info   kill nodes [n2] bit true probe "n2 has no process, and was refused"
      4.500s nemesis invoke restart id b
      4.501s nemesis info   restart nodes [n2]
      8.000s nemesis invoke heal
      8.001s nemesis info   heal
      9.000s p6 invoke txn [[r k9 nil]]
      9.100s p6 ok txn [[r k9 [1 3 5 7 9 11 13 15 17 19 21 23 25 27 29 31 33]]]
      """;

  @Test
  void a_list_of_ids_is_never_cut_within_an_id() {
    List<Long> ids = LongStream.range(533_100_007, 533_100_328).boxed().toList();
    assertThat(ValueText.of(ids, 46)).isEqualTo("[... 321 more ...]");
  }

  @Test
  void long_values_keep_the_elements_that_the_explanation_names() {
    List<Long> many = LongStream.range(100, 140).boxed().toList();
    List<Long> others = LongStream.range(200, 240).boxed().toList();
    var txn =
        List.of(List.of("r", "k1", many), List.of("append", "k2", 7), List.of("r", "k3", others));
    assertThat(ValueText.of(txn, Set.of(), 70))
        .isEqualTo("[[r k1 [100 ... 37 more ... 138 139]] [append k2 7] [r k... (89 chars)");
    assertThat(ValueText.of(txn, Set.of("k1", "120"), 86))
        .isEqualTo(
            "[[r k1 [... 20 more ... 120 ... 19 more ...]] [append k2 7] [r k3 [... 40 more"
                + " ...]]]");
    assertThat(ValueText.of(txn, Set.of("k2"), 70))
        .isEqualTo("[[r k1 [... 40 more ...]] [append k2 7] [r k3 [... 40 more ...]]]");
    assertThat(ValueText.of(txn, Set.of("k2"), 45))
        .isEqualTo("[... 1 more [append k2 7] ... 1 more]");
    assertThat(ValueText.of(many, Set.of("120"), 45))
        .isEqualTo("[... 20 more ... 120 ... 19 more ...]");
  }

  private static RunInfo under(Map<String, String> kinds, String trial) {
    RunInfo info = Samples.info(trial);
    return new RunInfo(
        info.trial(),
        info.started(),
        info.seed(),
        info.workload(),
        info.checker(),
        info.cluster(),
        info.concurrency(),
        info.timeLimit(),
        new RunInfo.Faults("as they come", kinds),
        info.expected(),
        info.options(),
        info.commit(),
        info.environment(),
        info.again(),
        Optional.empty());
  }

  @Test
  void only_faults_that_overlap_an_operation_are_shown_among_many() throws IOException {
    History history = History.parse(TORN);
    var because =
        "p7 appended 376 to k8 and 378 to k9 in one transaction, and p5 sees the first, but nobody"
            + " ever sees the second";
    List<Op> witness = history.stream().filter(op -> !op.isNemesis()).toList();
    var anomaly = new Anomaly("fractured-commit", because, witness);
    String text =
        VerdictText.render(
            under(Map.of("kill", "restart", "slow", "heal-slow"), "2pc"),
            history,
            conclude(history, Verdict.of(List.of(anomaly))),
            DIR);
    assertThat(text)
        .contains("faults then: kill n1 (1.100s to 1.501s); others: 1 x slow, 1 x kill")
        .contains("[r k8 [... 10 more ... 376 ... 3 more ...]]")
        .contains("p7      info   txn     ! \"no answer from n1 in 1000 ms\"")
        .doesNotContain("hit", "fired");
    golden("torn-transaction", text);
  }

  @Test
  void a_fault_is_active_from_its_invocation_and_not_its_completion() {
    History history =
        History.parse(
            """
            1s nemesis invoke kill
            2s p0 invoke txn 1
            3s p0 info txn 1 ! "lost the connection"
            4s nemesis info kill nodes [n1] bit true
            5s nemesis invoke restart
            5s nemesis info restart
            6s nemesis invoke kill
            6s nemesis info kill nodes [n2] bit true
            7s nemesis invoke restart
            7s nemesis info restart
            8s p1 invoke txn 2
            9s p1 ok txn 2
            """);
    List<Op> witness = history.stream().filter(op -> !op.isNemesis()).toList();
    var conclusion = conclude(history, Verdict.of(List.of(new Anomaly("odd", "it is", witness))));
    RunInfo info = under(Map.of("kill", "restart"), "2pc");
    assertThat(VerdictText.render(info, history, conclusion, DIR))
        .contains("faults then: kill n1 (1.000s to 5.000s); others: 1 x kill");
  }

  @Test
  void a_loss_is_shown_with_the_first_fault_that_can_have_caused_it() {
    History history =
        History.parse(
            """
            1s p0 invoke add 1
            1s p0 ok add 1
            2s nemesis invoke kill
            2s nemesis info kill nodes [n1] bit true
            3s nemesis invoke restart
            3s nemesis info restart
            6s nemesis invoke kill
            6s nemesis info kill nodes [n2] bit true
            7s nemesis invoke restart
            7s nemesis info restart
            8s nemesis invoke slow
            8s nemesis info slow ms 5 bit true
            9s p1 invoke read
            9s p1 ok read []
            """);
    List<Op> witness = history.stream().filter(op -> !op.isNemesis()).toList();
    var lost = new Anomaly("lost-element", "it is", witness);
    RunInfo info = under(Map.of("kill", "restart", "slow", "heal-slow"), "set");
    assertThat(VerdictText.render(info, history, conclude(history, Verdict.of(List.of(lost))), DIR))
        .contains("faults then: kill n1 (2.000s to 3.000s), slow")
        .contains("others: 1 x kill");
  }

  /** The explanation is the checker's own, so this fails if its wording hides the citation. */
  @ParameterizedTest
  @ValueSource(strings = {"1.00", "1.00000", "1.00000000"})
  void a_shortened_witness_keeps_the_write_that_a_checker_cites(String leadingDigits) {
    History history =
        History.parse(
            """
            T1s p1 invoke write 1
            T2s p1 ok write 1
            T3s p2 invoke write 2
            T4s p2 ok write 2
            T5s p0 invoke read
            T6s p0 ok read 1
            """
                .replace("T", leadingDigits));
    var checker = Checkers.named("linearizable-register").orElseThrow();
    Anomaly stale = checker.check(history).anomalies().getFirst();
    var faults = ActiveFaults.of(FaultTimeline.inferred(history), stale);

    assertThat(OpLines.witness(stale, faults, OpLines.NO_PLACES, 3))
        .as(stale.because())
        .anyMatch(line -> line.contains("more op"))
        .anyMatch(line -> line.matches(".* p2 +ok +write +2"));
  }

  @Test
  void a_shortened_witness_keeps_the_write_that_the_explanation_cites() {
    var text = new StringBuilder();
    for (int i = 1; i <= 9; i++) {
      text.append("%1$d.0s p%1$d invoke write %1$d\n%1$d.5s p%1$d ok write %1$d\n".formatted(i));
    }
    History history = History.parse(text + "10s p0 invoke read\n11s p0 ok read 1\n");
    var because = "p0 reads 1, although p5 had written 5 by 5.500s";
    var stale = new Anomaly("stale-read", because, history.stream().toList());
    var faults = ActiveFaults.of(FaultTimeline.inferred(history), stale);

    assertThat(OpLines.witness(stale, faults, OpLines.NO_PLACES, 7))
        .hasSizeLessThanOrEqualTo(7)
        .anyMatch(line -> line.matches(" *5.500s +p5 +ok +write +5"))
        .anyMatch(line -> line.endsWith("<- stale-read"));
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 7, 25})
  void the_witness_of_a_repeated_effect_keeps_the_attempts_and_both_copies(int lines) {
    var ids = new ArrayList<>(LongStream.range(1535300000, 1535300400).boxed().toList());
    ids.add(380, 1535300360L);
    History history =
        History.parse(
            """
            1.0s p1 invoke reserve 1535300360
            1.1s p1 ok reserve 1535300360
            2.0s p2 invoke order 1535300360
            2.1s p2 info order 1535300360
            3.0s p3 invoke order 1535300360
            3.1s p3 ok order 1535300360
            4.0s p4 invoke confirm 1535300360
            4.1s p4 ok confirm 1535300360
            9.0s p120 invoke observe:shipments
            9.1s p120 ok observe:shipments %s
            """
                .formatted(Notation.value(ids)));
    var because = "order 1535300360 was acknowledged, but is in shipments more than once";
    var anomaly = new Anomaly("repeated-effect", because, history.stream().toList());
    var faults = ActiveFaults.of(FaultTimeline.inferred(history), anomaly);

    var shown = OpLines.witness(anomaly, faults, OpLines.NO_PLACES, lines);

    assertThat(shown).allMatch(line -> line.length() <= Screen.COLUMNS);
    assertThat(String.join(" ", shown).replaceAll(" +", " "))
        .containsSubsequence(
            "p2 info order",
            "p3 ok order",
            "p120 ok observe:shipments <- repeated-effect",
            "1535300360 ... 19 more ... 1535300360");
  }

  @Test
  void a_line_break_never_separates_a_number_from_its_unit() {
    for (int shift = 0; shift < 12; shift++) {
      var screen = new Screen().paragraph("", "x".repeat(96 + shift) + " took 2.536 s", 3);
      assertThat(screen.text().lines()).noneMatch(line -> line.endsWith("2.536"));
    }
  }

  @Test
  void a_partition_is_described_by_its_sides() {
    History history =
        History.parse(
            """
            1s nemesis invoke partition
            2s nemesis info partition halves {n1 [n3] n2 [n3] n3 [n1 n2]} cut blackhole bit true
            3s p0 invoke read
            4s p0 ok read 1
            """);
    var anomaly = new Anomaly("stale-read", "1 is old", List.of(history.get(2), history.get(3)));
    var conclusion = conclude(history, Verdict.of(List.of(anomaly)));
    assertThat(
            VerdictText.render(
                under(Map.of("partition", "mend"), "ring"), history, conclusion, DIR))
        .contains("faults then: partition halves (n1 n2 | n3) cut blackhole (since 1.000s)");
  }

  @Test
  void the_anomaly_is_printed_in_full_even_with_a_long_trial_name() {
    History history = History.parse(STALE);
    String name = "AtomicRingTrial.simulated_without_syncs_on_disks_that_lose_power";
    var anomalies = new ArrayList<Anomaly>();
    for (String kind : List.of("lost-write", "stale-read", "divergent-replicas")) {
      anomalies.add(new Anomaly(kind, "it is", history.stream().toList()));
    }
    var conclusion = conclude(history, Verdict.of(anomalies));
    assertThat(FailureText.render(Samples.info(name), history, conclusion, DIR))
        .startsWith(
            name + " is INVALID:\n  lost-write, divergent-replicas, stale-read in 3 operations\n");
  }

  @Test
  void the_note_marks_the_violating_operation_and_is_never_omitted() {
    var text = new StringBuilder("p0 invoke write 0\n");
    for (int i = 1; i < 30; i++) {
      text.append("p%d invoke read\np%d ok read %d\n".formatted(i, i, i));
    }
    History history = History.parse(text + "p0 ok write 0\n");
    List<Op> witness = history.stream().toList();
    for (int at : new int[] {0, 1, 20, 40, 58, 59}) {
      var anomaly = new Anomaly("odd", "it is odd", witness, List.of(), witness.get(at));
      String shown = render(history, conclude(history, Verdict.of(List.of(anomaly))));
      String op = Notation.withoutTime(witness.get(at)).replaceAll("  +", " ");
      assertThat(shown.lines().filter(line -> line.endsWith("  <- odd")))
          .singleElement()
          .satisfies(line -> assertThat(line.replaceAll("  +", " ")).contains(op));
      assertThat(shown.lines()).hasSizeLessThanOrEqualTo(FailureText.LINES);
    }
  }

  /** A run of experiments may leave a witness only six lines. */
  @ParameterizedTest
  @ValueSource(ints = {3, 6, 7, 25})
  void a_shortened_witness_of_a_split_brain_keeps_the_claims_of_both_leaders(int lines) {
    History history =
        History.parse(
            """
            1.000s p1 invoke leader
            1.010s p1 ok leader node n1 leader n1 term 1
            1.100s nemesis invoke pause id a
            1.101s nemesis info   pause nodes [n1] bit true
            2.000s p2 invoke leader
            2.010s p2 ok leader node n2 leader n2 term 2
            3.000s nemesis invoke resume id a
            3.001s nemesis info   resume nodes [n1]
            3.100s p1 invoke leader
            3.110s p1 ok leader node n1 leader n1 term 1
            """);
    var checker = Checkers.named("election-exclusive-within-1000ms").orElseThrow();
    Anomaly anomaly = checker.check(history).anomalies().getFirst();
    var faults = ActiveFaults.of(FaultTimeline.inferred(history), anomaly);

    var shown = OpLines.witness(anomaly, faults, OpLines.NO_PLACES, lines);

    assertThat(String.join("\n", shown)).containsSubsequence("leader n1", "leader n2", "leader n1");
  }

  /** The usual causes are also printed for a failure of the baseline, which has no faults. */
  @ParameterizedTest
  @ValueSource(strings = {"duplicate-id", "wrong-state", "partial-effect", "token-not-growing"})
  void an_anomaly_that_needs_no_fault_is_not_blamed_on_a_crash(String name) {
    History history = History.parse("p0 invoke read\np0 ok read 1");
    var anomaly = new Anomaly(name, "it is wrong", history.stream().toList());
    assertThat(render(history, conclude(history, Verdict.of(List.of(anomaly)))))
        .contains("usual cause: ")
        .doesNotContain("crash");
  }

  @Test
  void the_meaning_of_every_anomaly_is_shown_in_full() {
    History history = History.parse("p0 invoke read\np0 ok read 1");
    for (var kind : AnomalyTable.all()) {
      var anomaly = new Anomaly(kind.name(), "it is wrong", history.stream().toList());
      var screen = new Screen();

      FailureText.explain(screen, anomaly, new OddResponses(history, List.of(anomaly)));

      assertThat(screen.text()).contains(kind.explained());
    }
  }
}
