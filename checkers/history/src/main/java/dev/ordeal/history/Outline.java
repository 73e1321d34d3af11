package dev.ordeal.history;

import dev.ordeal.history.internal.Arena;

/**
 * Computes a 64-bit fingerprint of the structure of a value that is stored in an {@link Arena}; see
 * {@link History#outline}.
 *
 * <p>Three kinds of value are encoded exactly, and fingerprints of different kinds never collide.
 * Nested short lists take four bits per value. Small maps of scalars take a key and a type tag per
 * entry. Large lists of scalars take one bit for each type that occurs.
 *
 * <p>The steps {@code [f key value]} of a transaction do not fit into 64 bits, so their fingerprint
 * is a hash, whose risk of collision is negligible.
 */
final class Outline {
  /** The outline of a value that is too complex. */
  private static final long NONE = 0;

  private static final int BITS_OF_VALUE = 4;

  /** The code of an empty list. A list of n items has this code plus n. All tags are smaller. */
  private static final int EMPTY_LIST = 8;

  private static final int BITS_OF_KEY = 7;

  /** The prefix that only the outlines of maps have. */
  private static final long OF_MAP = 1L << 20;

  private static final long OF_LONG_LIST = -1L << 16;

  private static final long SCATTER = 0x9E3779B97F4A7C15L;

  private Outline() {}

  static long of(Arena arena, int at) {
    return switch (arena.at(at)) {
      case Arena.SHARED -> NONE;
      case Arena.MAP -> ofMap(arena, at + 1);
      case Arena.LONGS -> OF_LONG_LIST | 1 << Arena.LONG;
      case Arena.LIST ->
          arena.at(at + 1) > 0 && arena.isStep(at + 2) ? ofSteps(arena, at + 1) : ofList(arena, at);
      default -> ofScalar(arena.at(at));
    };
  }

  private static long ofList(Arena arena, int at) {
    return arena.isShortList(at) ? ofLists(arena, at) : ofLongList(arena, at + 1);
  }

  /** Hashes the function of each step, and the types of its key and value. */
  private static long ofSteps(Arena arena, int first) {
    long outline = arena.at(first);
    int at = first + 1;
    for (int left = arena.at(first); left > 0; left--) {
      if (!arena.isStep(at)) {
        return NONE;
      }
      int key = arena.next(at + 2);
      int value = arena.next(key);
      long f = arena.unsigned(new Arena.Cursor(at + 3));
      long step = (f * SCATTER + arena.at(key)) * SCATTER + arena.at(value);
      outline = (outline ^ step) * SCATTER;
      outline ^= outline >>> 32;
      at = arena.next(value);
    }
    return outline;
  }

  /** Returns a code that is never 0, so that it is significant in the leading position. */
  private static int ofScalar(byte tag) {
    return 1 + tag;
  }

  private static long ofLists(Arena arena, int first) {
    long outline = 0;
    int at = first;
    for (int left = 1; left > 0; left--) {
      boolean isFull = outline >>> Long.SIZE - 2 * BITS_OF_VALUE != 0;
      byte tag = arena.at(at);
      if (isFull || tag == Arena.MAP || tag == Arena.LONGS) {
        return NONE;
      }
      if (tag != Arena.LIST) {
        outline = outline << BITS_OF_VALUE | ofScalar(tag);
        at = arena.next(at);
      } else if (arena.isShortList(at)) {
        int size = arena.at(at + 1);
        outline = outline << BITS_OF_VALUE | EMPTY_LIST + size;
        left += size;
        at += 2;
      } else {
        return NONE;
      }
    }
    return outline;
  }

  private static long ofMap(Arena arena, int first) {
    int size = arena.at(first);
    if (size < 0 || size >= Arena.SHORT) {
      return NONE;
    }
    long outline = OF_MAP | size;
    int at = first + 1;
    for (int i = 0; i < size; i++) {
      byte key = arena.at(at);
      byte tag = arena.at(at + 1);
      if (key < 0 || tag >= Arena.LIST) {
        return NONE;
      }
      outline = (outline << BITS_OF_KEY | key) << BITS_OF_VALUE | ofScalar(tag);
      at = arena.next(at + 1);
    }
    return outline;
  }

  private static long ofLongList(Arena arena, int first) {
    var cursor = new Arena.Cursor(first);
    int tags = 0;
    for (long left = arena.unsigned(cursor); left > 0; left--) {
      byte tag = arena.at(cursor.at);
      if (tag >= Arena.LIST) {
        return NONE;
      }
      tags |= 1 << tag;
      cursor.at = arena.next(cursor.at);
    }
    return OF_LONG_LIST | tags;
  }
}
