package dev.ordeal.harness.internal.sockets;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Lists the open TCP sockets on a system without proc(5). The key of a socket is its process. */
final class Lsof {
  private static final long TIMEOUT_SECONDS = 10;

  private Lsof() {}

  /** Returns no sockets if {@code lsof} is missing or fails. */
  static List<TcpSocket> sockets() {
    try {
      var lsof =
          new ProcessBuilder("lsof", "-nPw", "-iTCP", "-Fpn")
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      CompletableFuture.delayedExecutor(TIMEOUT_SECONDS, TimeUnit.SECONDS)
          .execute(lsof::destroyForcibly);
      try (var output = lsof.inputReader(StandardCharsets.ISO_8859_1)) {
        return parse(output.lines().toList());
      }
    } catch (IOException | UncheckedIOException failure) {
      return List.of();
    }
  }

  static List<TcpSocket> parse(List<String> fields) {
    var sockets = new ArrayList<TcpSocket>();
    long pid = 0;
    for (String field : fields) {
      if (field.startsWith("p")) {
        pid = Long.parseLong(field.substring(1));
      } else if (field.matches("n\\S+:\\d+")) {
        var ends = field.substring(1).split("->", 2);
        sockets.add(
            new TcpSocket(
                end(ends[0]), end(ends.length > 1 ? ends[1] : "*:0"), pid, TcpSocket.UNKNOWN_USER));
      }
    }
    return sockets;
  }

  private static InetSocketAddress end(String text) {
    int colon = text.lastIndexOf(':');
    return new InetSocketAddress(
        text.substring(0, colon).replace("*", "0.0.0.0"),
        Integer.parseInt(text.substring(colon + 1)));
  }
}
