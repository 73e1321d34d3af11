package dev.ordeal.harness.cluster.processes.internal;

import dev.ordeal.harness.internal.platform.Platform;
import dev.ordeal.harness.internal.relay.PortMirror;
import dev.ordeal.harness.internal.sockets.TcpSocket;
import dev.ordeal.results.internal.environment.Daemons;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Puts the nodes' network into a user namespace, which needs no privileges. The nodes get loopback
 * addresses, because only those can be bound both in their namespaces and, by a {@link PortMirror},
 * on the host.
 */
final class RelayUplink implements Uplink {
  private static final String RANGE = "127.19.";

  /** A listener on this port of the subnet's first address reserves the subnet. */
  private static final int RESERVATION_PORT = 6_999;

  /** Starts and kills refresh a node's ports at once. This period covers all other changes. */
  private static final long REFRESH_MILLIS = 500;

  /** Matches a listening socket in the kernel's table; the address is the last 32 bits. */
  private static final Pattern LISTENING =
      Pattern.compile("\\d+: \\p{XDigit}*(\\p{XDigit}{8}):(\\p{XDigit}{4}) 0+:0000 0A ");

  private final Platform platform;
  private final Map<String, NamespaceKeeper> nodes = new ConcurrentHashMap<>();
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(Daemons.named("ordeal-relay-ports"));
  private volatile @Nullable PortMirror mirror;
  private @Nullable ServerSocket reservation;

  RelayUplink(Platform platform) {
    this.platform = platform;
  }

  @Override
  public List<String> createHub() {
    return List.of(program("unshare"), "--user", "--map-root-user", "--net");
  }

  @Override
  public List<String> createNode(NamespaceKeeper hub) {
    return asRoot(hub, program("unshare"), "--net");
  }

  /** Leaves only 127.0.0.1 on the loopback interface, so that the nodes' addresses are routed. */
  @Override
  public String preparation() {
    return """
    echo 1 > /proc/sys/net/ipv4/conf/all/route_localnet
    ip link set dev lo up
    ip route del table local 127.0.0.0/8 dev lo
    """;
  }

  @Override
  @SuppressWarnings("FutureReturnValueIgnored") // The task ends with the timer.
  public String attach(NamespaceKeeper hub) throws IOException {
    var prefix = reserve();
    hub.require("ip addr add " + prefix + "1/24 dev hub");
    var opened = new PortMirror();
    mirror = opened;
    opened.start(enter(hub));
    timer.scheduleWithFixedDelay(
        () -> nodes.forEach(this::refresh), REFRESH_MILLIS, REFRESH_MILLIS, TimeUnit.MILLISECONDS);
    return prefix;
  }

  private String reserve() throws IOException {
    for (int attempt = 0; ; attempt++) {
      var prefix = RANGE + Uplink.subnet(attempt) + ".";
      try {
        reservation = new ServerSocket(RESERVATION_PORT, 1, InetAddress.getByName(prefix + 1));
        return prefix;
      } catch (BindException taken) {
        if (attempt == SUBNETS) {
          throw new IOException("another program listens on port " + RESERVATION_PORT, taken);
        }
      }
    }
  }

  /** A nested user namespace restores the user's own ids: some servers do not run as root. */
  @Override
  public List<String> enter(NamespaceKeeper keeper) {
    return asRoot(
        keeper,
        program("unshare"),
        "--map-user=" + platform.proc().effectiveId("Uid"),
        "--map-group=" + platform.proc().effectiveId("Gid"),
        "--");
  }

  private List<String> asRoot(NamespaceKeeper keeper, String... command) {
    var words = new ArrayList<>(List.of(program("nsenter"), "--target", "" + keeper.pid()));
    words.addAll(List.of("--user", "--net", "--preserve-credentials", "--"));
    words.addAll(List.of(command));
    return words;
  }

  @Override
  public synchronized void refresh(String address, NamespaceKeeper node) {
    nodes.put(address, node);
    var table = TcpSocket.tables(platform.proc(), node.pid()).stream();
    Optional.ofNullable(mirror).ifPresent(open -> open.mirror(address, ports(table, address)));
  }

  /** Returns the ports of the sockets that listen at the address or at all addresses. */
  private static Set<Integer> ports(Stream<String> table, String address) {
    var bytes = ByteBuffer.allocate(Integer.BYTES).order(ByteOrder.nativeOrder());
    Stream.of(address.split("\\.", -1)).forEach(part -> bytes.put((byte) Integer.parseInt(part)));
    var reachable = Set.of(0, bytes.getInt(0));
    return table
        .flatMap(line -> LISTENING.matcher(line).results())
        .filter(socket -> reachable.contains(HexFormat.fromHexDigits(socket.group(1))))
        .map(socket -> HexFormat.fromHexDigits(socket.group(2)))
        .collect(Collectors.toSet());
  }

  @Override
  public Optional<String> broken() {
    return Optional.ofNullable(mirror).flatMap(PortMirror::ending);
  }

  private String program(String name) {
    return platform.program(name).orElseThrow().toString();
  }

  @Override
  public void close() {
    timer.shutdown();
    Optional.ofNullable(mirror).ifPresent(PortMirror::close);
    try {
      if (reservation != null) {
        reservation.close();
      }
    } catch (IOException failure) {
      // The subnet stays reserved until this JVM exits.
    }
  }
}
