package dev.ordeal.harness.internal.links;

import dev.ordeal.harness.cluster.HostPort;
import java.util.function.Function;

/**
 * A link layout whose proxies listen on free loopback ports.
 *
 * @param upstreams maps a node's name to the address that its proxies forward to
 */
record LoopbackLayout(Function<String, HostPort> upstreams) implements LinkLayout {
  @Override
  public HostPort listen(String from, String to) {
    return new HostPort("127.0.0.1", 0);
  }

  @Override
  public HostPort upstream(String to) {
    return upstreams.apply(to);
  }
}
