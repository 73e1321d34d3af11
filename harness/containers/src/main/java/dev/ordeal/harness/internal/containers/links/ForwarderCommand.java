package dev.ordeal.harness.internal.containers.links;

import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.internal.containers.engine.Engine;
import dev.ordeal.toxiproxy.internal.gateway.ForwarderMain;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * What a container runs to pass the connections to some loopback ports on.
 *
 * @param readyLine what it prints when those ports are open
 */
public record ForwarderCommand(String image, List<String> words, String readyLine) {
  static ForwarderCommand of(Engine engine, Map<Integer, HostPort> routes) {
    var words = new ArrayList<>(List.of(ForwarderMain.class.getName()));
    routes.forEach((port, to) -> words.add(ForwarderMain.route(port, to.host(), to.port())));
    return new ForwarderCommand(ProxyContainer.image(engine), words, ForwarderMain.READY);
  }
}
