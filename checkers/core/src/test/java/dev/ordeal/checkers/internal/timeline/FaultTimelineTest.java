package dev.ordeal.checkers.internal.timeline;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.ordeal.checkers.EndPhase;
import dev.ordeal.checkers.internal.judge.EvidenceOf;
import dev.ordeal.checkers.internal.recovery.AvailabilityOf;
import dev.ordeal.history.History;
import dev.ordeal.history.JsonLines.Limits;
import dev.ordeal.history.formats.HistoryFormat;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class FaultTimelineTest {
  private static final Map<String, String> KINDS =
      Map.of("kill", "restart", "partition", "heal-partition", "slow-sync", "hasten-sync");

  /** Injections and heals complete in a different order from the one in which they began. */
  private static final History OVERLAPPING =
      History.parse(
          """
          0s  p0 invoke read
          1s  nemesis invoke kill {id a, late-ms 400}
          2s  nemesis invoke kill {id b}
          3s  nemesis info   kill {nodes [n2], bit true, id b}
          4s  nemesis invoke partition {id c}
          5s  nemesis info   partition {halves {n1 [n2], n2 [n1]}, bit false, probe idle, id c}
          6s  nemesis info   kill {nodes [n1], bit true, id a}
          7s  nemesis invoke restart {id a, late-ms 900}
          8s  nemesis invoke restart {id b}
          9s  nemesis info   restart {failed "exit code 1", id b}
          10s nemesis invoke skip {id a2, fault kill}
          11s nemesis info   skip {id a2, fault kill}
          12s nemesis invoke heal-partition {id c}
          13s nemesis info   heal-partition {bit true, probe used, id c}
          14s nemesis invoke slow-sync {id d}
          15s nemesis invoke heal
          16s nemesis info   slow-sync {nodes [n3], bit false, id d}
          17s nemesis info   restart {nodes [n1], id a}
          18s nemesis info   heal {healed [{f slow-sync, id d, bit true, probe "3 syncs"}]}
          19s p0 ok read 1
          """);

  private static Function<AppliedFault, Long> second(Function<AppliedFault, Moment> moment) {
    return fault -> Duration.ofNanos(moment.apply(fault).time()).toSeconds();
  }

  @Test
  void overlapping_ops_are_paired_by_their_ids() {
    var timeline = FaultTimeline.of(OVERLAPPING, KINDS);

    assertThat(timeline.faults())
        .extracting(
            fault -> fault.id().name(),
            second(AppliedFault::began),
            second(AppliedFault::applied),
            second(AppliedFault::confirmed),
            second(AppliedFault::healing),
            second(AppliedFault::healed))
        .containsExactly(
            tuple("a", 1L, 6L, 6L, 7L, 17L),
            tuple("b", 2L, 3L, 3L, 8L, 18L),
            tuple("c", 4L, 5L, 13L, 12L, 13L),
            tuple("d", 14L, 16L, 18L, 16L, 18L));
    assertThat(timeline.faults().get(0).planned()).isEqualTo(600_000_000L);
    assertThat(timeline.faults().get(2).targets().hit("n1", 2)).isTrue();
    assertThat(timeline.ofKind("kill").planned()).isEqualTo(3);
    assertThat(timeline.ofKind("kill").lateness()).isEqualTo(Duration.ofMillis(900));
    assertThat(timeline.failedHeals())
        .extracting(FailedStep::kind, step -> step.id().name(), FailedStep::reason)
        .containsExactly(tuple("kill", "b", "exit code 1"));
    assertThat(timeline.endOfMainPhase()).isEqualTo(15);
  }

  @Test
  void the_inferred_timeline_of_a_run_is_its_planned_one() {
    assertThat(FaultTimeline.inferred(OVERLAPPING).faults())
        .isEqualTo(FaultTimeline.of(OVERLAPPING, KINDS).faults());
  }

  @ParameterizedTest
  @EnumSource(names = {"EDN", "JSON_LINES", "NOTATION"})
  void overlapping_ops_survive_export_and_import(HistoryFormat format) throws IOException {
    var out = new ByteArrayOutputStream();
    format.write(OVERLAPPING, out);
    // With a leading blank line, JSON goes through the importer, as a reformatted file does.
    for (String prefix : List.of("", "\n ")) {
      byte[] file = (prefix + out.toString(UTF_8)).getBytes(UTF_8);
      assertThat(format.read(new ByteArrayInputStream(file), Limits.standard()))
          .containsExactlyElementsOf(OVERLAPPING);
    }
  }

  @Test
  void a_skipped_turn_is_not_a_fault() {
    assertThat(TriggersOf.isFault(OVERLAPPING, 11)).isFalse();
    assertThat(EvidenceOf.recordedKinds(OVERLAPPING)).containsOnlyKeys(KINDS.keySet());
  }

  @Test
  void a_heal_of_one_fault_does_not_end_the_others() {
    var text =
        """
        1s nemesis invoke kill {id a}
        1s nemesis info   kill {nodes [n1], bit true}
        2s nemesis invoke kill {id b}
        2s nemesis info   kill {nodes [n2], bit true}
        3s nemesis invoke restart {id a}
        3s nemesis info   restart
        """;
    assertThat(EndPhase.isCalm(History.parse(text))).isFalse();
    var both = text + "4s nemesis invoke restart {id b}\n4s nemesis info restart";
    assertThat(EndPhase.isCalm(History.parse(both))).isTrue();
  }

  @Test
  void a_retry_is_not_another_planned_fault() {
    var history =
        History.parse(
            """
            1s nemesis invoke kill {id a}
            1s nemesis info   kill {failed "no leader", nodes []}
            2s nemesis invoke kill {id a}
            2s nemesis info   kill {nodes [n1], bit true}
            3s nemesis invoke kill {id b}
            3s nemesis info   kill {failed "no leader", nodes []}
            4s nemesis invoke kill {id b}
            4s nemesis info   kill {failed "no leader", nodes []}
            """);
    assertThat(FaultTimeline.of(history, KINDS).ofKind("kill").planned()).isEqualTo(2);
  }

  @Test
  void availability_is_measured_for_a_fault_that_overtakes_a_slow_injection() {
    var history =
        History.parse(
            """
            1s nemesis invoke kill {id a}
            2s nemesis invoke partition {id b}
            2s nemesis info   partition {bit true, id b}
            3s p0 invoke read
            3s p0 ok     read 1
            4s nemesis invoke heal-partition {id b}
            4s nemesis info   heal-partition {id b}
            5s nemesis info   kill {nodes [n1], bit true, id a}
            """);
    assertThat(AvailabilityOf.history(history, KINDS).spells())
        .extracting(window -> window.kind(), window -> window.of(Set.of()).ok())
        .containsExactly(tuple("kill", 0), tuple("partition", 1));
  }
}
