package dev.ordeal.results.report.internal.text;

import static dev.ordeal.results.report.SweepSample.SWEEP;
import static dev.ordeal.results.report.SweepSample.WITHOUT_SWEEP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.results.Samples;
import dev.ordeal.results.internal.contents.PrintedOps;
import dev.ordeal.results.internal.environment.ShellSyntax;
import dev.ordeal.results.report.SweepSample;
import dev.ordeal.results.report.internal.VerdictText;
import dev.ordeal.results.run.Conclusion;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests what the console shows of the points of JVM nodes. */
class PointTextTest {
  private static final String SYNC =
      "crash after file sync at Log.java:9, on n2 at 4.000s; less likely: crash before a.Log.close";
  private static final String CLOSE = "crash before a.Log.close, on n1 at 5.000s";

  private static FaultTimeline timeline(History history) {
    return FaultTimeline.of(history, SweepSample.KINDS);
  }

  private static String suspect(FaultTimeline timeline, Anomaly anomaly) {
    return Suspect.of(timeline, anomaly).map(Suspect::text).orElse("");
  }

  private static String suspect(Long... witness) {
    return suspect(timeline(SWEEP), SweepSample.anomaly(SWEEP, witness));
  }

  private static String verdict(History history, Conclusion conclusion) {
    return VerdictText.detailed(SweepSample.info(), history, conclusion, Path.of("run"))
        .replaceAll("\\s+", " ");
  }

  @Test
  void the_coverage_lists_the_points_that_were_not_exercised() {
    assertThat(verdict(SWEEP, Conclusion.of(Verdict.valid(), Samples.END)))
        .contains(
            "points: 3 of 5 points exercised; not exercised: before file delete at <b>.java:1,"
                + " before a.Log.misspelled")
        .doesNotContain("culprit:", "suspect:");
  }

  @Test
  void a_complete_coverage_lists_nothing() {
    var history =
        History.parse(
            """
            1s nemesis invoke points
            1s nemesis info   points {found [{point "before a.B.c", node n1}]}
            2s nemesis invoke kill
            2s nemesis info   kill {nodes [n1], bit true, at "before a.B.c"}
            """);
    assertThat(PointText.coverage(timeline(history))).isEqualTo("1 of 1 points exercised");
  }

  @Test
  void a_fault_in_the_witness_is_the_suspect() {
    assertThat(suspect(3000L, 5100L, 6000L)).isEqualTo(CLOSE);
  }

  @Test
  void otherwise_the_suspect_is_the_first_fault_after_the_witness_began() {
    assertThat(suspect(3000L, 6000L)).isEqualTo(SYNC);
    assertThat(suspect(1000L, 7100L))
        .isEqualTo(
            "exception before file write at Log.java:3, on n1 at 2.000s"
                + "; less likely: crash after file sync at Log.java:9, and 2 later faults");
  }

  @Test
  void a_repetition_of_the_suspect_is_no_other_suspect() {
    var history =
        History.parse(
            """
            1s p0 invoke read
            2s nemesis invoke kill
            2s nemesis info   kill {nodes [n1], bit true, at "before a.B.c"}
            3s nemesis invoke restart
            3s nemesis info   restart
            4s nemesis invoke kill
            4s nemesis info   kill {nodes [n1], bit true, at "before a.B.c"}
            5s p0 ok read
            """);

    assertThat(suspect(timeline(history), SweepSample.anomaly(history, 5000L)))
        .isEqualTo("crash before a.B.c, on n1 at 2.000s");
  }

  @Test
  void a_witness_begins_with_the_invocation_of_its_first_completion() {
    assertThat(suspect(6000L)).isEqualTo(SYNC);
  }

  @Test
  void otherwise_the_suspect_is_the_last_fault_that_took_effect() {
    assertThat(suspect(7000L, 7100L)).isEqualTo("kill n3, at 6.500s");
  }

  @Test
  void of_the_crashes_since_a_node_last_served_a_client_the_first_is_the_suspect() {
    var history =
        History.parse(
            """
            1s nemesis invoke kill
            1s nemesis info   kill {nodes [n1], bit true, at "after a.Log.harmless"}
            2s p0      invoke read
            2s p0      ok     read 1
            3s nemesis invoke kill
            3s nemesis info   kill {nodes [n1], bit true, at "after a.Log.create"}
            4s nemesis invoke kill
            5s nemesis info   kill {nodes [n1], bit true, at "after a.Log.recover"}
            """);
    assertThat(suspect(timeline(history), SweepSample.anomaly(history, 5000L)))
        .startsWith("crash after a.Log.create");
  }

  @Test
  void a_run_of_lost_elements_is_blamed_on_the_fault_that_ends_it() {
    var history =
        History.parse(
            """
            1s p0      invoke add 1
            1s p0      ok     add 1
            2s nemesis invoke kill
            2s nemesis info   kill {nodes [n1], bit true, at "after a.Log.harmless"}
            3s p0      invoke add 2
            3s p0      ok     add 2
            4s nemesis invoke kill
            4s nemesis info   kill {nodes [n1], bit true, at "after a.Log.truncate"}
            5s p0      invoke add 3
            5s p0      ok     add 3
            6s p0      invoke add 4
            6s p0      ok     add 4
            7s nemesis invoke kill
            7s nemesis info   kill {nodes [n1], bit true, at "after a.Log.other"}
            8s p0      invoke read
            8s p0      ok     read [3 4]
            """);
    var lost = Anomaly.of("lost-element", "1 is lost", history.get(1), history.get(15));
    assertThat(suspect(timeline(history), lost)).startsWith("crash after a.Log.truncate");
  }

  @Test
  void an_invariant_that_lists_an_id_is_blamed_on_the_fault_after_that_operation() {
    var history =
        History.parse(
            """
            1s p0      invoke order 7
            1s p0      ok     order 7
            2s nemesis invoke kill
            2s nemesis info   kill {nodes [n1], bit true, at "after a.Cache.put"}
            3s nemesis invoke kill
            3s nemesis info   kill {nodes [n1], bit true, at "after a.Log.harmless"}
            4s p0      invoke observe:stale
            4s p0      ok     observe:stale ["7"]
            """);
    var stale = Anomaly.of("invariant-not-restored", "7 is stale", history.get(7));
    assertThat(suspect(timeline(history), stale)).startsWith("crash after a.Cache.put");
  }

  @Test
  void a_fault_after_the_witness_is_no_suspect() {
    assertThat(suspect(500L, 1000L)).isEmpty();
  }

  @Test
  void a_failure_names_the_suspect_with_or_without_a_sweep() {
    assertThat(verdict(SWEEP, SweepSample.invalid(SWEEP)))
        .contains("suspect: " + SYNC, "points: 3 of 5 points exercised")
        .contains(
            ShellSyntax.local()
                .property(
                    "ordeal.plan",
                    "when 20 ok *: when all reaches \"after file sync at Log.java:9\": kill it,"
                        + " once for 1 s"));
    assertThat(verdict(WITHOUT_SWEEP, SweepSample.invalid(WITHOUT_SWEEP)))
        .contains("suspect: " + SYNC)
        .doesNotContain("points:");
  }

  @Test
  void a_witness_omits_the_records_of_points() {
    Anomaly anomaly = SweepSample.anomaly(SWEEP, 500L, 7100L);

    assertThat(verdict(SWEEP, Conclusion.of(Verdict.of(List.of(anomaly)), Samples.END)))
        .contains("p2 ok read")
        .doesNotContain("info points", "invoke points");
  }

  @Test
  void a_printed_history_omits_stack_traces_and_keeps_the_coverage() {
    List<Op> ops = SWEEP.stream().toList();
    String printed = PrintedOps.of(ops);

    assertThat(printed).doesNotContain("stack", "a.Log.add");
    assertThat(PointText.coverage(timeline(History.parse(printed))))
        .startsWith("3 of 5")
        .isEqualTo(PointText.coverage(timeline(SWEEP)));
  }
}
