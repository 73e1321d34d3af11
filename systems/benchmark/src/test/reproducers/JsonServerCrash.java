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
import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;

/**
 * Shows that json-server acknowledges a write before it is in the file, so that a kill loses it.
 */
public class JsonServerCrash {
  private static final int PORT = 13000;
  private static final int POSTS = 50;
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  public static void main(String[] arguments) throws Exception {
    if (lost(arguments[0], 3000) > 0) {
      throw new IllegalStateException("the control failed");
    }
    boolean reproduced = false;
    for (int i = 0; i < 10 && !reproduced; i++) {
      reproduced = lost(arguments[0], 0) > 0;
    }
    System.out.println(reproduced ? "REPRODUCED" : "not reproduced");
  }

  /** Returns how many acknowledged posts the file lacks after a kill. */
  private static long lost(String program, int delayMillis) throws Exception {
    Path file =
        Files.writeString(
            Files.createTempDirectory("json-server").resolve("db.json"), "{\"posts\":[]}");
    Process server =
        new ProcessBuilder(program, "-q", "--host=127.0.0.1", "--port=" + PORT, "" + file)
            .inheritIO()
            .start();
    var clients = Executors.newFixedThreadPool(10);
    try {
      awaitPort();
      Callable<Void> post = JsonServerCrash::post;
      for (var acknowledged : clients.invokeAll(Collections.nCopies(POSTS, post))) {
        acknowledged.get();
      }
      Thread.sleep(delayMillis);
    } finally {
      server.destroyForcibly().waitFor();
      clients.shutdown();
    }
    long stored = Files.readString(file).lines().filter(line -> line.contains("hello")).count();
    System.out.printf(
        "kill %d ms after the last response: %d of %d posts stored%n", delayMillis, stored, POSTS);
    return POSTS - stored;
  }

  private static Void post() throws Exception {
    var request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + PORT + "/posts"))
            .header("Content-Type", "application/json")
            .timeout(ofSeconds(30))
            .POST(BodyPublishers.ofString("{\"text\":\"hello\"}"));
    int status = HTTP.send(request.build(), BodyHandlers.discarding()).statusCode();
    if (status != 201) {
      throw new IllegalStateException("a post got the status " + status);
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
