package dev.ordeal.harness.cluster.services;

import dev.ordeal.harness.cluster.Grudge;
import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.running.internal.RunningRunner;
import dev.ordeal.harness.internal.services.ClusterParts;
import dev.ordeal.harness.internal.services.LinkServer;
import dev.ordeal.harness.internal.services.StandingLink;
import dev.ordeal.harness.internal.services.StubSource;

/**
 * A link that exists before a trial begins, from an application that the test starts itself to one
 * of its dependencies. Give the application {@link #address()} in place of the dependency's own
 * address. Outside a trial, the link only forwards.
 *
 * <pre>{@code
 * static final FaultLink TO_DB = FaultLink.between("app", Service.container("db", postgres));
 *
 * registry.add("spring.datasource.url", () -> "jdbc:postgresql://" + TO_DB.address() + "/test");
 *
 * trial.on(Stack.of(Service.running("app", () -> "127.0.0.1:" + port).dependsOn(TO_DB)))
 * }</pre>
 *
 * <p>When a trial's cluster closes, all connections through the link are closed, so that no fault
 * outlives the trial. One cluster at a time can use a link.
 */
public final class FaultLink implements AutoCloseable {
  private final String from;
  private final Service to;
  private final StandingLink link;

  private FaultLink(String from, Service to) {
    this.from = ServiceNames.checked(from);
    this.to = to;
    this.link =
        new StandingLink(new Grudge.Link(from, to.name()), this::upstream, to.spec().certificate());
  }

  /**
   * Returns a link, which begins to listen when its address is first needed.
   *
   * @param from the name of the application's service
   * @param to a running service, or a Testcontainers object that is running by then
   * @throws IllegalArgumentException if it is an HTTPS service without a certificate, or a {@link
   *     Service#stub}
   */
  public static FaultLink between(String from, Service to) {
    if (to.spec().isHttps() && to.spec().certificate().isEmpty()) {
      throw new IllegalArgumentException(
          ("%s starts before a trial can generate a certificate for %s: pass"
                  + " TlsCertificate.generate() to https(...), and make %s trust it")
              .formatted(from, to.name(), from));
    }
    if (to.spec().runner() instanceof RunningRunner running
        && running.addresses().stream().anyMatch(StubSource.class::isInstance)) {
      throw new IllegalArgumentException(
          "%s starts before a stack creates the stub %s: start it yourself, and use Service.running"
              .formatted(from, to.name()));
    }
    return new FaultLink(from, to);
  }

  private HostPort upstream() {
    if (to.spec().runner().resolve(to.spec()).runner() instanceof RunningRunner running) {
      return running.address(0, to.name());
    }
    throw new SetupFailure(
        ("%s must be running before %s connects to it: start its container first, or use"
                + " Service.running")
            .formatted(to.name(), from));
  }

  /**
   * Returns the loopback address to which the application must connect. It never changes.
   *
   * @throws SetupFailure if the dependency is not running
   */
  public HostPort address() {
    return link.address();
  }

  String from() {
    return from;
  }

  Service to() {
    return to;
  }

  LinkServer join(ClusterParts parts) {
    return link.lend();
  }

  /** Stops listening, and closes all connections. Otherwise the link ends with this JVM. */
  @Override
  public void close() {
    link.close();
  }
}
