import static java.time.Duration.ofSeconds;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.event.BreakpointEvent;
import java.io.File;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * Shows that Fuseki and WireMock cannot start after a kill during a write. A debugger chooses the
 * moment of the kill; only the server changes its files.
 */
public class FailedRestart {
  private static final int PORT = 13030;
  private static final int DEBUG_PORT = 13031;
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  private record Server(
      String options, String path, String contentType, String body, Predicate<File> incomplete) {}

  private static final Server FUSEKI =
      new Server(
          "--localhost --tdb2 --loc=db --update /ds",
          "/ds/update",
          "application/sparql-update",
          "INSERT DATA {[] <urn:text> 'hello'}",
          file -> file.getName().equals("journal.jrnl") && file.length() > 0);
  private static final Server WIREMOCK =
      new Server(
          "--bind-address=127.0.0.1",
          "/__admin/mappings",
          "application/json",
          "{\"persistent\":true,\"request\":{\"url\":\"/a\"},\"response\":{\"body\":\"hello\"}}",
          file -> file.getName().endsWith(".json") && file.length() == 0);

  private final Server server;
  private final Path jar;
  private Path folder;
  private Process process;

  private FailedRestart(Server server, Path jar) throws IOException {
    this.server = server;
    this.jar = jar;
    this.folder = Files.createTempDirectory("failed-restart");
  }

  public static void main(String[] arguments) throws Exception {
    Server server = Map.of("fuseki", FUSEKI, "wiremock", WIREMOCK).get(arguments[0]);
    var test = new FailedRestart(server, Path.of(arguments[1]).toAbsolutePath());
    try {
      test.runControl();
      boolean firstStart = List.of(arguments).contains("first-start");
      boolean reproduced = firstStart ? test.failsAfterFirstStart() : test.failsAfterWrite();
      System.out.println(reproduced ? "REPRODUCED" : "not reproduced");
    } finally {
      test.kill();
    }
  }

  private void runControl() throws Exception {
    if (!works("first start") || !works("after a kill between requests")) {
      throw new IllegalStateException("the control failed");
    }
  }

  /** Kills Fuseki as soon as it has begun to create its database. This needs no debugger. */
  private boolean failsAfterFirstStart() throws Exception {
    folder = Files.createTempDirectory("failed-restart");
    restart();
    for (int i = 0; !Files.exists(folder.resolve("db/Data-0001/tdb.lock")); i++) {
      if (i == 180_000 || !process.isAlive()) {
        throw new IllegalStateException("the server created no database in " + folder);
      }
      Thread.sleep(1);
    }
    return !works("after a kill during the first start");
  }

  private boolean failsAfterWrite() throws Exception {
    VirtualMachine debugged = breakAtFileWrites();
    post();
    suspendAtIncompleteFile(debugged);
    return !works("after a kill during a write");
  }

  /** Kills and starts the server, and returns whether it acknowledges a write. */
  private boolean works(String when) throws Exception {
    restart();
    boolean works = listens() && post().get().statusCode() / 100 == 2;
    System.out.println(when + (works ? ": works" : ": fails"));
    Files.readAllLines(folder.resolve("log")).stream()
        .filter(line -> line.contains("Exception"))
        .limit(1)
        .forEach(System.out::println);
    return works;
  }

  private void restart() throws Exception {
    kill();
    Files.createDirectories(folder.resolve("db"));
    var agent = "-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=127.0.0.1:";
    var command =
        new ArrayList<>(List.of("java", agent + DEBUG_PORT, "-jar", "" + jar, "--port=" + PORT));
    command.addAll(List.of(server.options().split(" ")));
    process =
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("log").toFile())
            .start();
  }

  private void kill() throws InterruptedException {
    if (process != null) {
      process.destroyForcibly().waitFor();
    }
  }

  /** Waits for the server's port, and returns false if the server exits instead. */
  private boolean listens() throws InterruptedException {
    for (int i = 0; i < 1800; i++) {
      try {
        new Socket("127.0.0.1", PORT).close();
        return true;
      } catch (IOException starting) {
        if (!process.isAlive()) {
          return false;
        }
        Thread.sleep(100);
      }
    }
    throw new IllegalStateException("the server neither started nor exited within 180 s");
  }

  private CompletableFuture<HttpResponse<Void>> post() {
    var request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + PORT + server.path()))
            .header("Content-Type", server.contentType())
            .timeout(ofSeconds(60))
            .POST(BodyPublishers.ofString(server.body()));
    return HTTP.sendAsync(request.build(), BodyHandlers.discarding());
  }

  private static VirtualMachine breakAtFileWrites() throws Exception {
    var connector =
        Bootstrap.virtualMachineManager().attachingConnectors().stream()
            .filter(candidate -> candidate.name().endsWith("SocketAttach"))
            .findFirst()
            .orElseThrow();
    var settings = connector.defaultArguments();
    settings.get("hostname").setValue("127.0.0.1");
    settings.get("port").setValue("" + DEBUG_PORT);
    VirtualMachine debugged = connector.attach(settings);
    var channel = debugged.classesByName("sun.nio.ch.FileChannelImpl").get(0);
    for (var write : channel.methodsByName("write")) {
      debugged.eventRequestManager().createBreakpointRequest(write.location()).enable();
    }
    return debugged;
  }

  private void suspendAtIncompleteFile(VirtualMachine debugged) throws Exception {
    while (true) {
      var events = debugged.eventQueue().remove(60_000);
      if (events == null) {
        throw new IllegalStateException("no file was incomplete at any write");
      }
      try (var files = Files.walk(folder)) {
        if (events.eventIterator().next() instanceof BreakpointEvent hit
            && files.map(Path::toFile).anyMatch(server.incomplete())) {
          hit.thread()
              .frames(0, 10)
              .forEach(frame -> System.out.println("  at " + frame.location().method()));
          return;
        }
      }
      events.resume();
    }
  }
}
