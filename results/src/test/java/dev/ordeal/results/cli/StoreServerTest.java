package dev.ordeal.results.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.results.ExperimentSample;
import dev.ordeal.results.Samples;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the reports that {@link StoreServer} serves over HTTP, and the requests that it rejects.
 */
class StoreServerTest extends StoreCommands {
  private StoreServer server;

  @BeforeEach
  void serve() throws IOException {
    server = new StoreServer(store(), 0);
  }

  @AfterEach
  void close() {
    server.close();
  }

  private String request(String method, String path, String... headers) throws IOException {
    try (var socket = new Socket("127.0.0.1", server.port())) {
      String request =
          method
              + " "
              + path
              + " HTTP/1.1\r\nConnection: close\r\n"
              + String.join("\r\n", headers)
              + "\r\n\r\n";
      socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private String gets(String path) throws IOException {
    return request("GET", path, "Host: 127.0.0.1:" + server.port());
  }

  @Test
  void the_index_links_to_the_report_of_each_run() throws IOException {
    Path run = finished("broken", VIOLATION).directory();
    assertThat(gets("/")).startsWith("HTTP/1.1 200").contains("stale-token-write");
    assertThat(gets("/broken/" + run.getFileName() + "/report.html"))
        .startsWith("HTTP/1.1 200")
        .contains("accepted p3's write with token 17")
        .doesNotContain("Refresh:");
  }

  @Test
  void a_run_of_experiments_is_served_with_its_sessions() throws IOException {
    var run = new ExperimentSample(store()).passed("first").failed("second");
    String path = "/shop/" + run.directory().getFileName();
    assertThat(gets(path + "/report.html"))
        .contains("Refresh: 2", "woke in session 1", "woke in session 2");
    run.conclude();
    assertThat(gets(path + "/sessions/1/report.html"))
        .contains("woke in session 1")
        .doesNotContain("Refresh:", "woke in session 2");
    assertThat(gets(path + "/sessions/3/report.html")).startsWith("HTTP/1.1 404");
  }

  @Test
  void a_trial_that_still_runs_is_shown_as_it_goes_on() throws IOException {
    Path run = Samples.store(store(), "running", VIOLATION).directory();
    assertThat(gets("/running/" + run.getFileName() + "/report.html"))
        .contains("Refresh: 2")
        .contains("unfinished");
  }

  @Test
  void any_part_of_a_long_run_is_shown_operation_by_operation() throws IOException {
    var builder = History.builder();
    for (int i = 0; i < 30_000; i++) {
      Op write = Op.invoke("write", "v" + i).withProcess(0).withTime(i * 1_000_000L);
      builder.add(write).add(write.ok().withTime(i * 1_000_000L + 1_000));
    }
    Path run = finished("long", builder.build()).directory();
    String page = "/long/" + run.getFileName() + "/report.html";
    assertThat(gets(page)).contains("\"served\":true").doesNotContain("\"v20000\"");
    assertThat(gets(page + "?from=20000000&to=20002000"))
        .contains("\"v20000\"", "\"v20002\"")
        .doesNotContain("\"v19999\"", "\"v20003\"");
  }

  @Test
  void requests_for_other_hosts_are_rejected() throws IOException {
    String here = "Host: localhost:" + server.port();
    assertThat(request("GET", "/", here)).startsWith("HTTP/1.1 200");
    assertThat(request("GET", "/", "Host: evil.example:" + server.port()))
        .startsWith("HTTP/1.1 403");
    assertThat(request("GET", "/", here, "Origin: http://evil.example")).startsWith("HTTP/1.1 403");
    assertThat(request("POST", "/", here, "Content-Length: 0")).startsWith("HTTP/1.1 405");
  }

  @Test
  void nothing_but_runs_of_the_store_is_served(@TempDir Path other) throws IOException {
    Path run = finished("broken", VIOLATION).directory();
    Path outside = Files.createDirectory(other.resolve("run"));
    Files.copy(run.resolve("run.json"), outside.resolve("run.json"));
    for (String path :
        new String[] {
          "/../" + other.getFileName() + "/run/report.html",
          "/..%2F" + other.getFileName() + "/run/report.html",
          "/broken/" + run.getFileName() + "/run.json",
          "/broken/latest/report.html",
          "/etc/passwd"
        }) {
      assertThat(gets(path)).as(path).startsWith("HTTP/1.1 404");
    }
  }
}
