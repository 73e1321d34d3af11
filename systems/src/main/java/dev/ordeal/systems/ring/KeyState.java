package dev.ordeal.systems.ring;

import dev.ordeal.systems.port.Bodies;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The state of a key in {@link AtomicRing}.
 *
 * @param version the number of changes so far
 * @param value the value, or null if the key was never changed
 * @param changes the IDs of up to eight of the latest changes, newest first; a node that
 *     coordinates a change uses them to find out whether that change has been applied, even if
 *     another node completed it
 */
record KeyState(long version, @Nullable Object value, List<Long> changes) {
  private static final int REMEMBERED = 8;

  /** The state of a key that was never written. */
  static final KeyState NONE = new KeyState(0, null, List.of());

  /** Returns the state after one more change. */
  KeyState next(long change, Object value) {
    var last = new ArrayList<Long>();
    last.add(change);
    last.addAll(changes.subList(0, Math.min(changes.size(), REMEMBERED - 1)));
    return new KeyState(version + 1, value, List.copyOf(last));
  }

  /** Returns whether this state is known to include a change. */
  boolean includes(long change) {
    return changes.contains(change);
  }

  /**
   * Returns whether the list of changes is too short to tell if this state includes a change that
   * was proposed as the given version or a later one.
   */
  boolean forgot(long versionOfChange) {
    long oldestKnown = version - changes.size() + 1;
    return version >= versionOfChange && oldestKnown > versionOfChange;
  }

  Map<String, @Nullable Object> body() {
    return Bodies.of("version", version, "value", value, "changes", changes);
  }

  static KeyState of(Map<String, @Nullable Object> body) {
    return new KeyState(
        Bodies.number(body, "version"), body.get("value"), Bodies.numbers(body, "changes"));
  }
}
