package dev.ordeal.harness.internal.sockets;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordeal.harness.internal.platform.Platform;
import java.io.IOException;
import java.nio.channels.DatagramChannel;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Overflows the buffers for reports on closed sockets, which would disturb any parallel test. */
@Tag("long")
@EnabledOnOs(OS.LINUX)
@Tag("alone")
class LostReportsTrial {
  /** More reports than the reader's 32 MiB hold, at about 100 bytes each. */
  private static final int SOCKETS = 500_000;

  @Test
  void a_poll_that_lost_reports_is_incomplete() throws IOException {
    try (var diag = SockDiag.open(Platform.current())) {
      assertThat(diag.read(false).isComplete()).isTrue();

      for (int i = 0; i < SOCKETS; i++) {
        DatagramChannel.open().close();
      }

      assertThat(diag.read(false).isComplete()).isFalse();
      await().atMost(Duration.ofMinutes(1)).until(() -> diag.read(false).isComplete());
    }
  }
}
