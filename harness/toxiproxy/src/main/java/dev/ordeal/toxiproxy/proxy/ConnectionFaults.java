package dev.ordeal.toxiproxy.proxy;

import dev.ordeal.toxiproxy.model.ConnectionFault;
import dev.ordeal.toxiproxy.model.ConnectionFault.Kind;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** The active {@link ConnectionFault}s of one proxy, by name. */
final class ConnectionFaults {
  /** An active fault, and how many requests, responses or connections it has affected. */
  static final class Active {
    private final ConnectionFault fault;
    private final SplittableRandom random;
    private long affected;

    private Active(ConnectionFault fault, SplittableRandom random) {
      this.fault = fault;
      this.random = random;
    }

    int status() {
      return fault.status();
    }

    void count() {
      affected++;
    }
  }

  private final Map<String, Active> active = new LinkedHashMap<>();
  private final long seed;
  private long added;

  ConnectionFaults(long seed) {
    this.seed = seed;
  }

  boolean has(String name) {
    return active.containsKey(name);
  }

  boolean isEmpty() {
    return active.isEmpty();
  }

  Active add(String name, ConnectionFault fault) {
    // Connections derive their seeds from the non-negative numbers.
    var one = new Active(fault, Seeds.random(seed, -2 - added++));
    active.put(name, one);
    return one;
  }

  void remove(String name) {
    active.remove(name);
  }

  void clear() {
    active.clear();
  }

  long affected(String name) {
    Active one = active.get(name);
    return one == null ? 0 : one.affected;
  }

  /** Decides at random whether a fault of this kind affects the next message, and returns it. */
  @Nullable Active draw(Kind kind) {
    for (Active one : active.values()) {
      if (one.fault.kind() == kind && one.random.nextDouble() < one.fault.probability()) {
        return one;
      }
    }
    return null;
  }
}
