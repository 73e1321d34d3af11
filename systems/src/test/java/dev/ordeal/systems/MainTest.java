package dev.ordeal.systems;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordeal.systems.runtime.LineClient;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the command line of {@link Main}, which starts one node, by running it in child JVMs. */
@Tag("ci")
class MainTest {
  private static final String CLASS_PATH = System.getProperty("java.class.path");

  @TempDir private Path data;
  private final List<Process> children = new ArrayList<>();

  @AfterEach
  void end_children() throws InterruptedException {
    for (Process child : children) {
      child.destroyForcibly().waitFor();
    }
  }

  private Process java(String... arguments) throws IOException {
    return java(List.of(), CLASS_PATH, arguments);
  }

  private Process java(List<String> before, String classPath, String... arguments)
      throws IOException {
    var command = new ArrayList<>(before);
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(
        List.of(
            "-Xmx32m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-cp",
            classPath,
            Main.class.getName()));
    command.addAll(List.of(arguments));
    Process child = new ProcessBuilder(command).redirectErrorStream(true).start();
    children.add(child);
    return child;
  }

  private Process node(String... more) throws IOException {
    return node(List.of(), CLASS_PATH, more);
  }

  private Process node(List<String> before, String classPath, String... more) throws IOException {
    var arguments = new ArrayList<String>();
    arguments.addAll(List.of("--system", "lock-fenced", "--name", "n1"));
    arguments.addAll(List.of("--listen", "127.0.0.1:0", "--data", data.toString()));
    arguments.addAll(List.of(more));
    return java(before, classPath, arguments.toArray(String[]::new));
  }

  /** Returns a jar with the node programs. Unlike a folder, it needs no descriptor per class. */
  private static Path jarIn(Path folder) throws URISyntaxException {
    Path classes = Path.of(Main.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    if (!Files.isDirectory(classes)) {
      return classes;
    }
    Path jar = folder.resolve("nodes.jar");
    String[] arguments = {"c0f", jar.toString(), "-C", classes.toString(), "dev"};
    ToolProvider tool = ToolProvider.findFirst("jar").orElseThrow();
    assertThat(tool.run(System.out, System.err, arguments)).isZero();
    return jar;
  }

  private static BufferedReader output(Process child) {
    return new BufferedReader(
        new InputStreamReader(child.getInputStream(), StandardCharsets.UTF_8));
  }

  private static int readyPort(Process child) {
    return readyPort(output(child));
  }

  private static int readyPort(BufferedReader output) {
    String line =
        output.lines().filter(text -> !text.contains(" phase ")).findFirst().orElseThrow();
    assertThat(line).startsWith("n1 ready on 127.0.0.1:");
    return Integer.parseInt(line.substring(line.lastIndexOf(':') + 1));
  }

  @Test
  void acknowledged_writes_survive_kill_9() throws Exception {
    Process first = node();
    try (LineClient client = new LineClient("c1", readyPort(first))) {
      assertThat(client.request("type", "acquire", "owner", "p1")).containsEntry("token", 1L);
      assertThat(client.request("type", "write", "owner", "p1", "token", 1L, "value", 42L))
          .containsEntry("type", "write_ok");
    }
    first.destroyForcibly().waitFor();

    Process second = node();
    try (LineClient client = new LineClient("c1", readyPort(second))) {
      assertThat(client.request("type", "read"))
          .containsEntry("token", 1L)
          .containsEntry("value", 42L);
      assertThat(client.request("type", "acquire", "owner", "p2")).containsEntry("code", 22L);
    }
  }

  @Test
  @Timeout(120)
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs ulimit")
  void without_file_descriptors_a_node_rests_and_serves_again_when_there_are_some(
      @TempDir Path folder) throws Exception {
    var limited = List.of("sh", "-c", "ulimit -n 150; exec \"$@\"", "sh");
    Process child = node(limited, jarIn(folder).toString());
    var lines = output(child);
    int port = readyPort(lines);
    var complaints = new AtomicInteger();
    var reader =
        new Thread(() ->
            lines
                .lines()
                .filter(line -> line.contains("could not accept a connection"))
                .forEach(line -> complaints.incrementAndGet()));
    reader.setDaemon(true);
    reader.start();
    var guests = new ArrayList<Socket>();
    long start = System.nanoTime();
    while (complaints.get() == 0) {
      var guest = new Socket();
      guests.add(guest);
      try {
        guest.connect(new InetSocketAddress("127.0.0.1", port), 5_000);
      } catch (SocketTimeoutException full) {
        // The accept backlog is full; the kernel retries after a second.
      }
    }
    await().atMost(Duration.ofMinutes(1)).until(() -> complaints.get() >= 3);
    int complained = complaints.get();
    assertThat(complained)
        .as("one for each rest of 50 ms at most")
        .isLessThanOrEqualTo((int) ((System.nanoTime() - start) / 50_000_000) + 1);
    for (var guest : guests) {
      guest.close();
    }
    try (LineClient client = new LineClient("c1", port)) {
      assertThat(client.request("type", "acquire", "owner", "p1")).containsEntry("token", 1L);
    }
  }

  @Test
  void the_end_of_stdin_ends_the_node() throws Exception {
    Process child = node("--until-stdin-ends");
    readyPort(child);
    child.getOutputStream().close();
    assertThat(child.waitFor(20, TimeUnit.SECONDS)).isTrue();
    assertThat(child.exitValue()).isZero();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--nonsense",
        "--system",
        "--system lock-fenced --listen 127.0.0.1:0",
        "--system lock-fenced --name n1 --listen nowhere --data d",
        "--system lock-magic --name n1 --listen 127.0.0.1:0 --data d",
        "--system lock-lease --name n1 --listen 127.0.0.1:0 --data d --option lease-ms=soon",
        "--system lock-lease --name n1 --listen 127.0.0.1:0 --data d --peers n2"
      })
  void a_wrong_call_is_explained_and_ends_with_status_2(String arguments) throws Exception {
    Process child = java(arguments.split(" "));
    String text = new String(child.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(child.waitFor()).isEqualTo(2);
    assertThat(text).contains("usage:").doesNotContain("Exception");
  }
}
