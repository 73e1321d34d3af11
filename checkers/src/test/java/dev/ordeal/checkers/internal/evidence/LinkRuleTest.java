package dev.ordeal.checkers.internal.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Expectations;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Obligation;
import dev.ordeal.checkers.facts.internal.shared.LinkFacts;
import dev.ordeal.checkers.facts.internal.shared.LinkUse;
import dev.ordeal.checkers.facts.internal.shared.RecordedFacts;
import dev.ordeal.checkers.facts.internal.shared.RunFacts;
import dev.ordeal.checkers.timeline.internal.shared.FaultTimeline;
import dev.ordeal.history.History;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the findings for the measurements of the link from an application to its queue. */
class LinkRuleTest {
  private static final List<LinkFacts.Service> SERVICES =
      List.of(
          new LinkFacts.Service("app", List.of("app"), List.of("db", "queue")),
          new LinkFacts.Service("db", List.of("db"), List.of()),
          new LinkFacts.Service("queue", List.of("queue"), List.of()));

  private static String codes(String partition, LinkUse use) {
    return codes(partition, true, use);
  }

  /** Returns the codes for one partition, 100 operations and 60 observations. */
  private static String codes(String partition, boolean isConfirmed, LinkUse use) {
    var history =
        History.parse(
            "nemesis invoke partition\nnemesis info partition {%s, bit %s}\n"
                    .formatted(partition, isConfirmed)
                + "p0 invoke add\np0 ok add\n".repeat(100)
                + "p1 invoke observe:ids\np1 ok observe:ids\n".repeat(60));
    var declared = List.of(Obligation.open(Obligation.Kind.LINK, "app->queue"));
    var recorded =
        new LinkFacts(SERVICES, List.of(use), List.of(), false)
            .addedTo(new RecordedFacts(declared, List.of(), List.of(), Map.of(), Optional.empty()));
    var facts =
        new RunFacts(
            FaultTimeline.of(history, Map.of("partition", "heal-partition")),
            Expectations.standard(),
            List.of(),
            Duration.ZERO,
            recorded);
    return LinkRule.check(facts).causes().stream().map(Gap::code).collect(Collectors.joining(" "));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '!',
      value = {
        "\"app->queue\" {queue [app]} ! link-bypassed:app->queue",
        "one-pair {db [app]} ! link-bypassed:app->queue",
        "one-pair {db [app]}, exempt queue ! ''",
        "\"app->db\" {db [app]} ! ''",
        "\"app->queue\" {queue [app]}, traffic none ! ''"
      })
  void a_bypass_counts_if_the_plan_can_select_the_link(String partition, String expected) {
    assertThat(
            codes(
                partition,
                new LinkUse("app", "queue", 5, List.of(9092), 0, 0, 0, false, false, "")))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "100, 60, true, false, ''",
    "5, 60, false, false, ''",
    "5, 0, true, false, link-unverified:app->queue",
    "100, 160, false, false, link-unverified:app->queue",
    "100, 0, false, true, link-unverified:app->queue",
    "0, 0, false, false, link-untested:app->queue"
  })
  void observers_explain_only_some_direct_connections(
      long requests, long strays, boolean isHeld, boolean isHidden, String expected) {
    var use = new LinkUse("app", "queue", requests, List.of(), strays, 0, 0, isHeld, isHidden, "");

    assertThat(codes("\"app->queue\" {queue [app]}", use)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"3, ''", "20, link-unverified:app->queue"})
  void direct_connections_may_not_recur_while_no_observer_runs(long count, String expected) {
    var use = new LinkUse("app", "queue", 100, List.of(), count, count, 0, false, false, "");

    assertThat(codes("\"app->queue\" {queue [app]}", use)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"1, ''", "5, link-unverified:app->queue"})
  void both_ends_may_not_keep_opening_sockets_at_the_same_moment(long count, String expected) {
    var use = new LinkUse("app", "queue", 100, List.of(), 0, 0, count, false, false, "");

    assertThat(codes("\"app->queue\" {queue [app]}", use)).isEqualTo(expected);
  }

  @Test
  void a_power_loss_of_empty_disks_is_a_finding() {
    var history =
        History.parse(
            """
            nemesis invoke power-loss
            nemesis info   power-loss {nodes [n1], bit true, applied-as kill, disks unused}
            """);

    assertThat(FaultNotes.of(FaultTimeline.of(history, Map.of("power-loss", "restart"))).causes())
        .extracting(Gap::code)
        .containsExactly("disks-bypassed:power-loss");
  }

  @Test
  void a_missed_fault_leaves_no_obligation_open_on_an_undeclared_link() {
    var use = new LinkUse("clients", "app", 100, List.of(), 0, 0, 0, false, false, "");

    assertThat(codes("\"clients->db\" {db [clients]}", false, use))
        .isEqualTo("fault-unconfirmed:partition");
  }
}
