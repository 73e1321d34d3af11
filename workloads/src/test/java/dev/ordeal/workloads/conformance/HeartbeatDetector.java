package dev.ordeal.workloads.conformance;

import static java.time.Duration.ofMillis;

import dev.ordeal.harness.Workload;
import dev.ordeal.workloads.Detectors;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The conformance suite's reference failure detector. A node suspects another after 200 ms without
 * a heartbeat. A restarted node loses its state, and a link sometimes drops heartbeats for long
 * enough to cause a brief false suspicion.
 */
final class HeartbeatDetector {
  enum Bug {
    NEVER_SUSPECTS,
    ONE_NODE_NEVER_SUSPECTS,
    SUSPECTS_TOO_LATE,
    NEVER_TRUSTS_AGAIN,
    SUSPECTS_ALL
  }

  private static final Duration WITHIN = ofMillis(300);
  private static final long BEAT = ofMillis(20).toNanos();
  private static final long TIMEOUT = ofMillis(200).toNanos();

  /**
   * The detection time plus a margin within which a client cannot tell whether a response was late.
   */
  private static final long LIMIT = WITHIN.plus(World.ROUND_TRIP).toNanos() + BEAT;

  private final World world;
  private final Map<String, Long> upSince = new HashMap<>();
  private final Map<String, Long> killedAt = new HashMap<>();
  private final Map<List<String>, Long> heardAt = new HashMap<>();
  private final Map<List<String>, Long> lossyUntil = new HashMap<>();
  private final Set<List<String>> givenUp = new HashSet<>();

  private HeartbeatDetector(World world) {
    this.world = world;
    world.onKill(victims -> victims.forEach(victim -> killedAt.put(victim, world.now())));
    world.nodes().forEach(node -> upSince.put(node, 0L));
    beat();
  }

  static Entry entry() {
    String missed = "never-suspected";
    String wronged = "suspected-for-ever";
    return Entry.of("Detectors.within", world -> new HeartbeatDetector(world).workload())
        .onNodes(2, 3, 5)
        .adjusting((world, trial) -> trial.faults(longOutageOfOneNode(world)))
        .bug(Bug.NEVER_SUSPECTS, missed)
        .bug(Bug.ONE_NODE_NEVER_SUSPECTS, missed)
        .bug(Bug.SUSPECTS_TOO_LATE, missed)
        .bug(Bug.NEVER_TRUSTS_AGAIN, wronged)
        .bug(Bug.SUSPECTS_ALL, wronged)
        .bug(NodeBug.REPLICA_HANGS, "no-progress");
  }

  /** Returns an outage of at least 0.8 s, in which other nodes keep running. */
  static Outage longOutageOfOneNode(World world) {
    String victim = world.nodes().get(world.random.nextInt(world.nodes().size()));
    Duration start = ofMillis(400).plusNanos(world.upTo(ofMillis(400)));
    return new Outage(
        world, List.of(victim), start, world.chance(0.5) ? World.TIME : ofMillis(800));
  }

  private Workload workload() {
    return Detectors.within(
        world.inVirtualTime(
            World.OUTCOMES
                .reads(world.chance(0.5) ? "suspects" : "nothing")
                .connector(node -> op -> op.ok(world.call(node.name(), () -> serve(node.name()))))),
        WITHIN);
  }

  private void beat() {
    for (String node : world.nodes()) {
      if (!world.isUp(node)) {
        upSince.remove(node);
      } else if (upSince.putIfAbsent(node, world.now()) == null) {
        killedAt.remove(node);
      }
      world.nodes().stream().filter(world::isUp).forEach(sender -> hear(List.of(node, sender)));
    }
    world.after(BEAT, this::beat);
  }

  private void hear(List<String> link) {
    long until = lossyUntil.getOrDefault(link, 0L);
    if (world.has(Quirk.LOST_RESPONSES) && world.now() > until + TIMEOUT && world.chance(0.002)) {
      lossyUntil.put(link, world.now() + TIMEOUT + 2 * BEAT);
    } else if (world.now() >= until) {
      heardAt.put(link, world.now());
    }
  }

  private Map<String, Object> serve(String node) {
    var suspects =
        world.nodes().stream()
            .filter(other -> !other.equals(node) && suspects(node, other))
            .toList();
    if (world.isResponding()) {
      world.nodes().forEach(other -> audit(node, other, suspects.contains(other)));
    }
    return Map.of("node", node, "suspects", suspects);
  }

  private boolean suspects(String node, String other) {
    if (world.has(Bug.NEVER_SUSPECTS)
        || (world.has(Bug.ONE_NODE_NEVER_SUSPECTS) && node.equals("n1"))) {
      return false;
    }
    var link = List.of(node, other);
    long silence =
        world.now()
            - Math.max(heardAt.getOrDefault(link, 0L), upSince.getOrDefault(node, world.now()));
    boolean isSilent = silence > (world.has(Bug.SUSPECTS_TOO_LATE) ? 3 * TIMEOUT : TIMEOUT);
    if (isSilent && world.has(Bug.NEVER_TRUSTS_AGAIN)) {
      givenUp.add(link);
    }
    return isSilent || givenUp.contains(link) || world.has(Bug.SUSPECTS_ALL);
  }

  /** Compares a response with the truth. A mistake that will end by itself is allowed. */
  private void audit(String node, String other, boolean isSuspected) {
    long watching = upSince.getOrDefault(node, world.now());
    if (!isSuspected
        && !world.isUp(other)
        && world.now() - Math.max(watching, killedAt.getOrDefault(other, world.now())) > LIMIT) {
      world.violated();
    }
    boolean isForGood = world.has(Bug.SUSPECTS_ALL) || givenUp.contains(List.of(node, other));
    if (isSuspected && isForGood && world.isHealed() && world.isUp(other)) {
      world.violated();
    }
  }
}
