package dev.ordeal.toxiproxy.internal.http;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Generates the ids of the API's HTTP requests. An id has 20 characters: ten identify the server,
 * and ten are a counter.
 */
final class RequestIds {
  private static final int RADIX = 32;
  private static final long FIRST_OF_TEN_DIGITS = 1L << 45;

  private final String server =
      Long.toString(FIRST_OF_TEN_DIGITS | (System.nanoTime() & (FIRST_OF_TEN_DIGITS - 1)), RADIX);
  private final AtomicLong next = new AtomicLong(FIRST_OF_TEN_DIGITS);

  String next() {
    return server + Long.toString(next.getAndIncrement(), RADIX);
  }
}
