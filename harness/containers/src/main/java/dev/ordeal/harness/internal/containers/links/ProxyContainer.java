package dev.ordeal.harness.internal.containers.links;

import com.github.dockerjava.api.command.InspectContainerResponse.ContainerState;
import com.github.dockerjava.api.model.ExposedPort;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.Ports;
import com.google.gson.Gson;
import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.internal.Waiting;
import dev.ordeal.harness.internal.containers.engine.Engine;
import dev.ordeal.harness.internal.containers.engine.Images;
import dev.ordeal.harness.internal.containers.engine.Labels;
import dev.ordeal.harness.internal.containers.images.JavaImageBuilder;
import dev.ordeal.harness.internal.containers.swarm.Fleet;
import dev.ordeal.harness.internal.containers.swarm.Machine;
import dev.ordeal.toxiproxy.internal.access.Secret;
import dev.ordeal.toxiproxy.internal.certificates.SelfSigned;
import dev.ordeal.toxiproxy.internal.certificates.TlsIdentity;
import dev.ordeal.toxiproxy.internal.gateway.GatewayMain;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.images.builder.Transferable;

/**
 * The container that runs the proxy server on one machine of a cluster.
 *
 * <p>The server's API listens on the container's loopback interface, where neither nodes nor other
 * hosts can reach it. The only published port is that of a gateway, which requires a secret that
 * exists only in this JVM, and which encrypts if the engine is remote. The original Toxiproxy runs
 * in a second container, which shares the network namespace of the first.
 */
final class ProxyContainer {
  private static final Duration START = Duration.ofSeconds(60);
  private static final Duration POLL = Duration.ofMillis(50);
  private static final int OWNER_READS = 0100400;

  private final Engine engine;
  private final Secret secret = Secret.random();
  private final Optional<TlsIdentity> identity;
  private final GenericContainer<?> container;
  private final Optional<GenericContainer<?>> original;

  /** Configures the container, and obtains its image. */
  ProxyContainer(Fleet fleet, Machine machine, Optional<String> originalImage, long seed) {
    this.engine = machine.engine();
    this.original = originalImage.map(ProxyContainer::originalServer);
    var command =
        Stream.concat(
            Stream.of(GatewayMain.class.getName(), secret.digest()),
            original.isPresent() ? Stream.empty() : Stream.of(Long.toString(seed)));
    this.container =
        Images.container(image(fleet.first()))
            .withCommand(command.toArray(String[]::new))
            .withExposedPorts(GatewayMain.PORT);
    this.identity =
        Engine.isLocal(engine.host())
            ? Optional.empty()
            : Optional.of(SelfSigned.generate(List.of("gateway")));
    identity
        .map(own -> Transferable.of(own.certificatePem() + own.privateKeyPem(), OWNER_READS))
        .ifPresent(file -> container.withCopyToContainer(file, GatewayMain.IDENTITY));
    all().forEach(one -> fleet.provide(one, machine));
  }

  /** Returns the image of Ordeal's proxy server, which is built if necessary. */
  static String image(Engine engine) {
    var classPath = Stream.of(GatewayMain.class, Gson.class).map(JavaImageBuilder::source);
    return JavaImageBuilder.of(classPath.distinct().toList()).build(engine);
  }

  private static GenericContainer<?> originalServer(String image) {
    return Images.container(image)
        .withCommand(
            "-host=" + GatewayMain.ORIGINAL.host(), "-port=" + GatewayMain.ORIGINAL.port());
  }

  private Stream<GenericContainer<?>> all() {
    return Stream.concat(Stream.of(container), original.stream());
  }

  GenericContainer<?> container() {
    return container;
  }

  /**
   * Starts the container, and waits until the API responds. The caller must have set the
   * container's network and labels.
   *
   * @param mayBeDirect whether to try the container's own address before its published port
   */
  NetworkAccess start(boolean mayBeDirect) {
    container.withCreateContainerCmdModifier(
        command -> configure(Objects.requireNonNull(command.getHostConfig())));
    try {
      engine.start(container);
      original.ifPresent(this::startBeside);
    } catch (RuntimeException failure) {
      throw new SetupFailure("the proxy container failed to start: " + failure, failure);
    }
    long deadline = System.nanoTime() + START.toNanos();
    while (true) {
      var access = connect(mayBeDirect);
      if (access.isPresent()) {
        return access.get();
      }
      var ended = ended();
      if (ended.isPresent() || System.nanoTime() - deadline > 0) {
        throw notStarted(ended);
      }
      Waiting.pause(POLL);
    }
  }

  /**
   * External DNS is disabled, because an external server can take seconds to fail the lookup of a
   * dead node. Docker's own resolver then takes ten seconds to fail, so lookups are limited to one
   * attempt of one second.
   */
  static void limitLookups(HostConfig host) {
    host.withDns("127.0.0.1").withDnsSearch(".");
    host.withDnsOptions(List.of("timeout:1", "attempts:1"));
  }

  private void configure(HostConfig host) {
    limitLookups(host);
    engine
        .publishesAt()
        .map(address -> new Ports(ExposedPort.tcp(GatewayMain.PORT), Ports.Binding.bindIp(address)))
        .ifPresent(host::withPortBindings);
  }

  private void startBeside(GenericContainer<?> server) {
    server.withNetworkMode("container:" + container.getContainerId());
    var labels = new HashMap<>(container.getLabels());
    labels.keySet().retainAll(List.of(Labels.CLUSTER, Labels.OWNER, Labels.NODE));
    server.withLabels(labels);
    engine.start(server);
  }

  /**
   * Prefers the container's own address. It is tried again after the published port has responded,
   * because the gateway may have started between the two attempts.
   */
  private Optional<NetworkAccess> connect(boolean mayBeDirect) {
    var direct = connectDirectly(mayBeDirect);
    if (direct.isPresent()) {
      return direct;
    }
    var indirect = access(published(), false);
    var late = connectDirectly(mayBeDirect && indirect.isPresent());
    late.flatMap(any -> indirect).ifPresent(NetworkAccess::close);
    return late.or(() -> indirect);
  }

  private Optional<NetworkAccess> connectDirectly(boolean isAllowed) {
    return container.getContainerInfo().getNetworkSettings().getNetworks().values().stream()
        .findFirst()
        .map(network -> Objects.requireNonNullElse(network.getIpAddress(), ""))
        .filter(address -> isAllowed && !address.isEmpty())
        .flatMap(at -> access(new HostPort(at, GatewayMain.PORT), true));
  }

  private Optional<NetworkAccess> access(HostPort gateway, boolean isDirect) {
    return new NetworkAccess(gateway, isDirect, secret, identity)
        .ifReaching(original.isPresent() ? GatewayMain.ORIGINAL : GatewayMain.API);
  }

  private HostPort published() {
    return new HostPort(engine.host(), container.getMappedPort(GatewayMain.PORT));
  }

  private SetupFailure notStarted(Optional<String> ended) {
    var why =
        ended.orElseGet(() ->
            "did not respond at %s within %d s: check that this JVM can reach the ports of that"
                    .formatted(published(), START.toSeconds())
                + " machine, or set TESTCONTAINERS_HOST_OVERRIDE to an address that it can"
                + " reach");
    var log = all().map(GenericContainer::getLogs).collect(Collectors.joining()).strip();
    return new SetupFailure("the proxy container " + why + "; its log ends with: " + log);
  }

  /** Describes how the container exited, or returns empty if it is running. */
  Optional<String> ended() {
    return all()
        .map(this::state)
        .filter(state -> !Boolean.TRUE.equals(state.getRunning()))
        .map(state -> "ended with exit code " + state.getExitCodeLong())
        .findFirst();
  }

  private ContainerState state(GenericContainer<?> one) {
    return engine.call(
        "inspecting the proxy container",
        () -> engine.client().inspectContainerCmd(one.getContainerId()).exec().getState());
  }
}
