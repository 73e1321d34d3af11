import static java.time.Duration.ofSeconds;
import static java.util.concurrent.TimeUnit.SECONDS;

import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;

/** Shows that Jupyter Server leaves a new file empty if SIGTERM arrives while it saves the file. */
public class JupyterShutdown {
  private static final int PORT = 18888;
  private static final int FILES = 100;
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  public static void main(String[] arguments) throws Exception {
    if (emptyFiles(arguments[0], FILES) > 0) {
      throw new IllegalStateException("the control failed");
    }
    boolean reproduced = false;
    for (int i = 0; i < 10 && !reproduced; i++) {
      reproduced = emptyFiles(arguments[0], FILES / 2) > 0;
    }
    System.out.println(reproduced ? "REPRODUCED" : "not reproduced");
  }

  /** Sends SIGTERM after the given number of responses, and returns the number of empty files. */
  private static long emptyFiles(String program, int responses) throws Exception {
    Path home = Files.createTempDirectory("jupyter");
    Path root = Files.createDirectory(home.resolve("files"));
    var command =
        new ProcessBuilder(
            program,
            "--allow-root",
            "--ip=127.0.0.1",
            "--port=" + PORT,
            "--port-retries=0",
            "--IdentityProvider.token=open-sesame",
            "--ServerApp.root_dir=" + root);
    command.environment().put("HOME", home.toString());
    Process server = command.redirectError(home.resolve("log").toFile()).start();
    var clients = Executors.newFixedThreadPool(10);
    boolean exited;
    try {
      awaitPort();
      var acknowledged = new CountDownLatch(responses);
      for (int i = 0; i < FILES; i++) {
        int name = i;
        clients.submit(() -> save(name, acknowledged));
      }
      if (!acknowledged.await(60, SECONDS)) {
        throw new IllegalStateException("too few saves succeeded; see the log in " + home);
      }
      server.destroy();
      exited = server.waitFor(30, SECONDS);
    } finally {
      server.destroyForcibly().waitFor();
      clients.shutdownNow();
    }
    try (var files = Files.list(root)) {
      long empty = files.filter(file -> file.toFile().length() == 0).count();
      System.out.printf(
          "SIGTERM after %d of %d responses: %s, %d empty files%n",
          responses, FILES, exited ? "exited" : "killed after 30 s", empty);
      return empty;
    }
  }

  private static Void save(int name, CountDownLatch acknowledged) throws Exception {
    var file = "{\"type\":\"file\",\"format\":\"text\",\"content\":\"hello\"}";
    var request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + PORT + "/api/contents/" + name))
            .header("Authorization", "token open-sesame")
            .timeout(ofSeconds(30))
            .PUT(BodyPublishers.ofString(file));
    if (HTTP.send(request.build(), BodyHandlers.discarding()).statusCode() == 201) {
      acknowledged.countDown();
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
    throw new IllegalStateException("Jupyter Server did not start within 60 s");
  }
}
