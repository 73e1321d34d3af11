package dev.ordeal.harness.internal.shared;

/** Ends a run early as inconclusive, because continuing cannot lead to a valid verdict. */
public final class CannotDecide extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** Creates the exception. The message gives the cause and the fix. */
  public CannotDecide(String message) {
    super(message);
  }
}
