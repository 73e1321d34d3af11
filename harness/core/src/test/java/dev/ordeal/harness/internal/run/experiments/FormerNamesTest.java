package dev.ordeal.harness.internal.run.experiments;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.internal.names.NamePattern;
import dev.ordeal.harness.cluster.Grudge;
import dev.ordeal.harness.cluster.internal.capabilities.LinkRequests;
import dev.ordeal.harness.internal.run.configure.ExperimentOptions;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FormerNamesTest {
  private static final String NOW = "COMMIT after INSERT a and INSERT b";
  private static final String BEFORE = "COMMIT after INSERT b";

  private static final FormerNames NAMES =
      FormerNames.of(
          List.of(
              Listed.named("app->db: lose the response to " + NOW, true),
              Listed.named("app: kill before " + NOW + " to db", false)),
          List.of(
              new LinkRequests.Request(
                  new Grudge.Link("app", "db"),
                  NOW,
                  LinkRequests.Role.COMMIT,
                  true,
                  2,
                  List.of(),
                  "",
                  true,
                  List.of(BEFORE))));

  private static List<String> accepted(String pattern) {
    var options = ExperimentOptions.DEFAULT.accepting(pattern, "lost-effect", "known");
    return NAMES.translate(options).acceptances().stream()
        .map(one -> one.experiments().text())
        .toList();
  }

  @Test
  void a_pattern_for_a_former_name_gets_the_current_names() {
    assertThat(accepted("*" + BEFORE + "*"))
        .containsExactly(
            "app->db: lose the response to " + NOW, "app: kill before " + NOW + " to db");
  }

  @Test
  void any_other_pattern_stays() {
    assertThat(accepted("*COMMIT*")).containsExactly("*COMMIT*");
    assertThat(accepted("db: kill")).containsExactly("db: kill");
  }

  @Test
  void a_printed_rerun_command_still_selects_its_experiment() {
    var name = new NamePattern("app: kill before " + BEFORE + " to db");

    assertThat(
            NAMES
                .translate(new Selection(Optional.of(name), false, Optional.empty(), List.of()))
                .only())
        .contains(new NamePattern("app: kill before " + NOW + " to db"));
  }
}
