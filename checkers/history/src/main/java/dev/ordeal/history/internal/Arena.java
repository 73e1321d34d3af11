package dev.ordeal.history.internal;

import dev.ordeal.history.History.Pair;
import dev.ordeal.history.PlainData;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Stores the values of a history's ops consecutively in one byte array. Strings are kept in a
 * separate dictionary.
 *
 * <p>A value is a type tag followed by its content. A {@code long} is encoded as a {@link Varint}.
 * A map is encoded as its size, followed by the key's dictionary index and the value of each entry.
 * So {@code {"token": 17}} takes five bytes.
 *
 * <p>A large list of {@code long} values stores its length in bytes, and has no tags for its items,
 * because many checkers only need it as a {@link LongList}.
 *
 * <p>Checkers mostly read. A short top-level list such as {@code [key value]} is therefore returned
 * as a view that decodes an item only when it is accessed.
 */
public final class Arena {
  static final byte NULL = 0;
  static final byte FALSE = 1;
  static final byte TRUE = 2;
  public static final byte LONG = 3;
  static final byte DOUBLE = 4;
  static final byte STRING = 5;
  public static final byte LIST = 6;
  public static final byte MAP = 7;
  public static final byte LONGS = 8;

  /**
   * The number of a result that is kept as an object, which shares most items with an earlier one.
   */
  public static final byte SHARED = 9;

  /**
   * The maximum size of a list that is decoded lazily, by skipping the items before the wanted one.
   */
  public static final int SHORT = 4;

  private static final VarHandle WORD =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  /** The values, followed by eight bytes of padding. */
  private final byte[] bytes;

  private final String[] strings;

  private final List<Object> shared;

  Arena(byte[] bytes, String[] strings, List<Object> shared) {
    this.shared = shared;
    this.bytes = bytes;
    this.strings = strings;
  }

  /** A read position. */
  public static final class Cursor {
    public int at;

    public Cursor(int at) {
      this.at = at;
    }
  }

  /** Decodes the next value. The result holds no reference to this arena. */
  public @Nullable Object read(Cursor cursor) {
    return read(cursor, false);
  }

  private @Nullable Object read(Cursor cursor, boolean isView) {
    return switch (bytes[cursor.at++]) {
      case NULL -> null;
      case FALSE -> false;
      case TRUE -> true;
      case LONG -> signed(cursor);
      case DOUBLE -> Double.longBitsToDouble(fixed(cursor));
      case STRING -> strings[(int) unsigned(cursor)];
      case SHARED -> shared.get((int) unsigned(cursor));
      case LIST -> list(cursor, isView);
      case MAP -> map(cursor, isView);
      case LONGS -> isView ? longs(cursor) : PlainData.list(longs(cursor).toArray());
      default ->
          throw new AssertionError(
              "internal error: a stored value of the history has an unknown type tag");
    };
  }

  public String string(int number) {
    return strings[number];
  }

  /** Returns the value at a position. A short list is a lazy view that references this arena. */
  public @Nullable Object value(int at) {
    byte tag = bytes[at];
    if (tag == LONG) {
      return signed(at + 1);
    }
    // The steps of a transaction may hold long lists, which cost as much to skip as to decode.
    if (tag == LIST && isShortList(at) && bytes[at + 2] != LIST) {
      return new ShortList(this, at + 2);
    }
    return tag == NULL ? null : read(new Cursor(at), true);
  }

  /** Classifies the value at a position as a pair, and stores its longs in {@code into}. */
  public Pair pair(int at, long[] into) {
    int first = at + 2;
    if (bytes[at] != LIST || bytes[at + 1] != 2 || bytes[first] != LONG) {
      return Pair.NONE;
    }
    into[0] = signed(first + 1);
    int second = next(first);
    if (bytes[second] != LONG) {
      return bytes[second] == NULL ? Pair.LONG_AND_NIL : Pair.NONE;
    }
    into[1] = signed(second + 1);
    return Pair.LONGS;
  }

  /** A lazy view of a short list, whose items follow its size. */
  private static final class ShortList extends PlainData.View {
    private final Arena arena;
    private final int first;

    ShortList(Arena arena, int first) {
      this.arena = arena;
      this.first = first;
    }

    @Override
    public @Nullable Object get(int index) {
      int at = first;
      for (int i = Objects.checkIndex(index, size()); i > 0; i--) {
        at = arena.next(at);
      }
      return arena.bytes[at] == LONG
          ? (Object) arena.signed(at + 1)
          : arena.read(new Cursor(at), true);
    }

    @Override
    public int size() {
      return arena.bytes[first - 1];
    }
  }

  /** Returns the byte at a position: the tag of a value, or a size below 128. */
  public byte at(int position) {
    return bytes[position];
  }

  /** Returns whether the list at a position is short. Its size is then the byte after its tag. */
  public boolean isShortList(int at) {
    return bytes[at + 1] >= 0 && bytes[at + 1] <= SHORT;
  }

  /** Returns the position of the value that follows the one at a position. */
  public int next(int at) {
    byte tag = bytes[at];
    if (tag == LONG || tag == STRING) {
      long ends = Varint.ends(word(at + 1));
      if (ends != 0) {
        return at + 1 + Varint.length(ends);
      }
    } else if (tag <= TRUE) {
      return at + 1;
    } else if (tag == LIST && isShortList(at)) {
      int next = at + 2;
      for (int left = bytes[at + 1]; left > 0; left--) {
        next = next(next);
      }
      return next;
    }
    var cursor = new Cursor(at);
    read(cursor, true);
    return cursor.at;
  }

  /**
   * Returns whether two lists of steps {@code [f key value]} are equal, ignoring the values of the
   * steps whose function is {@code but}. Equal values have equal bytes.
   */
  public boolean isSameSteps(int one, int other, String but) {
    int from = one + 2;
    int itsFrom = other + 2;
    boolean isSame =
        bytes[one] == LIST && bytes[other] == LIST && bytes[one + 1] == bytes[other + 1];
    for (int left = bytes[one + 1]; isSame && left != 0; left--) {
      isSame = left > 0 && isStep(from) && isStep(itsFrom);
      if (isSame) {
        int value = next(next(from + 2));
        int its = next(next(itsFrom + 2));
        int end = next(value);
        int itsEnd = next(its);
        boolean isRead = strings[(int) unsigned(new Cursor(from + 3))].equals(but);
        isSame =
            isRead
                ? isSame(from, value, this, itsFrom, its)
                : isSame(from, end, this, itsFrom, itsEnd);
        from = end;
        itsFrom = itsEnd;
      }
    }
    return isSame;
  }

  /** Returns whether the value at a position is a list of three items that begins with a string. */
  public boolean isStep(int at) {
    return bytes[at] == LIST && bytes[at + 1] == 3 && bytes[at + 2] == STRING;
  }

  private long word(int at) {
    return (long) WORD.get(bytes, at);
  }

  /** Decodes the long whose bytes begin at a position. */
  private long signed(int at) {
    long word = word(at);
    long ends = Varint.ends(word);
    return ends == 0
        ? Varint.unfold(unsigned(new Cursor(at)))
        : Varint.unfold(Varint.first(word, ends));
  }

  private LongList longs(Cursor cursor) {
    int size = (int) unsigned(cursor);
    int length = (int) unsigned(cursor);
    cursor.at += length;
    return new LongList(this, cursor.at - length, cursor.at, size);
  }

  private List<@Nullable Object> list(Cursor cursor, boolean isView) {
    int size = (int) unsigned(cursor);
    var items = new @Nullable Object[size];
    for (int i = 0; i < size; i++) {
      items[i] = read(cursor, isView);
    }
    return PlainData.list(items);
  }

  private Map<String, @Nullable Object> map(Cursor cursor, boolean isView) {
    int size = (int) unsigned(cursor);
    var entries = new LinkedHashMap<String, @Nullable Object>();
    for (int i = 0; i < size; i++) {
      String key = strings[(int) unsigned(cursor)];
      entries.put(key, read(cursor, isView));
    }
    return PlainData.map(entries);
  }

  long signed(Cursor cursor) {
    long word = word(cursor.at);
    long ends = Varint.ends(word);
    if (ends == 0) {
      return Varint.unfold(unsigned(cursor));
    }
    cursor.at += Varint.length(ends);
    return Varint.unfold(Varint.first(word, ends));
  }

  public long unsigned(Cursor cursor) {
    long number = 0;
    for (int shift = 0; ; shift += 7) {
      byte part = bytes[cursor.at++];
      number |= (part & 0x7fL) << shift;
      if (part >= 0) {
        return number;
      }
    }
  }

  private long fixed(Cursor cursor) {
    long number = 0;
    for (int i = 0; i < Long.BYTES; i++) {
      number = number << 8 | (bytes[cursor.at++] & 0xffL);
    }
    return number;
  }

  /** Returns whether a byte range of this arena equals a byte range of another. */
  boolean isSame(int from, int to, Arena that, int itsFrom, int itsTo) {
    return Arrays.equals(bytes, from, to, that.bytes, itsFrom, itsTo);
  }

  public boolean sameAs(Arena that) {
    return Arrays.equals(bytes, that.bytes)
        && Arrays.equals(strings, that.strings)
        && shared.equals(that.shared);
  }
}
