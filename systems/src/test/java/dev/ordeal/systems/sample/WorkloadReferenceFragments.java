package dev.ordeal.systems.sample;

import static dev.ordeal.workloads.Effect.exactlyOnce;
import static java.time.Duration.ofSeconds;

import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.transactions.Isolation;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.client.http.Http;
import dev.ordeal.harness.cluster.running.RunningBackend;
import dev.ordeal.history.History;
import dev.ordeal.results.Deadlines;
import dev.ordeal.workloads.Actions;
import dev.ordeal.workloads.Appends;
import dev.ordeal.workloads.Registers;
import dev.ordeal.workloads.Sets;
import dev.ordeal.workloads.jdbc.Database;
import dev.ordeal.workloads.jdbc.Sql;
import java.util.Map;

/**
 * Holds the code of the reference of workloads, clients and checkers, so that it is compiled. The
 * fields stand in for the reader's own objects.
 */
abstract class WorkloadReferenceFragments {
  Trial trial;
  Actions orders;
  Client.Connector connector;
  Sql sql;
  Http api;
  History history;
  Checker checker;

  Object actionsEffectsAndObservers() {
    return Actions.of("order", (http, id) -> http.post("/orders/" + id))
        .eventually(exactlyOnce(sql.ids("select order_id from shipments")));
  }

  Object actions() {
    return Actions.of(
        "order", Http.within(ofSeconds(1)).ok(409), (http, id) -> http.post("/orders/" + id));
  }

  Object generatedIds() {
    return Actions.of(
            "book", (http, n) -> http.post("/bookings").json(Map.of("customer", "customer-" + n)))
        .generatesId("id")
        .matchedBy(sql.rows("select id, customer from booking"))
        .eventually(exactlyOnce(sql.ids("select booking_id from ticket")));
  }

  Object finalPhase() {
    return trial.workload(orders.quietPeriod(ofSeconds(35))).recovery(ofSeconds(90));
  }

  Object rowsOfOtherWriters() {
    return orders.otherWriters("heartbeat-*", "null");
  }

  Object workloads() {
    return Sets.linearizable(
        api.connector(http ->
            Client.on("add", op -> http.post("/tags").json(op.value()).complete(op))
                .on("read", op -> http.get("/tags").complete(op))));
  }

  Object databases() {
    return trial
        .on(RunningBackend.at("127.0.0.1:5432"))
        .workload(
            Appends.of(Database.at("jdbc:postgresql://{node}/test?user=me"))
                .strictlySerializable());
  }

  Object timeAndMemoryLimits() {
    return Deadlines.in(ofSeconds(30)).judge(checker, history);
  }

  Object durability() {
    return Registers.of(connector).withoutDurability().promising(Isolation.SNAPSHOT);
  }
}
