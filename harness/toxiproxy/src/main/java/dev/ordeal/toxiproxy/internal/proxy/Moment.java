package dev.ordeal.toxiproxy.internal.proxy;

import dev.ordeal.toxiproxy.internal.loop.EventLoop;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Records when something, such as a read on a proxy, last happened, and how often. The time is
 * taken from the event loop's clock.
 */
final class Moment {
  private static final long NEVER = -1;

  private final EventLoop loop;
  private long last = NEVER;
  private long count;
  private LongStream.@Nullable Builder times;
  private int kept;

  Moment(EventLoop loop) {
    this.loop = loop;
  }

  void isNow() {
    last = loop.now();
    count++;
    if (times != null && kept < Proxies.MOST_ARRIVALS) {
      times.add(System.nanoTime());
      kept++;
    }
  }

  /** Returns each {@link System#nanoTime} since the previous call, before which none is kept. */
  long[] takeTimes() {
    long[] taken = times == null ? new long[0] : times.build().toArray();
    times = LongStream.builder();
    kept = 0;
    return taken;
  }

  long count() {
    return count;
  }

  OptionalLong last() {
    return last == NEVER ? OptionalLong.empty() : OptionalLong.of(last);
  }
}
