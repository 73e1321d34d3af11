package dev.ordeal.checkers.actions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.actions.RandomFlow.Ids;
import dev.ordeal.checkers.actions.RandomFlow.Requests;
import dev.ordeal.checkers.actions.RandomFlow.Row;
import dev.ordeal.checkers.actions.internal.Declaration;
import dev.ordeal.checkers.actions.internal.Rule;
import dev.ordeal.history.Op.Type;
import dev.ordeal.testing.PropertyTests;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Compares the checks of flows, repeats and generated ids with a search through every assignment of
 * ids to actions, and every path of each entity through the flow.
 */
@Tag("ci")
class FlowDifferentialTest {
  private static final int SEEDS = PropertyTests.cases(150);

  @Test
  void a_violation_is_reported_exactly_if_no_execution_explains_the_data() {
    var seen = new TreeMap<String, Integer>();
    for (long seed = 0; seed < SEEDS; seed++) {
      var flow = new RandomFlow(seed);
      Verdict verdict = flow.script().verdict();
      var parts = List.of(verdict.parts().get("effects"), verdict.parts().get("flows"));
      Validity found =
          parts.stream().map(Verdict::validity).max(Comparator.naturalOrder()).orElseThrow();
      var description =
          "seed %d, %s: %s %s".formatted(seed, flow.ids, verdict.counts(), verdict.reason());

      if (isExplained(flow, 0, new HashSet<>())) {
        // A count cannot tell the entity of an indeterminate action from a duplicate.
        boolean isOnlyCounted =
            verdict.parts().get("effects").evidence().causes().stream()
                .anyMatch(gap -> gap.cause() == Gap.Cause.UNMATCHED_IDS);
        assertThat(isOnlyCounted).as(description).isEqualTo(hasUnknownEntity(flow));
        assertThat(found)
            .as(description)
            .isEqualTo(isOnlyCounted ? Validity.UNKNOWN : Validity.VALID);
      } else if (flow.ids == Ids.COUNTED
          && flow.requests.stream().anyMatch(FlowDifferentialTest::lacksId)) {
        assertThat(found).as(description).isNotEqualTo(Validity.VALID);
      } else {
        assertThat(found).as(description).isEqualTo(Validity.INVALID);
      }
      Stream.concat(verdict.counts().keySet().stream(), Stream.of(flow.ids + " " + found))
          .forEach(name -> seen.merge(name, 1, Integer::sum));
    }

    System.out.println("seeds 0 to " + (SEEDS - 1) + ": " + seen);
    assertThat(seen)
        .containsKeys(
            "conflicting-steps",
            "wrong-state",
            "surplus-effect",
            "unrequested-effect",
            "repeated-effect");
    for (Ids ids : Ids.values()) {
      assertThat(List.of(seen.get(ids + " VALID"), seen.get(ids + " INVALID")))
          .allMatch(count -> count > SEEDS / 20);
    }
  }

  private static boolean hasUnknownEntity(RandomFlow flow) {
    var known = flow.requests.stream().flatMap(one -> one.knownId().stream()).toList();
    return flow.ids == Ids.COUNTED
        && flow.rows.entrySet().stream()
            .anyMatch(row -> !known.contains(row.getKey()) && !fits(flow, row.getValue(), ""));
  }

  /** A count cannot prove that the entity of such an action was lost. */
  private static boolean lacksId(Requests entity) {
    return entity.knownId().isEmpty() && entity.attempts().get("book").contains(Type.OK);
  }

  private static boolean isExplained(RandomFlow flow, int next, Set<Long> taken) {
    if (next == flow.requests.size()) {
      return flow.rows.entrySet().stream()
          .allMatch(row -> taken.contains(row.getKey()) || fits(flow, row.getValue(), ""));
    }
    Requests entity = flow.requests.get(next);
    if (entity.knownId().isEmpty()
        && hasPath(flow, entity, new Row())
        && isExplained(flow, next + 1, taken)) {
      return true;
    }
    for (long id : entity.knownId().map(Set::of).orElse(flow.rows.keySet())) {
      Row row = flow.rows.get(id);
      boolean isOthers =
          flow.ids == Ids.MATCHED && row.owner.filter(token -> token != entity.token()).isPresent();
      if (!isOthers && hasPath(flow, entity, row) && taken.add(id)) {
        if (isExplained(flow, next + 1, taken)) {
          return true;
        }
        taken.remove(id);
      }
    }
    return false;
  }

  private static boolean hasPath(RandomFlow flow, Requests entity, Row row) {
    return Stream.concat(Stream.of(""), RandomFlow.KINDS.stream())
        .anyMatch(last -> allows(entity, RandomFlow.path(last)) && fits(flow, row, last));
  }

  private static boolean allows(Requests entity, List<String> path) {
    for (String kind : RandomFlow.KINDS) {
      List<Type> outcomes = entity.attempts().getOrDefault(kind, List.of());
      if (path.contains(kind)
          ? outcomes.stream().allMatch(Type.FAIL::equals)
          : outcomes.contains(Type.OK)) {
        return false;
      }
    }
    return true;
  }

  private static boolean fits(RandomFlow flow, Row row, String last) {
    if ((flow.hasStates && !row.state.orElse("").equals(last))
        || (flow.ids == Ids.MATCHED && row.owner.isEmpty() != last.isEmpty())) {
      return false;
    }
    for (Declaration effect : flow.effects) {
      int net = row.counts.getOrDefault(effect, 0);
      for (Declaration other : flow.effects) {
        net -= other.subject().equals(effect.name()) ? row.counts.getOrDefault(other, 0) : 0;
      }
      boolean happened = RandomFlow.path(last).contains(effect.subject());
      int least = happened && effect.rule() != Rule.AT_MOST_ONCE ? 1 : 0;
      int most = !happened ? 0 : effect.rule() == Rule.AT_LEAST_ONCE ? Integer.MAX_VALUE : 1;
      if (effect.rule() != Rule.COMPENSATION && (net < least || net > most)) {
        return false;
      }
    }
    return true;
  }
}
