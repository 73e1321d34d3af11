package dev.ordeal.harness.internal.containers.sidecars;

import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.model.Capability;
import com.github.dockerjava.api.model.Frame;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.internal.containers.engine.Engine;
import dev.ordeal.harness.internal.packets.NetworkNamespace;
import dev.ordeal.harness.internal.packets.Shell;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The container that filters the packets of one node. It has the capability {@code NET_ADMIN}, so
 * neither the node nor this JVM needs any privilege.
 *
 * <p>If the node owned the namespace, a restart would give it a new one without rules. The node
 * would then be reachable across an active partition until a new sidecar had started.
 */
public final class Sidecar extends NetworkOwner implements AutoCloseable {
  /** The prefix of the network mode of a container that uses another container's network. */
  public static final String MODE = "container:";

  private volatile @Nullable NetworkNamespace namespace;
  private volatile @Nullable ByteQueue input;

  Sidecar(Engine engine, String node, String image) {
    super(engine, node, image);
  }

  @Override
  void open(CreateContainerCmd ofNode) {
    try {
      var shell =
          engine.call(
              "starting the network sidecar of " + node,
              () -> attach(start(ofNode, Sidecar::configure)));
      var address = network().getNetworks().values().iterator().next().getIpAddress();
      namespace = NetworkNamespace.open(node, String.valueOf(address), shell);
    } catch (IllegalStateException failure) {
      // No cause: a node's start failure shows only the innermost message.
      throw new SetupFailure(
          "cannot drop packets between containers ("
              + failure.getMessage()
              + "): the engine must allow the capability NET_ADMIN, and the image "
              + image
              + " must have bash and iptables; name another image with -D"
              + SidecarImage.SETTING
              + ", or remove .packets() to cut links with proxies instead");
    }
  }

  private static void configure(CreateContainerCmd command) {
    Objects.requireNonNull(command.getHostConfig())
        .withCapAdd(Capability.NET_ADMIN, Capability.NET_RAW);
    command.withUser("0").withEntrypoint("bash", "-s").withStdinOpen(true).withStdInOnce(true);
  }

  private Shell attach(String container) throws InterruptedException {
    var commands = new ByteQueue();
    input = commands;
    var shell = new Shell("the network sidecar of " + node, commands);
    engine
        .client()
        .attachContainerCmd(container)
        .withStdIn(commands.reader())
        .withStdOut(true)
        .withStdErr(true)
        .withFollowStream(true)
        .exec(new Output(shell))
        .awaitStarted();
    return shell;
  }

  private static final class Output extends ResultCallback.Adapter<Frame> {
    private final Shell shell;

    Output(Shell shell) {
      this.shell = shell;
    }

    @Override
    public void onNext(Frame frame) {
      shell.received(frame.getPayload(), frame.getPayload().length);
    }

    @Override
    public void onError(Throwable failure) {
      onComplete();
    }

    @Override
    public void onComplete() {
      shell.ended();
      super.onComplete();
    }
  }

  /** Returns the node's namespace. The node's container must have been created. */
  NetworkNamespace namespace() {
    return Objects.requireNonNull(namespace, node + " has not been started");
  }

  /** Ends the thread that sends commands. {@code ContainerCleanup} removes the container. */
  @Override
  public void close() {
    var commands = input;
    if (commands != null) {
      commands.close();
    }
  }
}
