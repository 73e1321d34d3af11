package dev.ordeal.systems.ring;

import dev.ordeal.systems.port.Bodies;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * This node's CASPaxos acceptors, one per key (Rystsov 2018, section 2.2). The caller must send
 * their responses only once all writes are durable.
 *
 * <p>All requests are idempotent: a repeated request gets the same response or a rejection.
 */
final class KeyAcceptors {
  private final KeyStore store;
  private final BiConsumer<String, @Nullable String> changed;

  /**
   * Creates the acceptors for the keys in a store.
   *
   * @param changed called with a key and its previous {@link #held} text when the key's state
   *     changes
   */
  KeyAcceptors(KeyStore store, BiConsumer<String, @Nullable String> changed) {
    this.store = store;
    this.changed = changed;
  }

  private long promised(String key) {
    Map<String, @Nullable Object> record = store.get(key);
    return record == null ? ViewBallot.NONE : Bodies.number(record, "promised");
  }

  /** Returns the last accepted state of a key. */
  Accepted accepted(String key) {
    Map<String, @Nullable Object> record = store.get(key);
    return record == null ? Accepted.NONE : Accepted.of(record);
  }

  /**
   * Returns the version and value of the last accepted state as text, or null if the key was never
   * written.
   */
  @Nullable String held(String key) {
    KeyState state = accepted(key).state();
    return state.version() == 0 ? null : state.version() + ":" + state.value();
  }

  /** Returns the accepted state, without making a promise. */
  Map<String, @Nullable Object> peek(String key) {
    return accepted(key).body();
  }

  /** Promises to accept no lower ballot, and returns the accepted state. */
  Map<String, @Nullable Object> prepare(String key, long ballot) {
    if (ballot < promised(key)) {
      return conflict(key);
    }
    if (ballot > promised(key)) {
      save(key, ballot, accepted(key));
    }
    return accepted(key).body();
  }

  /** Accepts a state, unless a higher ballot has been promised. */
  Map<String, @Nullable Object> accept(String key, Accepted proposed) {
    if (proposed.ballot() < promised(key)) {
      return conflict(key);
    }
    if (proposed.ballot() != accepted(key).ballot()) {
      String before = held(key);
      save(key, proposed.ballot(), proposed);
      changed.accept(key, before);
    }
    return Bodies.of("accepted", proposed.ballot());
  }

  private Map<String, @Nullable Object> conflict(String key) {
    return Bodies.of("conflict", promised(key));
  }

  private void save(String key, long promised, Accepted accepted) {
    store.put(key, Bodies.with(accepted.body(), "promised", promised));
  }
}
