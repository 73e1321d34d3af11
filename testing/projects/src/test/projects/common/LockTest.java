package com.example;

import static dev.ordeal.nemesis.Fault.pause;
import static dev.ordeal.nemesis.Targets.one;
import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.cluster.processes.JavaCommand;
import dev.ordeal.harness.cluster.processes.ProcessBackend;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.history.Op;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.workloads.Locks;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Runs one trial of the correct application and one of the buggy application. The second test is
 * expected to fail.
 */
class LockTest {
  @RegisterExtension
  static final OrdealExtension ORDEAL = OrdealExtension.on(application("--lock.name=one"));

  static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  static final Workload LOCK =
      Locks.exclusive(
          node ->
              Client.on("acquire", op -> request("POST", node.address(), op))
                  .on("release", op -> request("DELETE", node.address(), op)));

  static ProcessBackend application(String argument) {
    return ProcessBackend.of(
        1,
        JavaCommand.of(LockApplication.class)
            .arguments(place -> List.of("--server.port=" + place.listen().port(), argument)));
  }

  static Op request(String method, InetSocketAddress node, Op op)
      throws IOException, InterruptedException {
    var request =
        HttpRequest.newBuilder(
                URI.create(
                    "http://%s:%d/lock/p%d"
                        .formatted(node.getHostString(), node.getPort(), op.process())))
            .timeout(ofSeconds(3))
            .method(method, HttpRequest.BodyPublishers.noBody())
            .build();
    int status = HTTP.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
    return switch (status) {
      case 204 -> op.ok();
      case 409 -> op.fail("held");
      default -> throw new IOException("status " + status);
    };
  }

  @Test
  void correct(Trial trial) {
    trial
        .workload(LOCK)
        .faults(pause(one()).every(ofSeconds(1)))
        .time(ofSeconds(4))
        .run()
        .assertValid();
  }

  @Nested
  class GrantedTwice {
    @Test
    void buggy(Trial trial) {
      trial
          .on(application("--lock.buggy=true"))
          .workload(LOCK)
          .faults(Plan.calm())
          .time(ofSeconds(2))
          .run()
          .assertValid();
    }
  }
}
