package dev.ordeal.harness.internal.containers.engine;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.internal.containers.engine.EngineSettings.Setting;
import dev.ordeal.harness.internal.platform.Platform;
import java.io.File;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Explains why no container engine is usable. The message names the address that was tried, the
 * problem, a fix, and the backends that work without an engine.
 *
 * @param settings the user's Testcontainers settings
 * @param defaults the default socket paths of an engine
 * @param context the current context of the Docker CLI
 */
public record EngineDiagnosis(
    EngineSettings settings, List<Path> defaults, Optional<DockerContext> context) {
  /** The oldest API that Testcontainers can fall back to: that of Docker 17.09. */
  static final String OLDEST_API = "1.32";

  static final String STILL = " The simulated and processes backends need no container engine.";

  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final int BAD_REQUEST = 400;

  static EngineDiagnosis ofThisMachine() {
    var home = Path.of(System.getProperty("user.home", "/"));
    var sockets = new ArrayList<Path>();
    sockets.add(Path.of("/var/run/docker.sock"));
    var runtime = System.getenv("XDG_RUNTIME_DIR");
    if (runtime != null) {
      sockets.add(Path.of(runtime, "docker.sock"));
    }
    sockets.add(home.resolve(".docker/run/docker.sock"));
    return new EngineDiagnosis(
        EngineSettings.ofThisMachine(),
        List.copyOf(sockets),
        DockerContext.current(System.getenv(), home));
  }

  /**
   * Returns the problem with the engine that the user configured, or empty if it works or none is
   * configured. This is checked first, because Testcontainers would silently fall back to another
   * engine.
   */
  public Optional<String> wrongChoice() {
    var problem = certificateProblem();
    if (problem.isPresent()) {
      return problem.map(text -> text + STILL);
    }
    return settings.host().flatMap(this::wrong).map(text -> text + STILL);
  }

  /** Throws a {@link SetupFailure} if {@link #wrongChoice} finds a problem. */
  void refuseWrongChoice() {
    var wrong = wrongChoice();
    if (wrong.isPresent()) {
      throw new SetupFailure(wrong.get());
    }
  }

  /** If the certificate folder is missing, Testcontainers finds no engine, not even a local one. */
  private Optional<String> certificateProblem() {
    var folder = settings.certificateFolder();
    var missing = settings.missingCertificates();
    boolean harmless =
        settings.host().isEmpty()
            && folder.filter(set -> Files.isDirectory(Path.of(set.value()))).isPresent();
    if (!settings.wantsTls() || missing.isEmpty() || harmless) {
      return Optional.empty();
    }
    return Optional.of(
        "DOCKER_TLS_VERIFY enables TLS, but "
            + folder.map(Setting::words).orElse("DOCKER_CERT_PATH is not set, so the client")
            + " has no "
            + String.join(", ", missing)
            + ": set DOCKER_CERT_PATH to the folder that contains ca.pem, cert.pem and key.pem.");
  }

  /** Returns the problem with the engine at the given address, if there is one. */
  public Optional<String> wrong(Setting host) {
    var unsupported = unsupported(host.words(), host.value());
    if (unsupported.isPresent()) {
      return unsupported;
    }
    var wrong =
        probe(
            host.words(),
            host.value(),
            version -> isTooOld(version) ? incompatible(host.words(), version, "") : "");
    return wrong.isEmpty() ? Optional.empty() : Optional.of(wrong);
  }

  /** Explains an address whose scheme no version of Testcontainers supports here. */
  private static Optional<String> unsupported(String words, String host) {
    if (host.startsWith("ssh://")) {
      return Optional.of(words + throughSsh(URI.create(host)));
    }
    boolean windows = Platform.current().isWindows();
    return host.startsWith("npipe:") && !windows
        ? Optional.of(
            words
                + " is a named pipe, which only Windows supports: use unix:///path/to/socket or"
                + " tcp://host:port.")
        : Optional.empty();
  }

  private static String throughSsh(URI host) {
    var user = host.getUserInfo() == null ? "" : host.getUserInfo() + "@";
    var port = host.getPort() < 0 ? "" : "-p " + host.getPort() + " ";
    return " uses SSH, which Testcontainers does not support: forward the engine's socket (ssh -nNT"
        + " -L /tmp/docker.sock:/var/run/docker.sock "
        + port
        + user
        + host.getHost()
        + "), and set DOCKER_HOST=unix:///tmp/docker.sock and TESTCONTAINERS_HOST_OVERRIDE="
        + host.getHost()
        + ".";
  }

  /** Returns an explanation of an exception that Testcontainers threw. */
  String explain(Throwable failure) {
    return cause(failure) + STILL;
  }

  private String cause(Throwable failure) {
    var words = innermost(failure);
    return settings
        .host()
        .map(host -> explain(host.words(), host.value(), words))
        .or(() ->
            defaults.stream()
                .filter(Files::exists)
                .findFirst()
                .map(socket -> explain("The socket " + socket, address(socket), words)))
        .orElseGet(this::nowhere);
  }

  static String address(Path socket) {
    return "unix://" + socket.toUri().getRawPath();
  }

  private String nowhere() {
    return "No container engine found: there is no socket "
        + String.join(" or ", defaults.stream().map(Path::toString).toList())
        + ", and DOCKER_HOST is not set; "
        + context
            .map(EngineDiagnosis::unseen)
            .orElse("start Docker, or set DOCKER_HOST to its address.");
  }

  private static String unseen(DockerContext context) {
    var words = "the Docker context " + context.name();
    return unsupported(words, context.host())
        .orElse(words + " is ignored by Testcontainers: set DOCKER_HOST=" + context.host() + ".");
  }

  /** Returns the newest API version of the engine that Testcontainers will use, if it responds. */
  public Optional<String> newestApi() {
    var engine =
        settings
            .host()
            .map(Setting::value)
            .or(() ->
                defaults.stream().filter(Files::exists).findFirst().map(EngineDiagnosis::address));
    try {
      return engine.isEmpty()
          ? Optional.empty()
          : Optional.of(api(engine.get()).get("/version", TIMEOUT).json())
              .filter(version -> version.has("ApiVersion"))
              .map(version -> text(version.get("ApiVersion")));
    } catch (IOException | TimeoutException | RuntimeException unclear) {
      return Optional.empty();
    }
  }

  private EngineApi api(String host) {
    var uri = URI.create(host);
    boolean local = "unix".equals(uri.getScheme()) || "npipe".equals(uri.getScheme());
    boolean remote = "tcp".equals(uri.getScheme()) && uri.getHost() != null && uri.getPort() > 0;
    if (!local && !remote) {
      throw new IllegalArgumentException(host);
    }
    return new EngineApi(uri, remote && settings.wantsTls() ? settings.certificates().get() : null);
  }

  private String explain(String subject, String host, String words) {
    return probe(subject, host, version -> incompatible(subject, version, words));
  }

  /**
   * Queries an engine's version.
   *
   * @param opinion computes the message for an engine that responds
   * @return that message, or an explanation of why the query failed
   */
  private String probe(String subject, String host, Function<JsonObject, String> opinion) {
    try {
      var response = api(host).get("/version", TIMEOUT);
      if (response.status() == BAD_REQUEST && response.body().contains("HTTPS")) {
        return subject
            + " requires TLS: set DOCKER_TLS_VERIFY=1, and set DOCKER_CERT_PATH to the folder that"
            + " contains ca.pem, cert.pem and key.pem.";
      }
      var version = response.json();
      return version.has("ApiVersion")
          ? opinion.apply(version)
          : subject + " does not serve the Docker API: check the address.";
    } catch (UnknownHostException unknown) {
      return subject + " names an unknown host: check the address.";
    } catch (TimeoutException silent) {
      return subject
          + " did not respond within "
          + TIMEOUT.toSeconds()
          + " s: check the address and the engine's log.";
    } catch (IllegalArgumentException malformed) {
      return subject + " is not a valid address: use unix:///path/to/socket or tcp://host:port.";
    } catch (SSLException untrusted) {
      return untrusted(subject, untrusted);
    } catch (IOException | JsonParseException failure) {
      return unreachable(subject, host, failure);
    }
  }

  private String untrusted(String subject, SSLException failure) {
    var text = innermost(failure);
    return text.contains("Unsupported or unrecognized")
        ? subject + " does not use TLS, but DOCKER_TLS_VERIFY is set: unset it."
        : subject
            + " uses TLS, but the handshake failed with the certificates in "
            + settings.certificateFolder().map(Setting::words).orElse("DOCKER_CERT_PATH")
            + " ("
            + text
            + "): check that folder.";
  }

  private static String unreachable(String subject, String host, Exception failure) {
    var text = String.valueOf(failure.getMessage());
    if (text.toLowerCase(Locale.ROOT).contains("permission denied")) {
      return subject
          + " exists, but the user "
          + Platform.current().user()
          + " may not use it (permission denied): add the user to the group docker and log in"
          + " again, or run a rootless engine.";
    }
    if (host.startsWith("unix://") && !new File(URI.create(host).getPath()).exists()) {
      return subject + " names a socket that does not exist: check the path, or start the engine.";
    }
    if (failure instanceof ConnectException || text.contains("refused")) {
      return subject
          + " has no engine listening on it ("
          + text
          + "): start Docker, or correct DOCKER_HOST.";
    }
    return subject + " does not serve the Docker API (" + text + "): check the address.";
  }

  private static String incompatible(String subject, JsonObject version, String words) {
    var newest = text(version.get("ApiVersion"));
    var engine = subject + " connects to Docker " + text(version.get("Version"));
    if (isTooOld(version)) {
      return engine
          + ", which is too old: it supports API "
          + newest
          + " at most, and Testcontainers needs "
          + OLDEST_API
          + "; upgrade Docker to 17.09 or later.";
    }
    var requested = System.getProperty("api.version");
    return engine
        + ", which responds (API "
        + text(version.get("MinAPIVersion"))
        + " to "
        + newest
        + "), but Testcontainers cannot use it"
        + (requested == null ? "" : " with api.version=" + requested)
        + ": "
        + words
        + ".";
  }

  private static boolean isTooOld(JsonObject version) {
    return compare(text(version.get("ApiVersion")), OLDEST_API) < 0;
  }

  private static String text(@Nullable JsonElement element) {
    return element == null ? "?" : element.getAsString();
  }

  /** Returns the message of the innermost cause that has one. */
  private static String innermost(Throwable failure) {
    var words = String.valueOf(failure.getMessage());
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause.getMessage() != null && !cause.getMessage().isBlank()) {
        words = cause.getMessage();
      }
    }
    return words.strip().replaceAll("\\s+", " ").replaceAll("\\.$", "");
  }

  /** Compares versions such as 1.9 and 1.41 numerically. */
  static int compare(String left, String right) {
    var a = left.split("\\.");
    var b = right.split("\\.");
    int major = Integer.compare(Integer.parseInt(a[0]), Integer.parseInt(b[0]));
    return major != 0 ? major : Integer.compare(Integer.parseInt(a[1]), Integer.parseInt(b[1]));
  }
}
