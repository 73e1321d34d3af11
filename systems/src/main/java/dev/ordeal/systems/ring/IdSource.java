package dev.ordeal.systems.ring;

/**
 * Generates IDs that are unique across nodes and incarnations. An ID has 10 bits for the node, 16
 * for its incarnation and 37 for a counter.
 */
final class IdSource {
  private static final int COUNT_BITS = 37;
  private static final int LIFE_BITS = 16;
  private static final int NODE_BITS = 10;

  private final int node;
  private final long life;
  private long count;

  /**
   * Creates the generator of one incarnation. The incarnation number must be durable before an ID
   * is used.
   */
  IdSource(int node, long life) {
    if (node < 0 || node >= 1 << NODE_BITS || life >= 1 << LIFE_BITS) {
      throw new IllegalArgumentException(
          "node "
              + node
              + " in incarnation "
              + life
              + " does not fit into an ID: at most 1,024 nodes, each started 65,535 times");
    }
    this.node = node;
    this.life = life;
  }

  int node() {
    return node;
  }

  long life() {
    return life;
  }

  long next() {
    return ((long) node << (LIFE_BITS + COUNT_BITS)) | (life << COUNT_BITS) | ++count;
  }
}
