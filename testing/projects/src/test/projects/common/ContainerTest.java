package com.example;

import static dev.ordeal.nemesis.Fault.starveCpu;
import static dev.ordeal.nemesis.Targets.one;
import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.containers.ContainerBackend;
import dev.ordeal.harness.cluster.containers.JavaImage;
import dev.ordeal.harness.junit.OrdealExtension;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Runs a trial in a container, using this project's versions of Testcontainers and its Docker
 * client.
 */
class ContainerTest {
  @RegisterExtension
  static final OrdealExtension ORDEAL =
      OrdealExtension.on(
          ContainerBackend.of(1, JavaImage.holding(LockServer.class).modules("jdk.httpserver"))
              .command(
                  place ->
                      List.of(
                          LockServer.class.getName(),
                          "--server.address=0.0.0.0",
                          "--server.port=" + place.listen().port())));

  @Test
  void contained(Trial trial) {
    trial
        .workload(LockTest.LOCK)
        .faults(starveCpu(one(), 0.02).every(ofSeconds(1)))
        .time(ofSeconds(4))
        .run()
        .assertValid();
  }
}
