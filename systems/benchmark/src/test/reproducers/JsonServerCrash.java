import static java.time.Duration.ofSeconds;

import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.StringJoiner;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;

/**
 * Shows that json-server acknowledges a post or a delete before it is in the file, so that a kill
 * loses it.
 */
public class JsonServerCrash {
  private static final int PORT = 13000;
  private static final int POSTS = 50;
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  private enum Write {
    POST,
    DELETE
  }

  public static void main(String[] arguments) throws Exception {
    for (Write write : Write.values()) {
      if (lost(arguments[0], write, 3000) > 0) {
        throw new IllegalStateException("the control failed");
      }
      boolean reproduced = false;
      for (int i = 0; i < 20 && !reproduced; i++) {
        reproduced = lost(arguments[0], write, 0) > 0;
      }
      System.out.println(write + (reproduced ? ": REPRODUCED" : ": not reproduced"));
    }
  }

  /** Returns how many acknowledged writes the file lacks after a kill. */
  private static long lost(String program, Write write, int delayMillis) throws Exception {
    var posts = new StringJoiner(",\n", "{\"posts\":[", "]}");
    var requests = new ArrayList<Callable<Void>>();
    for (int i = 1; i <= POSTS; i++) {
      int id = i;
      requests.add(() -> send(write, id));
      if (write == Write.DELETE) {
        posts.add(post(id));
      }
    }
    Path file =
        Files.writeString(
            Files.createTempDirectory("json-server").resolve("db.json"), posts.toString());
    Process server =
        new ProcessBuilder(program, "-q", "--host=127.0.0.1", "--port=" + PORT, "" + file)
            .inheritIO()
            .start();
    var clients = Executors.newFixedThreadPool(10);
    try {
      awaitPort();
      for (var acknowledged : clients.invokeAll(requests)) {
        acknowledged.get();
      }
      Thread.sleep(delayMillis);
    } finally {
      server.destroyForcibly().waitFor();
      clients.shutdown();
    }
    long stored = Files.readString(file).lines().filter(line -> line.contains("hello")).count();
    long lost = write == Write.POST ? POSTS - stored : stored;
    System.out.printf(
        "%s, kill %d ms after the last response: %d of %d lost%n", write, delayMillis, lost, POSTS);
    return lost;
  }

  private static String post(int id) {
    return "{\"id\":" + id + ",\"text\":\"hello\"}";
  }

  private static Void send(Write write, int id) throws Exception {
    String url = "http://127.0.0.1:" + PORT + "/posts";
    var request =
        write == Write.POST
            ? HttpRequest.newBuilder(URI.create(url))
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(post(id)))
            : HttpRequest.newBuilder(URI.create(url + "/" + id)).DELETE();
    int status =
        HTTP.send(request.timeout(ofSeconds(30)).build(), BodyHandlers.discarding()).statusCode();
    if (status / 100 != 2) {
      throw new IllegalStateException("a " + write + " got the status " + status);
    }
    return null;
  }

  private static void awaitPort() throws InterruptedException {
    for (int i = 0; i < 600; i++) {
      try {
        new Socket("127.0.0.1", PORT).close();
        return;
      } catch (IOException starting) {
        Thread.sleep(100);
      }
    }
    throw new IllegalStateException("json-server did not start within 60 s");
  }
}
