package dev.ordeal.nemesis.internal.faults;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Grudge;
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
import dev.ordeal.nemesis.internal.text.TimeText;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Faults of the links between nodes, and to clients. They bite if a probe sees it, and the system
 * itself speaks over one of the links.
 */
public final class LinkFaults {
  /** The key of a fault of links that counts though nothing of the system crosses them. */
  public static final String TRAFFIC = "traffic";

  /** Its only value. */
  public static final String NONE = "none";

  /** Nodes do not hear each other. */
  public static final FaultKind PARTITION =
      FaultKind.of("partition shape cut", "heal-partition", does("cut links", LinkFaults::cut));

  /** What is said arrives late. */
  public static final FaultKind SLOW =
      FaultKind.of("slow shape latency jitter", "heal-slow", does("slow links", LinkFaults::slow));

  /** Links let through only so much. */
  public static final FaultKind NARROW =
      FaultKind.of("narrow shape width", "heal-narrow", does("narrow links", LinkFaults::narrow));

  /** Connections are reset. */
  public static final FaultKind RESET =
      FaultKind.of("reset shape", "heal-reset", does("reset links", any -> new Resetting()));

  /**
   * An injection waits for its probe at most this long once the fault is active. The heal follows
   * the injection, so this lets a probe see a very short fault, and delays the heal of no longer
   * one.
   */
  private static final Duration PROBE_WAIT = Duration.ofMillis(500);

  private LinkFaults() {}

  private static Supplier<Mechanism> does(
      String what, Function<Parameters, Disturbance> disturbance) {
    return () -> new Disturbing(what, disturbance);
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
   * Disturbs links.
   *
   * @param what what a backend without it cannot do: {@code cut links}
   * @param disturbance what these parameters mean
   */
  private record Disturbing(String what, Function<Parameters, Disturbance> disturbance)
      implements Mechanism {

    @Override
    public void requireSupport(Parameters parameters, Cluster cluster) {
      var network = Capabilities.require(cluster, Network.class, what);
      var wanted = disturbance.apply(parameters);
      var links = parameters.links(cluster).get().links();
      Capabilities.requireNo(cluster, what, network.objection(links, wanted));
      var probes = cluster.capability(Probes.class);
      Capabilities.requireNo(
          cluster,
          what + " and see it",
          probes.flatMap(looking -> looking.objection(links, wanted)));
      probes.ifPresent(looking -> looking.prepare(cluster.nodes()));
    }

    @Override
    public Effect inject(Parameters parameters, Cluster cluster, Undo undo)
        throws InterruptedException {

      var network = Capabilities.require(cluster, Network.class, what);
      boolean isSilenceMeant = parameters.has(TRAFFIC);
      var traffic = isSilenceMeant ? LinkTraffic.ignored() : LinkTraffic.shortlyBefore(cluster);
      Grudge grudge = traffic.firstInUse(parameters.links(cluster));
      Disturbance wanted = disturbance.apply(parameters);
      var probe = LinkProbe.at(cluster, grudge.links(), wanted);
      var claim = undo.links().claim(grudge.links());
      undo.add(claim::release);
      undo.add(network.impose(grudge.links(), wanted)::lift);
      var done = new LinkedHashMap<String, Object>();
      done.put(parameters.text(Parameters.SHAPE), new TreeMap<String, Object>(grudge.plain()));
      done.putAll(parameters.without(Parameters.SHAPE));
      if (!isSilenceMeant && !traffic.isObservable()) {
        done.put("unverified", TRAFFIC);
      }
      var observer = new LinkObserver(cluster, probe, claim, traffic);
      undo.add(observer::end);
      observer.begin(PROBE_WAIT);
      var decided = observer.decided();
      if (decided.isEmpty()) {
        undo.biteAtHeal(observer::result);
      }
      return new Effect(done, decided.orElseGet(observer::soFar));
    }
  }
}
