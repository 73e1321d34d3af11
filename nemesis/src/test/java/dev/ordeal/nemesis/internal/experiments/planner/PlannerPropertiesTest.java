package dev.ordeal.nemesis.internal.experiments.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.ExperimentResult.Status;
import dev.ordeal.checkers.internal.experiments.ExperimentRow;
import dev.ordeal.nemesis.internal.experiments.planner.Experiment.Trait;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the planner together with the judge, on random catalogues and selections. */
@Tag("ci")
class PlannerPropertiesTest {
  private static final int SEEDS = 100;
  private static final List<String> KINDS = List.of("kill", "stop", "lose", "cut", "silence");

  private static List<Experiment> catalogue(Random random) {
    var all = new ArrayList<Experiment>();
    for (int i = 3 + random.nextInt(20); i > 0; i--) {
      String name = KINDS.get(random.nextInt(KINDS.size())) + " " + i;
      Trait[] traits =
          Stream.of(Trait.values())
              .filter(one -> random.nextInt(one == Trait.QUICK ? 2 : 8) == 0)
              .toArray(Trait[]::new);
      boolean shares = random.nextBoolean() && !List.of(traits).contains(Trait.NEEDS_REACTION);
      all.add(
          shares
              ? Listed.sharing(name, traits)
              : Listed.of(random.nextBoolean() ? "app" : "db", name, random.nextInt(70), traits));
    }
    return all;
  }

  private static Wishes wishes(Random random) {
    var wishes = new Wishes().quick(random.nextInt(3) == 0);
    return (random.nextBoolean() ? wishes.accept("* 1*") : wishes)
        .exclude("* " + random.nextInt(9));
  }

  private static void forEachSeed(Consumer<Random> property) {
    for (int seed = 1; seed <= SEEDS; seed++) {
      try {
        property.accept(new Random(new SplittableRandom(seed).nextLong()));
      } catch (AssertionError failure) {
        throw new AssertionError("seed " + seed + ": " + failure.getMessage(), failure);
      }
    }
  }

  private static FakeRun run(SelectedList list, Set<String> culprits, Random random) {
    return new FakeRun(list, culprits, 1 + random.nextInt(3), random);
  }

  private static List<String> names(List<Experiment> some) {
    return some.stream().map(Experiment::name).toList();
  }

  private static List<String> ran(FakeRun run) {
    return names(run.planner().progress().begun().flatMap(one -> one.members().stream()).toList());
  }

  private static List<String> with(Status status, FakeRun run) {
    var rows = run.judge().rows().stream().skip(1).filter(row -> row.status() == status);
    return rows.map(ExperimentRow::name).toList();
  }

  private static Set<String> some(SelectedList list, int most, Random random) {
    var names = new ArrayList<>(names(list.selected()));
    Collections.shuffle(names, random);
    return Set.copyOf(names.subList(0, Math.min(most, names.size())));
  }

  @Test
  void each_selected_experiment_of_a_correct_system_runs_once_and_passes() {
    forEachSeed(random -> {
      Wishes wishes = wishes(random);
      SelectedList list =
          (random.nextBoolean() ? wishes.cap(10_000) : wishes).of(catalogue(random));
      FakeRun run = run(list, Set.of(), random);

      assertThat(ran(run)).containsExactlyInAnyOrderElementsOf(names(list.selected()));
      assertThat(with(Status.PASSED, run)).isEqualTo(names(list.selected()));
    });
  }

  @Test
  void planted_failures_are_blamed_on_their_causes_and_all_others_pass() {
    forEachSeed(random -> {
      SelectedList list = wishes(random).of(catalogue(random));
      Set<String> culprits = some(list, 1 + random.nextInt(3), random);
      FakeRun run = run(list, culprits, random);

      assertThat(with(Status.FAILED, run)).containsExactlyInAnyOrderElementsOf(culprits);
      assertThat(with(Status.PASSED, run)).hasSize(list.selected().size() - culprits.size());
    });
  }

  @Test
  void no_invalid_session_is_dropped_even_without_time_to_find_its_cause() {
    forEachSeed(random -> {
      SelectedList list = wishes(random).cap(1 + random.nextInt(100)).of(catalogue(random));
      FakeRun run = run(list, some(list, 4, random), random);

      var invalid = new HashSet<>(run.verdicts().keySet());
      invalid.removeIf(number -> run.verdicts().get(number).anomalies().isEmpty());
      assertThat(run.judge().blames().stream().map(one -> one.session().number()).distinct())
          .containsExactlyInAnyOrderElementsOf(invalid);
      assertThat(with(Status.FAILED, run).isEmpty()).isEqualTo(invalid.isEmpty());
    });
  }

  @Test
  void the_shards_add_up_to_the_whole_and_overlap_only_in_measurements() {
    forEachSeed(random -> {
      var catalogue = catalogue(random);
      Wishes wishes = wishes(random);
      var whole = wishes.of(catalogue).selected();
      var all = new ArrayList<String>();
      int count = 2 + random.nextInt(3);
      for (int index = 1; index <= count; index++) {
        all.addAll(ran(run(wishes.shard(index, count).of(catalogue), Set.of(), random)));
      }

      assertThat(all).hasSameElementsAs(names(whole));
      assertThat(whole)
          .filteredOn(one -> Collections.frequency(all, one.name()) > 1)
          .allMatch(one -> one.has(Trait.MEASURES_REACTION));
    });
  }

  @Test
  void a_stack_is_shared_only_by_experiments_that_may_and_that_accept_the_same() {
    forEachSeed(random -> {
      SelectedList list = wishes(random).of(catalogue(random));

      for (Session session : run(list, Set.of(), random).planner().progress().sessions()) {
        assertThat(session.hosts().stream().map(list::accepted).distinct()).hasSizeLessThan(2);
        assertThat(session.hosts())
            .filteredOn(any -> session.hosts().size() > 1)
            .noneMatch(one -> one.has(Trait.NEEDS_OWN_STACK) || one.has(Trait.PREFERS_OWN_STACK));
      }
    });
  }
}
