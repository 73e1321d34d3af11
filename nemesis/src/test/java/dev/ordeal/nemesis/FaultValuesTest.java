package dev.ordeal.nemesis;

import static dev.ordeal.nemesis.Targets.all;
import static dev.ordeal.nemesis.Targets.one;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checkers.internal.timeline.FaultTraits;
import dev.ordeal.history.Op;
import dev.ordeal.nemesis.internal.faults.FaultKinds;
import dev.ordeal.nemesis.internal.injection.FaultKind;
import dev.ordeal.nemesis.internal.injection.Key;
import dev.ordeal.nemesis.internal.injection.ValueType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the parsing of fault parameters: every value that parses must also print and run, and an
 * invalid value is rejected with its position.
 */
@Tag("ci")
class FaultValuesTest extends SimulatedFaults {
  /** Values to try for every parameter, whatever its type. */
  private static final List<String> SPELLINGS =
      List.of(
          ("0|1|7|0.5|1.5|-3|+3|99999999999|NaN|5 %|5%|150 %|0 s|1 s|1.5 s|50ms|500 us|60 min|1 h"
                  + "|-30 s|+2 s|\"-2 s\"|9999999 h|3 sec|10 MB|10 MiB|10MiB|100 bytes/s|0 bytes/s"
                  + "|100bytes/s|refuse|REFUSE|soon")
              .split("\\|", -1));

  @Test
  void the_table_of_traits_lists_exactly_the_built_in_kinds() {
    assertThat(FaultTraits.kinds()).containsExactlyInAnyOrderElementsOf(FaultKinds.names());
  }

  @Test
  void every_fault_that_parses_prints_the_same_fault_and_runs() throws Exception {
    for (FaultKind kind : FaultKinds.ALL) {
      roundTripAndRun(fault(kind.example()));
      for (String text : variants(kind)) {
        Fault fault;
        try {
          fault = fault(text);
        } catch (IllegalArgumentException rejected) {
          assertThat(rejected).as(text).hasMessageStartingWith("cannot parse the plan at");
          continue;
        }
        roundTripAndRun(fault);
      }
    }
  }

  /** Returns texts in which one value is replaced, or the text ends before it. */
  private static List<String> variants(FaultKind kind) {
    var examples = kind.parameters().stream().map(Key::type).map(ValueType::example).toList();
    var texts = new ArrayList<String>();
    for (int at = 0; at < examples.size(); at++) {
      texts.add(kind.name() + " " + String.join(" ", examples.subList(0, at)));
      for (String spelling : at == 0 ? List.<String>of() : SPELLINGS) {
        var values = new ArrayList<>(examples);
        values.set(at, spelling);
        texts.add(kind.name() + " " + String.join(" ", values));
      }
    }
    return texts;
  }

  private void roundTripAndRun(Fault fault) throws Exception {
    assertThat(fault(fault.words())).isEqualTo(fault);
    if (ExampleFaults.isSupported(fault, testbed.cluster())) {
      var nemesis = nemesis(fault);
      assertThat(Testbed.inject(nemesis, fault, 1, testbed.cluster()))
          .as(fault.words())
          .isInstanceOfSatisfying(Map.class, done -> assertThat(done.get("bit")).isNotNull());
      testbed.pass(ofMillis(100));
      nemesis.heal(testbed.cluster());
    }
  }

  @Test
  void values_are_normalized_to_those_of_the_java_methods() {
    assertThat(fault("bump-clock all 60 min")).isEqualTo(Fault.bumpClock(all(), ofHours(1)));
    assertThat(fault("bump-clock all -30 s")).isEqualTo(Fault.bumpClock(all(), ofSeconds(-30)));
    assertThat(fault("stall one 1 s")).isEqualTo(Fault.stall(one(), ofSeconds(1)));
    assertThat(fault("partition halves")).isEqualTo(Fault.partition(Shape.HALVES));
    assertThat(fault("partition shape=halves")).isEqualTo(Fault.partition(Shape.HALVES));
    assertThat(fault("starve-cpu one 5 %")).isEqualTo(Fault.starveCpu(one(), 0.05));
    assertThat(fault("starve-memory one 10 MiB")).isEqualTo(Fault.starveMemory(one(), 10));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "slow halves 1000 ms",
        "stall one 400",
        "narrow halves 1000",
        "bump-clock one \"-2000 ms\"",
        "kill exempt=n1,n2 targets=one"
      })
  void spellings_that_mechanisms_read_are_printed_as_written(String text) {
    assertThat(fault(text).words()).isEqualTo(text);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "kill|1|kill needs a value for 'targets'; write for example kill one",
        "bump-clock all|1|needs a value for 'offset'; write for example bump-clock one 2 s",
        "bump-clock all 5|16|offset must be a non-zero time",
        "stall one 500 us|11|whole milliseconds, at most a year, but was '500 us'",
        "starve-memory one 10 MB|19|left must be a whole number of MiB",
        "skew-clock targets=one rate=1|29|rate must be a number above 0",
      })
  void an_invalid_value_is_rejected_with_position_rule_and_example(
      String text, int character, String why) {
    assertThatThrownBy(() -> Plan.parse(text))
        .hasMessageContainingAll("character " + character + ":", why, "write for example");
  }

  @Test
  void the_ops_of_a_script_are_checked_and_normalized() {
    var op = Op.invoke("stall", Map.of("targets", "n1", "for", "1 s", "id", "a"));
    String text = new Script(List.of(op.withTime(0))).text();

    assertThat(Plan.parse(text).text()).isEqualTo(text.replace("1 s", "1000 ms"));
    assertThatThrownBy(() -> Plan.parse(text.replace("1 s", "soon")))
        .hasMessageContaining("but was 'soon'");
  }

  private static Fault fault(String text) {
    return Plan.parse(text).faults().get(0);
  }
}
