package dev.ordeal.checkers.internal.budget;

import dev.ordeal.checkers.Deadline;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Enforces the limits of a check on the current thread: the {@link Deadline}, the memory bound, and
 * an amount of work.
 *
 * <p>A long loop reports its work with {@link #spend}, and a growing data structure reports its
 * size with {@link #hold}. When a limit is reached, these methods unwind the stack to the innermost
 * {@link #search} or {@link #verdict}, which returns a fallback. Code that has already found a
 * violation must therefore call {@code search} around anything else that spends.
 *
 * <p>One unit of work is about one visit of a graph edge. Each search gets about a millisecond of
 * work even after the deadline, so that a small witness is still explained.
 */
public final class Budget {
  /** An amount of work that is never reached. */
  public static final long UNLIMITED = Long.MAX_VALUE;

  private static final long UNITS_PER_POLL = 1 << 16;
  private static final long MEBIBYTE = 1 << 20;

  /** The memory bound without a deadline. It is constant, so that verdicts are deterministic. */
  private static final long FIXED_BYTES = 160 * MEBIBYTE;

  /** The rest of the heap is for the history, its indexes, and arrays while they are doubled. */
  private static final long HEAP_BYTES = Runtime.getRuntime().maxMemory() / 4;

  private static final ScopedValue<Budget> CURRENT = ScopedValue.newInstance();

  private final Deadline deadline = Deadline.current();
  private final long work;
  private long spent;
  private long nextPoll = UNITS_PER_POLL;

  /** The limit that ended a search. */
  public enum Limit {
    TIME,
    MEMORY,
    WORK;

    /** Describes this limit, to follow the words "gave up after". */
    public String cause(Deadline deadline) {
      return switch (this) {
        case TIME -> deadline.toString();
        case MEMORY -> "using " + memory(deadline) / MEBIBYTE + " MiB";
        case WORK -> "exhausting its step budget";
      };
    }

    /** Returns what the user can do about this limit. */
    public String fix(Deadline deadline) {
      String more = this == TIME ? "allow more time" : "raise the maximum heap size (-Xmx)";
      return "check a shorter history, or "
          + (deadline == Deadline.NONE ? "set a deadline, which replaces the fixed limits" : more);
    }
  }

  private static final class Exhausted extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final Limit limit;

    Exhausted(Limit limit) {
      super(limit.name(), null, false, false);
      this.limit = limit;
    }
  }

  private Budget(long work) {
    this.work = work;
  }

  /** Returns the number of bytes that the searches of one check may hold at the same time. */
  public static long memory(Deadline deadline) {
    return deadline == Deadline.NONE ? FIXED_BYTES : HEAP_BYTES;
  }

  /** Runs a check, and returns an inconclusive verdict if it reaches a limit. */
  public static Verdict verdict(Supplier<Verdict> check) {
    return run(
        UNLIMITED,
        check,
        limit -> {
          Deadline deadline = Deadline.current();
          return Verdict.unknown(
              Gap.Cause.CHECK_GAVE_UP,
              "the check gave up after " + limit.cause(deadline) + ": " + limit.fix(deadline));
        });
  }

  /**
   * Runs a search, and returns its result, or the fallback if it reaches a limit. Its work counts
   * towards the enclosing search too.
   */
  public static <T> T search(long work, Supplier<T> search, Function<Limit, T> fallback) {
    try {
      return run(work, search, fallback);
    } catch (OutOfMemoryError full) {
      // Sizes are estimates, and the history may fill most of the heap.
      return fallback.apply(Limit.MEMORY);
    }
  }

  private static <T> T run(long work, Supplier<T> task, Function<Limit, T> fallback) {
    Budget outer = current();
    var budget = new Budget(outer == null ? work : Math.min(work, outer.work - outer.spent));
    Limit reached;
    try {
      return ScopedValue.where(CURRENT, budget).call(task::get);
    } catch (Exhausted exhausted) {
      reached = exhausted.limit;
    } finally {
      if (outer != null) {
        outer.spent += budget.spent;
      }
    }
    return fallback.apply(reached);
  }

  private static @Nullable Budget current() {
    return CURRENT.isBound() ? CURRENT.get() : null;
  }

  /** Charges work to the current search, and ends it if its work or its time is used up. */
  public static void spend(long units) {
    Budget budget = current();
    if (budget == null) {
      return;
    }
    budget.spent += units;
    if (budget.spent > budget.work) {
      throw new Exhausted(Limit.WORK);
    }
    if (budget.spent >= budget.nextPoll) {
      budget.nextPoll = budget.spent + UNITS_PER_POLL;
      if (budget.deadline.isOver()) {
        throw new Exhausted(Limit.TIME);
      }
    }
  }

  /** Ends the current search if the given number of bytes exceeds the memory bound. */
  public static void hold(long bytes) {
    Budget budget = current();
    if (budget != null && bytes > memory(budget.deadline)) {
      throw new Exhausted(Limit.MEMORY);
    }
  }
}
