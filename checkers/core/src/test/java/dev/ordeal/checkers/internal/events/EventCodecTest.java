package dev.ordeal.checkers.internal.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.ordeal.checkers.Expectations;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.events.RunEvent.Agenda;
import dev.ordeal.checkers.internal.events.RunEvent.AllHealed;
import dev.ordeal.checkers.internal.events.RunEvent.CheckBegun;
import dev.ordeal.checkers.internal.events.RunEvent.FaultResult;
import dev.ordeal.checkers.internal.events.RunEvent.FirstStart;
import dev.ordeal.checkers.internal.events.RunEvent.HealAll;
import dev.ordeal.checkers.internal.events.RunEvent.NodeReport;
import dev.ordeal.checkers.internal.events.RunEvent.PointListing;
import dev.ordeal.checkers.internal.events.RunEvent.Recovered;
import dev.ordeal.checkers.internal.events.RunEvent.Released;
import dev.ordeal.checkers.internal.events.RunEvent.Request;
import dev.ordeal.checkers.internal.judge.EvidenceOf;
import dev.ordeal.checkers.internal.timeline.FinalWindow;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the conversion between events and nemesis ops. */
@Tag("ci")
class EventCodecTest {
  private static final int SEEDS = 300;
  private static final Map<Class<?>, String> RESULTS =
      Map.of(
          FaultResult.class,
          "kill",
          AllHealed.class,
          "heal",
          CheckBegun.class,
          "recovery-check",
          Released.class,
          "release-hangs",
          PointListing.class,
          "points",
          FirstStart.class,
          "first-start",
          NodeReport.class,
          "node-report",
          RunEvent.Control.class,
          "control-run");

  private static Op op(RunEvent event) {
    return event instanceof Request request
        ? request.op().withProcess(Op.NEMESIS)
        : nemesis(
            Op.Type.INFO, Objects.requireNonNull(RESULTS.get(event.getClass())), event.value());
  }

  private static Op nemesis(Op.Type type, String f, @Nullable Object value) {
    return new Op(Op.UNPLACED, 0, Op.NEMESIS, type, f, value, null);
  }

  /** Parses an op of the nemesis, such as {@code info kill {nodes [n1]}}. */
  private static Op parse(String op) {
    return History.parse("nemesis invoke " + op.split(" ", 3)[1] + "\nnemesis " + op).get(1);
  }

  private static Stream<Class<?>> records(Class<?> type) {
    return type.isRecord()
        ? Stream.of(type)
        : Stream.of(type.getPermittedSubclasses()).flatMap(EventCodecTest::records);
  }

  @Test
  void every_type_of_event_is_read_as_it_was_written() {
    var types = new HashSet<Class<?>>();
    for (int seed = 0; seed < SEEDS; seed++) {
      for (RunEvent event : new RandomEvents(new SplittableRandom(seed)).ofEachType()) {
        types.add(event.getClass());
        assertThat(EventCodec.decode(op(event), event.getClass()))
            .as("seed %d", seed)
            .isEqualTo(Optional.of(event));
      }
    }
    assertThat(types).containsExactlyInAnyOrderElementsOf(records(RunEvent.class).toList());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "invoke kill {targets one, id a, draw 7}",
        "info kill {nodes [n1], exempt n2, bit true, probe gone, at b}",
        "info kill {nodes [n1], unverified effect, applied-as kill, disks unused, probe blind}",
        "info kill {failed none, nodes [], down [n1], applied-as kill}",
        "info slow {halves {n2 [n1], n1 [n2]}, latency a, unverified traffic, bit false, probe b}",
        "info restart {nodes [n1], crashes a}",
        "invoke heal {clients [n1], recovery-ms 1, cap-ms 2, timeout-ms 3, standbys []}",
        "info heal {healed [{f slow, id a, bit true, probe b}], failed-starts [{node n1,"
            + " exited true, expected false, also-down [n2], reason c, log [d]}],"
            + " crashes [{node n1, ago-ms 5, reason e, log f}]}",
        "invoke phase {name a, length b}",
        "invoke skip {id a, fault kill}",
        "invoke watch {id a, when b, plan c}",
        "info hit {id a, node n1, saw b, fault kill, timing isolated}",
        "invoke agenda {faults [a], auxiliary [], service b, exempt [c], open true}",
        "invoke agenda {stepwise true, auxiliary [a], exempt []}",
        "invoke agenda {omitted [a], missed [b], untested [c], open false}",
        "invoke agenda {open false}",
        "invoke step {id a, name b, plan c}",
        "invoke step {id a, name b, idle c}",
        "invoke recovery-check {clients [], recovery-ms 1, id a}",
        "info recovery-check {down false}",
        "invoke points {at-starts true, id a}",
        "info points {ended true, id a, down [n1], broken [], io [{kind file, subject b,"
            + " result seen}], found [{point c, node n1, at-start false, stack [d]}]}",
        "info first-start {changes 2, required true,"
            + " crashed [{node n1, change 1, point a, stack [b]}], omitted c}",
        "info node-report {failed-assertions [{name a, kind always, node n1, ago-ns 1, site b}],"
            + " not-covered [c], extended-ms 2, slow false}"
      })
  void the_stored_keys_keep_their_spelling_and_their_order(String stored) {
    Op op = parse(stored);
    RunEvent event = Objects.requireNonNull(EventCodec.decode(op));

    assertThat(op.withValue(event.value())).hasToString(op.toString());
  }

  @Test
  void a_history_with_any_values_under_the_reserved_functions_can_be_judged() {
    for (int seed = 0; seed < SEEDS; seed++) {
      History history = garbled(new RandomEvents(new SplittableRandom(seed)));
      assertThatCode(
              () -> {
                history.forEach(EventCodec::decode);
                history.forEach(op -> EventDetails.of(EventDetails.withoutStacks(op)));
                FinalWindow.in(history).ifPresent(FinalWindow::cap);
                EvidenceOf.recorded(history);
                EvidenceOf.complete(
                    Verdict.valid(),
                    history,
                    Map.of("kill", "restart"),
                    Expectations.standard(),
                    List.of("n1"),
                    Duration.ofSeconds(1));
              })
          .as("seed %d", seed)
          .doesNotThrowAnyException();
    }
  }

  /** The history ends with a final heal and a report, so that those are evaluated too. */
  private static History garbled(RandomEvents events) {
    var all = new ArrayList<>(events.ofEachType());
    all.sort(Comparator.comparing(one -> one instanceof HealAll || one instanceof NodeReport));
    var history = History.builder();
    for (RunEvent event : all) {
      history.add(nemesis(Op.Type.INVOKE, op(event).f(), events.garbled(event.value())));
      history.add(nemesis(Op.Type.INFO, op(event).f(), events.garbled(event.value())));
      history.add(Op.invoke("read").withProcess(0));
      history.add(Op.invoke("read").withProcess(0).ok());
    }
    return history.build();
  }

  @Test
  void the_keys_of_a_users_nemesis_may_have_any_order() {
    var result =
        EventCodec.result(parse("info stall {probe a, for 20, bit true, nodes [n1]}").value());

    assertThat(result.probe().isConfirmed()).isTrue();
    assertThat(result.impact().expiry()).contains(Duration.ofMillis(20));
    assertThat(result.impact().targets().nodes()).containsExactly("n1");
  }

  @Test
  void an_agenda_of_format_5_has_its_latency_as_auxiliary_and_may_spare_anything() {
    var agenda =
        EventCodec.decode(parse("invoke agenda {faults [\"slow a\" \"kill a\"]}"), Agenda.class)
            .orElseThrow();

    assertThat(agenda.auxiliary()).containsExactly("slow a");
    assertThat(agenda.sparesNothing()).isFalse();
  }

  @Test
  void a_clients_op_is_no_event_whatever_its_function() {
    Op op = new Recovered(InjectionId.NONE).op().withProcess(0);

    assertThat(EventCodec.decode(op)).isNull();
    assertThat(EventCodec.is(op, Recovered.class)).isFalse();
  }

  @Test
  void lateness_is_recorded_in_milliseconds_and_can_be_removed() {
    Op op = parse("invoke restart {id a}");
    Op late = EventCodec.withLateness(op, Duration.ofNanos(2_900_000));

    assertThat(late).hasToString(parse("invoke restart {id a, late-ms 2}").toString());
    assertThat(EventCodec.lateness(late)).isEqualTo(Duration.ofMillis(2));
    assertThat(EventCodec.withLateness(late, Duration.ofNanos(999_999))).isEqualTo(op);
  }

  @Test
  void a_report_is_added_to_the_result_of_a_users_heal() {
    var report = new NodeReport(List.of(), List.of(), List.of(), List.of("a"), Optional.empty());

    assertThat(EventCodec.withReport("done", NodeReport.EMPTY)).isEqualTo("done");
    assertThat(EventCodec.withReport(Map.of("own", 1), report))
        .hasToString("{own=1, not-covered=[a]}");
  }
}
