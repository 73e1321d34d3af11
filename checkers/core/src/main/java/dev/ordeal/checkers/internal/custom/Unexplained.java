package dev.ordeal.checkers.internal.custom;

import java.util.function.Supplier;

/** Marks a check whose witnesses no user will read, so that it need not minimise them. */
public final class Unexplained {
  private static final ScopedValue<Boolean> MARK = ScopedValue.newInstance();

  private Unexplained() {}

  /** Runs such a check. */
  public static <T> T run(Supplier<T> check) {
    return ScopedValue.where(MARK, true).call(check::get);
  }

  /** Returns whether this thread runs such a check. */
  public static boolean isRunning() {
    return MARK.isBound();
  }
}
