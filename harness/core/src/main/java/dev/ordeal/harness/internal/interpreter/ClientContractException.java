package dev.ordeal.harness.internal.interpreter;

/**
 * Thrown when a client or a connector violates its contract, for example by returning null. Unlike
 * other exceptions from a client, it aborts the trial instead of being recorded as an outcome.
 */
public final class ClientContractException extends IllegalStateException {
  private static final long serialVersionUID = 1L;

  /** Creates an exception whose message describes the violation of the contract. */
  public ClientContractException(String message) {
    super(message);
  }
}
