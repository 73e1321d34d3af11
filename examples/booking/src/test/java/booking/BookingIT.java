package booking;

import static dev.ordeal.workloads.Effect.atLeastOnce;
import static dev.ordeal.workloads.Effect.exactlyOnce;
import static java.time.Duration.ofMinutes;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.harness.junit.Experiments;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.workloads.Actions;
import dev.ordeal.workloads.HttpJson;
import dev.ordeal.workloads.jdbc.Sql;
import dev.ordeal.workloads.kafka.Topic;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(OrdealExtension.class)
class BookingIT {
  @TestFactory
  Stream<DynamicTest> the_correct_service_keeps_its_guarantees(Trial trial) {
    return Experiments.of(of(trial, Bug.NONE).copies(4));
  }

  static Trial of(Trial trial, Bug bug) {
    var pay =
        Service.java("pay", PaymentStub.class)
            .port("admin", 8081)
            .arguments("${host}", "${port}", "${admin.port}")
            .http()
            .exemptFromFaults();
    var app =
        Service.java("app", Path.of("target/booking.jar"))
            .replicas(2)
            .dependsOn(Service.postgres("db"), Service.kafka("kafka"), pay)
            .arguments("--server.address=${host}", "--server.port=${port}", "--bug=" + bug)
            .arguments("--spring.datasource.url=jdbc:postgresql://${db.address}/postgres")
            .arguments("--spring.kafka.bootstrap-servers=${kafka.address}")
            .arguments("--spring.grpc.client.channel.payments.target=static://${pay.address}")
            .startTimeout(ofMinutes(3));
    var sql = Sql.at("jdbc:postgresql://${db.address}/postgres?user=postgres");
    var events = Topic.of("kafka", "bookings");
    var charges = HttpJson.at("http://${pay.admin.address}/charges").fields("booking");
    var flow =
        Actions.of(
                "book",
                (http, n) -> http.post("/bookings").json(Map.of("customer", n)).idempotencyKey())
            .rate(4)
            .generatesId("id")
            .matchedBy(sql.rows("select id, customer from booking"))
            .eventually(atLeastOnce(events.where("status", "NEW").fields("bookingId")))
            .thenOneOf(
                Actions.step("pay", (http, id) -> http.post("/bookings/" + id + "/pay"))
                    .eventually(exactlyOnce(charges)),
                Actions.step("cancel", (http, id) -> http.post("/bookings/" + id + "/cancel")))
            .idempotent()
            .states(sql.rows("select id, status from booking_view"), "NEW", "PAID", "CANCELLED")
            .inOrder(events.fields("bookingId", "version"));
    return trial.on(Stack.of(app)).workload(flow);
  }
}
