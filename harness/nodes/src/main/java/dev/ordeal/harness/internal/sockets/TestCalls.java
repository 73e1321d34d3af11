package dev.ordeal.harness.internal.sockets;

import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.checkers.internal.events.FinalHeal;
import dev.ordeal.checkers.internal.events.Observers;
import dev.ordeal.checkers.internal.events.RunEvent.Recovered;
import dev.ordeal.history.Op;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The calls in which the test itself may use the nodes directly. Thread-safe. */
final class TestCalls {
  private static final long OPEN = Long.MAX_VALUE;

  enum Caller {
    OBSERVER,
    /** The injection or heal of a link fault, which uses a node only after looking it up. */
    LINK_FAULT,
    /** The setup, a probe, a query for the leader, or another operation of the nemesis. */
    OTHER
  }

  record Call(Caller caller, String f, Interval time, boolean isOk) {}

  private record Key(Caller caller, String f, int process) {}

  private final Predicate<String> isLinkFault;
  private final Supplier<List<Interval>> directCalls;
  private final List<Call> completed = new ArrayList<>();
  private final Map<Key, Queue<Long>> starts = new HashMap<>();
  private Interval load = new Interval(OPEN, OPEN);

  TestCalls(Predicate<String> isLinkFault) {
    this(isLinkFault, List::of);
  }

  TestCalls(Predicate<String> isLinkFault, Supplier<List<Interval>> directCalls) {
    this.directCalls = directCalls;
    this.isLinkFault = isLinkFault;
  }

  synchronized void record(Op event, long now) {
    if (load.start() == OPEN) {
      load = new Interval(now, OPEN);
    } else if (FinalHeal.of(event).isPresent()) {
      load = new Interval(load.start(), Math.min(load.end(), now));
    } else if (EventCodec.is(event, Recovered.class)) {
      load = new Interval(load.start(), OPEN);
    }
    if (!event.isNemesis() && !Observers.isObservation(event.f())) {
      return;
    }
    var key = new Key(caller(event), event.f(), event.process());
    var inFlight = starts.computeIfAbsent(key, any -> new ArrayDeque<>());
    if (!event.type().completes()) {
      inFlight.add(now);
    } else if (!inFlight.isEmpty()) {
      completed.add(
          new Call(
              key.caller, key.f, new Interval(inFlight.remove(), now), event.type() == Op.Type.OK));
    }
  }

  private Caller caller(Op event) {
    if (!event.isNemesis()) {
      return Caller.OBSERVER;
    }
    return isLinkFault.test(event.f()) ? Caller.LINK_FAULT : Caller.OTHER;
  }

  /** Returns the calls so far, including those in flight. */
  synchronized List<Call> all() {
    var all = new ArrayList<>(completed);
    all.add(new Call(Caller.OTHER, "setup", new Interval(Long.MIN_VALUE, load.start()), true));
    directCalls.get().forEach(time -> all.add(new Call(Caller.OTHER, "direct", time, true)));
    starts.forEach((key, times) ->
        times.forEach(
            start -> all.add(new Call(key.caller, key.f, new Interval(start, OPEN), false))));
    return all;
  }

  /** Returns the time from the first operation to the final heal. */
  synchronized Interval load() {
    return load;
  }
}
