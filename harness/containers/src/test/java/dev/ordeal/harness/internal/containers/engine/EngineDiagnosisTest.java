package dev.ordeal.harness.internal.containers.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

public class EngineDiagnosisTest {
  private static final Throwable FAILURE =
      new IllegalStateException("no valid environment", new RuntimeException("inner words"));

  @TempDir private Path folder;

  private static EngineDiagnosis of(String dockerHost) {
    return of(Map.of("DOCKER_HOST", dockerHost), List.of());
  }

  private static EngineDiagnosis of(Map<String, String> environment, List<Path> sockets) {
    var settings = new EngineSettings(environment, Map.of(), () -> null);
    return new EngineDiagnosis(settings, sockets, Optional.empty());
  }

  /** Starts a fake engine that sends this response to every request, and returns its address. */
  public static String engine(String response) throws IOException {
    var server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
    var thread =
        new Thread(() -> {
          while (true) {
            try (var socket = server.accept()) {
              socket.getInputStream().read(new byte[1024]);
              socket.getOutputStream().write(response.getBytes(StandardCharsets.UTF_8));
            } catch (IOException closed) {
              return;
            }
          }
        });
    thread.setDaemon(true);
    thread.start();
    return "tcp://127.0.0.1:" + server.getLocalPort();
  }

  private static String docker(String version, String oldestApi, String newestApi)
      throws IOException {
    return engine(
        "HTTP/1.0 200 OK\r\n\r\n{\"Version\":\"%s\",\"MinAPIVersion\":\"%s\",\"ApiVersion\":\"%s\"}"
            .formatted(version, oldestApi, newestApi));
  }

  private static void assertOneSentenceWithAlternative(String text) {
    assertThat(text)
        .doesNotContain("\n")
        .endsWith(" The simulated and processes backends need no container engine.");
  }

  @Test
  void without_an_engine_it_names_the_sockets_it_tried() {
    var socket = folder.resolve("docker.sock");
    var text = of(Map.of(), List.of(socket)).explain(FAILURE);
    assertThat(text).contains("there is no socket " + socket, "DOCKER_HOST is not set");
    assertOneSentenceWithAlternative(text);
  }

  @Test
  void a_socket_file_without_a_listener_is_named() throws IOException {
    var socket = Files.createFile(folder.resolve("docker.sock"));
    var text = of(Map.of(), List.of(socket)).explain(FAILURE);
    assertThat(text).startsWith("The socket " + socket).contains("has no engine listening on it");
    assertOneSentenceWithAlternative(text);
  }

  @Test
  void a_wrong_socket_in_the_environment_is_named_before_another_engine_is_taken() {
    var host = EngineDiagnosis.address(folder.resolve("nowhere.sock"));
    var text = of(host).wrongChoice().orElseThrow();
    assertThat(text).startsWith("DOCKER_HOST=" + host + " names a socket that does not exist");
    assertOneSentenceWithAlternative(text);
  }

  @Test
  void a_port_without_a_listener_is_named() {
    assertThat(of("tcp://127.0.0.1:1").wrongChoice().orElseThrow())
        .contains("DOCKER_HOST=tcp://127.0.0.1:1", "has no engine listening on it");
  }

  @Test
  void a_malformed_address_is_reported_with_the_expected_form() {
    assertThat(of("docker").wrongChoice().orElseThrow())
        .contains("DOCKER_HOST=docker is not a valid address", "tcp://host:port");
  }

  @Test
  void an_ssh_address_is_rejected_with_a_workaround() {
    var text = of("ssh://me@box:2222").wrongChoice().orElseThrow();
    assertThat(text)
        .contains("DOCKER_HOST=ssh://me@box:2222 uses SSH")
        .contains("ssh -nNT -L /tmp/docker.sock:/var/run/docker.sock -p 2222 me@box")
        .contains("DOCKER_HOST=unix:///tmp/docker.sock", "TESTCONTAINERS_HOST_OVERRIDE=box");
    assertOneSentenceWithAlternative(text);
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void a_named_pipe_is_rejected_on_a_platform_without_them() {
    assertThat(of("npipe:////./pipe/docker_engine").wrongChoice().orElseThrow())
        .contains("DOCKER_HOST=npipe:////./pipe/docker_engine", "only Windows supports");
  }

  @Test
  void an_address_in_the_settings_of_testcontainers_is_named_with_their_file() {
    var file = Map.of("docker.host", "tcp://127.0.0.1:1");
    var settings = new EngineSettings(Map.of(), file, () -> null);
    assertThat(new EngineDiagnosis(settings, List.of(), Optional.empty()).wrongChoice())
        .hasValueSatisfying(text ->
            assertThat(text)
                .startsWith("docker.host=tcp://127.0.0.1:1 in ~/.testcontainers.properties"));
  }

  @Test
  void an_engine_that_only_docker_itself_finds_is_named_with_the_variable_to_set() {
    var context = Optional.of(new DockerContext("colima", "unix:///home/me/.colima/docker.sock"));
    var settings = new EngineSettings(Map.of(), Map.of(), () -> null);
    var text = new EngineDiagnosis(settings, List.of(), context).explain(FAILURE);
    assertThat(text).contains("context colima", "DOCKER_HOST=unix:///home/me/.colima/docker.sock");
    assertOneSentenceWithAlternative(text);
  }

  @Test
  void another_server_at_the_address_is_not_taken_for_an_engine() throws IOException {
    assertThat(of(engine("SSH-2.0-OpenSSH\r\n")).wrongChoice().orElseThrow())
        .contains("does not serve the Docker API");
    assertThat(of(engine("HTTP/1.0 404 Not Found\r\n\r\n{\"error\":\"x\"}")).wrongChoice())
        .isPresent();
  }

  @Test
  void an_engine_behind_tls_is_named_with_the_variables_to_set() throws IOException {
    var host =
        engine("HTTP/1.0 400 Bad Request\r\n\r\nClient sent an HTTP request to an HTTPS server.\n");
    assertThat(of(host).wrongChoice().orElseThrow())
        .contains(host + " requires TLS: set DOCKER_TLS_VERIFY=1, and set DOCKER_CERT_PATH to");
  }

  @ParameterizedTest
  @CsvSource({"1.24", "1.9", "1.31"})
  void an_engine_that_is_too_old_is_named_with_both_versions(String api) throws IOException {
    var host = docker("1.12.6", "1.12", api);
    var text = of(host).wrongChoice().orElseThrow();
    assertThat(text)
        .contains(host, "Docker 1.12.6", "too old", "API " + api, EngineDiagnosis.OLDEST_API);
    assertOneSentenceWithAlternative(text);
  }

  @ParameterizedTest
  @CsvSource({"1.32", "1.41", "1.54", "2.0"})
  void a_responsive_engine_is_accepted(String api) throws IOException {
    assertThat(of(docker("20.10", "1.12", api)).wrongChoice()).isEmpty();
  }

  @Test
  void an_engine_that_only_testcontainers_rejects_is_reported_with_its_message()
      throws IOException {
    var text = of(docker("29.0", "1.44", "1.52")).explain(FAILURE);
    assertThat(text).contains("Docker 29.0", "API 1.44 to 1.52", "inner words");
    assertOneSentenceWithAlternative(text);
  }

  @Test
  void versions_are_compared_as_numbers() {
    assertThat(EngineDiagnosis.compare("1.9", "1.32")).isNegative();
    assertThat(EngineDiagnosis.compare("1.41", "1.41")).isZero();
    assertThat(EngineDiagnosis.compare("2.0", "1.99")).isPositive();
  }
}
