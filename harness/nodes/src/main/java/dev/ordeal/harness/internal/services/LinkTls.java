package dev.ordeal.harness.internal.services;

import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.internal.links.LinkLayout;
import dev.ordeal.harness.internal.links.LinkMesh;
import dev.ordeal.harness.internal.links.ProxyTls;
import dev.ordeal.harness.internal.nodes.HttpQuestion;
import dev.ordeal.toxiproxy.internal.certificates.SelfSigned;
import dev.ordeal.toxiproxy.internal.certificates.TlsIdentity;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Makes the links to a cluster's HTTPS services decrypt their traffic. */
public final class LinkTls {
  /** The hosts at which senders reach their proxies. */
  private static final List<String> PROXY_HOSTS = List.of("localhost", "127.0.0.1", "::1", "links");

  private static final int HTTPS_PORT = 443;

  private final Topology topology;
  private final Wiring wiring;

  /** The certificate of the links to each HTTPS service, by its name. */
  private final Map<String, TlsIdentity> identities = new LinkedHashMap<>();

  /** Generates a certificate for each HTTPS service that has none. */
  LinkTls(Topology topology, Wiring wiring) {
    this.topology = topology;
    this.wiring = wiring;
    for (ServiceSpec service : topology.services()) {
      if (service.isHttps()) {
        identities.put(service.name(), service.certificate().orElseGet(() -> generate(service)));
      }
    }
  }

  private static TlsIdentity generate(ServiceSpec service) {
    return generate(
        Stream.of(
                List.of(service.name()),
                service.nodeNames(),
                service.aliases(),
                service.linkNames())
            .flatMap(List::stream)
            .toList());
  }

  /**
   * Returns a certificate for some hosts, and for the names that Ordeal gives to their proxies. The
   * wildcard covers services that are not among the hosts, but not every client accepts it.
   */
  public static TlsIdentity generate(List<String> hosts) {
    var all = new ArrayList<>(PROXY_HOSTS);
    all.addAll(hosts);
    hosts.stream().filter(host -> host.matches("[\\w-]+")).map(HostNames::name).forEach(all::add);
    all.add(HostNames.name("*"));
    return SelfSigned.generate(all);
  }

  /**
   * Gives an HTTPS service a port number, so that containers reach it under its own name, and makes
   * its readiness check use TLS.
   */
  static ServiceSpec resolve(ServiceSpec service) {
    if (!service.isHttps() || service.ports().isEmpty()) {
      return service;
    }
    var nodes = service.nodes();
    var secure =
        nodes.readyWhen() instanceof HttpQuestion check
            ? service.with(nodes.withReadyWhen(check.overTls()))
            : service;
    boolean mayNumber =
        service.number(LinkLayout.FIRST) == ServiceSpec.UNNUMBERED
            && service.ports().stream().noneMatch(port -> service.number(port) == HTTPS_PORT);
    return mayNumber ? secure.withPort(LinkLayout.FIRST, HTTPS_PORT) : secure;
  }

  List<TlsIdentity> identities() {
    return identities.values().stream().distinct().toList();
  }

  /** Gives the proxies their certificates. No node may have started yet. */
  void terminate() {
    for (ProxyTls server : servers()) {
      identities.forEach((service, identity) ->
          server.terminate(
              link -> topology.of(link.to()).name().equals(service) && isDecrypted(link),
              identity.certificatePem(),
              identity.privateKeyPem()));
    }
  }

  private List<ProxyTls> servers() {
    return wiring.servers().stream()
        .filter(any -> !identities.isEmpty())
        .flatMap(server -> server.meshes().stream())
        .map(LinkMesh::tls)
        .toList();
  }

  /** The test's clients and a service's own replicas cannot know a generated certificate. */
  private boolean isDecrypted(Link link) {
    var service = topology.of(link.to());
    boolean isOwn =
        link.from().equals(Network.CLIENTS) || service.nodeNames().contains(link.from());
    return !isOwn || service.certificate().isPresent();
  }

  /** Returns why one side of a link has never accepted the proxy's TLS, if that is so. */
  Optional<String> broken() {
    return servers().stream().flatMap(server -> server.failure().stream()).findFirst();
  }
}
