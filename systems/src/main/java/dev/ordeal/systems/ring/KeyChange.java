package dev.ordeal.systems.ring;

import org.jspecify.annotations.Nullable;

/** A client's operation on a key, as a CASPaxos change function (Rystsov 2018). */
sealed interface KeyChange {

  /** The effect of a change on the key. */
  sealed interface Decision {
    /** The key takes the given value. */
    record Become(Object value) implements Decision {}

    /** The key is unchanged. */
    record Stay() implements Decision {}
  }

  /** Returns the effect of this change, given the key's current value, or null if it has none. */
  Decision apply(@Nullable Object value);

  /** Reads the value. */
  record Read() implements KeyChange {
    @Override
    public Decision apply(@Nullable Object value) {
      return new Decision.Stay();
    }
  }

  /** Changes nothing, but makes the replicas accept the current state. */
  record Repair() implements KeyChange {
    @Override
    public Decision apply(@Nullable Object value) {
      return new Decision.Stay();
    }
  }

  /** Writes a value unconditionally. */
  record Write(Object value) implements KeyChange {
    @Override
    public Decision apply(@Nullable Object before) {
      return new Decision.Become(value);
    }
  }

  /** Writes a value if the current value is the expected one. */
  record CompareAndSet(Object from, Object to) implements KeyChange {
    @Override
    public Decision apply(@Nullable Object value) {
      return from.equals(value) ? new Decision.Become(to) : new Decision.Stay();
    }
  }
}
