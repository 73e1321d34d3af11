package dev.ordeal.history.formats;

/** Thrown if the mapping does not explain a record. Reading goes on, to collect advice. */
final class Unmapped extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  Unmapped(String message) {
    super(message);
  }
}
