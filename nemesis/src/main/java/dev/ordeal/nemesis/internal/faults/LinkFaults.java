package dev.ordeal.nemesis.internal.faults;

import dev.ordeal.checkers.internal.events.Impact;
import dev.ordeal.checkers.internal.events.Impact.Caveat;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Grudge;
import dev.ordeal.harness.cluster.Machines;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.Network.Cut;
import dev.ordeal.harness.cluster.Network.Disturbance;
import dev.ordeal.harness.cluster.Network.Disturbance.Narrowed;
import dev.ordeal.harness.cluster.Network.Disturbance.Resetting;
import dev.ordeal.harness.cluster.Network.Disturbance.Severed;
import dev.ordeal.harness.cluster.Network.Disturbance.Slowed;
import dev.ordeal.harness.cluster.Probes;
import dev.ordeal.nemesis.internal.evidence.LinkObserver;
import dev.ordeal.nemesis.internal.evidence.LinkProbe;
import dev.ordeal.nemesis.internal.evidence.LinkTraffic;
import dev.ordeal.nemesis.internal.injection.Capabilities;
import dev.ordeal.nemesis.internal.injection.Effect;
import dev.ordeal.nemesis.internal.injection.FaultKind;
import dev.ordeal.nemesis.internal.injection.Mechanism;
import dev.ordeal.nemesis.internal.injection.Parameters;
import dev.ordeal.nemesis.internal.injection.Undo;
import dev.ordeal.nemesis.internal.injection.ValueType;
import dev.ordeal.nemesis.internal.literals.TimeText;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Network faults on the links between nodes, and between nodes and clients. A fault is confirmed if
 * a probe detects it and the system itself uses one of the links.
 */
public final class LinkFaults {
  /** The parameter that lets a network fault be confirmed without traffic from the system. */
  public static final String TRAFFIC = "traffic";

  /** The only value of {@link #TRAFFIC}. */
  public static final String NONE = "none";

  /** Cuts links. */
  public static final FaultKind PARTITION =
      FaultKind.of("partition shape cut", "heal-partition", does("cut links", LinkFaults::cut));

  /** Adds latency to links. */
  public static final FaultKind SLOW =
      FaultKind.of(
          "slow shape latency jitter", "heal-slow", does("add latency to links", LinkFaults::slow));

  /** Limits the bandwidth of links. */
  public static final FaultKind NARROW =
      FaultKind.of(
              "narrow shape",
              "heal-narrow",
              does("limit the bandwidth of links", LinkFaults::narrow))
          .with("width", ValueType.BANDWIDTH);

  /** Resets connections. */
  public static final FaultKind RESET =
      FaultKind.of("reset shape", "heal-reset", does("reset connections", any -> new Resetting()));

  static final List<FaultKind> KINDS = List.of(PARTITION, SLOW, NARROW, RESET);

  /**
   * How long an injection normally waits for its probe once the fault is active. The heal waits for
   * the injection, so a probe can see a very short fault, while longer faults still heal on time.
   */
  private static final Duration PROBE_WAIT = Duration.ofMillis(500);

  /** The longest such wait: on a busy machine, or after a heal has cut a probe short. */
  private static final Duration LONGEST_PROBE_WAIT = Duration.ofSeconds(4);

  private LinkFaults() {}

  /** If the baseline probe and the injection were slow, the next probe will be slow as well. */
  private static Duration probeWait(Duration preparation) {
    Duration scaled = preparation.multipliedBy(2);
    return Collections.min(
        List.of(LONGEST_PROBE_WAIT, Collections.max(List.of(PROBE_WAIT, scaled))));
  }

  private static Supplier<Mechanism> does(
      String what, Function<Parameters, Disturbance> disturbance) {
    return () -> new Disturbing(what, disturbance, new AtomicBoolean());
  }

  private static Disturbance cut(Parameters parameters) {
    return new Severed(Cut.valueOf(parameters.text("cut").toUpperCase(Locale.ROOT)));
  }

  private static Disturbance slow(Parameters parameters) {
    var jitter =
        parameters.has("jitter") ? TimeText.parse(parameters.text("jitter")) : Duration.ZERO;
    return new Slowed(TimeText.parse(parameters.text("latency")), jitter);
  }

  private static Disturbance narrow(Parameters parameters) {
    return new Narrowed(Long.parseLong(parameters.text("width").replace(" bytes/s", "")));
  }

  /**
   * Injects one kind of network fault.
   *
   * @param what the action, such as {@code cut links}, for the message that a backend cannot do it
   * @param disturbance derives the disturbance from the fault's parameters
   * @param wasCutShort whether the last heal came before its probe had finished
   */
  private record Disturbing(
      String what, Function<Parameters, Disturbance> disturbance, AtomicBoolean wasCutShort)
      implements Mechanism {

    @Override
    public void requireSupport(Parameters parameters, Cluster cluster) {
      var network = Capabilities.require(cluster, Network.class, what);
      var wanted = disturbance.apply(parameters);
      var links = parameters.links(cluster).get().links();
      // Nodes that share a machine may be inseparable, which only some draws of a shape show.
      var choices =
          cluster.capability(Machines.class).isPresent()
              ? parameters.someChoices(cluster)
              : List.of(links);
      choices.forEach(one -> Capabilities.requireNo(cluster, what, network.objection(one, wanted)));
      var probes = cluster.capability(Probes.class);
      Capabilities.requireNo(
          cluster,
          what + " and confirm the effect",
          probes.flatMap(looking -> looking.objection(links, wanted)));
      probes.ifPresent(looking -> looking.prepare(cluster.nodes()));
    }

    @Override
    public Effect inject(Parameters parameters, Cluster cluster, Undo undo)
        throws InterruptedException {

      var network = Capabilities.require(cluster, Network.class, what);
      boolean expectsNoTraffic = parameters.has(TRAFFIC);
      var traffic =
          expectsNoTraffic
              ? LinkTraffic.ignored(cluster)
              : LinkTraffic.shortlyBefore(cluster, undo.links().sinceStart());
      Grudge grudge = traffic.firstInUse(parameters.links(cluster));
      Disturbance wanted = disturbance.apply(parameters);
      traffic.prepareFor(wanted, grudge.links());
      long start = System.nanoTime();
      var probe =
          LinkProbe.at(cluster, grudge.links(), wanted, parameters.request().id().isOfExperiment());
      var claim = undo.links().claim(grudge.links());
      undo.add(claim::release);
      undo.add(network.impose(grudge.links(), wanted)::lift);
      traffic.afterInjection(grudge.links());
      Impact done = parameters.impactOn(grudge);

      var observer = new LinkObserver(cluster, probe, claim, traffic);
      undo.add(() -> wasCutShort.set(observer.end()));
      observer.begin(
          wasCutShort.get()
              ? LONGEST_PROBE_WAIT
              : probeWait(Duration.ofNanos(System.nanoTime() - start)));
      if (!expectsNoTraffic && !traffic.isObservable()) {
        done = done.with(Caveat.TRAFFIC_UNVERIFIED);
      }
      var decided = observer.decided();
      if (decided.isEmpty()) {
        undo.probeAtHeal(observer::result);
      }
      return new Effect(done, decided.orElseGet(observer::soFar));
    }
  }
}
