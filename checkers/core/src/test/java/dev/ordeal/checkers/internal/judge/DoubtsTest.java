package dev.ordeal.checkers.internal.judge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Expectations;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.internal.events.FaultTargets.Link;
import dev.ordeal.checkers.internal.events.UndeclaredRedirect;
import dev.ordeal.checkers.internal.facts.RecordedFacts;
import dev.ordeal.checkers.internal.facts.RunFacts;
import dev.ordeal.checkers.internal.facts.UndetectableSilences;
import dev.ordeal.checkers.internal.rules.Doubt;
import dev.ordeal.checkers.internal.rules.Ruling;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.formats.internal.Assumption;
import dev.ordeal.history.formats.internal.Mapping;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a doubt weakens only the anomalies whose witness it concerns. */
class DoubtsTest {
  private static final int SEEDS = 300;
  private static final List<String> NAMES = List.of("lost-effect", "stale-read", "no-progress");

  private static Verdict judged(Verdict checked, History history, Link... silent) {
    var recorded = new RecordedFacts(List.of(), List.of(), List.of(), Map.of(), Optional.empty());
    return Judge.verdict(
        checked,
        new RunFacts(
            FaultTimeline.inferred(history),
            Expectations.standard(),
            List.of(),
            Duration.ofSeconds(5),
            new UndetectableSilences(List.of(silent)).addedTo(recorded)));
  }

  /** Returns a history of kills, successes such as {@code a}, and redirects such as {@code a?}. */
  private static History writes(String events) {
    var ops = History.builder();
    int process = 0;
    for (String event : events.split(" ", -1)) {
      Op write =
          Op.invoke(event.replace("?", ""))
              .withProcess(process++)
              .withTime(Math.max(0, ops.lastTime()));
      if (event.equals("kill")) {
        History.parse("0s nemesis invoke kill\n0s nemesis info kill").forEach(ops::add);
      } else {
        ops.add(write)
            .add(event.endsWith("?") ? write.info(UndeclaredRedirect.error("/b")) : write.ok(1));
      }
    }
    return ops.build();
  }

  private static List<Anomaly> anomalies(History history, Random random) {
    var anomalies = new ArrayList<Anomaly>();
    for (int i = random.nextInt(4); i >= 0; i--) {
      var witness = random.ints(3, 0, history.size()).sorted().distinct().mapToObj(history::get);
      anomalies.add(new Anomaly(NAMES.get(random.nextInt(3)), "number " + i, witness.toList()));
    }
    return anomalies;
  }

  @Test
  void a_doubt_removes_exactly_the_anomalies_whose_witness_it_concerns() {
    History history = writes("a b c ".repeat(4).strip());
    for (int seed = 0; seed < SEEDS; seed++) {
      var random = new Random(seed);
      var checked = Verdict.compose(Map.of("part", Verdict.of(anomalies(history, random))));
      var doubts = new ArrayList<Doubt>();
      var doubted = new HashSet<Op>();
      var waived = List.of("check-undecided:" + random.nextInt(4));
      for (int i = 0; i < 3; i++) {
        var ops = random.ints(2, 0, history.size()).mapToObj(history::get).toList();
        var finding = Gap.of(Gap.Cause.CHECK_UNDECIDED, "" + i, "doubt " + i);
        doubts.add(Doubt.about(ops::contains, finding));
        doubted.addAll(waived.contains(finding.code()) ? List.of() : ops);
      }
      var proved =
          checked.anomalies().stream()
              .filter(anomaly -> anomaly.witness().stream().noneMatch(doubted::contains))
              .toList();

      Verdict verdict = Judge.weigh(new Ruling(checked, doubts), new Waivers(waived));

      for (Verdict weighed : List.of(verdict, verdict.parts().get("part"))) {
        assertThat(weighed.anomalies()).as("seed %d", seed).isEqualTo(proved);
        assertThat(weighed.validity()).as("seed %d", seed).isNotEqualTo(Validity.VALID);
        assertThat(VerdictPolicy.findings(weighed).isEmpty())
            .as("seed %d", seed)
            .isEqualTo(proved.equals(checked.anomalies()));
      }
    }
  }

  @Test
  void no_finding_of_a_run_removes_an_anomaly_whose_witness_it_does_not_concern() {
    var events = List.of("a", "a?", "b", "b", "c", "kill");
    int removed = 0;
    for (int seed = 0; seed < SEEDS; seed++) {
      var random = new Random(seed);
      var chosen = IntStream.range(0, 12).mapToObj(_ -> events.get(random.nextInt(events.size())));
      History history = writes(String.join(" ", chosen.toList()));
      var found = anomalies(history, random);
      var unconcerned =
          found.stream()
              .filter(anomaly -> anomaly.witness().stream().noneMatch(op -> op.f().equals("a")))
              .toList();

      Verdict verdict = judged(Verdict.of(found), history);

      assertThat(verdict.anomalies()).as("seed %d", seed).containsAll(unconcerned);
      assertThat(VerdictPolicy.outcome(verdict)).as("seed %d", seed).isNotEqualTo(Validity.VALID);
      removed += verdict.anomalies().containsAll(found) ? 0 : 1;
    }
    assertThat(removed).isPositive();
  }

  @ParameterizedTest
  @CsvSource({
    "a kill a, INVALID",
    "a kill a? a, INVALID",
    "a a? a kill a, UNKNOWN",
    "a kill a a?, UNKNOWN",
    "a b b? kill a, INVALID",
    "a b? a? kill a, UNKNOWN"
  })
  void a_violation_stands_only_if_other_pages_occur_between_a_fault_and_a_success(
      String events, Validity expected) {
    History history = writes(events);
    var lost = Verdict.of(List.of(Anomaly.of("lost-effect", "it is lost", history.get(1))));

    assertThat(judged(lost, history).validity()).isEqualTo(expected);
  }

  @Test
  void a_redirect_explains_an_undecided_check() {
    assertThat(VerdictPolicy.findings(judged(Verdict.unknown("no rows"), writes("a a?"))))
        .anyMatch(finding -> finding.text().contains("redirectsTo(...)"));
  }

  @ParameterizedTest
  @CsvSource({
    // when the action ended, how, when a kill ended, the silent sender, outcome
    "1, ok, 0, app, INVALID",
    "19, ok, 0, app, UNKNOWN",
    "1, info, 0, app, UNKNOWN",
    "1, ok, 19, app, UNKNOWN",
    "19, ok, 0, clients, INVALID"
  })
  void a_silence_explains_only_the_work_that_it_may_have_held_up(
      int ended, String type, int restart, String sender, Validity expected) {
    var lines =
        Stream.of(
            "0s nemesis invoke kill [db]",
            "0s nemesis info kill [db]",
            restart + "s nemesis invoke start [db]",
            restart + "s nemesis info start [db]",
            ended + "s p0 invoke order 7",
            ended + "s p0 " + type + " order 7",
            "20s nemesis invoke silence",
            "20s nemesis info silence {link {db [" + sender + "]}, bit true}",
            "30s p1 invoke observe:rows",
            "30s p1 ok observe:rows []");
    var sorted = lines.sorted(Comparator.comparing(line -> Integer.valueOf(line.split("s ")[0])));
    History history = History.parse(String.join("\n", sorted.toList()));
    var witness = history.clientOps().toList();
    var lost = Verdict.of(List.of(new Anomaly("lost-effect", "it is lost", witness)));

    assertThat(judged(lost, history, new Link(sender, "db")).validity()).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"VALID, VALID", "UNKNOWN, UNKNOWN", "INVALID, UNKNOWN"})
  void a_file_is_valid_only_if_its_other_reading_is(Validity other, Validity expected) {
    History history = writes("a a");
    var guess = new Assumption(() -> Stream.of(writes("b")), "a is no b");
    var file =
        new Mapping.Details(
            history,
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(guess),
            _ -> "",
            text -> text,
            Map.of());
    Checker checker =
        reading ->
            switch (reading.equals(history) ? Validity.VALID : other) {
              case VALID -> Verdict.valid();
              case UNKNOWN -> Verdict.unknown(Gap.Cause.CHECK_GAVE_UP, "too hard");
              case INVALID -> Verdict.of(List.of(Anomaly.of("stale-read", "", reading.get(1))));
            };

    assertThat(VerdictPolicy.outcome(Judge.verdictOfFile(file, checker))).isEqualTo(expected);
  }
}
