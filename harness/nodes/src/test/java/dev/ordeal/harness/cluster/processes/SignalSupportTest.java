package dev.ordeal.harness.cluster.processes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.cluster.Processes.Deed;
import dev.ordeal.harness.cluster.processes.internal.PosixSignals;
import dev.ordeal.harness.internal.platform.Platform;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which process faults are rejected before a run on each platform. */
class SignalSupportTest {
  @ParameterizedTest
  @CsvSource({
    "Windows 11, KILL, false",
    "Windows 11, STOP, true",
    "Windows 11, PAUSE, true",
    "Mac OS X, STOP, false",
    "Mac OS X, PAUSE, false",
    "Linux, PAUSE, false"
  })
  void only_kills_work_without_signals(String os, Deed action, boolean isRejected) {
    assertThat(PosixSignals.objection(action, Platform.of(os, "amd64")).isPresent())
        .isEqualTo(isRejected);
  }
}
