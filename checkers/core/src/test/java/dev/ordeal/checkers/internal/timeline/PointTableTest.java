package dev.ordeal.checkers.internal.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Obligation;
import dev.ordeal.checkers.internal.events.RunEvent.FoundPoint;
import dev.ordeal.checkers.internal.judge.EvidenceOf;
import dev.ordeal.checkers.internal.timeline.PointTable.Row;
import dev.ordeal.history.History;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests how the points of a sweep are read from a history, and the evidence gaps of a sweep. */
class PointTableTest {
  private static final Map<String, String> KINDS = Map.of("kill", "restart");

  private static final String DISCOVERY =
      """
      1s nemesis invoke points
      1s nemesis info   points {found [{point "before a", node n1, at-start true, stack [x y]}]}
      2s nemesis invoke points
      2s nemesis info   points {found [{point "after b", node n2, at-start true, stack [z]}]}
      """;

  private static String kill(int second, String point, boolean isConfirmed) {
    return """
    %1$ds nemesis invoke kill
    %1$ds nemesis info   kill {nodes [n1], bit %3$b, at "%2$s"}
    %1$d.1s p0 invoke read
    %1$d.2s nemesis invoke restart
    %1$d.3s nemesis info   restart {nodes [n1]}
    %1$d.4s p0 ok read
    %1$d.5s p0 invoke read
    %1$d.6s p0 ok read
    """
        .formatted(second, point, isConfirmed);
  }

  private static String last(String value) {
    return "9s nemesis invoke points\n9s nemesis info points " + value + "\n";
  }

  private static FaultTimeline timeline(String ops) {
    return FaultTimeline.of(History.parse(ops), KINDS);
  }

  private static PointTable table(String ops) {
    return PointTable.of(timeline(ops)).orElseThrow();
  }

  private static List<String> gaps(String lastValue) {
    var history = History.parse(DISCOVERY + kill(3, "before a", true) + last(lastValue));
    return EvidenceOf.history(history, KINDS).gaps();
  }

  @Test
  void a_fault_at_a_point_is_not_a_sweep() {
    assertThat(PointTable.of(timeline(kill(3, "before a", true)))).isEmpty();
  }

  @Test
  void a_later_record_of_a_point_replaces_the_earlier_one_in_its_place() {
    var again = new FoundPoint("before a", "n1", false, List.of("x", "y"));
    var table = table(DISCOVERY + last("{found [{point \"before a\", node n1, stack [x y]}]}"));

    assertThat(table.rows())
        .extracting(Row::found)
        .containsExactly(again, new FoundPoint("after b", "n2", true, List.of("z")));
  }

  @Test
  void a_point_is_read_as_it_was_written_and_malformed_ones_are_skipped() {
    var point = new FoundPoint("after b", "n2", true, List.of("z"));
    var table =
        table(last("{found [7 {node n1} {point \"after b\", node n2, at-start true, stack [z]}]}"));

    assertThat(table.rows()).extracting(Row::found).containsExactly(point);
  }

  @Test
  void only_a_fault_that_took_effect_exercises_a_point() {
    var table =
        table(
            DISCOVERY
                + kill(3, "before a", true)
                + kill(4, "before a", true)
                + kill(5, "after b", false));

    assertThat(table.rows()).extracting(row -> row.faults().size()).containsExactly(2, 0);
    assertThat(table.unexercised()).containsExactly("after b");
    assertThat(table.summary()).isEqualTo("1 of 2 points exercised");
  }

  @Test
  void a_point_that_met_a_fault_before_it_was_recorded_is_listed() {
    assertThat(table(DISCOVERY + kill(3, "after c", true)).rows())
        .extracting(Row::found)
        .endsWith(new FoundPoint("after c", "n1", false, List.of()));
  }

  @Test
  void recording_points_is_not_a_fault() {
    assertThat(timeline(DISCOVERY + kill(3, "before a", true)).faults())
        .extracting(AppliedFault::kind)
        .containsExactly("kill");
    assertThat(FaultTimeline.inferred(timeline(DISCOVERY).history()).faults()).isEmpty();
  }

  @Test
  void a_sweep_that_ended_has_no_gap_even_if_a_point_was_not_reached_again() {
    assertThat(gaps("{ended true, found [], broken []}")).isEmpty();
  }

  @Test
  void a_sweep_that_ran_out_of_time_is_a_gap() {
    assertThat(gaps("{found []}"))
        .singleElement()
        .asString()
        .contains("The time ended before the sweep did", "1 of 2 points", "raise Trial.time");
  }

  @Test
  void nodes_that_stayed_down_are_a_gap() {
    assertThat(gaps("{ended true, found [], down [n1 n2]}"))
        .singleElement()
        .asString()
        .endsWith("these nodes stayed down: n1, n2.");
  }

  private static Evidence evidence(String ops) {
    return EvidenceOf.history(History.parse(DISCOVERY + kill(3, "before a", true) + ops), KINDS);
  }

  @Test
  void each_measure_meets_its_obligation_or_names_the_blind_spot() {
    var evidence =
        evidence(
            """
            8s nemesis invoke points
            8s nemesis info points {found [], io [\
            {kind link, subject "a->b", result seen} {kind link, subject "a->c", result unseen} \
            {kind file, subject "a/", result excluded} \
            {kind file, subject "b/", result unmeasured} \
            {kind package, subject shop, result unseen}]}
            """
                + last("{ended true, found []}"));

    assertThat(evidence.causes())
        .extracting(Gap::code)
        .containsExactly("sweep-blind:a->c", "sweep-blind:b/", "sweep-blind:shop");
    assertThat(evidence.obligations())
        .filteredOn(one -> one.kind() == Obligation.Kind.SWEEP)
        .extracting(one -> one.subject() + " " + one.status())
        .contains("a->b MET", "a/ NOT_APPLICABLE", "points MET", "rare points NOT_APPLICABLE");
  }

  @Test
  void a_point_whose_fault_missed_and_a_method_that_never_ran_are_gaps() {
    var evidence =
        evidence(
            """
            5s nemesis invoke hit
            5s nemesis info hit {node n2, saw "after b", fault kill}
            """
                + last("{ended true, found [{point \"before a.B.c\", node n1, stack []}]}"));

    assertThat(evidence.causes())
        .extracting(Gap::code)
        .containsExactly("sweep-incomplete:after b", "sweep-incomplete:before a.B.c");
  }

  @Test
  void a_sweep_that_a_slow_restart_ended_has_not_waited_for_its_other_points() {
    String slow =
        kill(5, "before a", true).replace("restart {nodes [n1]}", "restart {failed late}");

    assertThat(evidence(slow + last("{ended true, found []}")).causes())
        .extracting(Gap::code)
        .contains("sweep-incomplete:points");
  }

  @Test
  void broken_hooks_are_a_gap() {
    assertThat(gaps("{ended true, found [], broken [\"file sync\"]}"))
        .singleElement()
        .asString()
        .endsWith("hooks of the Java agent do not work: file sync.");
  }
}
