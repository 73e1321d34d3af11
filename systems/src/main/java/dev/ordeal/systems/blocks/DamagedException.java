package dev.ordeal.systems.blocks;

/** Thrown when a stored record is corrupt and no intact copy is left to repair it from. */
final class DamagedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /**
   * Creates the exception.
   *
   * @param what the key of the corrupt record
   */
  DamagedException(String what) {
    super(what, null, false, false);
  }
}
