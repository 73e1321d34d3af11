package dev.ordeal.toxiproxy.proxy;

import dev.ordeal.toxiproxy.loop.EventLoop;
import java.util.OptionalLong;

/** The time of the latest occurrence of an event, on the event loop's clock. */
final class Moment {
  private static final long NEVER = -1;

  private final EventLoop loop;
  private long last = NEVER;

  Moment(EventLoop loop) {
    this.loop = loop;
  }

  void isNow() {
    last = loop.now();
  }

  OptionalLong last() {
    return last == NEVER ? OptionalLong.empty() : OptionalLong.of(last);
  }
}
