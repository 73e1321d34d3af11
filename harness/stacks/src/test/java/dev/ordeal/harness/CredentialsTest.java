package dev.ordeal.harness;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.harness.cluster.containers.JavaImage;
import dev.ordeal.harness.cluster.containers.NeedsEngine;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.harness.generator.Generators;
import dev.ordeal.harness.internal.disks.Fuse;
import dev.ordeal.harness.internal.run.configure.NoFaults;
import dev.ordeal.results.RunStore;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that no file of a run folder, and no entry of its archives, has a node's credentials. */
@Tag("ci")
class CredentialsTest {
  /** Only credentials contain this. */
  private static final String MARK = "s3cr3t";

  @TempDir private Path store;

  /** Writes its credentials to its log and its data, and copies and changes a given file. */
  public static final class Careless {
    public static void main(String[] args) throws IOException {
      Path data = Path.of(args[1]);
      String all = String.join(" ", args) + " " + System.getenv("DB_PASSWORD") + "\n";
      for (String name : List.of("app.conf", "tls.pem", "token")) {
        all += Files.readString(data.resolve(name));
      }
      System.out.println("configuration: " + all);
      Files.writeString(data.resolve("state"), "configuration: " + all);
      Files.copy(data.resolve("users"), data.resolve("users.old"));
      Files.writeString(data.resolve("users"), "more", StandardOpenOption.APPEND);
      try (var server =
          new ServerSocket(Integer.parseInt(args[0]), 0, InetAddress.getByName(args[2]))) {
        while (true) {
          server.accept().close();
        }
      }
    }
  }

  @Test
  void a_process_leaves_none() throws IOException {
    assertLeavesNone(Service.java("app", Careless.class), "", "process");
  }

  @Test
  @NeedsEngine
  void a_container_leaves_none() throws IOException {
    Fuse.required();
    var app =
        Service.container("app", JavaImage.of(Careless.class)).port(7000).data("/data").withDisks();
    assertLeavesNone(app, "/data/", "container");
  }

  /** The credentials differ by {@code kind}, because a JVM remembers those of earlier runs. */
  private void assertLeavesNone(Service app, String folder, String kind) throws IOException {
    String secret = MARK + "-" + kind;
    Service configured =
        app.arguments("${port}", "${data}", "${host}", "--password", secret + "-argument")
            .environment("DB_PASSWORD", secret + "-variable")
            .file(folder + "app.conf", "user=app\ndb.password=" + secret + "-setting\n")
            .file(
                folder + "tls.pem",
                "-----BEGIN PRIVATE KEY-----\n" + secret + "-pem\n-----END PRIVATE KEY-----\n")
            .file(folder + "token", secret + "-word\n")
            .file(folder + "users", "alice " + secret + "-unrecognisable\n");
    Checker invalid =
        history -> Verdict.of(List.of(Anomaly.of("odd", "it is odd", history.get(0))));
    Run run =
        Trial.named("careless")
            .faults(NoFaults.PLAN)
            .on(Stack.of(configured))
            .workload(
                new Workload(
                    "idle",
                    node -> op -> op.ok(),
                    Generators.invoke("idle"),
                    Generators.invoke("idle"),
                    "odd",
                    invalid))
            .time(Duration.ofMillis(100))
            .store(RunStore.at(store))
            .quiet()
            .run();

    Map<String, String> files = contents(run.directory());
    assertThat(files.keySet()).filteredOn(name -> files.get(name).contains(MARK)).isEmpty();
    assertThat(files).containsKeys("run.json", "report.html");
    assertThat(files.keySet())
        .filteredOn(name -> name.contains("!"))
        .containsExactly("app.data.zip!state");
    assertThat(List.of(files.get("app.log"), files.get("app.data.zip!state")))
        .allMatch(text -> text.contains("user=app") && text.contains("db.password=****"));
  }

  static Map<String, String> contents(Path run) throws IOException {
    var contents = new TreeMap<String, String>();
    try (var all = Files.walk(run)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        String name = run.relativize(file).toString();
        contents.put(name, Files.readString(file, StandardCharsets.ISO_8859_1));
        try (var zip = new ZipInputStream(Files.newInputStream(file))) {
          for (ZipEntry entry; (entry = zip.getNextEntry()) != null; ) {
            contents.put(
                name + "!" + entry.getName(),
                new String(zip.readAllBytes(), StandardCharsets.ISO_8859_1));
          }
        }
      }
    }
    return contents;
  }
}
