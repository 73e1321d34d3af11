package dev.ordeal.nemesis.internal.experiments.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.internal.names.NamePattern;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FormerNamesTest {
  private static final String NOW = "COMMIT after INSERT a and INSERT b";
  private static final String BEFORE = "COMMIT after INSERT b";

  private static final FormerNames NAMES =
      FormerNames.of(
          List.of(
              Listed.sharing("app->db: lose the response to " + NOW),
              Listed.sharing("app: kill before " + NOW + " to db")),
          Map.of(NOW, List.of(BEFORE)));

  private static List<String> accepted(String pattern) {
    return NAMES.translate(new Wishes().accept(pattern).selection()).acceptances().stream()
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
    Selection rerun = new Wishes().only("app: kill before " + BEFORE + " to db").selection();

    assertThat(NAMES.translate(rerun).only())
        .contains(new NamePattern("app: kill before " + NOW + " to db"));
  }
}
