package dev.ordeal.results;

/**
 * Thrown when no stored run matches a name or path. If the name was looked up in a {@code
 * RunStore}, the message lists the latest runs in that store.
 */
public final class NoSuchRunException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** Creates an exception whose message names the requested run and the available ones. */
  public NoSuchRunException(String message) {
    super(message);
  }
}
