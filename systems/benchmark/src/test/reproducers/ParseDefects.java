import static java.time.Duration.ofSeconds;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Shows three defects of Parse Server on PostgreSQL: duplicate installations, empty objects and a
 * hung pool.
 */
public class ParseDefects {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
  private static final int PORT = 11337;
  private static final int CLIENTS = 16;
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private static final ExecutorService THREADS = Executors.newCachedThreadPool();

  /** The proxy discards the traffic of connections from earlier epochs, and keeps them open. */
  private static final AtomicInteger EPOCH = new AtomicInteger();

  public static void main(String[] arguments) throws Exception {
    int port = Integer.parseInt(arguments[1]);
    try (var proxy = new ServerSocket(0, 50, LOOPBACK);
        var db =
            DriverManager.getConnection(
                "jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=postgres")) {
      THREADS.submit(() -> forward(proxy, port));
      Path folder = Files.createTempDirectory("parse");
      String uri =
          "postgres://postgres@127.0.0.1:"
              + proxy.getLocalPort()
              + "/postgres?application_name=parse";
      Process server =
          new ProcessBuilder(
                  arguments[0],
                  "--appId=app",
                  "--masterKey=master",
                  "--allowClientClassCreation=true",
                  "--host=127.0.0.1",
                  "--port=" + PORT,
                  "--databaseURI=" + uri)
              .directory(folder.toFile())
              .redirectErrorStream(true)
              .redirectOutput(folder.resolve("log").toFile())
              .start();
      try {
        for (int i = 0; !createNote(); i++) {
          control(i < 180 && server.isAlive(), "the start; see " + folder);
          Thread.sleep(1000);
        }
        report(duplicateInstallations(db));
        report(emptyObjects(db));
        report(hungPool(db));
        control(server.isAlive(), "the server's survival; see " + folder);
      } finally {
        server.destroyForcibly();
      }
    } finally {
      THREADS.shutdownNow();
    }
  }

  private static boolean duplicateInstallations(Connection db) throws Exception {
    for (int i = 0; i < CLIENTS; i++) {
      register("consecutive");
    }
    control(count(db, "\"_Installation\"") == 1, "consecutive registrations give one row");
    atOnce(() -> register("concurrent"));
    int rows = count(db, "\"_Installation\" where \"installationId\" = 'concurrent'");
    System.out.printf(
        "rows after %d registrations of one id: 1 in turn, %d at once%n", CLIENTS, rows);
    return rows > 1;
  }

  private static boolean emptyObjects(Connection db) throws Exception {
    String empty = "\"Note\" where text is null";
    createNotes();
    control(count(db, empty) == 0, "no object is empty without faults");
    for (int round = 0; round < 20 && count(db, empty) == 0; round++) {
      var load = THREADS.submit(ParseDefects::createNotes);
      while (!load.isDone()) {
        count(
            db,
            "(select pg_terminate_backend(pid) from pg_stat_activity where application_name ="
                + " 'parse') ended");
        Thread.sleep(100);
      }
    }
    System.out.printf(
        "empty objects after terminated sessions: %d of %d%n",
        count(db, empty), count(db, "\"Note\""));
    return count(db, empty) > 0;
  }

  private static boolean hungPool(Connection db) throws Exception {
    for (int i = 0; i < 3; i++) {
      createNotes();
    }
    control(createNote(), "the server works before the silence");
    int connections = count(db, "pg_stat_activity where application_name = 'parse'");
    EPOCH.incrementAndGet();
    int served = 0;
    for (long end = System.nanoTime() + ofSeconds(90).toNanos(); System.nanoTime() < end; ) {
      served += atOnce(ParseDefects::createNote);
    }
    System.out.printf(
        "requests served in 90 s after %d connections went silent: %d%n", connections, served);
    return served == 0;
  }

  private static int createNotes() throws Exception {
    return atOnce(() -> {
      for (int i = 0; i < 10; i++) {
        createNote();
      }
      return true;
    });
  }

  private static boolean createNote() throws InterruptedException {
    return post("classes/Note", "{\"text\":\"hello\"}");
  }

  private static boolean register(String id) throws InterruptedException {
    return post("installations", "{\"deviceType\":\"android\",\"installationId\":\"" + id + "\"}");
  }

  private static boolean post(String path, String json) throws InterruptedException {
    var request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + PORT + "/parse/" + path))
            .headers("X-Parse-Application-Id", "app", "Content-Type", "application/json")
            .timeout(ofSeconds(15))
            .POST(BodyPublishers.ofString(json));
    try {
      return HTTP.send(request.build(), BodyHandlers.discarding()).statusCode() < 300;
    } catch (IOException noResponse) {
      return false;
    }
  }

  /** Runs a task in all clients at once, and returns how many succeeded. */
  private static int atOnce(Callable<Boolean> task) throws Exception {
    int succeeded = 0;
    for (var result : THREADS.invokeAll(Collections.nCopies(CLIENTS, task))) {
      succeeded += result.get() ? 1 : 0;
    }
    return succeeded;
  }

  private static int count(Connection db, String rows) throws SQLException {
    try (var statement = db.createStatement();
        var result = statement.executeQuery("select count(*) from " + rows)) {
      result.next();
      return result.getInt(1);
    }
  }

  private static Void forward(ServerSocket proxy, int port) throws IOException {
    while (true) {
      Socket client = proxy.accept();
      var server = new Socket(LOOPBACK, port);
      int epoch = EPOCH.get();
      THREADS.submit(() -> copy(client, server, epoch));
      THREADS.submit(() -> copy(server, client, epoch));
    }
  }

  private static Void copy(Socket from, Socket to, int epoch) throws IOException {
    try (from;
        to) {
      byte[] buffer = new byte[8192];
      for (int length; (length = from.getInputStream().read(buffer)) >= 0; ) {
        if (epoch == EPOCH.get()) {
          to.getOutputStream().write(buffer, 0, length);
        }
      }
      return null;
    }
  }

  private static void control(boolean holds, String name) {
    if (!holds) {
      throw new IllegalStateException("a control failed: " + name);
    }
  }

  private static void report(boolean reproduced) {
    System.out.println(reproduced ? "REPRODUCED" : "not reproduced");
  }
}
