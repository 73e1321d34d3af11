import static java.time.Duration.ofSeconds;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Shows that a Vault server that was unsealed twice stays active after it has been deposed. */
public class VaultTwoActive {
  private static final int PORT = 18200;
  private static final int READS = 20;
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  private static final String SETTINGS =
      """
      disable_mlock = true
      api_addr = "http://127.0.0.1:%1$d"
      cluster_addr = "https://127.0.0.1:%2$d"
      listener "tcp" {
        address = "127.0.0.1:%1$d"
        tls_disable = true
      }
      storage "raft" {
        path = "."
        retry_join { leader_api_addr = "http://127.0.0.1:%3$d" }
      }
      """;

  private static Path folder;
  private static String token = "none";
  private static String key;

  public static void main(String[] arguments) throws Exception {
    if (staysStale(arguments[0], false)) {
      throw new IllegalStateException("the control failed");
    }
    System.out.println(staysStale(arguments[0], true) ? "REPRODUCED" : "not reproduced");
  }

  /** Pauses an active server until another has overwritten a secret, and then reads from it. */
  private static boolean staysStale(String program, boolean repeatsKey) throws Exception {
    folder = Files.createTempDirectory("vault");
    var servers = new ArrayList<Process>();
    try {
      for (int node = 0; node < 3; node++) {
        servers.add(start(program, node));
      }
      formCluster(repeatsKey);
      await(() -> write(0, "old"));
      servers.get(0).destroy();
      await(() -> isActive(1) || isActive(2));
      int active = isActive(1) ? 1 : 2;
      servers.get(0).waitFor();
      servers.set(0, start(program, 0));
      await(() -> unseal(0));
      await(() -> read(0).equals("old"));

      signal("STOP", servers.get(active));
      await(() -> write(0, "new") || write(3 - active, "new"));
      var reads = Stream.generate(() -> new FutureTask<>(() -> read(active))).limit(READS).toList();
      reads.forEach(one -> new Thread(one).start());
      Thread.sleep(500);
      signal("CONT", servers.get(active));
      int stale = 0;
      for (var read : reads) {
        stale += read.get().equals("old") ? 1 : 0;
      }
      Thread.sleep(20_000);
      boolean isStillActive = isActive(active) && (isActive(0) || isActive(3 - active));
      System.out.printf(
          "key sent %s: %d of %d reads at the resume are stale; 20 s later, two are active: %b,"
              + " and it returns %s%n",
          repeatsKey ? "until unsealed" : "once", stale, READS, isStillActive, read(active));
      return isStillActive;
    } finally {
      for (Process server : servers) {
        server.destroyForcibly().waitFor();
      }
    }
  }

  private static Process start(String program, int node) throws IOException {
    Path home = Files.createDirectories(folder.resolve("node" + node));
    int port = PORT + 2 * node;
    Files.writeString(home.resolve("vault.hcl"), SETTINGS.formatted(port, port + 1, PORT));
    return new ProcessBuilder(program, "server", "-config=vault.hcl")
        .directory(home.toFile())
        .redirectErrorStream(true)
        .redirectOutput(Redirect.appendTo(home.resolve("log").toFile()))
        .start();
  }

  /** The first server becomes the active one. */
  private static void formCluster(boolean repeatsKey) throws Exception {
    await(() -> send(0, "sys/seal-status", "").startsWith("200"));
    String secrets = send(0, "sys/init", "{\"secret_shares\": 1, \"secret_threshold\": 1}");
    token = field(secrets, "root_token");
    key = "{\"key\": \"" + field(secrets, "keys") + "\"}";
    await(() -> unseal(0));
    for (int node : new int[] {1, 2}) {
      await(() -> send(node, "sys/seal-status", "").contains("\"initialized\":true"));
      await(() -> send(node, "sys/unseal", key).startsWith("200"));
      await(() -> repeatsKey ? unseal(node) : isUnsealed(send(node, "sys/seal-status", "")));
    }
    await(() -> {
      String members = send(0, "sys/storage/raft/configuration", "");
      return members.startsWith("200") && !members.contains("\"voter\":false");
    });
    send(0, "sys/mounts/kv", "{\"type\": \"kv\"}");
  }

  private static boolean unseal(int node) throws InterruptedException {
    return isUnsealed(send(node, "sys/unseal", key));
  }

  private static boolean isUnsealed(String status) {
    return status.contains("\"sealed\":false");
  }

  private static boolean isActive(int node) throws InterruptedException {
    return send(node, "sys/leader", "").contains("\"is_self\":true");
  }

  private static boolean write(int node, String value) throws InterruptedException {
    return send(node, "kv/secret", "{\"value\": \"" + value + "\"}").startsWith("204");
  }

  private static String read(int node) throws InterruptedException {
    return field(send(node, "kv/secret", ""), "value");
  }

  /** Returns the first string in a field, or else the whole response. */
  private static String field(String response, String name) {
    var match = Pattern.compile("\"" + name + "\":\\[?\"([^\"]*)").matcher(response);
    return match.find() ? match.group(1) : response;
  }

  /** Returns the status and the body of the response. A request without a body is a GET. */
  private static String send(int node, String path, String body) throws InterruptedException {
    var request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + (PORT + 2 * node) + "/v1/" + path))
            .header("X-Vault-Token", token)
            .timeout(ofSeconds(path.startsWith("sys/") ? 30 : 2))
            .method(body.isEmpty() ? "GET" : "POST", BodyPublishers.ofString(body));
    try {
      var response = HTTP.send(request.build(), BodyHandlers.ofString());
      return response.statusCode() + " " + response.body();
    } catch (IOException failure) {
      return failure.toString();
    }
  }

  private static void signal(String name, Process server) throws Exception {
    new ProcessBuilder("kill", "-" + name, "" + server.pid()).start().waitFor();
  }

  private static void await(Callable<Boolean> condition) throws Exception {
    long deadline = System.nanoTime() + ofSeconds(120).toNanos();
    while (!condition.call()) {
      if (System.nanoTime() - deadline > 0) {
        throw new IllegalStateException("the servers did not become available");
      }
      Thread.sleep(200);
    }
  }
}
