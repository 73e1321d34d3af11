package dev.ordeal.toxiproxy.proxy;

import dev.ordeal.toxiproxy.loop.EventLoop;
import java.util.OptionalLong;

/**
 * Records when something, such as a read on a proxy, last happened, and how often. The time is
 * taken from the event loop's clock.
 */
final class Moment {
  private static final long NEVER = -1;

  private final EventLoop loop;
  private long last = NEVER;
  private long count;

  Moment(EventLoop loop) {
    this.loop = loop;
  }

  void isNow() {
    last = loop.now();
    count++;
  }

  long count() {
    return count;
  }

  OptionalLong last() {
    return last == NEVER ? OptionalLong.empty() : OptionalLong.of(last);
  }
}
