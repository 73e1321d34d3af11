package dev.ordeal.harness.internal.hosts;

import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.results.internal.environment.Daemons;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** The SSH connection that forwards local ports to the nodes of a host, once one needs that. */
final class Tunnel {
  private final HostConnection host;
  private final List<HostPort> targets;
  private volatile Map<HostPort, HostPort> entrances = Map.of();
  private volatile CompletableFuture<Boolean> echo = new CompletableFuture<>();

  /** Creates a closed tunnel to the addresses of all nodes on a host. */
  Tunnel(HostConnection host, List<HostPort> targets) {
    this.host = host;
    this.targets = targets;
  }

  /**
   * Opens the tunnel, unless it is open. It ends with the connection to its host.
   *
   * @param freePort returns a local address that is not in use
   */
  synchronized void open(Supplier<HostPort> freePort) {
    if (isOpen() || targets.isEmpty()) {
      return;
    }
    var taken = new HashMap<HostPort, HostPort>();
    targets.forEach(target -> taken.put(target, freePort.get()));
    var channel =
        host.channel("cat", targets.stream().map(one -> taken.get(one) + ":" + one).toList());
    entrances = taken;
    String name = "the tunnel to its nodes";
    Daemons.start("ordeal-tunnel-echo-" + host.name(), () -> readEchoes(channel, name));
    // A tunnel that stalls must not pass for a node that does not serve its clients.
    Daemons.start(
        "ordeal-tunnel-" + host.name(), () -> host.keepChecking(name, () -> send(channel)));
  }

  boolean isOpen() {
    return !entrances.isEmpty();
  }

  /** Returns the local address that leads to an address of a node. The tunnel must be open. */
  HostPort entrance(HostPort target) {
    return Objects.requireNonNull(entrances.get(target));
  }

  private CompletableFuture<?> send(SshChannel channel) {
    var next = new CompletableFuture<Boolean>();
    echo = next;
    try {
      channel.output().write('\n');
      channel.output().flush();
    } catch (IOException closed) {
      // The reader reports the end.
    }
    return next;
  }

  private void readEchoes(SshChannel channel, String name) {
    try (channel) {
      while (channel.input().read() >= 0) {
        echo.complete(true);
      }
    } catch (IOException closed) {
      // The same as the end of the input.
    }
    host.lose(name + " has ended");
  }
}
