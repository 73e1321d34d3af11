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
@Tag("ci")
@EnabledOnOs(OS.LINUX)
class LostReportsTrial {
  /** More reports than the reader's 32 MiB hold, at about 100 bytes each. */
  private static final int SOCKETS = 500_000;

  private static final int MOST_SOCKETS = 10 * SOCKETS;

  @Test
  void a_poll_that_lost_reports_is_incomplete() throws IOException {
    try (var diag = SockDiag.open(Platform.current())) {
      assertThat(diag.read(false).isComplete()).isTrue();

      // A kernel thread sends the reports, and may lag. Those that come late are not lost.
      int closed = 0;
      ClosedSockets.Reports reports;
      long received = 0;
      do {
        for (int end = 2 * closed + SOCKETS; closed < end; closed++) {
          DatagramChannel.open().close();
        }
        reports = diag.read(false);
        received += reports.sockets().size();
      } while (reports.isComplete() && closed < MOST_SOCKETS);

      assertThat(reports.isComplete()).as("%d of %d reports", received, closed).isFalse();
      await().atMost(Duration.ofMinutes(1)).until(() -> diag.read(false).isComplete());
    }
  }
}
