package dev.ordeal.checkers.internal.custom;

/** Thrown when a model asks for an element of an input or a result that has none at that index. */
public final class MissingElement extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  /** Creates the exception with a message that names the function and its value. */
  public MissingElement(String message) {
    super(message);
  }
}
