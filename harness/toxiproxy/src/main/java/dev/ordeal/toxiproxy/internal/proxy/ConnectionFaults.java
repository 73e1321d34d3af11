package dev.ordeal.toxiproxy.internal.proxy;

import dev.ordeal.toxiproxy.internal.model.ConnectionFault;
import dev.ordeal.toxiproxy.internal.model.ConnectionFault.Kind;
import dev.ordeal.toxiproxy.internal.model.Passed;
import dev.ordeal.toxiproxy.proxy.internal.requests.Call;
import dev.ordeal.toxiproxy.proxy.internal.requests.CallTable;
import dev.ordeal.toxiproxy.proxy.internal.requests.FaultScope;
import dev.ordeal.toxiproxy.proxy.internal.requests.LinkReport;
import dev.ordeal.toxiproxy.proxy.internal.sessions.Effects;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The active {@link ConnectionFault}s of one proxy, by name. */
final class ConnectionFaults {
  /** An active fault, and how many requests, responses or connections it has affected. */
  static final class Active implements Effects {
    private final ConnectionFault fault;
    private final SplittableRandom random;
    private final Set<Passed> passed = EnumSet.noneOf(Passed.class);
    private final Set<HoldQueue> held = new LinkedHashSet<>();
    private final FaultScope scope;
    private boolean isRemoved;
    private long affected;
    private boolean awaitsRequest;

    private Active(ConnectionFault fault, SplittableRandom random, FaultScope scope) {
      this.scope = scope;
      this.fault = fault;
      this.random = random;
    }

    /** Uses up one of the times that the fault may act, and returns whether one was left. */
    boolean claim() {
      return scope.left().getAndDecrement() > 0;
    }

    private boolean strikes(Kind kind) {
      return fault.kind().selecting() == kind
          && random.nextDouble() < fault.probability()
          && claim();
    }

    private boolean selects(Call call) {
      return scope.request().map(call::hasName).orElse(true);
    }

    private boolean isNamed() {
      return scope.request().isPresent();
    }

    boolean isOfOpenConnections() {
      return fault.isOfOpenConnections() && !isNamed();
    }

    void holds(HoldQueue queue) {
      held.add(queue);
    }

    boolean isRemoved() {
      return isRemoved;
    }

    int status() {
      return fault.status();
    }

    /** Returns whether this is a silence that takes a request of an HTTP/2 connection, not all. */
    boolean isOfRequests() {
      return fault.kind() == Kind.SILENCE_REQUESTS;
    }

    boolean outlastsClose() {
      return fault.kind() == Kind.HOLD_PAST_CLOSE;
    }

    boolean isDisconnection() {
      return fault.kind() == Kind.DISCONNECT;
    }

    boolean isDemotion() {
      return fault.kind() == Kind.DEMOTE;
    }

    /** Sets whether this fault takes the connection of the next request, if it affects no other. */
    void awaitRequest(boolean awaits) {
      awaitsRequest = awaits;
    }

    @Override
    public void passed(Passed traffic) {
      passed.add(traffic);
    }

    @Override
    public void count() {
      affected++;
    }
  }

  private static final long MOST_HELD_BYTES = 32L << 20;

  private final CallTable calls = new CallTable();
  private final Map<String, Active> active = new LinkedHashMap<>();
  private final Obstacles obstacles = new Obstacles();
  private final long seed;
  private long added;
  private long heldBytes;

  ConnectionFaults(long seed) {
    this.seed = seed;
  }

  Obstacles obstacles() {
    return obstacles;
  }

  boolean has(String name) {
    return active.containsKey(name);
  }

  boolean isEmpty() {
    return active.isEmpty();
  }

  Active add(String name, ConnectionFault fault, FaultScope scope) {
    // Connections derive their seeds from the non-negative numbers.
    var one = new Active(fault, Seeds.random(seed, -2 - added++), scope);
    active.put(name, one);
    return one;
  }

  void remove(String name) {
    Active one = active.remove(name);
    if (one != null) {
      one.isRemoved = true;
      one.held.forEach(HoldQueue::release);
    }
  }

  void clear() {
    List.copyOf(active.keySet()).forEach(this::remove);
  }

  long affected(String name) {
    Active one = active.get(name);
    return one == null ? 0 : one.affected;
  }

  /** Returns the most serious kind of traffic that a fault has left unchanged. */
  Optional<Passed> passed(String name) {
    return Optional.ofNullable(active.get(name)).flatMap(one -> one.passed.stream().findFirst());
  }

  /** Records traffic that the active faults of some kinds cannot read. */
  void unreadable(Passed traffic, Kind... kinds) {
    for (Active one : active.values()) {
      if (List.of(kinds).contains(one.fault.kind())) {
        one.passed(traffic);
      }
    }
  }

  /** A client that opens and ends connections during a silence may never use its older ones. */
  void connectionEnded() {
    active.values().forEach(one -> one.awaitRequest(one.isOfOpenConnections()));
  }

  /** Returns a fault that has affected nothing, because the client does not keep connections. */
  @Nullable Active awaitingRequest() {
    for (Active one : active.values()) {
      if (one.awaitsRequest && one.affected == 0 && !one.isDemotion()) {
        return one;
      }
    }
    return null;
  }

  /**
   * Returns a demotion that the client has not noticed yet. It takes new connections too, as a
   * slightly later failover would, so that no write avoids it by chance.
   */
  @Nullable Active unnoticedDemotion() {
    for (Active one : active.values()) {
      if (one.isDemotion() && one.affected == 0) {
        return one;
      }
    }
    return null;
  }

  /** Decides at random whether a fault of this kind affects a request, and returns it. */
  @Nullable Active draw(Kind kind, Call call) {
    return first(active.values(), kind, one -> one.selects(call));
  }

  @Nullable Active drawNamed(Kind kind, Call call) {
    return first(active.values(), kind, one -> one.isNamed() && one.selects(call));
  }

  @Nullable Active drawUnnamed(Kind kind) {
    return first(active.values(), kind, one -> !one.isNamed());
  }

  /** Prefers the newest hold, so that it can take over from an older one without a gap. */
  @Nullable Active drawHold(Kind kind, Call call) {
    var newestFirst = new ArrayList<>(active.values());
    Collections.reverse(newestFirst);
    return first(newestFirst, kind, one -> one.selects(call));
  }

  private static @Nullable Active first(
      Collection<Active> faults, Kind kind, Predicate<Active> applies) {
    for (Active one : faults) {
      if (applies.test(one) && one.strikes(kind)) {
        return one;
      }
    }
    return null;
  }

  /** Returns whether a fault needs the boundaries of requests and responses. */
  boolean selectsRequests() {
    return !isEmpty()
        && active.values().stream()
            .anyMatch(one ->
                one.isNamed()
                    || one.fault.kind().selecting() == Kind.HOLD_REQUESTS
                    || one.fault.kind() == Kind.HOLD_RESPONSES);
  }

  /** Returns the named holds for which a client is waiting. */
  List<LinkReport.Held> held() {
    return active.values().stream()
        .filter(one -> one.isNamed() && one.held.stream().anyMatch(HoldQueue::isAwaited))
        .map(one ->
            new LinkReport.Held(
                one.scope.request().orElseThrow(), one.fault.kind() == Kind.HOLD_RESPONSES))
        .toList();
  }

  /** Adds to the number of held bytes, and returns whether that is within its limit. */
  boolean buffer(int bytes) {
    heldBytes += bytes;
    return heldBytes <= MOST_HELD_BYTES;
  }

  CallTable calls() {
    return calls;
  }
}
