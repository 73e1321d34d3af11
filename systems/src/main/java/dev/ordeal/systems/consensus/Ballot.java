package dev.ordeal.systems.consensus;

/**
 * CASPaxos ballot numbers, each packed into a {@code long}. They are ordered as in the CASPaxos
 * paper: by counter, then by proposer. The counter takes 37 bits. The proposer consists of 10 bits
 * for the node and 16 bits for the node's incarnation number, which increases with each restart. A
 * restarted proposer therefore never reuses a ballot, although it does not store its ballots.
 */
public final class Ballot {
  /** The ballot of a register that was never written. It is lower than every other ballot. */
  public static final long ZERO = 0;

  private static final int NODE_BITS = 10;
  private static final int INCARNATION_BITS = 16;
  private static final int PROPOSER_BITS = NODE_BITS + INCARNATION_BITS;

  private Ballot() {}

  /**
   * Returns the proposer ID: the part of a ballot that identifies the node and its incarnation.
   *
   * @throws IllegalArgumentException if {@code node} exceeds 1,023 or {@code incarnation} exceeds
   *     65,535
   */
  public static long proposer(int node, long incarnation) {
    if (node >= 1 << NODE_BITS || incarnation >= 1 << INCARNATION_BITS) {
      throw new IllegalArgumentException(
          "node "
              + node
              + " in incarnation "
              + incarnation
              + " does not fit into a ballot: at most 1,024 nodes, each started 65,535 times");
    }
    return ((long) node << INCARNATION_BITS) | incarnation;
  }

  /** Returns the ballot with the given counter and proposer ID. */
  public static long of(long counter, long proposer) {
    return (counter << PROPOSER_BITS) | proposer;
  }

  /** Returns the proposer ID of a ballot, which identifies a node and its incarnation. */
  public static long proposerOf(long ballot) {
    return ballot & ((1L << PROPOSER_BITS) - 1);
  }

  /** Returns the counter of a ballot. */
  public static long counter(long ballot) {
    return ballot >>> PROPOSER_BITS;
  }

  /**
   * Returns the ballot that follows the given one for the same proposer. An acceptor that accepts
   * the given ballot also promises this next one.
   */
  public static long next(long ballot) {
    return ballot + (1L << PROPOSER_BITS);
  }
}
