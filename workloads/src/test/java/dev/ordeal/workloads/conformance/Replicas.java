package dev.ordeal.workloads.conformance;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A replicated log of updates for each key, in which the conformance suite's reference services
 * keep their data. It implements {@link Quirk#LATE_EFFECTS} and every {@link DataBug}, and tracks
 * which updates each node should return.
 */
final class Replicas {
  private static final int SOME = 20;

  /** An update as the service received it. */
  static final class Update {
    final Object key;
    final long value;
    final long time;

    /** Whether the client had its response within one round trip. */
    final boolean isAcknowledged;

    private final Set<String> missingAt = new HashSet<>();
    private int copies = 1;

    private Update(Object key, long value, long time, boolean isAcknowledged) {
      this.key = key;
      this.value = value;
      this.time = time;
      this.isAcknowledged = isAcknowledged;
    }
  }

  /** The guarantee of a service about the state of one key. */
  interface Guarantee {
    /**
     * Returns whether a client can prove that a node's state is wrong.
     *
     * @param shown the updates that the node shows
     * @param due the updates that it must show by now
     */
    boolean isBroken(List<Update> shown, List<Update> due);
  }

  private final World world;
  private final Map<Object, List<Update>> byKey = new LinkedHashMap<>();
  private final List<Update> all = new ArrayList<>();
  private final Map<String, Long> lag = new HashMap<>();
  private final String faulty;
  private final long period;
  private boolean hasStopped;
  private boolean hasFinalRead;

  /**
   * Creates the log, and checks the guarantee on every node when the run is over.
   *
   * @param longestLag how late an effect may be under {@link Quirk#LATE_EFFECTS}
   */
  Replicas(World world, Duration longestLag, Guarantee guarantee) {
    this.world = world;
    var nodes = world.nodes();
    faulty = nodes.get(world.random.nextInt(nodes.size()));
    boolean isOutbox = world.has(Quirk.LATE_EFFECTS) && world.chance(0.3);
    period = isOutbox ? longestLag.toNanos() : 1;
    for (String node : nodes) {
      lag.put(node, world.has(Quirk.LATE_EFFECTS) && !isOutbox ? world.upTo(longestLag) : 0);
    }
    if (world.has(DataBug.SERVES_STALE)) {
      lag.put(faulty, ofMillis(500).toNanos() + world.upTo(ofMillis(500)));
    }
    world.onKill(victims -> hasStopped = world.has(DataBug.STOPS_REPLICATING));
    if (world.chance(0.5)) {
      world.onKill(victims -> loseAsPlanned());
    } else {
      world.onHeal(this::loseAsPlanned);
    }
    world.atEnd(() -> checkFinalState(guarantee));
  }

  /** Applies an update that a node received from a client. */
  void write(String node, Object key, long value) {
    var update = new Update(key, value, world.now(), world.isRespondingInTime());
    if (world.has(DataBug.DOES_NOTHING) || world.has(DataBug.NEVER_REPLICATES)) {
      update.missingAt.addAll(world.nodes());
    }
    if (world.has(DataBug.NEVER_REPLICATES)) {
      update.missingAt.remove(node);
    }
    if (hasStopped) {
      update.missingAt.add(faulty);
    }
    if (world.has(DataBug.APPLIES_TWICE) && world.chance(0.05)) {
      update.copies = 2;
    }
    byKey.computeIfAbsent(key, any -> new ArrayList<>()).add(update);
    all.add(update);
  }

  /** Returns the updates of a key that a node shows now, the oldest first. */
  List<Update> read(String node, Object key) {
    if (world.isHealed() && !hasFinalRead && world.has(DataBug.LOSES_AFTER_FINAL_READ)) {
      hasFinalRead = true;
      int amount = List.of(1, SOME, Integer.MAX_VALUE).get(world.random.nextInt(3));
      world.after(world.upTo(ofSeconds(1)), () -> lose(amount, world.nodes()));
    }
    return shown(node, key, world.now());
  }

  Set<Object> keys() {
    return byKey.keySet();
  }

  /** Returns the updates of a key that a node shows once it has caught up. */
  List<Update> latest(String node, Object key) {
    return shown(node, key, Long.MAX_VALUE);
  }

  /** Returns the updates of a key that the service received before a time. */
  List<Update> received(Object key, long time) {
    return byKey.getOrDefault(key, List.of()).stream().filter(one -> one.time < time).toList();
  }

  private List<Update> shown(String node, Object key, long time) {
    var shown = new ArrayList<Update>();
    for (Update update : byKey.getOrDefault(key, List.of())) {
      long visible = (update.time + period - 1) / period * period + lag.get(node);
      for (int copy = 0; copy < update.copies; copy++) {
        if (visible <= time && !update.missingAt.contains(node)) {
          shown.add(update);
        }
      }
    }
    return shown;
  }

  private void loseAsPlanned() {
    if (world.has(DataBug.LOSES_ONE)) {
      lose(1, world.nodes());
    } else if (world.has(DataBug.LOSES_SOME)) {
      lose(SOME, world.nodes());
    } else if (world.has(DataBug.LOSES_ALL)) {
      lose(Integer.MAX_VALUE, world.nodes());
    } else if (world.has(DataBug.LOSES_ON_ONE_NODE)) {
      lose(1, List.of(faulty));
    }
  }

  private void lose(int amount, List<String> nodes) {
    var newest = all.subList(Math.max(0, all.size() - Math.max(amount, SOME)), all.size());
    var victims = amount == 1 ? List.of(newest.get(world.random.nextInt(newest.size()))) : newest;
    victims.forEach(update -> update.missingAt.addAll(nodes));
  }

  private void checkFinalState(Guarantee guarantee) {

    for (Object key : byKey.keySet()) {
      var due = received(key, World.PROBES);
      for (String node : world.nodes()) {
        var shown =
            shown(node, key, Long.MAX_VALUE).stream().filter(one -> one.time < World.PROBES);
        if (!due.isEmpty() && guarantee.isBroken(shown.toList(), due)) {
          world.violated();
        }
      }
    }
  }
}
