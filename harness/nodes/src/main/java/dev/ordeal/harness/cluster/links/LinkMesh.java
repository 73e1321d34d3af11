package dev.ordeal.harness.cluster.links;

import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.Traffic;
import dev.ordeal.harness.internal.links.ControlAddress;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.apiguardian.api.API;

/**
 * Forwards to the internal type of the same name, for programs that used it in earlier releases.
 *
 * @hidden
 */
@API(status = API.Status.INTERNAL)
public final class LinkMesh implements Network, AutoCloseable {
  final dev.ordeal.harness.internal.links.LinkMesh target;

  private LinkMesh(dev.ordeal.harness.internal.links.LinkMesh target) {
    this.target = target;
  }

  public static LinkMesh open(HostPort control, Collection<String> nodes, LinkLayout layout) {
    return new LinkMesh(
        dev.ordeal.harness.internal.links.LinkMesh.open(
            ControlAddress.open(control), nodes, layout));
  }

  public HostPort listening(String from, String to) {
    return target.listening(from, to);
  }

  public HostPort listening(String from, String to, String port) {
    return target.listening(from, to, port);
  }

  public Optional<Traffic> traffic(Supplier<Set<Link>> direct) {
    return target.traffic(direct);
  }

  public void probesComeFrom(Collection<Integer> ports) {
    target.probesComeFrom(ports);
  }

  public void moveTo(String node, HostPort upstream) {
    target.moveTo(node, upstream);
  }

  public void moveTo(String node, String port, HostPort upstream) {
    target.moveTo(node, port, upstream);
  }

  public void drop(String node) {
    target.drop(node);
  }

  public void serveClients(String node, boolean serve) {
    target.serveClients(node, serve);
  }

  @Override
  public Optional<String> objection(Disturbance disturbance) {
    return target.objection(disturbance);
  }

  @Override
  public Optional<String> objection(Set<Link> links, Disturbance disturbance) {
    return target.objection(links, disturbance);
  }

  @Override
  public Imposed impose(Set<Link> links, Disturbance disturbance) {
    return target.impose(links, disturbance);
  }

  @Override
  public void heal() {
    target.heal();
  }

  @Override
  public void close() {
    target.close();
  }
}
