package dev.ordeal.nemesis.explore;

import static dev.ordeal.nemesis.explore.FaultClass.CRASH;
import static dev.ordeal.nemesis.explore.FaultClass.MEMBERSHIP;
import static dev.ordeal.nemesis.explore.FaultClass.PARTITION;
import static dev.ordeal.nemesis.explore.FaultClass.POWER_LOSS;
import static dev.ordeal.nemesis.explore.RecoveryPattern.INTERRUPTION;
import static dev.ordeal.nemesis.explore.RecoveryPattern.RESTARTS;
import static dev.ordeal.nemesis.explore.RecoveryPattern.ROTATION;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Membership;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.nemesis.Targets;
import dev.ordeal.nemesis.Timeline;
import dev.ordeal.nemesis.Timeline.Step;
import dev.ordeal.nemesis.Trigger;
import dev.ordeal.nemesis.internal.injection.Parameters;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the plans of the runs whose faults strike during a recovery. */
@Tag("ci")
class RecoveryPatternTest {
  private static final FaultModel ALL = FaultModel.standard().with(MEMBERSHIP);

  @TempDir private Path folder;

  /** Lets the survey find that the cluster supports membership changes. */
  private static final class Unused implements Membership {
    @Override
    public Set<String> members() {
      return Set.of();
    }

    @Override
    public void join(Node node) {}

    @Override
    public void leave(Node node) {}
  }

  private Stream<Profile> profiles(int nodes, FaultModel model, boolean hasLeader) {
    var survey = new Survey(model);
    var backend = Tally.backend(nodes, false).membership(any -> new Unused());
    try (Cluster cluster = backend.open(new Site(1, folder, folder.resolve("data")))) {
      survey.examine(cluster);
    }
    Stream.of("send vote", "write term", "timer", hasLeader ? "lead" : "start")
        .forEach(point -> survey.saw(Trigger.reaches(Targets.all(), point), 1));
    return LongStream.range(0, 100)
        .mapToObj(seed -> new Profile(survey, model, true, false, new Draws(seed)));
  }

  private Set<RecoveryPattern> chosen(int nodes, FaultModel model, boolean hasLeader) {
    return profiles(nodes, model, hasLeader)
        .flatMap(profile -> RecoveryPattern.choose(profile, new Draws(profile.loadSeed())).stream())
        .collect(Collectors.toSet());
  }

  private List<List<Step>> plans(RecoveryPattern pattern, int nodes, FaultModel model) {
    return profiles(nodes, model, true)
        .map(profile -> pattern.during(10, profile, new Draws(profile.loadSeed())))
        .toList();
  }

  private static List<Step> only(String kind, List<Step> steps) {
    return steps.stream().filter(step -> step.fault().inject().equals(kind)).toList();
  }

  private static String aim(Step step, String key) {
    return step.fault().aim().getOrDefault(key, "");
  }

  private static Duration end(Step step) {
    return step.at().plus(step.lasting());
  }

  private static boolean isDuring(Duration time, Step step) {
    return step.at().compareTo(time) < 0 && time.compareTo(end(step)) < 0;
  }

  @Test
  void a_pattern_is_chosen_only_if_it_fits_the_system_and_the_model() {
    assertThat(chosen(3, ALL, true)).containsOnly(INTERRUPTION, RESTARTS, ROTATION);
    assertThat(chosen(3, ALL, false)).containsOnly(RESTARTS, ROTATION);
    assertThat(chosen(3, ALL.atMost(1, CRASH, POWER_LOSS), true))
        .containsOnly(INTERRUPTION, ROTATION);
    assertThat(chosen(2, ALL, true)).isEmpty();
    assertThat(chosen(5, ALL.exempting("n1"), true)).isEmpty();
    assertThat(chosen(5, ALL.without(PARTITION), true)).isEmpty();
    assertThat(chosen(5, ALL.atMost(1, PARTITION), true)).isEmpty();
  }

  @Test
  void no_pattern_injects_a_fault_that_the_model_excludes_or_limits() {
    var model = FaultModel.of(PARTITION, CRASH).atMost(1, POWER_LOSS, MEMBERSHIP);
    for (RecoveryPattern pattern : RecoveryPattern.values()) {
      assertThat(plans(pattern, 5, model).stream().flatMap(List::stream))
          .map(step -> Catalogue.classOf(step.fault().inject()))
          .isNotEmpty()
          .isSubsetOf(PARTITION, CRASH);
    }
  }

  @Test
  void each_plan_is_reproduced_by_its_seed_and_by_its_text() {
    for (RecoveryPattern pattern : RecoveryPattern.values()) {
      var plans = plans(pattern, 5, ALL);
      assertThat(plans).isEqualTo(plans(pattern, 5, ALL));
      for (List<Step> steps : plans.subList(0, 10)) {
        var plan = new Timeline(steps);
        assertThat(Plan.parse(plan.text())).isEqualTo(plan);
      }
    }
  }

  @Test
  void an_interruption_replaces_the_partition_of_the_leader_at_one_event() {
    for (List<Step> steps : plans(INTERRUPTION, 5, ALL)) {
      var rounds = only("partition", steps).stream().collect(Collectors.groupingBy(Step::at));
      assertThat(rounds).isNotEmpty();
      for (List<Step> round : rounds.values()) {
        assertThat(round).hasSize(2);
        assertThat(aim(round.get(0), Parameters.SHAPE)).matches("it\\+n\\d\\|rest");
        assertThat(aim(round.get(1), Parameters.SHAPE)).startsWith("leader");
        assertThat(round.get(1).until()).isPresent().isEqualTo(round.get(0).when());
      }
    }
  }

  @Test
  void a_rotation_removes_at_most_a_minority_and_does_so_during_a_partition() {
    var plans = plans(ROTATION, 5, ALL);
    assertThat(plans).anyMatch(steps -> only("leave", steps).size() > 1);
    for (List<Step> steps : plans) {
      for (Step leave : only("leave", steps)) {
        assertThat(aim(leave, Parameters.TARGETS).split(",", -1)).hasSizeBetween(1, 2);
        assertThat(only("leave", steps)).noneMatch(other -> isDuring(leave.at(), other));
        assertThat(only("partition", steps))
            .anyMatch(cut ->
                cut.at().plusMillis(5).compareTo(leave.at()) > 0
                    && cut.at().compareTo(leave.at()) < 0);
      }
    }
  }

  @Test
  void a_leader_that_a_rotation_pauses_resumes_while_it_is_still_cut_off() {
    var plans = plans(ROTATION, 3, ALL);
    assertThat(plans).anyMatch(steps -> !only("pause", steps).isEmpty());
    for (List<Step> steps : plans) {
      for (Step pause : only("pause", steps)) {
        assertThat(only("partition", steps))
            .filteredOn(cut -> aim(cut, Parameters.SHAPE).contains("leader"))
            .anyMatch(cut -> cut.at().equals(pause.at()) && end(cut).compareTo(end(pause)) >= 0);
      }
    }
  }

  @Test
  void a_rotation_holds_messages_across_several_partitions() {
    var partitionsPerHold =
        plans(ROTATION, 3, ALL).stream()
            .flatMap(steps ->
                only("hold-messages", steps).stream()
                    .map(hold ->
                        only("partition", steps).stream()
                            .filter(cut -> isDuring(cut.at(), hold))
                            .count()));
    assertThat(partitionsPerHold).contains(1L, 2L, 3L, 4L);
  }

  @Test
  void a_restart_at_a_point_hits_the_bridge_and_only_the_bridge_triggers_it() {
    var plans =
        plans(RESTARTS, 5, ALL).stream()
            .filter(steps -> !only("partition", steps).isEmpty())
            .toList();
    assertThat(plans).isNotEmpty();
    for (List<Step> steps : plans) {
      String sides = aim(only("partition", steps).get(0), Parameters.SHAPE);
      assertThat(sides).matches("n\\d\\+n\\d\\|n\\d\\+n\\d");
      assertThat(only("power-loss", steps))
          .isNotEmpty()
          .allSatisfy(restart -> {
            String node = aim(restart, Parameters.TARGETS);
            assertThat(sides).doesNotContain(node);
            assertThat(restart.when().orElseThrow().words())
                .matches(node + " reaches \"(send vote|write term)\"");
          });
    }
  }
}
