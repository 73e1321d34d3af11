package dev.ordeal.checkers.internal.experiments;

/**
 * One job's share of some work.
 *
 * @param index counted from 1
 */
public record Shard(int index, int count) {
  /**
   * Parses a text such as {@code 3/8}.
   *
   * @throws IllegalArgumentException if it is malformed
   */
  public static Shard parse(String text) {
    String[] parts = text.matches("\\d{1,9}/\\d{1,9}") ? text.split("/") : new String[] {"0", "0"};
    var shard = new Shard(Integer.parseInt(parts[0]), Integer.parseInt(parts[1]));
    if (shard.index < 1 || shard.index > shard.count) {
      throw new IllegalArgumentException(
          "-Dordeal.shard="
              + text
              + " is not a valid shard: use INDEX/COUNT, such as 1/8 to 8/8 for eight machines");
    }
    return shard;
  }

  /** Returns whether the item with a position, counted from 0, or with a hash is in this share. */
  public boolean has(int item) {
    return Math.floorMod(item, count) == index - 1;
  }

  /** Returns a text such as {@code 3/8}. */
  public String text() {
    return index + "/" + count;
  }
}
