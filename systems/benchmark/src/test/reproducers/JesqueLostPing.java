import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import net.greghaines.jesque.utils.JedisUtils;
import redis.clients.jedis.Jedis;

/**
 * Shows that Jesque 2.1.3 gives up reconnecting if a new connection breaks after its first PING,
 * although it has 120 attempts. A worker then ends.
 */
public class JesqueLostPing {
  public static void main(String[] arguments) throws IOException {
    if (!reconnects(Long.MAX_VALUE)) {
      throw new IllegalStateException("the control failed");
    }
    System.out.println("control, no connection breaks: reconnected");
    System.out.println(reconnects(1) ? "not reproduced" : "REPRODUCED");
  }

  private static boolean reconnects(long pongs) throws IOException {
    try (var server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
      var thread = new Thread(() -> serve(server, pongs));
      thread.setDaemon(true);
      thread.start();
      var client = new Jedis(server.getInetAddress().getHostAddress(), server.getLocalPort());
      return JedisUtils.reconnect(client, 120, 10);
    }
  }

  /** Closes the first connection after some responses to PING, and serves all later ones. */
  private static void serve(ServerSocket server, long pongs) {
    for (long left = pongs; !server.isClosed(); left = Long.MAX_VALUE) {
      try (Socket connection = server.accept()) {
        var lines =
            new BufferedReader(new InputStreamReader(connection.getInputStream(), US_ASCII));
        while (lines.lines().anyMatch("PING"::equals) && left-- > 0) {
          connection.getOutputStream().write("+PONG\r\n".getBytes(US_ASCII));
        }
      } catch (IOException closed) {
        return;
      }
    }
  }
}
