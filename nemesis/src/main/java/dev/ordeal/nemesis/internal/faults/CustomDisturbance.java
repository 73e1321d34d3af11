package dev.ordeal.nemesis.internal.faults;

import dev.ordeal.checkers.internal.events.FaultTargets;
import dev.ordeal.checkers.internal.timeline.LinkDisturbance;
import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.Network.Disturbance;
import dev.ordeal.nemesis.internal.literals.TimeText;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Describes what one injection of a custom fault does to the clients' links, so that the checker
 * can require an effect on their operations as for a built-in fault. Thread-safe.
 */
final class CustomDisturbance {
  private final Set<FaultTargets.Link> links = new HashSet<>();
  private final Set<Disturbance> disturbances = new HashSet<>();
  private boolean isHealing;
  private boolean isLiftedEarly;

  synchronized void add(Set<Link> disturbed, Disturbance disturbance) {
    disturbed.forEach(link -> links.add(new FaultTargets.Link(link.from(), link.to())));
    disturbances.add(disturbance);
  }

  synchronized void lift() {
    isLiftedEarly |= !isHealing;
  }

  synchronized void beginHeal() {
    isHealing = true;
  }

  /** Returns whether the fault restored no link before its heal. */
  synchronized boolean wasSteady() {
    return !isLiftedEarly;
  }

  /** Returns the injection's fields: none unless it did one thing, and only to clients' links. */
  synchronized Map<String, String> fields() {
    var fields = new LinkedHashMap<String, String>();
    if (disturbances.size() != 1 || !links.stream().allMatch(FaultTargets.Link::isOfClients)) {
      return fields;
    }
    Disturbance disturbance = disturbances.iterator().next();
    if (disturbance instanceof Disturbance.Selecting) {
      return fields;
    }
    fields.put(LinkDisturbance.ACTS_AS, kind(disturbance));
    fields.put(
        LinkDisturbance.LINKS,
        links.stream().map(FaultTargets.Link::name).sorted().collect(Collectors.joining(" ")));
    if (disturbance instanceof Disturbance.Slowed slowed) {
      fields.put("latency", TimeText.of(slowed.latency()));
      fields.put("jitter", TimeText.of(slowed.jitter()));
    }
    return fields;
  }

  private static String kind(Disturbance disturbance) {
    return Map.<Class<?>, String>of(
            Disturbance.Severed.class, LinkFaults.PARTITION.name(),
            Disturbance.Slowed.class, LinkFaults.SLOW.name(),
            Disturbance.Narrowed.class, LinkFaults.NARROW.name(),
            Disturbance.Resetting.class, LinkFaults.RESET.name(),
            Disturbance.Holding.class, ConnectionFaults.HOLD.name(),
            Disturbance.LosingResponses.class, ConnectionFaults.LOSE_RESPONSES.name(),
            Disturbance.Silencing.class, ConnectionFaults.SILENCE.name(),
            Disturbance.Disconnecting.class, ConnectionFaults.DISCONNECT.name(),
            Disturbance.FailingHttp.class, ConnectionFaults.HTTP_ERROR.name())
        .getOrDefault(disturbance.getClass(), "failover");
  }
}
