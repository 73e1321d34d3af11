package dev.ordeal.harness.internal.containers.swarm;

import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.internal.containers.engine.DockerContext;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * The connection details of a container engine, resolved in the same way as by the Docker CLI.
 *
 * @param words the text from which {@link #of} recreates this object
 * @param host the engine's address, in the format of {@code DOCKER_HOST}
 * @param certificates the folder with the TLS certificates, if any are needed
 */
record EngineAccess(String words, URI host, Optional<Path> certificates) {
  /** Separates an endpoint from the address of another machine that uses the same settings. */
  private static final char ALIKE = '#';

  private static final String LOCAL = "unix:///var/run/docker.sock";

  /** Resolves the name of a Docker context, or an address such as {@code ssh://user@host}. */
  static EngineAccess of(String words) {
    return of(words, System.getenv(), Path.of(System.getProperty("user.home", "/")));
  }

  static EngineAccess of(String words, Map<String, String> environment, Path home) {
    int alike = words.indexOf(ALIKE);
    if (alike > 0) {
      return of(words.substring(0, alike), environment, home).to(words.substring(alike + 1));
    }
    if (words.contains("://")) {
      return new EngineAccess(words, uri(words), certificates(words, environment));
    }
    if (words.equals("default")) {
      var host = environment.getOrDefault("DOCKER_HOST", LOCAL);
      return new EngineAccess(words, uri(host), certificates(host, environment));
    }
    return DockerContext.named(words, environment, home)
        .map(found -> new EngineAccess(words, uri(found.host()), found.certificates()))
        .orElseThrow(() ->
            new SetupFailure(
                "Docker has no context "
                    + words
                    + ": see docker context ls, or specify an address such as"
                    + " ssh://user@host"));
  }

  private static URI uri(String host) {
    try {
      return new URI(host);
    } catch (URISyntaxException malformed) {
      throw new SetupFailure(
          host + " is not a valid engine address: use ssh://user@host or tcp://host:port",
          malformed);
    }
  }

  /** As with the Docker CLI, the TLS variables apply only to TCP addresses. */
  private static Optional<Path> certificates(String host, Map<String, String> environment) {
    return Optional.ofNullable(environment.get("DOCKER_CERT_PATH"))
        .filter(path -> host.startsWith("tcp:"))
        .filter(path -> !environment.getOrDefault("DOCKER_TLS_VERIFY", "").isEmpty())
        .map(Path::of);
  }

  /** Returns whether the address has a host part that can be replaced to reach other machines. */
  boolean leadsElsewhere() {
    return host.getHost() != null;
  }

  /** Returns the details for another machine, with the same user, port and certificates. */
  EngineAccess to(String address) {
    try {
      var there =
          new URI(
              host.getScheme(),
              host.getUserInfo(),
              address,
              host.getPort(),
              host.getPath(),
              null,
              null);
      return new EngineAccess(words + ALIKE + address, there, certificates);
    } catch (URISyntaxException malformed) {
      throw new SetupFailure(address + " is not a valid machine address", malformed);
    }
  }
}
