package dev.ordeal.nemesis;

import static dev.ordeal.nemesis.Fault.kill;
import static dev.ordeal.nemesis.Fault.partition;
import static dev.ordeal.nemesis.Fault.pause;
import static dev.ordeal.nemesis.Targets.all;
import static dev.ordeal.nemesis.Targets.leader;
import static dev.ordeal.nemesis.Targets.one;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.cluster.Network.Cut;
import dev.ordeal.nemesis.Phases.Phase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("ci")
class PlanTextTest {

  private static void assertText(Plan plan, String text) {
    assertThat(plan.text()).isEqualTo(text);
    assertThat(Plan.parse(text)).isEqualTo(plan);
  }

  @Test
  void every_plan_is_read_back_from_its_text() {
    for (long seed = 0; seed < 5_000; seed++) {
      var plan = new RandomPlans(seed).plan(3);
      assertThat(Plan.parse(plan.text())).as("seed %d: %s", seed, plan.text()).isEqualTo(plan);
    }
  }

  @Test
  void a_rhythm_specifies_duration_and_frequency() {
    assertText(
        pause(leader()).every(ofSeconds(3)).lasting(ofSeconds(1)).after(ofSeconds(2)),
        "pause leader, 1 s of every 3 s after 2 s");
    assertText(
        kill(one()).poisson(ofSeconds(4)).lasting(ofMillis(1500)).during(ofMinutes(1)),
        "kill one, about 1500 ms with gaps of about 4 s for 60 s");
    assertText(
        partition(Shape.HALVES, Cut.REFUSE)
            .every(ofSeconds(10))
            .lasting(ofSeconds(3))
            .flapping(ofMillis(100), ofMillis(200)),
        "partition halves refuse, 3 s of every 10 s after 5 s, flapping 100 ms on 200 ms off");
    assertText(kill(leader()).once(ofSeconds(2)), "kill leader, once for 2 s");
  }

  @Test
  void a_choice_specifies_how_faults_are_selected() {
    assertText(
        Mix.of(3, pause(leader())).or(1, kill(one())).every(ofSeconds(4)),
        "3 x pause leader or 1 x kill one, 2 s of every 4 s after 2 s");
    assertText(
        Plan.rolling(kill(all())).every(ofSeconds(5)).lasting(ofSeconds(1)),
        "rolling kill all, 1 s of every 5 s after 2500 ms");
  }

  @Test
  void disk_faults_specify_their_severity() {
    assertText(Fault.powerLoss().once(ofSeconds(1)), "power-loss all, once for 1 s");
    assertText(Fault.tornWrite(one()).once(ofSeconds(1)), "torn-write one, once for 1 s");
    assertText(Fault.loseDisk(one()).once(ofSeconds(1)), "lose-disk one, once for 1 s");
    assertText(Fault.flipBytes(one(), 16).once(ofSeconds(1)), "flip-bytes one 16, once for 1 s");
    assertText(Fault.fullDisk(one()).once(ofSeconds(1)), "full-disk one, once for 1 s");
    assertText(
        Fault.slowSync(one(), ofMillis(200)).once(ofSeconds(1)),
        "slow-sync one 200 ms, once for 1 s");
    assertText(Fault.failSync(one()).once(ofSeconds(1)), "fail-sync one, once for 1 s");
  }

  @Test
  void a_swizzle_specifies_its_step() {
    assertText(
        Plan.swizzle(partition(Shape.ISOLATE_ONE)).step(ofMillis(300)).during(ofSeconds(30)),
        "swizzle partition isolate-one blackhole, a step of 300 ms every 10 s after 2 s for 30 s");
  }

  @Test
  void phases_specify_their_names_and_durations() {
    assertText(
        Plan.phases(
            Phase.calm(ofSeconds(5)),
            Phase.storm(ofSeconds(10), pause(one()).every(ofSeconds(2))),
            Phase.calm(ofSeconds(5))),
        "phases [calm 5 s] [storm 10 s: pause one, 1 s of every 2 s after 1 s] [calm 5 s]");
  }

  @Test
  void a_trigger_specifies_its_condition() {
    var killIt = kill(Targets.it()).once(ofSeconds(1));
    assertText(
        Plan.when(Trigger.ok("commit"), killIt).after(ofMillis(100)),
        "when ok commit, after 100 ms: kill it, once for 1 s");
    assertText(Plan.when(Trigger.ok(100, "*"), killIt), "when 100 ok *: kill it, once for 1 s");
    assertText(
        Plan.whenever(Trigger.logs(all(), "elected in term \\d+"), killIt),
        "whenever all logs \"elected in term \\\\d+\": kill it, once for 1 s");
    assertText(
        Plan.when(Trigger.leader(), killIt), "when there is a leader: kill it, once for 1 s");
    assertText(
        Plan.whenever(Trigger.newLeader(), killIt),
        "whenever the leader changes: kill it, once for 1 s");
  }

  @Test
  void together_binds_less_than_then() {
    var a = kill(one()).once(ofSeconds(1));
    var b = pause(one()).once(ofSeconds(1));
    assertText(
        Plan.together(a.then(b), b),
        "kill one, once for 1 s; then pause one, once for 1 s; and pause one, once for 1 s");
    assertText(
        Plan.together(a, b).then(b),
        "(kill one, once for 1 s; and pause one, once for 1 s); then pause one, once for 1 s");
    assertThat(a.then(b).then(a)).isEqualTo(new Sequence(List.of(a, b, a)));
  }

  @Test
  void an_unknown_fault_specifies_its_keys_and_its_heal() {
    assertText(
        Plan.of(new Fault("fill-disk", "free-disk", java.util.Map.of("node", "n1")))
            .once(ofSeconds(1)),
        "fill-disk node=n1 undone by free-disk, once for 1 s");
  }

  @Test
  void a_link_fault_can_target_links_without_traffic() {
    assertText(
        partition(Shape.HALVES).withoutTraffic().once(ofSeconds(1)),
        "partition halves blackhole without traffic, once for 1 s");
    assertThatThrownBy(() -> kill(one()).withoutTraffic())
        .hasMessageContaining("only to network faults");
  }

  @Test
  void the_texts_of_the_manual_are_plans() throws IOException {
    var page = Files.readString(Path.of("..", "docs", "reference", "plans.md"));
    var texts =
        Pattern.compile("\\| `([^`]+)` \\|$", Pattern.MULTILINE)
            .matcher(page)
            .results()
            .map(found -> found.group(1))
            .toList();
    assertThat(texts).hasSizeGreaterThan(10);
    for (String text : texts) {
      assertThat(Plan.parse(text).text()).startsWith(text.substring(0, 5));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "kill one|kill one, 2 s of every 5 s after 2500 ms",
        "kill one, every 3s|kill one, 1500 ms of every 3 s after 1500 ms",
        "pause  leader,\t1.5s of every 0.1 min|pause leader, 1500 ms of every 6 s after 3 s",
        "phases [calm 1s: no faults]|phases [calm 1 s]",
        "(kill one, once for 1 s)|kill one, once for 1 s",
        "when n1 logs \"\\d\": kill n1|when n1 logs \"\\\\d\": kill n1, 2 s of every 5 s after 2500"
            + " ms",
      })
  void defaults_may_be_omitted(String written, String text) {
    assertThat(Plan.parse(written).text()).isEqualTo(text);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "``|1|expected a fault (one of",
        "pause leader, 1 sec of every 3 s|17|expected a time unit (ns, us, ms, s, min or h), but"
            + " found 'sec'",
        "pause leader, 3 s of every 1 s|15|shorter than the period of 1 s, but was 3 s",
        "pause leader 1 s of every 3 s|14|expected the end of the fault pause, but found '1'",
        "partition thirds|11|unknown shape 'thirds'",
        "partition halves rufuse|18|cut must be blackhole or refuse, but was 'rufuse'",
        "pouse leader|1|unknown fault 'pouse'; the built-in faults are [partition,",
        "kill one, once for 1 s; or pause one|23|expected '; and', '; then' or the end of the text,"
            + " but found ';'",
        "kill one or pause one|1|each fault of a mix needs a weight",
        "rolling kill one|1|a list of node names or 'isolate-one', but was kill one",
        "swizzle kill leader, a step of 1 s every 9 s|1|is not 'leader', but was kill leader",
        "when ok: kill one|8|expected an operation name or *, but found ':'",
        "when something: kill one|6|'there is a leader'",
        "when leader logs \"x\": kill one|6|a list of node names, but its target was leader",
        "when all logs \"(\": kill one|6|Unclosed group",
        "when all logs \"(: kill one|15|the closing quote is missing",
        "phases [calm: kill one]|13|expected a duration such as 1200 ms or 2 s, but found ':'",
        "phases [calm 0 s]|1|the length of phase calm must be positive, but was 0 s",
        "script [ kill ]|10|write p0, p1, ... or nemesis",
        "0 x kill one|1|the weight of kill one must be positive, but was 0",
        "kill one, once for 1 s $ more|24|'$' is not allowed here",
        "kill one, every 400000 h|17|a duration must not exceed one year",
      })
  void a_syntax_error_is_reported_with_its_position(String text, int character, String why) {
    assertThatThrownBy(() -> Plan.parse(text))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("character " + character + ":")
        .hasMessageContaining(why);
  }
}
