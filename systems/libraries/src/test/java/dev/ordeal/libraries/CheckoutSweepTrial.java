package dev.ordeal.libraries;

import static dev.ordeal.libraries.CheckoutTrials.DOUBLE_CHARGE;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.Seeds;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.libraries.Checkout.Transport;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.nemesis.Sweep;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A sweep finds a double charge, whichever client and launcher the program uses. */
@Tag("benchmark")
@ExtendWith(OrdealExtension.class)
class CheckoutSweepTrial {
  private static final Plan ERRORS = Plan.sweep().with(Sweep.Action.NETWORK_ERROR);

  @ParameterizedTest
  @EnumSource
  void a_retried_charge_is_found(Transport transport, Trial trial) throws IOException {
    try (var trials = new CheckoutTrials()) {
      var buggy = trials.of(trial, CheckoutTrials.plain(), transport, true);
      // On an event loop, timing decides which requests the injected exceptions hit.
      Seeds.configured(1)
          .attempts(3)
          .assertAnomaly(buggy.faults(ERRORS).time(ofMinutes(1)), DOUBLE_CHARGE, 1);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void a_launcher_keeps_the_call_paths(boolean isJar, Trial trial, @TempDir Path folder)
      throws Exception {
    var command = CheckoutTrials.launched(folder);
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    var app =
        isJar
            ? Service.process("app", java, "-jar", command.classPath())
            : Service.java("app", command);
    try (var trials = new CheckoutTrials()) {
      var buggy = trials.of(trial, app, Transport.SOCKET, true);
      buggy.faults(ERRORS).time(ofMinutes(1)).run().assertAnomaly(DOUBLE_CHARGE);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"SEND_ASYNC", "NETTY_EPOLL"})
  void a_single_charge_passes(Transport transport, Trial trial) throws IOException {
    try (var trials = new CheckoutTrials()) {
      var correct = trials.of(trial, CheckoutTrials.plain(), transport, false);
      correct.faults(Plan.sweep()).time(ofMinutes(4)).run().assertValid();
    }
  }

  @Test
  void a_misspelled_package_is_named(Trial trial) throws IOException {
    try (var trials = new CheckoutTrials()) {
      var buggy = trials.of(trial, CheckoutTrials.plain(), Transport.SOCKET, true);
      var run = buggy.faults(Plan.sweep().in("dev.ordael")).time(ofMinutes(1)).run();
      assertThatThrownBy(run::assertValid)
          .hasMessageContainingAll("INCONCLUSIVE", "sweep-blind:dev.ordael");
    }
  }
}
