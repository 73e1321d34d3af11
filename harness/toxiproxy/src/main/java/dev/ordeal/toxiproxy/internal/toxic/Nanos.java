package dev.ordeal.toxiproxy.internal.toxic;

/** Saturating addition of nanosecond values. */
final class Nanos {
  private Nanos() {}

  static long sum(long a, long b) {
    long sum = a + b;
    return ((a ^ sum) & (b ^ sum)) < 0 ? (a < 0 ? Long.MIN_VALUE : Long.MAX_VALUE) : sum;
  }
}
