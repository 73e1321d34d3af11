package dev.ordeal.checkers.internal.custom;

/** Thrown when a model has modified its initial state, which all keys and all checks share. */
public final class ModifiedState extends IllegalStateException {
  private static final long serialVersionUID = 1L;

  private ModifiedState(String message) {
    super(message);
  }

  /** Returns the exception for the model with a name. */
  public static ModifiedState of(String model) {
    return new ModifiedState(
        "the model " + model + " modified its initial state: return a modified copy instead");
  }
}
