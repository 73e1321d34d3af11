package dev.ordeal.harness.cluster.services;

import dev.ordeal.harness.internal.nodes.NodeSettings;
import dev.ordeal.harness.internal.services.KnownServer;
import dev.ordeal.harness.internal.services.Runner;
import dev.ordeal.harness.internal.services.ServiceSpec;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Decides whether services can connect to each other without proxies. */
final class PacketServices {
  /** The local servers whose default accounts accept only connections from loopback. */
  private static final Set<KnownServer> LOOPBACK_ONLY =
      Set.of(KnownServer.POSTGRESQL, KnownServer.MARIADB, KnownServer.RABBITMQ);

  private PacketServices() {}

  /** Throws an {@link IllegalArgumentException} for the first service that cannot run on hosts. */
  static void requireForHosts(List<ServiceSpec> services) {
    for (ServiceSpec service : services) {
      var obstacle = obstacleOnHosts(service).or(() -> obstacle(service, service));
      if (obstacle.isPresent()) {
        throw new IllegalArgumentException(
            service.name() + " cannot run on hosts: " + obstacle.get());
      }
    }
  }

  private static Optional<String> obstacleOnHosts(ServiceSpec service) {
    if (service.kind() != Runner.Kind.PROCESSES) {
      return Optional.of("it is no process. Start it with Service.process or Service.java");
    }
    return service
        .server()
        .filter(any -> !service.isReplicated())
        .map(any -> "it uses this machine's installation. Start it with Service.process");
  }

  /** Throws an {@link IllegalArgumentException} for the first that cannot have packets(). */
  static void require(List<ServiceSpec> services) {
    var started = services.stream().filter(ServiceSpec::isStarted).findFirst();
    for (ServiceSpec service : services) {
      var obstacle = obstacle(service, started.orElse(service));
      if (obstacle.isPresent()) {
        throw new IllegalArgumentException(
            "packets() cannot be used with %s: %s, or remove packets()"
                .formatted(service.name(), obstacle.get()));
      }
    }
  }

  private static Optional<String> obstacle(ServiceSpec service, ServiceSpec first) {
    if (!service.isStarted()) {
      return Optional.of(
          "Ordeal does not start it, and so cannot filter its packets. Run it as a process or"
              + " container");
    } else if (service.kind() != first.kind()) {
      return Optional.of(
          "it runs as %s and %s as %s, which share no network. Run all services in the same way"
              .formatted(service.kind().word(), first.name(), first.kind().word()));
    } else if (service.isHttps()) {
      return Optional.of(
          "https() needs a proxy that decrypts its links, but nodes connect directly. Remove"
              + " https() and trust the server's own certificate");
    } else if (service.nodes().has(NodeSettings.Option.HOST_NAME)) {
      return Optional.of(
          "its host name leads to a proxy, but nodes connect directly. Remove withHostName()");
    } else if (service.kind() == Runner.Kind.CONTAINERS && service.isReplicated()) {
      return Optional.of(
          "its containers advertise addresses that lead through the proxies. Run all services as"
              + " processes");
    } else if (service.kind() == Runner.Kind.PROCESSES
        && !service.isReplicated()
        && service.server().filter(LOOPBACK_ONLY::contains).isPresent()) {
      return Optional.of(
          "this local server accepts only connections from loopback, but each node has its own"
              + " IP address. Run all services as containers, or start it with Service.process"
              + " and your own accounts");
    }
    return Optional.empty();
  }
}
