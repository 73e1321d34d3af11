package dev.ordeal.harness.cluster;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The values that a node needs in order to start and to join its cluster.
 *
 * <p>A connection to an advertised address continues through the link from the node that opened it.
 * If Ordeal cannot find the connection's process, as without {@code lsof} on macOS, this works only
 * if a single node can be the sender. Even the connections of observers then take that node's link.
 * If a connection to a service with several replicas closes before its sender is found, its data
 * bypasses the links, but is dropped while any link to that replica is cut.
 *
 * @param name the name of the node, such as {@code n1}
 * @param listen the address on which the node must listen, for both clients and peers
 * @param peers for each other node, the address that this node must use to reach it. Each address
 *     belongs to a proxy that only this node uses, so that the nemesis can cut that one link.
 * @param data the folder for durable data, as the node sees it
 * @param ports the addresses for each additional port that was declared on the backend, by name
 * @param endpoints in a cluster of services, the address through which this node must reach each
 *     port of each node
 * @param advertised in a cluster of services, the address that each node that Ordeal starts must
 *     advertise for each of its ports, if it sends its own address to its clients
 * @param trust the certificates of the cluster's HTTPS links, if it has any
 */
public record NodePlace(
    String name,
    HostPort listen,
    SortedMap<String, HostPort> peers,
    String data,
    SortedMap<String, Port> ports,
    List<Endpoint> endpoints,
    List<Endpoint> advertised,
    Optional<TrustFiles> trust) {
  /**
   * The paths of two files with the same certificates, as the node sees them.
   *
   * @param pem a file in PEM format
   * @param pkcs12 a PKCS #12 trust store with the password {@code changeit}
   */
  public record TrustFiles(String pem, String pkcs12) {}

  /**
   * The address through which a node reaches a port of a node of some service.
   *
   * @param service the name of the service
   * @param node the name of the node
   * @param port the name of the port, which is empty for the main port
   * @param address an address that leads through the link from the node that connects to it
   */
  public record Endpoint(String service, String node, String port, HostPort address) {}

  /**
   * The addresses for an additional named port.
   *
   * @param listen the address on which the node must listen
   * @param peers for each other node, the address at which this node reaches that port
   */
  public record Port(HostPort listen, SortedMap<String, HostPort> peers) {

    /**
     * Creates the addresses for a named port. The map of peer addresses is copied, and the copy is
     * unmodifiable.
     */
    public Port {
      peers = Collections.unmodifiableSortedMap(new TreeMap<>(peers));
    }
  }

  /** Creates an instance with unmodifiable copies of the maps. */
  public NodePlace {
    peers = Collections.unmodifiableSortedMap(new TreeMap<>(peers));
    ports = Collections.unmodifiableSortedMap(new TreeMap<>(ports));
    endpoints = List.copyOf(endpoints);
    advertised = List.copyOf(advertised);
  }

  /**
   * Returns the address on which the node must listen for the named port.
   *
   * @throws IllegalArgumentException if there is no such port
   */
  public HostPort listen(String port) {
    return port(port).listen();
  }

  /**
   * Returns, for each other node, the address at which this node reaches the named port.
   *
   * @throws IllegalArgumentException if there is no such port
   */
  public SortedMap<String, HostPort> peers(String port) {
    return port(port).peers();
  }

  /**
   * Returns the address through which this node must reach the main port of a service.
   *
   * @param service the name of a node, or of a service, which stands for its first node
   * @throws IllegalArgumentException if there is no such service
   */
  public HostPort service(String service) {
    return service(service, "");
  }

  /** Returns the address of a named port, as {@link #service(String)} does for the main port. */
  public HostPort service(String service, String port) {
    return addresses(endpoints, service, port).stream()
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "there is no service %s%s; the services with ports are %s"
                    .formatted(service, port.isEmpty() ? "" : " with a port " + port, services())));
  }

  static List<HostPort> addresses(List<Endpoint> all, String service, String port) {
    return all.stream()
        .filter(one -> one.service().equals(service) || one.node().equals(service))
        .filter(one -> one.port().equals(port))
        .map(Endpoint::address)
        .toList();
  }

  List<String> services() {
    return endpoints.stream().map(Endpoint::service).distinct().toList();
  }

  private Port port(String port) {
    var found = ports.get(port);
    if (found == null) {
      throw new IllegalArgumentException(
          name
              + " has no port named "
              + port
              + ", only "
              + ports.keySet()
              + ": declare the port on the backend");
    }
    return found;
  }

  /**
   * Replaces the placeholders in a text, such as an argument or a configuration file, with the
   * values of this node. The placeholders are {@code ${name}}, {@code ${number}} (2 for n2), {@code
   * ${data}}, {@code ${host}}, {@code ${port}}, {@code ${address}} (host and port) and {@code
   * ${addresses}} (those of all nodes, separated by commas). The last four can refer to another
   * node, as in {@code ${n1.host}}, or to a named port, as in {@code ${peer.port}} and {@code
   * ${n1.peer.port}}.
   *
   * <p>The name of a service works like that of a node, as in {@code ${db.address}}. The word
   * {@code advertised} before the last part selects an {@linkplain #advertised advertised address},
   * as in {@code ${advertised.port}} and {@code ${cache.bus.advertised.addresses}}.
   *
   * <p>{@code ${trust.pem}} and {@code ${trust.pkcs12}} are the paths of the {@linkplain #trust
   * certificates} of HTTPS links.
   *
   * <p>To keep other text of this form, such as a shell's variable, double the dollar sign: {@code
   * $${HOME}}.
   *
   * @throws SetupFailure if a placeholder is unknown; the message lists the valid ones
   */
  public String fill(String text) {
    return new PlaceText(this).fill(text);
  }

  /** Returns the peers in the form {@code n2=127.0.0.1:4002,n3=127.0.0.1:4003}. */
  public String peersText() {
    return text(peers);
  }

  /** Returns the peers' addresses for the named port, formatted like {@link #peersText()}. */
  public String peersText(String port) {
    return text(peers(port));
  }

  /**
   * Returns the addresses of the peers and of this node, by name. Many servers expect such a list.
   */
  public SortedMap<String, HostPort> all() {
    return with(listen, peers);
  }

  /** Returns the addresses of the peers and of this node for the named port, by node name. */
  public SortedMap<String, HostPort> all(String port) {
    return with(listen(port), peers(port));
  }

  private SortedMap<String, HostPort> with(HostPort itself, SortedMap<String, HostPort> others) {
    var all = new TreeMap<>(others);
    all.put(name, itself);
    return all;
  }

  /**
   * Returns the addresses of all nodes in the form {@code
   * n1=127.0.0.1:4001,n2=127.0.0.1:4002,n3=127.0.0.1:4003}.
   */
  public String allText() {
    return text(all());
  }

  /** Returns the addresses of all nodes for the named port, formatted like {@link #allText()}. */
  public String allText(String port) {
    return text(all(port));
  }

  private static String text(SortedMap<String, HostPort> peers) {
    var text = new StringBuilder();
    peers.forEach((peer, address) ->
        text.append(text.isEmpty() ? "" : ",").append(peer).append('=').append(address));
    return text.toString();
  }
}
