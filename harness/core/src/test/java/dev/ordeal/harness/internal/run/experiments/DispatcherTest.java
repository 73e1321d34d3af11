package dev.ordeal.harness.internal.run.experiments;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.ordeal.checkers.internal.events.FaultTargets.Link;
import dev.ordeal.checkers.internal.experiments.ExperimentLog;
import dev.ordeal.checkers.internal.experiments.ExperimentLog.Reason;
import dev.ordeal.checkers.internal.experiments.Shard;
import dev.ordeal.harness.cluster.internal.capabilities.Experiment;
import dev.ordeal.harness.cluster.internal.capabilities.Experiment.Repair;
import dev.ordeal.harness.internal.run.configure.ExperimentOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DispatcherTest {
  private record Planned(
      String target, String kind, String form, Duration length, boolean isDiscovered, Repair repair)
      implements Experiment {
    Planned(String target, String kind, int seconds) {
      this(
          target,
          kind,
          kind,
          ofSeconds(seconds),
          false,
          kind.equals("kill")
              ? Repair.RESTART
              : kind.equals("silence") ? Repair.NONE : Repair.RESET);
    }

    @Override
    public boolean isOfLink() {
      return Link.parse(target).isPresent();
    }

    @Override
    public String name() {
      return kind + length.toSeconds();
    }

    @Override
    public boolean measuresReaction() {
      return kind.equals("measure");
    }

    @Override
    public boolean needsReaction() {
      return kind.equals("outlast");
    }
  }

  private static final List<Planned> LIST =
      List.of(
          new Planned("link", "cut", 1),
          new Planned("link", "cut", 65),
          new Planned("link", "cut", 66),
          new Planned("link", "cut", 2),
          new Planned("link", "slow", 9),
          new Planned("app", "kill", 1),
          new Planned("app", "kill", 2));

  private static Dispatcher dispatcher(
      ExperimentOptions options, Optional<Shard> shard, Optional<Duration> cap) {
    var dispatcher =
        new Dispatcher(
            options,
            new Selection(Optional.empty(), options.isQuick(), shard, options.exclusions()),
            cap);
    dispatcher.offer(LIST);
    return dispatcher;
  }

  private static Dispatcher of(ExperimentOptions options, Experiment... list) {
    var selection = new Selection(Optional.empty(), options.isQuick(), Optional.empty(), List.of());
    var dispatcher = new Dispatcher(options, selection, Optional.empty());
    dispatcher.offer(List.of(list));
    return dispatcher;
  }

  @Test
  void the_quick_list_leaves_the_others_to_the_whole_list() {
    var dispatcher =
        of(
            ExperimentOptions.DEFAULT.quick(true),
            Listed.named("a", false),
            Listed.named("b", true));

    assertThat(session(dispatcher, false)).containsExactly("b");
    assertThat(dispatcher.entries(name -> name).get(2).omission())
        .contains(new ExperimentLog.Omission(ExperimentLog.Reason.NOT_QUICK, "a"));
  }

  @Test
  void the_quick_list_has_each_kind_once_before_any_repeats() {
    var dispatcher =
        of(
            ExperimentOptions.DEFAULT.quick(true),
            Listed.named("kill before", false),
            Listed.named("lose a", true),
            Listed.named("lose b", true),
            Listed.named("kill all", true));

    assertThat(session(dispatcher, false)).containsExactly("lose a", "kill all", "lose b");
  }

  @Test
  void a_guest_needs_the_same_fault_no_acceptance_and_fresh_stacks() {
    var host = Listed.sharing("host", "kill", 0, Repair.RESTART);
    var guest = Listed.sharing("guest", "kill", 0, Repair.RESTART);
    var dispatcher =
        of(
            ExperimentOptions.DEFAULT.accepting("accepted", "lost-effect", "known"),
            host,
            Listed.sharing("accepted", "kill", 0, Repair.RESTART),
            Listed.sharing("other", "stop", 0, Repair.RESTART),
            guest);
    assertThat(dispatcher.take(List.of(), false, false)).contains(host);

    var offered = new ArrayList<Experiment>();
    assertThat(dispatcher.takeGuest(host, offered::add)).contains(guest);
    assertThat(offered).allMatch(one -> one.sharedFault().equals(host.sharedFault()));
    assertThat(dispatcher.takeGuest(host, any -> true)).isEmpty();

    dispatcher.putBack(List.of(guest));
    dispatcher.haveNoFreshStack("it is open");

    assertThat(dispatcher.takeGuest(host, any -> true)).isEmpty();
  }

  @Test
  void only_the_quick_list_shares_a_check_and_only_within_a_form() {
    var first = Listed.named("lose a", true);
    var second = Listed.named("lose b", true);
    Experiment[] list = {first, Listed.named("refuse a", true), second};
    var whole = of(ExperimentOptions.DEFAULT, list);
    var quick = of(ExperimentOptions.DEFAULT.quick(true), list);
    whole.take(List.of(), false, false);
    quick.take(List.of(), false, false);

    assertThat(whole.takeFollower(first)).isEmpty();
    assertThat(quick.takeFollower(first)).contains(second);

    quick.miss(second);

    assertThat(quick.takeFollower(first)).isEmpty();
    assertThat(session(quick, false)).contains("lose b");
  }

  @Test
  void a_failed_group_runs_again_on_one_stack_and_its_rest_on_another() {
    var a = Listed.named("a", true);
    var b = Listed.named("b", true);
    var c = Listed.named("c", true);
    var dispatcher = of(ExperimentOptions.DEFAULT, a, b, c);
    session(dispatcher, false);
    dispatcher.share(a, b);
    dispatcher.share(a, c);

    Assignment apart = dispatcher.assign(List.of("c"), false).orElseThrow();
    assertThat(apart.experiments()).containsExactly(a, b, c);
    assertThat(dispatcher.assign(List.of("b"), true)).as("while it runs").isEmpty();

    dispatcher.end(apart, List.of(a));
    var unresolved = List.of("a", "b", "c");

    assertThat(dispatcher.assign(unresolved, false).orElseThrow().experiments()).containsExactly(a);
    assertThat(dispatcher.assign(unresolved, false).orElseThrow().experiments())
        .containsExactly(b, c);
    assertThat(dispatcher.assign(unresolved, false)).isEmpty();
  }

  @Test
  void no_copy_begins_an_experiment_before_the_measurement_that_it_needs_has_ended() {
    var outlasting = new Planned("db", "outlast", 1);
    var measuring = new Planned("db", "measure", 1);
    var dispatcher = of(ExperimentOptions.DEFAULT, outlasting, measuring);

    Assignment first = dispatcher.assign(List.of(), false).orElseThrow();

    assertThat(first.experiments()).containsExactly(measuring);
    assertThat(dispatcher.assign(List.of(), true)).isEmpty();
    dispatcher.end(first, first.experiments());
    assertThat(session(dispatcher, false)).containsExactly("outlast1");
  }

  @Test
  void each_shard_that_needs_a_measurement_makes_it() {
    var list =
        List.of(
            new Planned("db", "measure", 1),
            new Planned("db", "outlast", 1),
            new Planned("db", "outlast", 2));
    for (String shard : List.of("1/2", "2/2")) {
      var selection =
          new Selection(Optional.empty(), false, Optional.of(Shard.parse(shard)), List.of());
      var dispatcher = new Dispatcher(ExperimentOptions.DEFAULT, selection, Optional.empty());
      dispatcher.offer(list);

      assertThat(session(dispatcher, false)).hasSize(2).startsWith("measure1");
    }
  }

  private static Dispatcher capped(int seconds) {
    return dispatcher(ExperimentOptions.DEFAULT, Optional.empty(), Optional.of(ofSeconds(seconds)));
  }

  private static List<String> session(Dispatcher dispatcher, boolean mayHide) {
    var taken = new ArrayList<Experiment>();
    for (Optional<Experiment> next; (next = dispatcher.take(taken, mayHide, false)).isPresent(); ) {
      taken.add(next.get());
      dispatcher.spend(next.get().length());
    }
    return taken.stream().map(Experiment::name).toList();
  }

  @Test
  void each_kind_runs_on_each_target_before_any_repeats() {
    assertThat(session(capped(1000), false))
        .containsExactly("cut1", "slow9", "kill1", "cut2", "kill2", "cut65", "cut66");
    assertThat(session(capped(5), false)).containsExactly("cut1", "slow9", "kill1");
  }

  @Test
  void each_target_is_tested_despite_the_time_and_the_rest_has_its_reason() {
    Dispatcher dispatcher = capped(1);

    assertThat(session(dispatcher, false)).containsExactly("cut1", "kill1");
    dispatcher.close(true);
    assertThat(dispatcher.entries(name -> "").stream().flatMap(one -> one.omission().stream()))
        .hasSize(5)
        .allMatch(one -> one.reason() == Reason.TIME);
  }

  @Test
  void a_restart_that_could_hide_damage_waits_for_a_fresh_stack() {
    Dispatcher dispatcher = capped(30);
    dispatcher.offer(List.of(new Planned("link", "silence", 1)));

    assertThat(session(dispatcher, true))
        .containsExactly("kill1", "cut1", "slow9", "cut2", "silence1");
    assertThat(session(dispatcher, true)).containsExactly("kill2");
  }

  @Test
  void experiments_with_an_acceptance_share_no_stack_with_others() {
    var options =
        ExperimentOptions.DEFAULT
            .accepting("cut*", "hung-call", "known")
            .excluding("cut6*", "slow");
    Dispatcher dispatcher = dispatcher(options, Optional.empty(), Optional.empty());

    assertThat(session(dispatcher, false)).containsExactly("slow9", "kill1", "kill2");
    assertThat(session(dispatcher, false)).containsExactly("cut1", "cut2");
  }

  @Test
  void a_separated_experiment_gets_a_session_of_its_own_unless_there_is_no_fresh_stack() {
    Dispatcher dispatcher =
        dispatcher(ExperimentOptions.DEFAULT, Optional.empty(), Optional.empty());
    dispatcher.separate(one -> one.kind().equals("kill"));

    assertThat(session(dispatcher, false)).doesNotContain("kill1", "kill2");
    assertThat(dispatcher.assign(List.of(), false).orElseThrow().isSolitary()).isTrue();
    dispatcher.haveNoFreshStack("it is open");
    assertThat(session(dispatcher, false)).containsExactly("kill2");
  }

  @Test
  void shards_run_each_experiment_once_and_share_the_long_ones() {
    var all = new ArrayList<String>();
    for (String shard : List.of("1/2", "2/2")) {
      var own =
          session(
              dispatcher(
                  ExperimentOptions.DEFAULT, Optional.of(Shard.parse(shard)), Optional.empty()),
              false);
      assertThat(own).filteredOn(name -> name.startsWith("cut6")).hasSize(1);
      all.addAll(own);
    }
    assertThat(all).containsExactlyInAnyOrderElementsOf(LIST.stream().map(Planned::name).toList());
  }

  @Test
  void an_accepted_hang_waives_an_undetectable_silence_only_on_its_own_link() {
    var options =
        ExperimentOptions.DEFAULT
            .accepting("silence1", "hung-call", "known")
            .accepting("*", "lost-effect", "known");
    var run =
        List.<Experiment>of(
            new Planned("app->db", "silence", 1), new Planned("app->pay", "silence", 2));

    assertThat(dispatcher(options, Optional.empty(), Optional.empty()).waivers(run))
        .containsExactly("silence-undetectable:app->db");
  }

  @Test
  void an_acceptance_needs_one_anomaly_and_a_reason() {
    var options = ExperimentOptions.DEFAULT;
    assertThatIllegalArgumentException()
        .isThrownBy(() -> options.accepting("*", "*", "all"))
        .withMessageContaining("one name");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> options.accepting("*", "hung-call", " "))
        .withMessageContaining("reason");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> options.accepting("*", "link-untested:a->b", "idle"))
        .withMessageContaining("waive");
  }
}
