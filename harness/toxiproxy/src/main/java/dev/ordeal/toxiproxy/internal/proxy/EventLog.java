package dev.ordeal.toxiproxy.internal.proxy;

import dev.ordeal.toxiproxy.internal.loop.EventLoop;
import dev.ordeal.toxiproxy.model.Event;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * The log of the last {@value #CAPACITY} events of the Toxiproxy server, such as the addition of a
 * toxic. Timestamps come from the event loop's monotonic clock, which is aligned with the wall
 * clock once. Use this class only on the loop's thread.
 */
public final class EventLog {
  /** The maximum number of events that are kept. */
  public static final int CAPACITY = 8_192;

  private final Deque<Event> events = new ArrayDeque<>();
  private final EventLoop loop;
  private final Instant origin;
  private long seq;

  /** Creates an empty log, and aligns the loop's clock with the wall clock. */
  public EventLog(EventLoop loop) {
    this.loop = loop;
    this.origin = Instant.now().minusNanos(loop.now());
  }

  /** Returns the current time on the loop's clock. */
  Instant now() {
    return at(loop.now());
  }

  Instant at(long nanos) {
    return origin.plusNanos(nanos).truncatedTo(ChronoUnit.MICROS);
  }

  void add(String what, String proxy, String detail) {
    if (events.size() == CAPACITY) {
      events.remove();
    }
    events.add(new Event(++seq, now(), what, proxy, detail));
  }

  /** Returns the events with a sequence number greater than {@code after}, oldest first. */
  public List<Event> since(long after) {
    return events.stream().filter(event -> event.seq() > after).toList();
  }
}
