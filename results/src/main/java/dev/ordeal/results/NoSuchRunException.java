package dev.ordeal.results;

/**
 * Thrown when no stored run matches a name or path. A failed lookup in a store lists its latest
 * runs.
 */
public final class NoSuchRunException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** Creates an exception whose message names the requested run and the available ones. */
  public NoSuchRunException(String message) {
    super(message);
  }
}
