package dev.ordeal.checkers.internal.judge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Expectations;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.facts.Inventory;
import dev.ordeal.checkers.internal.facts.Inventory.Item;
import dev.ordeal.checkers.internal.facts.Inventory.Kind;
import dev.ordeal.checkers.internal.facts.Inventory.Sent;
import dev.ordeal.checkers.internal.facts.RecordedFacts;
import dev.ordeal.checkers.internal.facts.RunFacts;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.history.History;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class NestedListTest {
  @Test
  void a_list_within_another_plan_notes_only_what_the_user_can_test() {
    var items =
        List.of(
            new Item(Kind.REQUEST, "app->db", "CREATE t", Sent.AT_START, List.of()),
            new Item(Kind.REQUEST, "app->db", "INSERT t", Sent.AFTER_FAULT, List.of()));
    var facts =
        new RunFacts(
            FaultTimeline.inferred(History.of(List.of())),
            Expectations.standard(),
            List.of(),
            Duration.ZERO,
            Inventory.withNested(RecordedFacts.NONE, items));

    assertThat(NestedList.addedTo(Verdict.valid(), facts).evidence().notes())
        .containsExactly("1 write (sent only after the baseline): INSERT t on app->db");
  }
}
