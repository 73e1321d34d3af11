package dev.ordeal.harness.internal.services;

import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.Traffic;
import dev.ordeal.harness.internal.debug.Debugging;
import dev.ordeal.harness.internal.nodes.Supervisor;
import dev.ordeal.harness.internal.platform.Platform;
import dev.ordeal.harness.internal.sockets.DirectCalls;
import dev.ordeal.harness.internal.sockets.LocalSockets;
import dev.ordeal.harness.internal.sockets.NodeSockets;
import dev.ordeal.harness.internal.sockets.ProxiedLinks;
import dev.ordeal.harness.internal.sockets.SocketSample;
import dev.ordeal.harness.internal.supervision.Addressing;
import dev.ordeal.harness.internal.supervision.RequestTimes;
import dev.ordeal.toxiproxy.proxy.internal.ports.ListenPorts;
import dev.ordeal.toxiproxy.proxy.internal.ports.UpstreamPorts;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The traffic that a cluster's proxies report, together with the connections that bypass them. */
record ServiceTraffic(ClusterParts parts, Supervisor supervisor, Traffic proxied)
    implements Traffic, ProxiedLinks {
  @Override
  public Ear since(Duration ago) {
    return proxied.since(ago);
  }

  @Override
  public Set<Link> ever() {
    return proxied.ever();
  }

  @Override
  public boolean isAvoidable() {
    return proxied.isAvoidable();
  }

  @Override
  public Map<Link, List<Duration>> unanswered() {
    return proxied.unanswered();
  }

  @Override
  public Set<Link> undetectablySilent() {
    return proxied.undetectablySilent();
  }

  @Override
  public Map<Link, Long> requests() {
    return proxied.requests();
  }

  @Override
  public Optional<RequestTimes> takeClientRequests() {
    return parts.wiring().mesh().takeClientRequests();
  }

  @Override
  public Set<Link> pastTheNetwork() {
    return sample().bypassed().stream().filter(parts.wiring()::carries).collect(Collectors.toSet());
  }

  @Override
  public boolean mayMissBypass() {
    return sample().nodes().entrySet().stream()
        .filter(node -> parts.topology().of(node.getKey()).isStarted())
        .anyMatch(node -> node.getValue().view() == NodeSockets.View.HIDDEN);
  }

  @Override
  public SocketSample sample() {
    var local = new LocalSockets(Platform.current());
    var nodes = new TreeMap<String, NodeSockets>();
    parts.hosts().forEach(host -> nodes.putAll(host.sockets(local)));
    return new SocketSample(
        local,
        nodes,
        port ->
            ListenPorts.contains(port)
                || parts.agents().listenOn(port)
                || Debugging.connectsFrom(port));
  }

  @Override
  public boolean isOfProxy(int clientPort, int serverPort) {
    return UpstreamPorts.contains(clientPort, serverPort);
  }

  @Override
  public boolean wasStarting(String node, long since) {
    return supervisor.wasStarting(node, since);
  }

  @Override
  public long lookups(String node) {
    return parts.lookups(node).get();
  }

  @Override
  public Map<String, String> undeclaredHttp() {
    var found = new HashMap<String, String>();
    var servers = parts.topology().isNamed() ? parts.wiring().servers() : List.<LinkServer>of();
    servers.stream()
        .flatMap(server -> server.meshes().stream())
        .flatMap(mesh -> mesh.schemes().entrySet().stream())
        .forEach(link -> {
          var service = parts.topology().of(link.getKey().to());
          if (!service.isHttp() && service.server().isEmpty()) {
            found.put(service.name(), link.getValue());
          }
        });
    return found;
  }

  @Override
  public boolean servesHttp(String node) {
    var service = parts.topology().of(node);
    return service.isHttp() || undeclaredHttp().containsKey(service.name());
  }

  @Override
  public long unattributed(String node) {
    return parts.advertised().unattributed(node);
  }

  @Override
  public List<Link> takeDisturbed() {
    return parts.wiring().takeDisturbed();
  }

  @Override
  public boolean isOnlyRoute(Link link) {
    return parts.addressing().source(link) == Addressing.Source.NOWHERE;
  }

  @Override
  public DirectCalls directCalls() {
    return parts.directCalls();
  }
}
