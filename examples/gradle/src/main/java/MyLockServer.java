import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/** An example system under test: a single server that keeps a lock in memory. */
final class MyLockServer {
  private String holder = "";

  private MyLockServer() {}

  /** Listens on the loopback port given as the only argument. */
  public static void main(String[] arguments) throws IOException {
    var server = new MyLockServer();
    int port = Integer.parseInt(arguments[0]);
    try (var listener = new ServerSocket(port, 50, InetAddress.getLoopbackAddress())) {
      while (true) {
        Socket client = listener.accept();
        new Thread(() -> server.serve(client)).start();
      }
    }
  }

  private void serve(Socket client) {
    var utf8 = StandardCharsets.UTF_8;
    try (client;
        var in = new BufferedReader(new InputStreamReader(client.getInputStream(), utf8));
        var out = new PrintWriter(client.getOutputStream(), true, utf8)) {
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        out.println(handle(line.split(" ")) ? "yes" : "no");
      }
    } catch (IOException gone) {
      // The client sees the broken connection too.
    }
  }

  private synchronized boolean handle(String[] request) {
    String expected = request[0].equals("lock") ? "" : request[1];
    boolean granted = holder.equals(expected);
    if (granted) {
      holder = request[0].equals("lock") ? request[1] : "";
    }
    return granted;
  }
}
