package dev.ordeal.harness.internal.containers.sidecars;

import com.github.dockerjava.api.command.CreateContainerCmd;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.internal.containers.engine.Engine;
import dev.ordeal.harness.internal.containers.engine.OutputUntil;
import dev.ordeal.harness.internal.containers.links.ForwarderCommand;
import java.io.IOException;

/**
 * The container that gives one node the loopback addresses which a cluster advertises. Each leads
 * through the node's own link, as it does for a process.
 */
final class Forwarder extends NetworkOwner {
  private final ForwarderCommand command;

  Forwarder(Engine engine, String node, ForwarderCommand command) {
    super(engine, node, command.image());
    this.command = command;
  }

  @Override
  void open(CreateContainerCmd ofNode) {
    String output =
        engine.call(
            "starting the network sidecar of " + node,
            () -> outputUntilReady(start(ofNode, own -> own.withCmd(command.words()))));
    if (!output.contains(command.readyLine())) {
      throw new SetupFailure("the network sidecar of " + node + " has exited: " + output.strip());
    }
  }

  private String outputUntilReady(String container) throws IOException, InterruptedException {
    var log =
        engine
            .client()
            .logContainerCmd(container)
            .withStdOut(true)
            .withStdErr(true)
            .withFollowStream(true);
    return OutputUntil.read(log, command.readyLine());
  }
}
