import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;

/** Shows that Gitea keeps waiting on a silent database connection after its client has left. */
public class GiteaHang {
  private static final int PORT = 13040;
  private static final String CONFIG =
      """
      I_AM_BEING_UNSAFE_RUNNING_AS_ROOT=true
      [server]
      HTTP_ADDR=127.0.0.1
      HTTP_PORT=%d
      DISABLE_SSH=true
      [database]
      DB_TYPE=postgres
      HOST=127.0.0.1:%d
      NAME=postgres
      USER=postgres
      [security]
      INSTALL_LOCK=true
      [cron.update_checker]
      ENABLED=false
      """;
  private static final Set<Socket> WAITING = ConcurrentHashMap.newKeySet();
  private static volatile boolean silencing;

  public static void main(String[] arguments) throws Exception {
    var proxy = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"));
    inBackground(() -> accept(proxy, Integer.parseInt(arguments[1])));
    Path folder = Files.createTempDirectory("gitea");
    Path log = folder.resolve("log");
    Path config =
        Files.writeString(folder.resolve("app.ini"), CONFIG.formatted(PORT, proxy.getLocalPort()));
    Process server =
        new ProcessBuilder(arguments[0], "web", "-w", "" + folder, "-c", "" + config)
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      for (int i = 0; !search("control"); i++) {
        if (i == 120) {
          throw new IllegalStateException("the control failed; see " + log);
        }
        Thread.sleep(1000);
      }
      silencing = true;
      inBackground(() -> search("silenced"));
      Thread.sleep(1500);
      silencing = false;
      Thread.sleep(75_000);
      boolean completed =
          Files.readString(log).contains("completed GET /api/v1/repos/search?q=silenced");
      System.out.printf(
          "after 75 s: handler completed: %b, silent connections open: %d, new request succeeds:"
              + " %b%n",
          completed, WAITING.size(), search("later"));
      System.out.println(!completed && !WAITING.isEmpty() ? "REPRODUCED" : "not reproduced");
    } finally {
      server.destroyForcibly().waitFor();
    }
  }

  /** Returns whether a search succeeds within 3 s, and closes its connection. */
  private static boolean search(String text) throws IOException {
    var uri = URI.create("http://127.0.0.1:" + PORT + "/api/v1/repos/search?q=" + text);
    var connection = (HttpURLConnection) uri.toURL().openConnection();
    connection.setReadTimeout(3000);
    try {
      return connection.getResponseCode() == 200;
    } catch (IOException noResponse) {
      return false;
    } finally {
      connection.disconnect();
    }
  }

  private static Void accept(ServerSocket proxy, int databasePort) throws IOException {
    while (true) {
      Socket gitea = proxy.accept();
      var database = new Socket("127.0.0.1", databasePort);
      gitea.setTcpNoDelay(true);
      database.setTcpNoDelay(true);
      inBackground(() -> {
        try (gitea) {
          return database.getInputStream().transferTo(gitea.getOutputStream());
        }
      });
      inBackground(() -> forwardRequests(gitea, database));
    }
  }

  /** Forwards requests. A connection that is used during the fault stays silent. */
  private static Void forwardRequests(Socket gitea, Socket database) throws IOException {
    try (gitea;
        database) {
      var buffer = new byte[8192];
      for (int length; (length = gitea.getInputStream().read(buffer)) > 0; ) {
        if (silencing) {
          WAITING.add(gitea);
        }
        if (!WAITING.contains(gitea)) {
          database.getOutputStream().write(buffer, 0, length);
        }
      }
      return null;
    } finally {
      WAITING.remove(gitea);
    }
  }

  private static void inBackground(Callable<?> task) {
    var thread = new Thread(new FutureTask<>(task));
    thread.setDaemon(true);
    thread.start();
  }
}
