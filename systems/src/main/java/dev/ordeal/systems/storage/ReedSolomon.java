package dev.ordeal.systems.storage;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A systematic Reed-Solomon erasure code (Reed and Solomon, Polynomial Codes over Certain Finite
 * Fields, 1960). It splits data into k parts and adds parity parts, so that any k parts reconstruct
 * the data.
 *
 * <p>At each offset, the bytes of parts 0, 1, 2, ... are the values at those points of one
 * polynomial of degree less than k. Any k values determine the polynomial, and so all its other
 * values. Arithmetic is in GF(256), where addition is XOR and multiplication adds logarithms.
 */
final class ReedSolomon {
  /** The field's polynomial, x^8 + x^4 + x^3 + x^2 + 1, of which x is a generator. */
  private static final int FIELD = 0x11d;

  private static final int ORDER = 255;
  private static final int[] POWER = new int[2 * ORDER];
  private static final int[] LOGARITHM = new int[ORDER + 1];

  static {
    int power = 1;
    for (int exponent = 0; exponent < ORDER; exponent++) {
      POWER[exponent] = power;
      POWER[exponent + ORDER] = power;
      LOGARITHM[power] = exponent;
      power <<= 1;
      power ^= power > ORDER ? FIELD : 0;
    }
  }

  private final int needed;
  private final int all;

  /**
   * Creates a code.
   *
   * @param needed the number of parts that reconstruct the data
   * @param all the total number of parts
   */
  ReedSolomon(int needed, int all) {
    if (needed < 1 || needed > all || all > ORDER + 1) {
      throw new IllegalArgumentException(
          "needed must be from 1 to all, and all at most 256, but they were "
              + needed
              + " and "
              + all);
    }
    this.needed = needed;
    this.all = all;
  }

  /**
   * Returns all parts of the data. The first {@code needed} parts are the data itself, padded with
   * zeros.
   */
  List<byte[]> encode(byte[] data) {
    int length = (data.length + needed - 1) / needed;
    var parts = new ArrayList<byte[]>();
    for (int part = 0; part < needed; part++) {
      int from = Math.min(data.length, part * length);
      int to = Math.min(data.length, from + length);
      parts.add(Arrays.copyOf(Arrays.copyOfRange(data, from, to), length));
    }
    var known = new TreeMap<Integer, byte[]>();
    for (int part = 0; part < needed; part++) {
      known.put(part, parts.get(part));
    }
    for (int part = needed; part < all; part++) {
      parts.add(part(part, known));
    }
    return parts;
  }

  /**
   * Reconstructs the data.
   *
   * @param parts at least {@code needed} parts, by number
   * @param size the size of the data, in bytes
   */
  byte[] decode(Map<Integer, byte[]> parts, int size) {
    byte[] data = new byte[size];
    int length = (size + needed - 1) / needed;
    for (int part = 0; part < needed && part * length < size; part++) {
      int from = part * length;
      System.arraycopy(part(part, parts), 0, data, from, Math.min(length, size - from));
    }
    return data;
  }

  /** Computes one part from {@code needed} other parts by Lagrange interpolation. */
  byte[] part(int wanted, Map<Integer, byte[]> parts) {
    byte[] there = parts.get(wanted);
    if (there != null) {
      return there;
    }
    var known = parts.entrySet().stream().sorted(Map.Entry.comparingByKey()).limit(needed).toList();
    if (known.size() < needed) {
      throw new IllegalArgumentException(
          needed + " parts are needed, but the available parts are " + parts.keySet());
    }
    byte[] sum = new byte[known.get(0).getValue().length];
    for (var one : known) {
      int weight = weight(wanted, one.getKey(), known);
      for (int at = 0; at < sum.length; at++) {
        sum[at] ^= (byte) times(weight, one.getValue()[at] & 0xff);
      }
    }
    return sum;
  }

  /** Returns the Lagrange coefficient of a known point at the wanted point. */
  private static int weight(int wanted, int point, List<Map.Entry<Integer, byte[]>> known) {
    int weight = 1;
    for (var one : known) {
      int other = one.getKey();
      if (other != point) {
        weight = times(weight, over(wanted ^ other, point ^ other));
      }
    }
    return weight;
  }

  private static int times(int one, int other) {
    return one == 0 || other == 0 ? 0 : POWER[LOGARITHM[one] + LOGARITHM[other]];
  }

  private static int over(int one, int other) {
    return one == 0 ? 0 : POWER[LOGARITHM[one] - LOGARITHM[other] + ORDER];
  }
}
