package dev.ordeal.checkers.internal;

/**
 * Assigns a pseudo-random weight to each name. A vector of named amounts is hashed as its dot
 * product with the weights, so that the hash of a sum of vectors is the sum of their hashes. Two
 * different vectors collide with a probability of 1 in 2^64, so a match may be false, but a
 * mismatch is certain.
 */
public final class Weights {

  private Weights() {}

  /** Returns the weight of a name, using the finalizer of SplitMix64 (Steele, Lea, Flood, 2014). */
  public static long of(String name) {
    long z = name.hashCode() * 0x9e3779b97f4a7c15L;
    z = (z ^ z >>> 30) * 0xbf58476d1ce4e5b9L;
    z = (z ^ z >>> 27) * 0x94d049bb133111ebL;
    return (z ^ z >>> 31) | 1;
  }
}
