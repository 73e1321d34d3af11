package dev.ordeal.nemesis.internal.experiments.planner;

import static dev.ordeal.nemesis.internal.experiments.planner.Experiment.Trait.HANDOVER;
import static dev.ordeal.nemesis.internal.experiments.planner.Experiment.Trait.MEASURES_REACTION;
import static dev.ordeal.nemesis.internal.experiments.planner.Experiment.Trait.NEEDS_REACTION;
import static dev.ordeal.nemesis.internal.experiments.planner.Experiment.Trait.PREFERS_OWN_STACK;
import static dev.ordeal.nemesis.internal.experiments.planner.Experiment.Trait.QUICK;
import static dev.ordeal.nemesis.internal.experiments.planner.Listed.sharing;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.internal.experiments.ExperimentLog.Omission;
import dev.ordeal.checkers.internal.experiments.ExperimentLog.Reason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the order of a list by examples. {@link PlannerPropertiesTest} has its invariants. */
class PlannerTest {
  private static final List<Experiment> LIST =
      List.of(
          Listed.of("link", "cut 1", 1),
          Listed.of("link", "cut 65", 65),
          Listed.of("link", "cut 66", 66),
          Listed.of("link", "cut 2", 2),
          Listed.of("link", "slow 9", 9),
          Listed.of("app", "kill 1", 1),
          Listed.of("app", "kill 2", 2));
  private static final Experiment MEASURE = Listed.of("db", "measure", 1, MEASURES_REACTION);

  private SelectedList list = new Wishes().of(LIST);
  private Progress progress = Progress.NONE;
  private CheckOverhead overhead = CheckOverhead.NONE;

  private Planner planner() {
    return new Planner(list, progress);
  }

  private static List<String> names(List<Experiment> some) {
    return some.stream().map(Experiment::name).toList();
  }

  /** Begins a session that has no planned group, as the first one has none. */
  private Session open() {
    return record(
        Session.of(progress.sessions().size() + 1, Session.Purpose.LIST, false, List.of()));
  }

  private Session record(Session session) {
    progress = progress.with(session);
    return session;
  }

  /** Begins the next group of a session. */
  private Session next(Session session, boolean mayHide) {
    var time = session.hosts().stream().map(Experiment::length).reduce(Duration.ZERO, (a, b) -> b);
    Session idle = record(session.after(time));
    return record(idle.running(planner().nextGroup(session.number(), mayHide, overhead)));
  }

  /** Runs a session to its end, and returns its hosts. */
  private List<String> finish(Session begun, boolean mayHide) {
    Session session = begun;
    while (session.state() != Session.State.TRAILING) {
      session = next(session, mayHide);
    }
    return names(record(session.ended(true)).hosts());
  }

  private List<String> session() {
    return finish(open(), false);
  }

  private List<String> planned(String... suspects) {
    return planner().nextSession(List.of(suspects), false).map(this::record).stream()
        .flatMap(one -> one.planned().stream())
        .map(group -> group.host().name())
        .toList();
  }

  private Group firstGroup() {
    return next(open(), false).begun().get(0);
  }

  @Test
  void the_quick_list_has_each_kind_once_before_any_repeats_and_leaves_out_the_rest() {
    Experiment slow = Listed.of("app", "kill before", 0);
    list =
        new Wishes()
            .quick(true)
            .of(
                List.of(
                    slow,
                    Listed.of("app", "lose a", 0, QUICK),
                    Listed.of("app", "lose b", 0, QUICK),
                    Listed.of("app", "kill all", 0, QUICK)));

    assertThat(session()).containsExactly("lose a", "kill all", "lose b");
    assertThat(list.omission(slow)).contains(new Omission(Reason.NOT_QUICK, "kill"));
  }

  /** Runs a session to its end, and returns the hosts whose checks defer their reads. */
  private List<String> deferring() {
    var deferring = new ArrayList<Experiment>();
    Session session = next(open(), false);
    for (; session.state() != Session.State.TRAILING; session = next(session, false)) {
      if (planner().defersReads(session.number())) {
        deferring.add(session.hosts().get(session.hosts().size() - 1));
      }
    }
    return names(deferring);
  }

  @Test
  void only_the_handovers_of_a_quick_list_with_fresh_stacks_share_their_reads() {
    var catalogue =
        List.of(
            Listed.of("db", "isolate", 0, QUICK, HANDOVER),
            Listed.of("db", "pause", 0, QUICK, HANDOVER),
            Listed.of("db", "kill", 0, QUICK, HANDOVER),
            Listed.of("db", "slow", 0, QUICK));
    list = new Wishes().quick(true).of(catalogue);
    assertThat(deferring()).containsExactly("isolate", "pause");

    progress = Progress.NONE.withoutFreshStacks("it is open");
    assertThat(deferring()).isEmpty();

    for (Wishes other :
        List.of(
            new Wishes(),
            new Wishes().quick(true).accept("*"),
            new Wishes().quick(true).failFast(),
            new Wishes().quick(true).cap(60))) {
      progress = Progress.NONE;
      list = other.of(catalogue);
      assertThat(deferring()).as("%s", other.selection()).isEmpty();
    }
  }

  @Test
  void a_shared_restart_needs_the_same_fault_no_acceptance_and_fresh_stacks() {
    var catalogue = Stream.of("kill a", "kill known", "stop a", "kill b").map(Listed::sharing);
    list = new Wishes().accept("kill known").of(catalogue.toList());

    assertThat(names(firstGroup().candidates())).containsExactly("kill b");
    progress = Progress.NONE.withoutFreshStacks("it is open");
    assertThat(firstGroup().candidates()).isEmpty();
  }

  @Test
  void only_the_quick_list_shares_a_check_and_only_within_a_form() {
    var catalogue =
        List.of(sharing("lose a", QUICK), sharing("refuse a", QUICK), sharing("lose b", QUICK));

    list = new Wishes().of(catalogue);
    assertThat(firstGroup().candidates()).isEmpty();
    list = new Wishes().quick(true).of(catalogue);
    progress = Progress.NONE;
    assertThat(names(firstGroup().candidates())).containsExactly("lose b");
  }

  @Test
  void the_candidate_at_which_a_shared_check_stopped_gets_its_own() {
    var catalogue = Stream.of("a", "b", "c", "d").map(one -> sharing("lose " + one, QUICK));
    list = new Wishes().quick(true).of(catalogue.toList());

    Session session = next(next(next(open(), false), false), false);

    assertThat(session.begun())
        .extracting(group -> names(group.candidates()))
        .containsExactly(List.of("lose b", "lose c", "lose d"), List.of(), List.of("lose d"));
  }

  @Test
  void a_failed_group_runs_again_on_one_stack_and_its_rest_on_another() {
    list = new Wishes().of(List.of(sharing("kill a"), sharing("kill b"), sharing("kill c")));
    Session failed = next(open(), false);
    record(failed.withLatest(group -> group.joinedBy("kill b").joinedBy("kill c")).ended(true));

    assertThat(planned("kill c")).containsExactly("kill a", "kill b", "kill c");
    assertThat(planned("kill b")).as("while that runs").isEmpty();
    record(next(progress.session(2), false).ended(true));
    assertThat(planned("kill a", "kill b", "kill c")).containsExactly("kill a");
    assertThat(planned("kill a", "kill b", "kill c")).containsExactly("kill b", "kill c");
    assertThat(planned("kill a", "kill b", "kill c")).isEmpty();
  }

  @Test
  void no_copy_begins_an_experiment_before_the_measurement_that_it_needs_has_ended() {
    list = new Wishes().of(List.of(Listed.of("db", "outlast", 1, NEEDS_REACTION), MEASURE));

    assertThat(planned()).containsExactly("measure");
    assertThat(planned()).isEmpty();
    assertThat(finish(progress.session(1), false)).containsExactly("measure", "outlast");
  }

  @Test
  void under_a_cap_no_round_waits_for_an_experiment_whose_measurement_is_in_a_later_one() {
    var catalogue =
        List.of(
            Listed.of("db", "cut a", 1),
            Listed.of("db", "cut b", 1, MEASURES_REACTION),
            Listed.of("db", "slow", 1, NEEDS_REACTION));
    list = new Wishes().cap(100).of(catalogue);

    assertThat(session()).containsExactly("cut a", "cut b", "slow");
  }

  @Test
  void a_rerun_makes_the_measurement_that_it_needs() {
    list =
        new Wishes()
            .only("outlast")
            .of(List.of(Listed.of("db", "outlast", 1, NEEDS_REACTION), MEASURE));

    assertThat(session()).containsExactly("measure", "outlast");
  }

  @Test
  void each_kind_runs_on_each_target_before_any_repeats() {
    list = new Wishes().cap(1000).of(LIST);

    assertThat(session())
        .containsExactly("cut 1", "slow 9", "kill 1", "cut 2", "kill 2", "cut 65", "cut 66");
  }

  @Test
  void each_target_is_tested_despite_the_time_and_the_rest_has_its_reason() {
    list = new Wishes().cap(1).of(LIST);

    assertThat(session()).containsExactly("cut 1", "kill 1");
    assertThat(planner().reasons(true).values())
        .hasSize(5)
        .allMatch(one -> one.reason() == Reason.TIME);
  }

  @Test
  void an_experiment_without_its_event_gives_its_place_to_the_next_of_its_kind() {
    var catalogue = Stream.of("kill rare", "kill frequent", "stop frequent");
    list = new Wishes().cap(20).of(catalogue.map(name -> Listed.of("app", name, 1)).toList());

    assertThat(finish(next(open(), false).withLatest(Group::unreached), false))
        .containsExactly("kill rare", "kill frequent", "stop frequent");
  }

  @Test
  void a_restart_that_could_hide_damage_waits_for_a_fresh_stack() {
    var late = List.of(Listed.of("link", "silence 1", 1));
    list = new SelectedList(LIST, late, new Wishes().cap(30).selection());

    assertThat(finish(open(), true))
        .containsExactly("kill 1", "cut 1", "slow 9", "cut 2", "silence 1");
    assertThat(finish(open(), true)).containsExactly("kill 2");
  }

  @Test
  void experiments_with_an_acceptance_share_no_stack_with_others() {
    list = new Wishes().accept("cut*").exclude("cut 6*").of(LIST);

    assertThat(session()).containsExactly("slow 9", "kill 1", "kill 2");
    assertThat(session()).containsExactly("cut 1", "cut 2");
  }

  @Test
  void an_experiment_that_prefers_its_own_stack_gets_it_unless_there_is_no_fresh_one() {
    var catalogue = Stream.of("mix 1", "mix 2");
    list =
        new Wishes()
            .of(catalogue.map(name -> Listed.of("db", name, 1, PREFERS_OWN_STACK)).toList());

    assertThat(session()).isEmpty();
    assertThat(planned()).containsExactly("mix 1");
    assertThat(progress.session(2).isSolitary()).isTrue();
    progress = progress.withoutFreshStacks("it is open");
    assertThat(session()).containsExactly("mix 2");
  }

  @Test
  void an_accepted_hang_waives_an_undetectable_silence_only_on_its_own_link() {
    var run = List.of(Listed.of("app->db", "silence 1", 1), Listed.of("app->pay", "silence 2", 1));

    assertThat(new Wishes().accept("silence 1").selection().waivers(run))
        .containsExactly("silence-undetectable:app->db");
  }

  @Test
  void shards_share_the_long_faults() {
    for (int index = 1; index <= 2; index++) {
      assertThat(names(new Wishes().shard(index, 2).of(LIST).selected()))
          .filteredOn(name -> name.startsWith("cut 6"))
          .hasSize(1);
    }
  }

  @Test
  void a_session_ends_once_its_slow_checks_outweigh_a_fresh_stack() {
    Duration sessionCost = Duration.ofSeconds(30);
    Session session = next(open(), false);

    overhead = new CheckOverhead(Duration.ofSeconds(9), Duration.ofSeconds(29), sessionCost);
    assertThat(next(session, false).state()).as("not yet").isEqualTo(Session.State.BUSY);
    overhead = new CheckOverhead(Duration.ofSeconds(4), Duration.ofSeconds(31), sessionCost);
    assertThat(next(session, false).state()).as("too few are left").isEqualTo(Session.State.BUSY);
    overhead = new CheckOverhead(Duration.ofSeconds(9), Duration.ofSeconds(31), sessionCost);
    record(next(session, false).ended(true));
    assertThat(planner().left()).hasSize(LIST.size() - 1);
    assertThat(planner().nextSession(List.of(), false)).isPresent();
    progress = progress.withoutFreshStacks("the test has opened it");
    assertThat(next(session, false).state()).as("no fresh stack").isEqualTo(Session.State.BUSY);
  }

  @Test
  void a_cap_beyond_a_minimum_spares_the_quick_experiments_and_one_of_each_kind() {
    var all = Stream.concat(LIST.stream(), Stream.of(Listed.of("link", "cut 3", 3, QUICK)));
    var cap = new Selection.Cap(Duration.ofSeconds(1), Selection.Limit.SOFT);
    list = new SelectedList(all.toList(), List.of(), Selection.within(cap, true));

    assertThat(finish(open(), false)).containsExactly("cut 1", "slow 9", "kill 1", "cut 3");
  }
}
