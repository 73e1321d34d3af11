package dev.ordeal.results.run;

import java.nio.file.Path;

/**
 * Thrown when a file of a stored run cannot be read. The message names the file and the problem.
 */
public final class CorruptRunException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** Creates an exception for a file that cannot be read for the reason {@code flaw}. */
  public CorruptRunException(Path file, String flaw, Throwable cause) {
    super(file + " cannot be read: " + flaw, cause);
  }

  /** Creates an exception for a run directory that has the problem {@code flaw}. */
  public CorruptRunException(Path folder, String flaw) {
    super(folder + ": " + flaw);
  }
}
