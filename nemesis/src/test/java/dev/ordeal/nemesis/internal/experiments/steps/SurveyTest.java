package dev.ordeal.nemesis.internal.experiments.steps;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.internal.capabilities.LinkRequests.Request;
import dev.ordeal.harness.cluster.internal.capabilities.LinkRequests.Role;
import dev.ordeal.nemesis.internal.experiments.catalogue.Procedure;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests that the inventory has every write, whenever and wherever it was sent. */
class SurveyTest {
  private final List<Request> seen = new ArrayList<>();

  private void send(String from, String name, Role role, int count, String... tables) {
    seen.add(
        new Request(
            new Link(from, "db"),
            name,
            role,
            true,
            count,
            List.of(tables),
            role == Role.OPAQUE ? "mysql" : "",
            false));
  }

  @Test
  void each_write_has_its_time_its_experiments_and_its_tables() {
    send("app-1", "INSERT versions", Role.COMMIT, 3, "versions");
    var survey =
        new Survey(
            () -> List.copyOf(seen),
            node -> node.replaceAll("-.*", ""),
            link -> link.from().startsWith("app"));
    send("app-1", "INSERT orders", Role.WRITE, 1, "orders");
    send("app-2", "INSERT orders", Role.WRITE, 1, "orders");
    send("app-1", "SELECT orders", Role.READ, 9);
    send("app-1", "any request", Role.OPAQUE, 1);
    send("exempt", "DELETE mails", Role.COMMIT, 9, "mails");
    send("clients", "POST /", Role.COMMIT, 9);
    survey.list(
        List.of(
            new Procedure(
                "app",
                Procedure.TargetType.APPLICATION,
                "kill before",
                "INSERT orders to db",
                Procedure.Category.GENERAL,
                Set.of(),
                List.of(),
                List.of())));
    send("app-1", "INSERT errors", Role.COMMIT, 9, "errors");

    assertThat(survey.items())
        .extracting(one ->
            "%s %s %s %s %s"
                .formatted(one.kind(), one.link(), one.name(), one.sent(), one.experiments()))
        .containsExactly(
            "REQUEST app->db INSERT versions AT_START []",
            "REQUEST app->db INSERT orders REGULARLY [app: kill before INSERT orders to db]",
            "TABLE app->db orders REGULARLY []",
            "REQUEST app->db any request ONCE []",
            "UNREADABLE app->db mysql ONCE []",
            "REQUEST exempt->db DELETE mails ELSEWHERE []",
            "TABLE exempt->db mails REGULARLY []",
            "REQUEST app->db INSERT errors AFTER_FAULT []");
  }
}
