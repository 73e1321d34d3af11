package dev.ordeal.checkers.actions.internal;

/** A list that a limit of its server may have cut off. */
public final class OpenList {
  /** What the user can declare about it. */
  public static final String ADVICE =
      "It may be cut off. Declare or correct its pages, as in .pages(\"page=${page}\"), or add"
          + " .complete() to the list if it has no limit";

  private OpenList() {}
}
