package dev.ordeal.checkers.internal.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Expectations;
import dev.ordeal.checkers.internal.facts.LinkFacts;
import dev.ordeal.checkers.internal.facts.LinkUse;
import dev.ordeal.checkers.internal.facts.RecordedFacts;
import dev.ordeal.checkers.internal.facts.RunFacts;
import dev.ordeal.checkers.internal.facts.StrayTraffic;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.history.History;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the evidence gap that is reported when operations succeed while every node is down, which
 * shows that the clients do not use the nodes. In the histories, n1 is down from 1 s to 2 s.
 */
class BypassedNodesTest {
  private static final String KILL =
      """
      0.900s nemesis invoke kill id a
      1.000s nemesis info kill nodes [n1] bit true
      """;

  private static final String RESTART =
      """
      2.000s nemesis invoke restart id a
      2.100s nemesis info restart nodes [n1]
      """;

  private static List<String> gaps(List<String> nodes, IntFunction<String> endOf) {
    var ops =
        IntStream.range(0, 12)
            .mapToObj(i -> {
              var f = i % 2 == 0 ? "read" : "add";
              return "1.%d0s p1 invoke %s%n1.%d5s p1 %s %s"
                  .formatted(10 + i, f, 10 + i, endOf.apply(i), f);
            })
            .collect(Collectors.joining("\n"));
    return BypassedNodes.gap(timeline(KILL + ops + "\n" + RESTART), nodes).stream().toList();
  }

  @Test
  void successes_while_no_node_runs_show_that_clients_bypass_the_nodes() {
    assertThat(gaps(List.of("n1"), i -> "ok"))
        .containsExactly(
            "All 12 operations that ran while every node was down succeeded, the first at 1.100s,"
                + " so the clients do not use the nodes: connect them to node.address().");
  }

  private static FaultTimeline timeline(String history) {
    return FaultTimeline.of(History.parse(history), Map.of("kill", "restart"));
  }

  private static FaultTimeline orders() {
    String order = "1.%1$d0s p0 invoke order\n1.%1$d5s p0 ok order\n";
    return timeline(
        KILL
            + IntStream.range(10, 22).mapToObj(order::formatted).collect(Collectors.joining())
            + RESTART);
  }

  @Test
  void the_only_function_of_a_workload_cannot_be_excused_as_a_cached_read() {
    assertThat(BypassedNodes.gap(orders(), List.of("n1"))).isPresent();
  }

  @ParameterizedTest
  @CsvSource({"0, 1", "2, 1", "12, 0"})
  void with_another_replica_running_the_traffic_decides(long requests, int findings) {
    var nodes = List.of("n1", "n2");
    var links =
        new LinkFacts(
            List.of(new LinkFacts.Service("app", nodes, List.of())),
            List.of(
                new LinkUse("clients", "n2", requests, List.of(), StrayTraffic.NONE, false, "")),
            Map.of(),
            Map.of(),
            List.of(),
            false);
    var facts =
        new RunFacts(
            orders(),
            Expectations.standard(),
            nodes,
            Duration.ZERO,
            links.addedTo(RecordedFacts.NONE));
    assertThat(BypassedNodes.check(facts).causes()).hasSize(findings);
  }

  @Test
  void one_rejected_request_shows_that_clients_use_the_nodes() {
    assertThat(gaps(List.of("n1"), i -> i == 7 ? "fail" : "ok")).isEmpty();
  }

  /** A client library may succeed locally, as with an empty poll, while its requests wait. */
  @Test
  void a_request_that_times_out_after_the_outage_shows_it_too() {
    String poll = "1.%1$d0s p0 invoke poll\n1.%1$d5s p0 ok poll\n";
    String seek = "1.%1$d0s p0 invoke seek\n1.%1$d5s p0 ok seek\n";
    String local =
        IntStream.range(10, 22)
            .mapToObj(i -> (i % 2 == 0 ? poll : seek).formatted(i))
            .collect(Collectors.joining());
    String history = KILL + "1.050s p1 invoke send\n" + local + RESTART + "4.050s p1 %s send";

    assertThat(BypassedNodes.gap(timeline(history.formatted("ok")), List.of("n1"))).isPresent();
    assertThat(BypassedNodes.gap(timeline(history.formatted("info")), List.of("n1"))).isEmpty();
  }

  @Test
  void another_node_may_have_served_them() {
    assertThat(gaps(List.of("n1", "n2"), i -> "ok")).isEmpty();
  }
}
