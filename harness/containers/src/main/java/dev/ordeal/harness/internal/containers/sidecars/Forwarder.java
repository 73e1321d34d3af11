package dev.ordeal.harness.internal.containers.sidecars;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.model.Frame;
import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.internal.containers.engine.Engine;
import dev.ordeal.toxiproxy.internal.gateway.ForwarderMain;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The container that gives one node the loopback addresses which a cluster advertises. Each leads
 * through the node's own link, as it does for a process.
 */
final class Forwarder extends NetworkOwner {
  private final List<String> command = new ArrayList<>(List.of(ForwarderMain.class.getName()));

  /**
   * Prepares the container.
   *
   * @param image that of Ordeal's proxy server
   * @param routes where the connections to each loopback port continue
   */
  Forwarder(Engine engine, String node, String image, Map<Integer, HostPort> routes) {
    super(engine, node, image);
    routes.forEach((port, to) -> command.add(ForwarderMain.route(port, to.host(), to.port())));
  }

  @Override
  void open(CreateContainerCmd ofNode) {
    String output =
        engine.call(
            "starting the network sidecar of " + node,
            () -> outputUntilReady(start(ofNode, own -> own.withCmd(command))));
    if (!output.contains(ForwarderMain.READY)) {
      throw new SetupFailure("the network sidecar of " + node + " has exited: " + output.strip());
    }
  }

  private String outputUntilReady(String container) throws IOException, InterruptedException {
    var text = new StringBuffer();
    try (var output =
        new ResultCallback.Adapter<Frame>() {
          @Override
          public void onNext(Frame frame) {
            text.append(new String(frame.getPayload(), UTF_8));
            if (text.indexOf(ForwarderMain.READY) >= 0) {
              onComplete();
            }
          }
        }) {
      engine
          .client()
          .logContainerCmd(container)
          .withStdOut(true)
          .withStdErr(true)
          .withFollowStream(true)
          .exec(output)
          .awaitCompletion();
    }
    return text.toString();
  }
}
