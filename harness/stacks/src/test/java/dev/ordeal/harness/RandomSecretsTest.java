package dev.ordeal.harness;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.client.http.Http;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.harness.generator.Generators;
import dev.ordeal.harness.internal.run.configure.NoFaults;
import dev.ordeal.results.RunStore;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Gives a careless server random credentials in every way, and finds none in the files or the
 * console of a run. The run has a JVM of its own, which has credentials to inherit.
 */
@Tag("ci")
class RandomSecretsTest {
  private static final String ALPHABET =
      "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789";
  private static final List<String> PLACES =
      List.of(
          ("GITHUB_TOKEN AWS_SECRET_ACCESS_KEY DATABASE_URL UNNAMED STRIPE_KEY DB_PW"
                  + " DB_PASSWORD_ADMIN LICENCE auth-key option user sig Authorization X-Tenant")
              .split(" "));

  @TempDir private Path folder;

  /** A credential whose name reveals it consists of letters, so that its form does not. */
  private static Map<String, String> secrets(long seed) {
    var random = new SplittableRandom(seed);
    var secrets = new TreeMap<String, String>();
    for (String place : PLACES) {
      boolean isNamed = !List.of("UNNAMED", "LICENCE", "option", "X-Tenant").contains(place);
      secrets.put(
          place,
          random
              .ints(random.nextInt(24, 40), 0, isNamed ? 26 : ALPHABET.length())
              .mapToObj(at -> ALPHABET.substring(at, at + 1))
              .collect(Collectors.joining()));
    }
    return secrets;
  }

  /** Logs all that it receives, without a label, and repeats the headers in an error. */
  public static final class Careless {
    public static void main(String[] arguments) throws IOException {
      String given = String.join(" ", arguments) + " " + System.getenv().values();
      System.out.println("received " + given.replaceAll("[=:@&]", " "));
      var address = new InetSocketAddress(arguments[0], Integer.parseInt(arguments[1]));
      var server = HttpServer.create(address, 0);
      server.createContext(
          "/",
          exchange -> {
            var headers = exchange.getRequestHeaders();
            String token = String.valueOf(headers.getFirst("Authorization")).replace("Bearer", "");
            System.out.println("rejected " + token);
            byte[] body = (token + " " + headers.get("X-Tenant")).getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(403, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
          });
      server.start();
    }
  }

  /** Runs the trial. The arguments are the seed, the store and the time. */
  public static void main(String[] arguments) {
    Map<String, String> secrets = secrets(Long.parseLong(arguments[0]));
    Service app =
        Service.java("app", Careless.class)
            .arguments("${host}", "${port}", "--auth-key=" + secrets.get("auth-key"))
            .arguments("--option", String.valueOf(secrets.get("option")))
            .environment("TRACKER", "https://" + secrets.get("user") + "@host.invalid/1")
            .environment("BLOBS", "https://host.invalid/a?sv=1&sig=" + secrets.get("sig"));
    for (String name : List.of("STRIPE_KEY", "DB_PW", "DB_PASSWORD_ADMIN", "LICENCE")) {
      app = app.environment(name, String.valueOf(secrets.get(name)));
    }
    Client.Connector client =
        Http.within(ofSeconds(30))
            .connector(http ->
                op ->
                    http.get("/")
                        .header("Authorization", "Bearer " + secrets.get("Authorization"))
                        .header("X-Tenant", String.valueOf(secrets.get("X-Tenant")))
                        .complete(op));
    var reads = Generators.invoke("read").repeat().rate(20);
    Trial.named("careless")
        .on(Stack.of(app))
        .workload(
            new Workload("reads", client, reads, reads.limit(1), "none", _ -> Verdict.valid()))
        .faults(NoFaults.PLAN)
        .forbidLogLine("rejected +[a-z]{24}")
        .forbidLogLine(secrets.get("DB_PW") + "|never")
        .time(Duration.parse(arguments[2]))
        .recovery(ofSeconds(1))
        .store(RunStore.at(Path.of(arguments[1])))
        .run();
  }

  private Process start(long seed, Duration time) throws IOException {
    var builder =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-cp",
            System.getProperty("java.class.path"),
            RandomSecretsTest.class.getName(),
            "" + seed,
            folder.resolve("store").toString(),
            time.toString());
    Map<String, String> secrets = secrets(seed);
    for (String name : List.of("GITHUB_TOKEN", "AWS_SECRET_ACCESS_KEY", "UNNAMED")) {
      builder.environment().put(name, secrets.get(name));
    }
    String url = "postgres://app:" + secrets.get("DATABASE_URL") + "@host.invalid/db";
    builder.environment().put("DATABASE_URL", url);
    return builder
        .redirectErrorStream(true)
        .redirectOutput(folder.resolve("console").toFile())
        .start();
  }

  private void assertHasNone(long seed, Map<String, String> files) {
    secrets(seed)
        .forEach((place, secret) ->
            assertThat(files.keySet())
                .as("files with the credential of %s", place)
                .noneMatch(name -> String.valueOf(files.get(name)).contains(secret)));
    assertThat(files.values())
        .anyMatch(text -> text.contains("received ") && text.contains("****"));
  }

  @ParameterizedTest(name = "seed {0}")
  @ValueSource(longs = {1, 2})
  void a_finished_run_has_none_and_its_verdict_has_seen_them(long seed) throws Exception {
    Process run = start(seed, ofMillis(500));
    try {
      assertThat(run.waitFor(ofMinutes(3))).isTrue();
    } finally {
      run.destroyForcibly();
    }
    assertHasNone(seed, CredentialsTest.contents(folder));
    assertThat(folder.resolve("console")).content().contains("INVALID", "forbidden-log-line");
  }

  @ParameterizedTest(name = "seed {0}")
  @ValueSource(longs = 3)
  void a_killed_run_has_none(long seed) throws Exception {
    Process run = start(seed, ofMinutes(3));
    try {
      await()
          .atMost(ofMinutes(2))
          .ignoreExceptions()
          .until(() -> CredentialsTest.contents(folder).values().toString().contains("rejected "));
    } finally {
      run.destroyForcibly().waitFor();
    }
    // The reaper deletes the nodes' data meanwhile.
    assertHasNone(
        seed, await().ignoreExceptions().until(() -> CredentialsTest.contents(folder), _ -> true));
  }
}
