package dev.ordeal.systems.port;

/**
 * Thrown when a field of a message is missing or has the wrong type. A node responds to such a
 * request with error 12, {@link ErrorCode#MALFORMED_REQUEST}.
 */
public final class MalformedBodyException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /**
   * Creates the exception.
   *
   * @param text a message that names the invalid field and the expected type
   */
  public MalformedBodyException(String text) {
    super(text, null, false, false);
  }
}
