package dev.ordeal.checkers.sessions;

import java.util.Locale;

/**
 * The four session guarantees of Terry et al., each expressed as a constraint on the order of a
 * key's versions. The versions that a session has written or read must not be newer than the
 * version that it reads next, and must be older than the version that it writes next. A read that
 * sees a write also sees the writes to other keys that must be older.
 *
 * @see <a href="https://doi.org/10.1109/PDIS.1994.331722">Session guarantees for weakly consistent
 *     replicated data, 1994</a>
 */
public enum Guarantee {
  /** A session never reads a version older than one that it wrote earlier. */
  READ_YOUR_WRITES("wrote", "read"),
  /** A session never reads a version older than one that it read earlier. */
  MONOTONIC_READS("read", "read"),
  /** A session's write is newer than every version that the session wrote earlier. */
  MONOTONIC_WRITES("wrote", "wrote"),
  /** A session's write is newer than every version that the session read earlier. */
  WRITES_FOLLOW_READS("read", "wrote");

  private final String first;
  private final String second;

  Guarantee(String first, String second) {
    this.first = first;
    this.second = second;
  }

  /** Returns the name of this guarantee in kebab case, such as {@code read-your-writes}. */
  public String kebab() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /**
   * Returns "read" or "wrote": what the session did in the earlier of the two operations that this
   * guarantee relates.
   */
  String first() {
    return first;
  }

  /**
   * Returns "read" or "wrote": what the session did in the later of the two operations that this
   * guarantee relates.
   */
  String second() {
    return second;
  }

  /**
   * Returns whether this guarantee requires a session's later operation to have a strictly newer
   * version than its earlier one. If not, the two versions may also be equal.
   */
  boolean isStrict() {
    return second.equals("wrote");
  }

  /** Returns the bit mask that contains only this guarantee. */
  int bit() {
    return 1 << ordinal();
  }
}
