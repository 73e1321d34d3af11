package dev.ordeal.harness.internal.sockets;

import dev.ordeal.harness.internal.platform.Platform;
import dev.ordeal.harness.internal.platform.Proc;
import dev.ordeal.harness.internal.sockets.kernel.Kernel;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Lists this machine's TCP sockets through sock_diag(7), except those in TIME_WAIT. That takes a
 * fraction of the time that the kernel needs to print its tables in proc(5).
 */
final class DiagTable {
  /** The bits of the states from ESTABLISHED to CLOSING, without that of TIME_WAIT. */
  private static final int NOT_IN_TIME_WAIT = 0xffe & ~(1 << 6);

  private static boolean hasFailed;

  private DiagTable() {}

  private static boolean isAvailable(Platform platform) {
    return !hasFailed && platform.isLinux() && platform.proc().equals(Proc.LOCAL);
  }

  /** Returns the sockets, or empty if sock_diag is unavailable or lists none. */
  static synchronized Optional<List<TcpSocket>> read(Platform platform) {
    if (!isAvailable(platform)) {
      return Optional.empty();
    }
    try {
      var messages = new ByteArrayOutputStream();
      hasFailed = !SockDiag.list(Kernel.get(), NOT_IN_TIME_WAIT, false, messages);
      return Optional.of(SocketReport.rows(messages.toByteArray()))
          .filter(rows -> !hasFailed && !rows.isEmpty());
    } catch (IOException unavailable) {
      hasFailed = true;
      return Optional.empty();
    }
  }

  /** Returns the known {@linkplain UnixPeers peers of Unix sockets}. */
  static synchronized Map<Long, Long> unixPeers(Platform platform) {
    try {
      return isAvailable(platform) ? UnixPeers.read(Kernel.get()) : Map.of();
    } catch (IOException unavailable) {
      return Map.of();
    }
  }
}
