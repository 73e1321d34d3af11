package dev.ordeal.harness.cluster.services;

import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.internal.containers.compose.ComposeCli;
import dev.ordeal.harness.internal.containers.compose.ComposeProject;
import dev.ordeal.harness.internal.services.ServiceSpec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Turns a Compose file into a {@link Stack}. The file is resolved by {@code docker compose config},
 * and Ordeal then starts its services as new containers, with a proxy on each link between them.
 *
 * <pre>{@code
 * trial.on(Compose.file(Path.of("compose.yaml")).stack("app"))
 * }</pre>
 *
 * <p>The addresses in the {@code environment} and {@code command} of a file declare ports too. A
 * service's main port is its first declared port, or else the lowest at which a dependent addresses
 * it, or else the only one that its image exposes, or else the lowest in any address of the
 * service.
 *
 * <p>A service is also a job if it exits with code 0 before the run begins, and nothing marks it as
 * a server: it has no dependents, {@code ports}, {@code expose} or {@code healthcheck}, no restart
 * policy other than {@code on-failure}, and no other service has its address. Ordeal waits until
 * such a service exits or listens. If its image exposes no port, it counts as a worker after 10 s,
 * and any later exit is a crash. {@link Service#runsOnce} declares a slow job, and {@link
 * Service#withoutPort} declares a worker and avoids the wait.
 *
 * <p>A service is ready when the {@code test} of its {@code healthcheck} passes. Without one, the
 * image's {@code HEALTHCHECK} applies if a dependent has the condition {@code service_healthy}, and
 * the start fails if that is missing or disabled too. Each field that the file omits comes from the
 * image. Ordeal repeats the check without waiting for the {@code interval}, and limits each attempt
 * to the {@code timeout}. The default start timeout grows to the time that Compose would wait, up
 * to an hour.
 *
 * <p>A missing source of a writable mount in the short syntax, such as {@code ./data:/data}, is an
 * empty folder. Any other missing source fails the start. A container gets a copy of each writable
 * bind mount, whose source may have up to 1 GiB and 200,000 files. Containers that mount the same
 * folder share one copy. Read-only mounts, sockets and system paths such as {@code /dev} and {@code
 * /run} are not copied. A named volume that several containers share survives a fault that erases
 * the data of one of them.
 *
 * <p>The key {@code tty} keeps the standard input open, but allocates no terminal. External
 * networks, secrets and configs, {@code devices}, {@code gpus} and seccomp profiles are not
 * supported.
 *
 * <p>The keys {@code pull_policy}, {@code logging}, {@code stop_grace_period}, {@code develop},
 * {@code attach}, {@code annotations} and {@code domainname} have no effect.
 */
public final class Compose {
  private final ComposeCli cli;

  private Compose(ComposeCli cli) {
    this.cli = cli;
  }

  /** Returns a reader of a Compose file, and of further files that override it. */
  public static Compose file(Path file, Path... overrides) {
    var files = Stream.concat(Stream.of(file), Stream.of(overrides)).toList();
    return new Compose(new ComposeCli(files, Map.of()));
  }

  /** Returns a copy with a value for a variable in the file, or for {@code COMPOSE_PROFILES}. */
  public Compose environment(String name, String value) {
    var all = new HashMap<>(cli.environment());
    all.put(name, value);
    return new Compose(new ComposeCli(cli.files(), all));
  }

  /**
   * Reads the file, and returns its services.
   *
   * @param entry the service to which clients connect
   * @throws SetupFailure if Compose is not installed, or if the file is invalid or has keys that
   *     Ordeal does not support; the message names them all
   */
  public Stack stack(String entry) {
    try {
      var services = new ArrayList<Service>();
      for (ServiceSpec spec : ComposeProject.services(cli)) {
        requireName(spec.name());
        services.add(spec.name().equals(entry) ? 0 : services.size(), new Service(spec, List.of()));
      }
      var stack = new Stack(services);
      stack.service(entry);
      return stack;
    } catch (IllegalArgumentException invalid) {
      throw new SetupFailure(cli + ": " + invalid.getMessage(), invalid);
    }
  }

  private static void requireName(String service) {
    try {
      ServiceNames.checked(service);
    } catch (IllegalArgumentException invalid) {
      throw new IllegalArgumentException(
          invalid.getMessage() + ". Rename the service, and keep its host name as a network alias",
          invalid);
    }
  }
}
