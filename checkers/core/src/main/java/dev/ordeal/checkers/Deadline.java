package dev.ordeal.checkers;

import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.history.History;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * A time limit for checking. When it expires, a checker reports what it has found so far.
 *
 * <p>Checkers never read a clock, so the caller decides when the time is over:
 *
 * <pre>{@code
 * long begin = System.nanoTime();
 * var deadline = Deadline.of(length, () -> System.nanoTime() - begin > length.toNanos());
 * Verdict verdict = deadline.judge(checker, history);
 * }</pre>
 *
 * <p>During that call the deadline applies to every checker on the thread, including the parts of a
 * composed checker. A checker that may take long calls {@link #current} when it begins. Without a
 * deadline, searches are limited by a number of steps and to 160 MiB, so that the verdict is
 * deterministic. With a deadline, they may use a quarter of the maximum heap.
 *
 * <p>Searches, witness minimisation and the transaction checkers poll the deadline. The command
 * line abandons any checker that is still running 3 s plus a tenth of the time limit after the
 * deadline, and the verdict is then inconclusive.
 */
public final class Deadline {
  /** The deadline that never expires. */
  public static final Deadline NONE = new Deadline(Duration.ZERO, () -> false);

  private static final ScopedValue<Deadline> CURRENT = ScopedValue.newInstance();

  private final Duration length;
  private final BooleanSupplier isOver;

  private Deadline(Duration length, BooleanSupplier isOver) {
    this.length = length;
    this.isOver = isOver;
  }

  /**
   * Returns a deadline.
   *
   * @param length the total time that checking may take; used only in messages
   * @param isOver returns whether that time has passed; called often, and from several threads
   */
  public static Deadline of(Duration length, BooleanSupplier isOver) {
    return new Deadline(length, isOver);
  }

  /** Returns the deadline of the current thread, or {@link #NONE}. */
  public static Deadline current() {
    return CURRENT.orElse(NONE);
  }

  /** Checks a history with this deadline set for the current thread, and returns the verdict. */
  public Verdict judge(Checker checker, History history) {
    return ScopedValue.where(CURRENT, this)
        .call(() -> Budget.verdict(() -> checker.check(history)));
  }

  /** Returns whether this deadline has expired. */
  public boolean isOver() {
    return isOver.getAsBoolean();
  }

  /** Returns the length of this deadline as verdicts print it, such as {@code 60 s}. */
  @Override
  public String toString() {
    if (this == NONE) {
      return "no deadline";
    }
    return length.toMillis() % 1000 == 0 ? length.toSeconds() + " s" : length.toMillis() + " ms";
  }
}
