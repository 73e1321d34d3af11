package dev.ordeal.checkers.actions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.actions.internal.Declaration;
import dev.ordeal.checkers.actions.internal.Rule;
import dev.ordeal.checkers.internal.events.Goal;
import dev.ordeal.checkers.internal.events.InjectionId;
import dev.ordeal.checkers.internal.events.RunEvent;
import dev.ordeal.checkers.internal.events.RunEvent.Reaction;
import dev.ordeal.history.Op;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Order 1 precedes the failover, order 2 follows it, and order 3 is a probe of the check. */
class LateEffectsTest {
  private static final InjectionId STEP = new InjectionId("step #experiment.1");
  private static final InjectionId WATCH = new InjectionId("work #experiment.1.1.2");
  private static final Declaration MAILS = new Declaration("mails", Rule.AT_MOST_ONCE, "order");

  private static Verdict verdict(List<Long> during, List<Long> afterwards) {
    List<Long> earlier =
        Stream.concat(LongStream.range(1_000, 1_008).boxed(), during.stream()).toList();
    return new Script()
        .order(200, 1L, Op.Type.OK)
        .event(300, new RunEvent.Hit(WATCH, Optional.of("db-2"), "leads", Optional.empty(), false))
        .order(400, 2L, Op.Type.OK)
        .event(500, new RunEvent.Watch(WATCH, "the work is done", "the experiment"))
        .order(600, 3L, Op.Type.OK)
        .sample(700, MAILS, earlier)
        .event(800, new Reaction(STEP, Reaction.Kind.WORK_DONE, "", "", Duration.ZERO))
        .event(900, new RunEvent.Goals(STEP, "db", List.of(Goal.APPLICATION_WORK), ""))
        .effect(MAILS.name(), MAILS.rule(), _ -> afterwards)
        .verdict();
  }

  @Test
  void an_effect_that_appears_only_after_the_fault_misses_the_goal() {
    Verdict verdict = verdict(List.of(), List.of(2L));

    assertThat(verdict.validity()).isEqualTo(Verdict.Validity.UNKNOWN);
    assertThat(verdict.reason()).contains("db failed over, but order 2 reached mails only after");
  }

  @Test
  void an_effect_may_appear_in_time_or_never() {
    assertThat(verdict(List.of(2L), List.of(2L)).validity()).isEqualTo(Verdict.Validity.VALID);
    assertThat(verdict(List.of(), List.of()).validity()).isEqualTo(Verdict.Validity.VALID);
  }

  @Test
  void the_effects_of_earlier_actions_and_of_probes_may_be_late() {
    assertThat(verdict(List.of(), List.of(1L, 3L)).validity()).isEqualTo(Verdict.Validity.VALID);
  }
}
