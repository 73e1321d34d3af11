package dev.ordeal.harness.cluster.processes.internal;

import dev.ordeal.harness.internal.platform.Platform;
import java.io.IOException;
import java.util.List;

/** Attaches the host to the nodes' bridge with a veth pair, which requires root. */
record VethUplink(Platform platform) implements Uplink {
  /** Part of the unrouted range for network benchmarks (RFC 2544). */
  private static final String RANGE = "198.19.";

  @Override
  public List<String> createHub() {
    return List.of(program("unshare"), "--net");
  }

  @Override
  public List<String> createNode(NamespaceKeeper hub) {
    return createHub();
  }

  @Override
  public String preparation() {
    return "ip link set dev lo up";
  }

  /** Interface names are unique, so creating one also reserves the subnet. */
  @Override
  public String attach(NamespaceKeeper hub) throws IOException {
    try (var host = new NamespaceKeeper("this machine", List.of(), platform)) {
      for (int attempt = 0; ; attempt++) {
        int number = Uplink.subnet(attempt);
        var name = "ordeal" + number;
        var made =
            host.shell()
                .run("ip link add " + name + " type veth peer name outside netns " + hub.pid());
        if (made.code() == 0) {
          host.require("ip addr add " + RANGE + number + ".1/24 dev " + name);
          host.require("ip link set dev " + name + " up");
          hub.require("ip link set dev outside master hub up");
          return RANGE + number + ".";
        }
        if (!made.output().contains("File exists") || attempt == SUBNETS) {
          throw new IOException("ip: " + made.output());
        }
      }
    }
  }

  @Override
  public List<String> enter(NamespaceKeeper keeper) {
    return List.of(program("nsenter"), "--target", Long.toString(keeper.pid()), "--net", "--");
  }

  private String program(String name) {
    return platform.program(name).orElseThrow().toString();
  }
}
