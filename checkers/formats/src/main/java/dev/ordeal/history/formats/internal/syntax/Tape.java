package dev.ordeal.history.formats.internal.syntax;

import dev.ordeal.history.internal.ArenaWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * One parsed record as a flat sequence of tokens, which the next record overwrites. A value is
 * identified by the position of its first token. The items of a list follow its token, and so do
 * the keys and values of a map, in turns. This class is mutable.
 */
public final class Tape {
  /** The position of a value that a record lacks. It reads as nil. */
  public static final int ABSENT = -1;

  static final byte NIL = 0;
  public static final byte BOOLEAN = 1;
  public static final byte LONG = 2;
  static final byte DOUBLE = 3;
  public static final byte STRING = 4;
  public static final byte LIST = 5;
  public static final byte MAP = 6;

  private byte[] kinds = new byte[64];

  /** The bits of a scalar; for a collection, its end in the upper half and its size below. */
  private long[] numbers = new long[64];

  private @Nullable String[] texts = new String[64];
  private int size;
  private boolean hasDoubles;

  /** Returns the position of the next value. */
  public int size() {
    return size;
  }

  /** Removes the values from a position on. */
  public void truncate(int at) {
    size = at;
  }

  private int add(byte kind, long number) {
    if (size == kinds.length) {
      grow();
    }
    kinds[size] = kind;
    numbers[size] = number;
    return size++;
  }

  private void grow() {
    kinds = Arrays.copyOf(kinds, 2 * size);
    numbers = Arrays.copyOf(numbers, 2 * size);
    texts = Arrays.copyOf(texts, 2 * size);
  }

  public void addNil() {
    add(NIL, 0);
  }

  void addLong(long number) {
    add(LONG, number);
  }

  void setNumbers(int[] positions, long[] values) {
    for (int i = 0; i < positions.length; i++) {
      numbers[positions[i]] = values[i];
    }
  }

  void addText(String text) {
    int at = add(STRING, 0);
    texts[at] = text;
  }

  /** Adds plain data. */
  public void add(@Nullable Object value) {
    if (value == null) {
      addNil();
    } else if (value instanceof Long number) {
      addLong(number);
    } else if (value instanceof String text) {
      addText(text);
    } else if (value instanceof Boolean truth) {
      add(BOOLEAN, truth ? 1 : 0);
    } else if (value instanceof Double number) {
      hasDoubles = true;
      add(DOUBLE, Double.doubleToLongBits(number));
    } else if (value instanceof List<?> items) {
      int list = open(LIST);
      items.forEach(this::add);
      close(list, items.size());
    } else {
      var entries = (Map<?, ?>) value;
      int map = open(MAP);
      for (var entry : entries.entrySet()) {
        add(entry.getKey());
        add(entry.getValue());
      }
      close(map, entries.size());
    }
  }

  /** Begins a list or a map, and returns its position. */
  public int open(byte kind) {
    return add(kind, 0);
  }

  /** Ends a collection with this number of items or entries. */
  public void close(int at, int count) {
    numbers[at] = (long) size << 32 | count;
  }

  /** Sorts the last list, so that equal sets become equal lists. */
  void sort(int at) {
    if (hasOnlyLongs(at)) {
      Arrays.sort(numbers, at + 1, size);
      return;
    }
    var items = new ArrayList<Map.Entry<String, Integer>>();
    for (int item = at + 1; item < size; item = next(item)) {
      items.add(Map.entry(EdnPrinter.text(object(item, true)), item));
    }
    items.sort(Comparator.comparing(Map.Entry::getKey));
    var sorted = items.stream().map(item -> object(item.getValue())).toList();
    truncate(at);
    add(sorted);
  }

  /** Converts each number such as 3.0 in a value to 3, for formats with one type of number. */
  public void roundWholeNumbers(int value) {
    for (int at = value; hasDoubles && at < next(value); at++) {
      if (kinds[at] == DOUBLE && WholeNumbers.whole(object(at)) != null) {
        kinds[at] = LONG;
        numbers[at] = (long) Double.longBitsToDouble(numbers[at]);
      }
    }
  }

  public byte kind(int at) {
    return at == ABSENT ? NIL : kinds[at];
  }

  public boolean isNil(int at) {
    return kind(at) == NIL;
  }

  /** Returns a whole number, or 1 and 0 for a boolean. */
  public long number(int at) {
    return numbers[at];
  }

  public String text(int at) {
    return Objects.requireNonNull(texts[at]);
  }

  /** Returns the number of items or entries of a collection. */
  public int count(int at) {
    return (int) numbers[at];
  }

  /** Returns the position after a value. */
  public int next(int at) {
    return kinds[at] < LIST ? at + 1 : (int) (numbers[at] >>> 32);
  }

  /** Returns the position of the value of a map's entry, or {@link #ABSENT}. */
  public int find(int map, String key) {
    for (int at = map + 1, end = next(map); at < end; at = next(at + 1)) {
      if (key.equals(texts[at])) {
        return at + 1;
      }
    }
    return ABSENT;
  }

  /** Returns the nesting depth of a value, which is 0 for a scalar. */
  public int depth(int at) {
    int deepest = 0;
    for (int item = at + 1; item < next(at); item = next(item)) {
      deepest = Math.max(deepest, depth(item));
    }
    return kinds[at] < LIST ? 0 : deepest + 1;
  }

  /** Returns a hash of a value, which is 0 for nil. */
  public long hash(int at) {
    long hash = 0;
    for (int i = at; !isNil(at) && i < next(at); i++) {
      long bits = kinds[i] == STRING ? text(i).hashCode() : kinds[i] < LIST ? numbers[i] : count(i);
      hash = ((hash + kinds[i]) * 0x9E3779B97F4A7C15L ^ bits) * 0xBF58476D1CE4E5B9L;
    }
    return hash;
  }

  /** Returns a value as objects. */
  public @Nullable Object object(int at) {
    return object(at, false);
  }

  private @Nullable Object object(int at, boolean sortsKeys) {
    return switch (kind(at)) {
      case NIL -> null;
      case BOOLEAN -> numbers[at] != 0;
      case LONG -> numbers[at];
      case DOUBLE -> Double.longBitsToDouble(numbers[at]);
      case STRING -> texts[at];
      case LIST -> list(at, sortsKeys);
      default -> map(at, sortsKeys);
    };
  }

  private List<@Nullable Object> list(int at, boolean sortsKeys) {
    var items = new ArrayList<@Nullable Object>(count(at));
    for (int item = at + 1; item < next(at); item = next(item)) {
      items.add(object(item, sortsKeys));
    }
    return items;
  }

  private Map<String, @Nullable Object> map(int at, boolean sortsKeys) {
    Map<String, @Nullable Object> entries = sortsKeys ? new TreeMap<>() : new LinkedHashMap<>();
    for (int key = at + 1; key < next(at); key = next(key + 1)) {
      entries.put(text(key), object(key + 1, sortsKeys));
    }
    return entries;
  }

  /** Writes a value in the packed form of a history. */
  public void pack(int at, ArenaWriter out) {
    switch (kind(at)) {
      case NIL -> out.write(null);
      case LONG -> out.writeLong(numbers[at]);
      case LIST -> packList(at, out);
      case MAP -> {
        out.beginMap(count(at));
        for (int key = at + 1; key < next(at); key = next(key + 1)) {
          out.writeKey(text(key));
          pack(key + 1, out);
        }
      }
      default -> out.write(object(at));
    }
  }

  private void packList(int at, ArenaWriter out) {
    int end = next(at);
    if (hasOnlyLongs(at)) {
      out.writeLongs(numbers, at + 1, end);
      return;
    }
    out.beginList(count(at));
    for (int item = at + 1; item < end; item = next(item)) {
      pack(item, out);
    }
  }

  private boolean hasOnlyLongs(int list) {
    for (int at = list + 1, end = next(list); at < end; at++) {
      if (kinds[at] != LONG) {
        return false;
      }
    }
    return true;
  }
}
