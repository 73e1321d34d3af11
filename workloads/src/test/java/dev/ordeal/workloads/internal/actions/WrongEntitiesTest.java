package dev.ordeal.workloads.internal.actions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.actions.internal.Action.Attempt;
import dev.ordeal.checkers.actions.internal.Declaration;
import dev.ordeal.checkers.actions.internal.EffectRules.Range;
import dev.ordeal.checkers.actions.internal.Entities;
import dev.ordeal.checkers.actions.internal.Entity;
import dev.ordeal.checkers.actions.internal.FlowRules;
import dev.ordeal.checkers.actions.internal.Flows;
import dev.ordeal.checkers.actions.internal.Rule;
import dev.ordeal.history.Op;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WrongEntitiesTest {
  private static final Declaration ROWS = new Declaration("rows", Rule.EXACTLY_ONCE, "order");
  private static final Declaration MAILS = new Declaration("mails", Rule.AT_LEAST_ONCE, "order");
  private static final List<Declaration> EFFECTS = List.of(ROWS, MAILS);
  private static final FlowRules RULES = new FlowRules(Flows.NONE, "order", EFFECTS);

  private final List<Attempt> attempts = new ArrayList<>();
  private final Map<Object, Integer> rows = new HashMap<>();
  private final Map<Object, Integer> mails = new HashMap<>();
  private final List<Object> examined = new ArrayList<>();

  private void order(boolean isOk) {
    Op invocation = Op.invoke("order", (long) attempts.size());
    attempts.add(new Attempt(invocation, isOk ? invocation.ok() : invocation));
  }

  private WrongEntities after(WrongEntities before) {
    var states = Map.of(ROWS, Map.copyOf(rows), MAILS, Map.copyOf(mails));
    return before.after(
        new Entities(Flows.NONE, EFFECTS, attempts, Map.of(), Map.of()),
        states,
        entity -> {
          examined.add(entity.id());
          return RULES.violations(entity, effect -> range(effect, entity));
        });
  }

  private Range range(Declaration effect, Entity entity) {
    int count = (effect.equals(ROWS) ? rows : mails).getOrDefault(entity.id(), 0);
    return new Range(count, count);
  }

  @Test
  void a_poll_examines_only_what_has_changed() {
    for (long id = 0; id < 1_000; id++) {
      order(true);
      rows.put(id, 1);
      mails.put(id, 1);
    }
    var settled = after(WrongEntities.UNKNOWN);
    examined.clear();
    order(true);
    rows.put(3L, 2);
    mails.remove(7L);

    assertThat(after(settled).all()).hasSize(3);
    assertThat(examined).containsExactlyInAnyOrder(3L, 7L, 1_000L);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void any_changes_have_the_result_of_a_fresh_examination(long seed) {
    var random = new Random(seed);
    var wrong = WrongEntities.UNKNOWN;
    for (int step = 0; step < 200; step++) {
      if (step % 10 == 0) {
        order(random.nextBoolean());
      }
      int count = random.nextInt(3);
      (random.nextBoolean() ? rows : mails)
          .compute((long) random.nextInt(attempts.size()), (id, old) -> count == 0 ? null : count);
      wrong = after(wrong);

      assertThat(wrong.all())
          .containsExactlyInAnyOrderElementsOf(after(WrongEntities.UNKNOWN).all());
    }
  }
}
