package booking;

import static dev.ordeal.workloads.Effect.atLeastOnce;
import static dev.ordeal.workloads.Effect.exactlyOnce;
import static java.time.Duration.ofMinutes;

import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.workloads.Actions;
import dev.ordeal.workloads.jdbc.Sql;
import dev.ordeal.workloads.kafka.Topic;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(OrdealExtension.class)
class BookingIT {
  @Test
  void the_correct_service_keeps_its_guarantees(Trial trial) throws IOException {
    run(trial, Bug.NONE).assertValid();
  }

  static Run run(Trial trial, Bug bug) throws IOException {
    try (var stub = new PaymentStub()) {
      var pay = Service.running("pay", stub::address).http();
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
      var flow =
          Actions.of(
                  "book",
                  (http, n) -> http.post("/bookings").json(Map.of("customer", n)).idempotencyKey())
              .generatesId("id")
              .matchedBy(sql.rows("select id, customer from booking"))
              .eventually(atLeastOnce(events.where("status", "NEW").fields("bookingId")))
              .thenOneOf(
                  Actions.step("pay", (http, id) -> http.post("/bookings/" + id + "/pay"))
                      .eventually(exactlyOnce(stub::charges)),
                  Actions.step("cancel", (http, id) -> http.post("/bookings/" + id + "/cancel")))
              .idempotent()
              .states(sql.rows("select id, status from booking_view"), "NEW", "PAID", "CANCELLED")
              .inOrder(events.fields("bookingId", "version"));
      return trial
          .on(Stack.of(app))
          .workload(flow)
          .setup(nodes -> stub.reset())
          .allExperiments()
          .failFast()
          .run();
    }
  }
}
