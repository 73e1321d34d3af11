package dev.ordeal.systems.sample;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.client.http.Http;
import dev.ordeal.harness.cluster.running.RunningBackend;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.history.Op;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.workloads.Caches;
import dev.ordeal.workloads.Counters;
import dev.ordeal.workloads.Ids;
import dev.ordeal.workloads.Jobs;
import dev.ordeal.workloads.Logs;
import dev.ordeal.workloads.RateLimits;
import dev.ordeal.workloads.Requests;
import dev.ordeal.workloads.Sets;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that each built-in service workload detects a violation in the buggy {@link MyService} and
 * passes the correct one.
 */
@ExtendWith(OrdealExtension.class)
@Tag("ci")
class MyServiceTest {
  private static final Http HTTP = Http.within(ofSeconds(2));

  static final Workload COUNTER =
      Counters.of(
              HTTP.connector(http ->
                  Client.on("increment", op -> http.post("/counter/up").complete(op))
                      .on("decrement", op -> http.post("/counter/down").complete(op))
                      .on("read", op -> http.get("/counter").complete(op))))
          .exact();

  static final Workload SET =
      Sets.linearizable(
          HTTP.connector(http ->
              Client.on("add", op -> http.post("/events").json(op.value()).complete(op))
                  .on("read", op -> http.get("/events").complete(op))));

  static final Workload LOG =
      Logs.linearizable(
          HTTP.connector(http ->
              Client.on("append", op -> http.post("/events").json(op.value()).complete(op))
                  .on("read", op -> http.get("/events").complete(op))));

  static final Workload IDS =
      Ids.unique(
          HTTP.connector(http -> op -> http.post("/ids").complete(op, id -> op.ok(id.value()))));

  static final Workload PAYMENTS =
      Requests.idempotent(
          HTTP.connector(http ->
              Client.on(
                      "request",
                      op ->
                          http.post("/payments")
                              .json(op.value())
                              .complete(op, payment -> op.ok(payment.value())))
                  .on("effects", op -> http.get("/payments").complete(op))));

  static final Workload JOBS =
      Jobs.atLeastOnce(
          HTTP.connector(http ->
              Client.on("enqueue", op -> http.post("/jobs").json(op.value()).complete(op))
                  .on(
                      "dequeue",
                      op -> http.post("/jobs/take").complete(op, job -> op.ok(job.value())))
                  .on("ack", op -> http.post("/jobs/done").json(op.value()).complete(op))),
          ofMillis(200));

  static final Workload SEARCH =
      RateLimits.atMost(
          HTTP.connector(http -> op -> http.post("/search").complete(op)), 20, ofSeconds(1));

  static final Workload CACHE =
      Caches.staleFor(
          HTTP.connector(http ->
              Client.on(
                      "read",
                      op ->
                          http.get("/store/" + pair(op).get(0))
                              .complete(
                                  op, it -> op.ok(Arrays.asList(pair(op).get(0), it.value()))))
                  .on(
                      "write",
                      op ->
                          http.put("/store/" + pair(op).get(0))
                              .json(pair(op).get(1))
                              .complete(op))),
          ofMillis(100));

  private static List<?> pair(Op op) {
    return (List<?>) op.value();
  }

  static Stream<Arguments> guarantees() {
    return Stream.of(
        arguments("lost-increment", COUNTER, 60),
        arguments("lost-element", SET, 60),
        arguments("lost-append", LOG, 60),
        arguments("duplicate-id", IDS, 60),
        arguments("repeated-effect", PAYMENTS, 60),
        arguments("lost-job", JOBS, 60),
        arguments("limit-exceeded", SEARCH, 40),
        arguments("expired-read", CACHE, 60));
  }

  @ParameterizedTest
  @MethodSource("guarantees")
  void a_buggy_service_shows_its_anomaly(
      String anomaly, Workload workload, int operations, Trial trial) throws IOException {
    run(trial, limited(workload, operations), true).assertAnomaly(anomaly);
  }

  @ParameterizedTest
  @MethodSource("guarantees")
  void a_correct_service_is_valid(String anomaly, Workload workload, int operations, Trial trial)
      throws IOException {
    run(trial, limited(workload, operations), false).assertValid();
  }

  /** Limits the number of operations, so that it does not depend on the load of the machine. */
  private static Workload limited(Workload workload, int operations) {
    return new Workload(
        workload.name(),
        workload.connector(),
        workload.generator().limit(operations),
        workload.finalGenerator(),
        workload.checkerName(),
        workload.checker());
  }

  private static Run run(Trial trial, Workload workload, boolean isBuggy) throws IOException {
    try (var service = new MyService(isBuggy)) {
      return trial
          .workload(workload)
          .faults(Plan.calm())
          .on(RunningBackend.at(service.address()))
          .time(ofSeconds(20))
          // A service that lost data is polled until this time is over.
          .recovery(ofSeconds(isBuggy ? 5 : 20))
          .run();
    }
  }
}
