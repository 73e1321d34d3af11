package dev.ordeal.harness.cluster.internal.capabilities;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ExperimentBacklogTest {
  private record Sample(
      String name,
      String target,
      String kind,
      String form,
      boolean isDiscovered,
      Duration length,
      Repair repair)
      implements Experiment {
    Sample(String kind, String event) {
      this(kind + " " + event, "app", kind, kind, true, Duration.ofSeconds(1), Repair.RESTART);
    }
  }

  @Test
  void an_experiment_without_its_event_gives_its_place_to_the_next_of_its_kind() {
    var backlog = new ExperimentBacklog(Optional.of(Duration.ofSeconds(20)));
    var rare = new Sample("kill", "rare");
    List.of(rare, new Sample("kill", "frequent"), new Sample("stop", "frequent"))
        .forEach(backlog::add);
    assertThat(backlog.due(any -> false))
        .map(Experiment::name)
        .containsExactly("kill rare", "stop frequent");

    backlog.skip(backlog.take(rare));

    assertThat(backlog.due(any -> false))
        .map(Experiment::name)
        .containsExactly("kill frequent", "stop frequent");
  }
}
