package dev.ordeal.checkers.internal.events;

import dev.ordeal.history.History;
import dev.ordeal.history.Op;

/**
 * The error of a write that was redirected to another page than the first one, although no page is
 * declared as that of a success. It is stored in histories, and no other code knows its spelling.
 */
public final class UndeclaredRedirect {
  private static final String ADVICE =
      "; declare the pages that follow a success with redirectsTo(...)";

  private UndeclaredRedirect() {}

  /** Returns the error, given a description of the pages. */
  public static String error(String pages) {
    return pages + ADVICE;
  }

  /** Returns whether the op at a position has this error. */
  public static boolean isAt(History history, int at) {
    return history.type(at) == Op.Type.INFO
        && Observers.isLoad(history, at)
        && String.valueOf(history.get(at).error()).contains(ADVICE);
  }
}
