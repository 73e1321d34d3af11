package dev.ordeal.workloads.conformance;

/** Thrown when a reference service rejects a request. The request has had no effect. */
final class Rejected extends RuntimeException {
  private static final long serialVersionUID = 1L;

  Rejected(String reason) {
    super(reason, null, true, false);
  }
}
