package dev.ordeal.checkers;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The meaning of a call in terms of a {@link Structure}, such as a read or a write. */
public sealed interface Role {
  /** A call that the structure does not define. The general search checks a history with one. */
  Role OTHER = new Other();

  /** A call that tried to remove a value from a collection and found it empty. */
  Role TAKE_NOTHING = new TakeNothing();

  /** A call that acquires a lock or a permit. */
  Role ACQUIRE = new Acquire();

  /** A call that releases a lock or a permit. */
  Role RELEASE = new Release();

  /** The type of {@link #OTHER}. */
  record Other() implements Role {}

  /** A call that sets the value of a register. */
  record Write(@Nullable Object value) implements Role {}

  /**
   * A call that returns the current value. The value is meaningless if the call is indeterminate.
   */
  record Read(@Nullable Object value) implements Role {}

  /**
   * A call that sets the value to {@code to} if it is {@code from}. If the call's result is known,
   * the comparison succeeded.
   */
  record CompareAndSet(@Nullable Object from, @Nullable Object to) implements Role {}

  /** A call that adds a value to a collection. */
  record Put(@Nullable Object value) implements Role {}

  /**
   * A call that removes and returns a value. The value is meaningless if the call is indeterminate.
   */
  record Take(@Nullable Object value) implements Role {}

  /** The type of {@link #TAKE_NOTHING}. */
  record TakeNothing() implements Role {}

  /** The type of {@link #ACQUIRE}. */
  record Acquire() implements Role {}

  /** The type of {@link #RELEASE}. */
  record Release() implements Role {}

  /** A call that adds an amount to a counter. */
  record Add(long amount) implements Role {}

  /** A call that sets the balances of some accounts. */
  record Open(Map<String, Long> balances) implements Role {}

  /** A call that moves an amount between two accounts. The model may forbid an overdraft. */
  record Transfer(String from, String to, long amount) implements Role {}

  /**
   * A call that returns the balances of some accounts. They are meaningless if the call is
   * indeterminate.
   */
  record Balances(Map<String, Long> balances) implements Role {}

  /** A call that returns a new, unique id. The id is meaningless if the call is indeterminate. */
  record Issue(@Nullable Object id) implements Role {}

  /**
   * A call that acquires a lock and returns a fencing token. The token is meaningless if the call
   * is indeterminate.
   */
  record Grant(long token) implements Role {}

  /** A call that releases the lock that was granted with this fencing token. */
  record Return(long token) implements Role {}

  /** A call that writes a value with a fencing token. */
  record TokenWrite(long token, @Nullable Object value) implements Role {}

  /**
   * A call that returns the value and the fencing token that wrote it. Initially there is no value,
   * and the token is 0.
   */
  record TokenRead(long token, @Nullable Object value) implements Role {}
}
