package dev.ordeal.harness.failures;

/** The expected outcome of a trial in which a part of the harness fails. */
enum Ending {
  /** The verdict is valid, and no problem is reported. */
  VALID,
  /** The verdict is valid, and the problem is reported with it. */
  VALID_AND_REPORTED,
  /** The verdict is invalid, and the problem is reported with it. */
  VIOLATION_AND_REPORTED,
  /** The verdict is inconclusive. */
  INCONCLUSIVE,
  /** The trial could not start. */
  SETUP_FAILURE,
  /** The trial was aborted; the history recorded until then is kept. */
  HARNESS_FAILURE
}
