package dev.ordeal.checkers.transactions.internal.isolation;

import java.util.Arrays;

/** IntArrayList, of which more come. */
final class IntArrayList {
  private int[] values = new int[16];
  private int size;

  void add(int value) {
    if (size == values.length) {
      values = Arrays.copyOf(values, 2 * size);
    }
    values[size++] = value;
  }

  int get(int at) {
    return values[at];
  }

  void set(int at, int value) {
    values[at] = value;
  }

  int size() {
    return size;
  }

  /** Fills up with a value until there are so many. */
  void fill(int newSize, int value) {
    while (size < newSize) {
      add(value);
    }
  }

  /** Leaves only so many of the first ones. */
  void cut(int newSize) {
    size = newSize;
  }

  /** They, the last one first. */
  int[] backwards() {
    int[] backwards = new int[size];
    for (int i = 0; i < size; i++) {
      backwards[i] = values[size - 1 - i];
    }
    return backwards;
  }

  int[] toArray() {
    return Arrays.copyOf(values, size);
  }
}
