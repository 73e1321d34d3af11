package dev.ordeal.history.internal;

/**
 * Variable-length integers (LEB128): each byte holds seven bits, the lowest first, and a flag for
 * whether another byte follows. Zigzag encoding maps 0, -1, 1, -2, 2 to 0, 1, 2, 3, 4, so that
 * small negative numbers are short too.
 *
 * <p>A number of up to eight bytes is decoded from one 64-bit word, without a loop and without a
 * branch that depends on its length.
 */
final class Varint {
  /** The continuation bit of each byte of a word. */
  private static final long FOLLOWED = 0x8080808080808080L;

  private Varint() {}

  /** Returns the zigzag encoding of a number. */
  static long fold(long number) {
    return number << 1 ^ number >> 63;
  }

  /** Decodes a zigzag-encoded number. */
  static long unfold(long folded) {
    return (folded >>> 1) ^ -(folded & 1);
  }

  /** Returns the number of bytes that a zigzag-encoded number takes. */
  static int bytes(long folded) {
    return (Long.SIZE + 6 - Long.numberOfLeadingZeros(folded | 1)) / 7;
  }

  /**
   * Returns a mask with the highest bit of each byte of a word that ends a number; 0 if the first
   * number does not end in this word.
   */
  static long ends(long word) {
    return ~word & FOLLOWED;
  }

  /** Returns the length in bytes of the first number of a word, given its {@link #ends}. */
  static int length(long ends) {
    return Long.numberOfTrailingZeros(ends) + 1 >> 3;
  }

  /** Decodes the first number of a word, given its {@link #ends}. */
  static long first(long word, long ends) {
    long upToItsEnd = ends ^ ends - 1;
    long sevens = word & upToItsEnd & ~FOLLOWED;
    // Merge adjacent groups: eight of 7 bits become four of 14, two of 28, and one of 56.
    long fourteens = sevens & 0x007f007f007f007fL | (sevens & 0x7f007f007f007f00L) >>> 1;
    long halves = fourteens & 0x00003fff00003fffL | (fourteens & 0x3fff00003fff0000L) >>> 2;
    return halves & 0x000000000fffffffL | (halves & 0x0fffffff00000000L) >>> 4;
  }
}
