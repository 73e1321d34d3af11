package dev.ordeal.checkers;

import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * A well-known data type that a model implements. If a model declares a structure and the {@link
 * Role} of each call, a specialised algorithm checks every history that it applies to.
 *
 * <p>The declaration must agree with the model's steps. A wrong declaration is detected, because
 * the steps replay every order and verify every witness that the algorithm finds.
 */
public sealed interface Structure {

  /**
   * Returns whether this is a register whose calls have the format {@link Register.Words#KEYED}.
   */
  default boolean isKeyedRegister() {
    return this instanceof Register register && register.words() == Register.Words.KEYED;
  }

  /** No well-known data type. The general search checks the history. */
  record None() implements Structure {}

  /**
   * A register: {@link Role.Write} sets its value, {@link Role.Read} returns the last value that
   * was set, and {@link Role.CompareAndSet} does both.
   *
   * @param initial the value before the first write
   * @param words the format of the calls
   */
  record Register(@Nullable Object initial, Words words) implements Structure {

    /**
     * The format of a register's calls. A known format is read without allocating an object per
     * call.
     */
    public enum Words {
      /** A custom format, which only {@link Model#role} and {@link Model#key} can interpret. */
      ITS_OWN,
      /**
       * The format {@code write [key value]}, and {@code read [key nil]} with the result {@code
       * [key value]}.
       */
      KEYED
    }

    /** Creates a register whose calls have a custom format. */
    public Register(@Nullable Object initial) {
      this(initial, Words.ITS_OWN);
    }
  }

  /**
   * A FIFO queue with the roles {@link Role.Put}, {@link Role.Take} and {@link Role.TakeNothing}.
   */
  record Queue() implements Structure {}

  /**
   * A LIFO stack with the roles {@link Role.Put}, {@link Role.Take} and {@link Role.TakeNothing}.
   */
  record Stack() implements Structure {}

  /**
   * A priority queue with the roles {@link Role.Put}, {@link Role.Take} and {@link
   * Role.TakeNothing}.
   *
   * @param bestFirst the order in which values are removed; equal values may be removed in any
   *     order
   */
  record PriorityQueue(Comparator<Object> bestFirst) implements Structure {}

  /**
   * A lock that only its holder may release, with the roles {@link Role.Acquire} and {@link
   * Role.Release}.
   */
  record OwnedLock() implements Structure {}

  /**
   * A semaphore whose permits have no owner: {@link Role.Acquire} takes a permit and {@link
   * Role.Release} returns one.
   *
   * @param permits the initial number of permits; 1 gives a mutex without an owner
   * @param bounded whether a release that exceeds the initial number is illegal
   */
  record Permits(int permits, boolean bounded) implements Structure {}

  /**
   * A counter: {@link Role.Add} adds to it, and {@link Role.Read} returns the sum as a {@code
   * Long}.
   */
  record Counter(long initial) implements Structure {}

  /**
   * Bank accounts, each initially empty, with the roles {@link Role.Open}, {@link Role.Transfer}
   * and {@link Role.Balances}.
   */
  record Accounts() implements Structure {}

  /** A generator of unique ids, with the role {@link Role.Issue}. */
  record UniqueIds() implements Structure {}

  /** An append-only log: {@link Role.Put} appends, and {@link Role.Read} returns the whole list. */
  record Log() implements Structure {}

  /**
   * A grow-only set: {@link Role.Put} adds, and {@link Role.Read} returns all elements as a list.
   */
  record GrowOnlySet() implements Structure {}

  /**
   * A lock that grants fencing tokens, and a register that rejects a write whose token is older
   * than that of the last write. The roles are {@link Role.Grant}, {@link Role.Return}, {@link
   * Role.TokenWrite} and {@link Role.TokenRead}.
   */
  record FencedRegister() implements Structure {}
}
