package dev.ordeal.checkers.internal.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.history.History;
import java.util.Comparator;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a fault on the clients' links counts only if it affected their operations. */
class ClientLinkEffectsTest {
  private static final String BOTH_WAYS = "clients {n1 [clients], clients [n1]}, ";

  /** Writes take 10, 200 and 290 ms without faults. A read during the fault takes 50 ms. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          slow|latency "100 ms"|1.850|2.130 ok|unconfirmed
          slow|latency "100 ms"|1.200|1.330 ok|unconfirmed
          slow|latency "100 ms"|1.200|1.450 ok|doubtful
          slow|latency "100 ms"|1.200|1.600 ok|confirmed
          slow|latency "40 ms"|1.200|1.255 ok|confirmed
          lose-responses|probability 0.5|1.200|1.400 ok|doubtful
          lose-responses|probability 0.5|1.200|1.400 info ! reset|confirmed
          lose-responses|request GET|1.200|1.400 ok|confirmed
          silence|id a|1.200|1.400 ok|doubtful
          silence|id a|1.200|1.900 ok|confirmed
          narrow|id a|1.200|1.400 ok|doubtful
          narrow|traffic none|1.200|1.400 ok|confirmed
          """)
  void noise_is_no_evidence(String kind, String parameters, String from, String to, String result) {
    assertThat(result(kind, BOTH_WAYS + parameters, from, to, "")).isEqualTo(result);
  }

  @ParameterizedTest
  @CsvSource({
    "partition, 1.210 ok, {steady until-heal}, unconfirmed",
    "partition, 1.210 fail ! refused, {steady until-heal}, confirmed",
    "partition, 1.210 ok, '', doubtful",
    "slow, 1.400 ok, {steady until-heal}, unconfirmed",
    "slow, 1.800 ok, {steady until-heal}, confirmed"
  })
  void a_custom_fault_needs_the_effect_of_the_one_that_it_acts_as(
      String kind, String end, String heal, String result) {
    String fields = "acts-as %s, client-links \"clients->n1\", latency \"300 ms\"".formatted(kind);
    assertThat(result("custom", fields, "1.200", end, heal)).isEqualTo(result);
  }

  private static String result(String kind, String fields, String from, String to, String heal) {
    String write =
        "%ss p0 invoke write\n%s\n".formatted(from, to.replaceFirst(" (\\w+)", "s p0 $1 write"));
    String healing = "2.000s nemesis invoke heal-%1$s\n2.000s nemesis info heal-%1$s %2$s\n";
    String during =
        (write + healing.formatted(kind, heal))
            .lines()
            .sorted(Comparator.comparing(line -> line.substring(0, 5)))
            .collect(Collectors.joining("\n"));
    var history =
        History.parse(
            """
            0.100s p0 invoke write
            0.110s p0 ok write
            0.200s p0 invoke write
            0.400s p0 ok write
            0.500s p0 invoke write
            0.790s p0 ok write
            1.000s nemesis invoke %1$s
            1.000s nemesis info %1$s {%2$s, bit true}
            1.100s p1 invoke read
            1.150s p1 ok read
            %3$s
            3.000s nemesis invoke heal {clients [n1], recovery-ms 1000}
            3.000s nemesis info heal
            """
                .formatted(kind, fields, during));
    var timeline = FaultTimeline.of(history, Map.of(kind, "heal-" + kind));
    if (!timeline.faults().get(0).isConfirmed()) {
      return "unconfirmed";
    }
    return ClientLinkEffects.doubtful(timeline).isEmpty() ? "confirmed" : "doubtful";
  }

  @Test
  void a_reset_of_idle_connections_counts() {
    var history =
        History.parse(
            """
            1s nemesis invoke reset
            1s nemesis info reset {clients {n1 [clients]}, bit true}
            2s nemesis invoke heal-reset
            2s nemesis info heal-reset
            3s nemesis invoke heal {clients [n1], recovery-ms 1000}
            3s nemesis info heal
            """);

    assertThat(FaultTimeline.of(history, Map.of("reset", "heal-reset")).faults())
        .singleElement()
        .matches(AppliedFault::isConfirmed);
  }

  /**
   * A write takes 50 ms without faults. The fault lasts from 1 s to 2 s, and its probe confirms it.
   * The clients use the nodes n1 and n2. Two writes begin at 1.1 s: the first succeeds at the given
   * time, and the second ends as given.
   */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          slow|n1 n2|latency "100 ms"|1.150|1.150 ok|false
          slow|n1 n2|latency "100 ms"|1.250|1.250 ok|true
          slow|n1 n2|latency "100 ms"|1.150|1.900 ok|false
          slow|n1|latency "100 ms"|1.150|1.250 ok|true
          slow|n1|latency "100 ms"|1.150|1.150 ok|false
          slow|n1|latency "40 ms"|1.150|1.150 ok|false
          slow|n1|latency "900 ms"|1.150|1.200 fail ! timeout|true
          slow|n1 n2|latency "200 ms", jitter "200 ms"|1.150|1.300 ok|true
          slow|n1 n2|latency "100 ms", traffic none|1.150|1.150 ok|true
          partition|n1 n2|cut blackhole|1.150|1.150 ok|false
          partition|n1 n2|cut blackhole|1.150|1.900 info ! timeout|false
          partition|n1 n2|cut blackhole|2.000|2.000 ok|true
          partition|n1|cut refuse|1.150|1.150 ok|true
          reset|n1 n2|id a|1.150|1.150 ok|false
          hold|n1 n2|held requests|1.150|1.150 ok|false
          hold|n1 n2|held requests|2.000|2.000 ok|true
          hold|n1 n2|held requests, count 1|1.150|1.150 ok|true
          hold|n1 n2|held requests, request GET|1.150|1.150 ok|true
          """)
  void the_operations_must_show_it(
      String kind, String nodes, String parameters, String first, String second, boolean counts) {
    var history =
        History.parse(
            """
            0.100s p0 invoke write
            0.150s p0 ok write
            1.000s nemesis invoke %1$s
            1.000s nemesis info %1$s {"clients->some" {%2$s [clients]}, %3$s, bit true}
            1.100s p0 invoke write
            1.100s p1 invoke write
            %4$ss p0 ok write
            %5$s
            2.000s nemesis invoke heal-%1$s
            2.000s nemesis info heal-%1$s
            3.000s nemesis invoke heal {clients [n1 n2], recovery-ms 1000}
            3.000s nemesis info heal
            """
                .formatted(
                    kind,
                    nodes.replace(" ", " [clients], "),
                    parameters,
                    first,
                    second.replaceFirst(" (\\w+)", "s p1 $1 write")));

    assertThat(FaultTimeline.of(history, Map.of(kind, "heal-" + kind)).faults())
        .extracting(AppliedFault::isConfirmed)
        .containsExactly(counts);
  }
}
