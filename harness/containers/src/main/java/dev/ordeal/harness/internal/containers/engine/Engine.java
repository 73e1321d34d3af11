package dev.ordeal.harness.internal.containers.engine;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.exception.DockerException;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.internal.Waiting;
import dev.ordeal.harness.internal.platform.Architecture;
import dev.ordeal.harness.internal.platform.Platform;
import dev.ordeal.harness.internal.platform.Proc;
import dev.ordeal.results.internal.environment.Daemons;
import dev.ordeal.results.internal.environment.Setting;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.dockerclient.DockerClientProviderStrategy;

/**
 * The container engine that Testcontainers finds. Every call to the engine has a timeout and
 * completes even if the calling thread is interrupted, because faults must still be healed and
 * clusters closed after an interrupt.
 */
@SuppressWarnings("UndefinedEquals") // Its futures are compared by identity.
public final class Engine {
  private static final Duration BOUND = Duration.ofSeconds(90);
  private static final int BRIDGE_DIGITS = 12;
  private static final Object LOCK = new Object();
  private static final Set<String> UNOBTAINABLE = ConcurrentHashMap.newKeySet();
  private static @Nullable Engine found;
  private static @Nullable SetupFailure missing;

  private final DockerClient client;
  private final EngineApi api;
  private final String host;
  private final boolean isInSwarm;
  private final Set<Future<?>> inFlight = ConcurrentHashMap.newKeySet();
  private volatile @Nullable String lost;
  private final ExecutorService callers =
      Executors.newCachedThreadPool(Daemons.named("ordeal-engine"));

  public Engine(DockerClient client, EngineApi api, String host) {
    this(client, api, host, false);
  }

  private Engine(DockerClient client, EngineApi api, String host, boolean isInSwarm) {
    this.client = client;
    this.api = api;
    this.host = host;
    this.isInSwarm = isInSwarm;
  }

  /** Returns an engine that is a swarm member and whose machine has the given address. */
  public static Engine inSwarm(DockerClient client, EngineApi api, String address) {
    return new Engine(client, api, address, true);
  }

  /**
   * Returns the container engine that Testcontainers is configured to use. The lookup happens once
   * per JVM.
   *
   * @throws SetupFailure if no engine is usable; the message gives the reason and a fix
   */
  public static Engine find() {
    synchronized (LOCK) {
      if (found == null && missing == null) {
        connect();
      }
      if (missing != null) {
        throw new SetupFailure(String.valueOf(missing.getMessage()), missing);
      }
      return Objects.requireNonNull(found);
    }
  }

  /** Returns the reason why no container engine is usable, or empty if one is. */
  public static Optional<String> problem() {
    try {
      find();
      return Optional.empty();
    } catch (SetupFailure failure) {
      return Optional.of(String.valueOf(failure.getMessage()));
    }
  }

  private static void connect() {
    EngineDiagnosis diagnosis = null;
    try {
      diagnosis = EngineDiagnosis.ofThisMachine();
      diagnosis.refuseWrongChoice();
      ApiVersion.settle(diagnosis.newestApi());
      found = connected(System.getenv());
    } catch (SetupFailure failure) {
      missing = failure;
    } catch (LinkageError failure) {
      missing = new SetupFailure(MixedLibraries.explain(failure), failure);
    } catch (RuntimeException failure) {
      missing =
          new SetupFailure(
              diagnosis == null ? String.valueOf(failure) : diagnosis.explain(failure), failure);
    }
  }

  /** Connects. Testcontainers' own client is created last, because creating it starts Ryuk. */
  private static Engine connected(Map<String, String> environment) {
    MixedLibraries.require();
    var factory = DockerClientFactory.instance();
    var transport = factory.getTransportConfig();
    var client = DockerClientProviderStrategy.getClientForConfig(transport);
    var api = new EngineApi(transport.getDockerHost(), transport.getSslConfig());
    var early = new Engine(client, api, "");
    // An engine for Windows containers counts as none, so that container tests are skipped.
    early.architecture();
    boolean hostKnown = EngineHost.settle(client, api.host(), environment);
    new EnginePreparation(new Images(early), environment, hostKnown).prepare();
    return new Engine(factory.client(), api, factory.dockerHostIpAddress());
  }

  /** Returns the engine's client, which is thread-safe. */
  public DockerClient client() {
    return client;
  }

  /** Returns raw HTTP access, for requests that the client does not support. */
  public EngineApi api() {
    return api;
  }

  /** Records that an image could not be pulled to this engine, so that it is not tried again. */
  void cannotObtain(String image) {
    UNOBTAINABLE.add(api.host() + " " + image);
  }

  /** Returns whether an earlier attempt to pull the image to this engine failed. */
  boolean isUnobtainable(String image) {
    return UNOBTAINABLE.contains(api.host() + " " + image);
  }

  /** Returns whether {@link #start} runs the wait strategies of containers. */
  public boolean runsWaitStrategies() {
    return !isInSwarm;
  }

  /** Starts a Testcontainers container on this engine. */
  public void start(GenericContainer<?> container) {
    if (isInSwarm) {
      new FarStart(container, client).run();
    } else {
      container.start();
    }
  }

  /** Marks the engine as lost: cancels the calls in flight and rejects new ones. */
  public void giveUp(String why) {
    lost = why;
    inFlight.forEach(call -> call.cancel(true));
  }

  /** Returns whether the engine has been marked as lost. */
  public boolean isLost() {
    return lost != null;
  }

  /**
   * Returns the architecture of the engine's machine.
   *
   * @throws SetupFailure if the engine does not run Linux containers
   */
  public Architecture architecture() {
    var info = call("reading its description", () -> client.infoCmd().exec());
    if ("windows".equalsIgnoreCase(info.getOsType())) {
      throw new SetupFailure(
          "the container engine runs Windows containers, but Ordeal needs Linux containers: choose"
              + " \"Switch to Linux containers\" in Docker Desktop");
    }
    return Architecture.named(String.valueOf(info.getArchitecture()));
  }

  /** Returns the host on which the engine publishes container ports. */
  public String host() {
    return host;
  }

  /** Returns the single address on which to publish ports, if one is known to be sufficient. */
  public Optional<String> publishesAt() {
    return isLocal(host) ? Optional.of("127.0.0.1") : Optional.of(host).filter(at -> isInSwarm);
  }

  /**
   * Returns whether an engine that publishes ports on the given host shares this JVM's loopback
   * interface. Only then can this JVM listen in place of a mapped port.
   */
  public static boolean isLocal(String host) {
    var address = new InetSocketAddress(host, 0).getAddress();
    return address != null && address.isLoopbackAddress();
  }

  /**
   * Returns whether this machine is attached to a bridge network of the engine, and so may reach
   * its containers directly. {@code -Dordeal.containers.direct=false} forces the result to false.
   *
   * <p>The bridge is identified by its interface name, which the engine derives from the network
   * id. Its address is not unique: a remote or rootless engine may use the same one.
   */
  public boolean isAttachedTo(String network) {
    if (!Platform.current().isLinux()
        || Setting.CONTAINERS_DIRECT.find().filter("false"::equals).isPresent()) {
      return false;
    }
    try {
      return NetworkInterface.getByName("br-" + network.substring(0, BRIDGE_DIGITS)) != null;
    } catch (SocketException unknown) {
      return false;
    }
  }

  /**
   * Returns whether a container's process runs on this machine and this JVM may inspect it. A
   * process id from a remote engine would refer to an unrelated local process.
   */
  public static boolean isHere(String container, long pid) {
    var process = Proc.LOCAL.of(pid);
    try {
      return Files.readString(process.resolve("cgroup")).contains(container)
          && Files.isReadable(process.resolve("fd"));
    } catch (IOException elsewhere) {
      return false;
    }
  }

  /**
   * Makes a call to the engine.
   *
   * @param what a description of the call, as in "the engine failed while <i>pausing n1</i>"
   * @throws IllegalStateException if the call fails or takes longer than 90 seconds
   */
  public <T extends @Nullable Object> T call(String what, Callable<T> call) {
    return call(what, BOUND, call);
  }

  /** Makes a call to the engine with the given timeout. */
  public <T extends @Nullable Object> T call(String what, Duration bound, Callable<T> call) {
    var running = callers.submit(call);
    inFlight.add(running);
    try {
      if (lost != null) {
        throw new CancellationException();
      }
      return Waiting.get(running, bound.toNanos());
    } catch (CancellationException gone) {
      throw new IllegalStateException(what + " is not possible: " + lost, gone);
    } catch (TimeoutException hangs) {
      throw new IllegalStateException(
          "the container engine did not finish "
              + what
              + " within "
              + bound.toSeconds()
              + " s: it is hung or overloaded; check the engine's log",
          hangs);
    } catch (ExecutionException failure) {
      throw rethrown(what, Objects.requireNonNullElse(failure.getCause(), failure));
    } finally {
      running.cancel(true);
      inFlight.remove(running);
    }
  }

  private static RuntimeException rethrown(String what, Throwable cause) {
    if (cause instanceof SetupFailure setup) {
      return setup;
    }
    var text = cause instanceof DockerException docker ? messageOf(docker) : cause.toString();
    return new IllegalStateException(
        "the container engine failed while " + what + ": " + text, cause);
  }

  private static String messageOf(DockerException refusal) {
    return String.valueOf(refusal.getMessage()).strip();
  }
}
