package dev.ordeal.systems.sample;

import static dev.ordeal.workloads.Effect.exactlyOnce;
import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.harness.junit.Experiments;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.workloads.Actions;
import dev.ordeal.workloads.HttpJson;
import dev.ordeal.workloads.Observer;
import dev.ordeal.workloads.jdbc.Sql;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Holds the code fragments of the manual's pages on actions and experiments, so that they compile.
 */
final class ActionFragments {

  abstract static class DefaultPlan {
    Stack stack;
    Actions orders;

    @TestFactory
    Stream<DynamicTest> survives_faults(Trial trial) {
      return Experiments.of(trial.on(stack).workload(orders));
    }
  }

  static Trial accepting(Trial trial) {
    return trial
        .accept("app->db: silence *", "hung-call", "SHOP-17: no socket timeout yet")
        .exclude("* for 65 s", "the nightly build runs these");
  }

  static Trial firstStart(Trial trial) {
    return trial.faults(Plan.crashFirstStart().of("app").within(ofSeconds(30)));
  }

  static Actions flow(Sql sql, Observer bookings, HttpJson charges, HttpJson events) {
    return Actions.of(
            "book",
            (http, n) -> http.post("/bookings").json(Map.of("customer", n)).idempotencyKey())
        .generatesId("id")
        .matchedBy(sql.rows("select id, customer from booking"))
        .thenOneOf(
            Actions.step("pay", (http, id) -> http.post("/bookings/" + id + "/pay"))
                .eventually(exactlyOnce(charges.fields("bookingId"))),
            Actions.step("cancel", (http, id) -> http.post("/bookings/" + id + "/cancel")))
        .idempotent()
        .states(bookings, "NEW", "PAID", "CANCELLED")
        .agree(bookings, sql.rows("select id, status from booking_view"))
        .inOrder(events.fields("bookingId", "version"));
  }
}
