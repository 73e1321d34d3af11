package dev.ordeal.harness.cluster.simulated;

import dev.ordeal.harness.cluster.internal.capabilities.Points;
import dev.ordeal.results.internal.contents.Trace;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * One incarnation of a simulated node, from a start to the crash that ends it. It holds the node's
 * program and all volatile state.
 */
final class Incarnation implements SimulatedHost, SimulatedDisk {
  private final Member member;
  private final SimulatedCluster cluster;
  private final SimulatedNode program;
  private final SeededRandom random;
  private final ArrayDeque<NodeEvent> held = new ArrayDeque<>();
  private final Set<Sync> syncs = new LinkedHashSet<>();
  private final ArrayDeque<Sync> waitingSyncs = new ArrayDeque<>();
  private boolean led;
  private boolean paused;
  private int stalls;
  private boolean ended;

  Incarnation(Member member, SimulatedCluster cluster, SimulatedNode program, SeededRandom random) {
    this.member = member;
    this.cluster = cluster;
    this.program = program;
    this.random = random;
  }

  void begin() {
    reach(Points.START);
    program.start(this);
  }

  /** Ends this incarnation and discards its pending events. */
  void end() {
    ended = true;
    held.clear();
  }

  boolean ended() {
    return ended;
  }

  boolean paused() {
    return paused;
  }

  boolean leads() {
    return program.leads();
  }

  SimulatedNode program() {
    return program;
  }

  /** Returns whether the program is paused or stalled. */
  boolean isSuspended() {
    return paused || stalls > 0;
  }

  Trace.State state() {
    return isSuspended() ? Trace.State.PAUSED : led ? Trace.State.LEADS : Trace.State.RUNS;
  }

  void pause() {
    paused = true;
    cluster.tracer().changed(member, "is paused");
  }

  void resume() {
    paused = false;
    proceed();
  }

  /** Stalls the program, independently of pauses, until the returned action is run. */
  Runnable stall() {
    stalls++;
    cluster.tracer().changed(member, "stalls");
    return () -> {
      stalls--;
      proceed();
    };
  }

  private void proceed() {
    if (!isSuspended() && !ended) {
      cluster.tracer().changed(member, "resumes");
    }
    if (!isSuspended() && !held.isEmpty()) {
      interleaveHeld();
      cluster.schedule(0, new Release());
    }
  }

  /**
   * Shuffles the held events, but keeps the order of those from one source. A process that resumes
   * finds all its sockets and timers ready, and cannot tell which became ready first.
   */
  private void interleaveHeld() {
    var bySource = new LinkedHashMap<Object, ArrayDeque<NodeEvent>>();
    held.forEach(
        event -> bySource.computeIfAbsent(event.source(), any -> new ArrayDeque<>()).add(event));
    held.clear();
    var queues = new ArrayList<>(bySource.values());
    var order = cluster.random(RandomStream.RESUME, member.index(), cluster.now());
    while (!queues.isEmpty()) {
      int chosen = order.nextInt(queues.size());
      held.add(queues.get(chosen).remove());
      if (queues.get(chosen).isEmpty()) {
        queues.remove(chosen);
      }
    }
  }

  /** Handles an event now, or queues it behind the events that are being held. */
  void take(NodeEvent event) {
    if (ended) {
      return;
    }
    if (isSuspended() || !held.isEmpty()) {
      held.add(event);
    } else if (member.eventNanos() > 0) {
      held.add(event);
      cluster.schedule(member.eventNanos(), new Release());
    } else {
      act(event);
    }
  }

  /** Returns how long an event that arrives now will take until it has been handled. */
  long backlogNanos() {
    return (held.size() + 1) * member.eventNanos();
  }

  private void act(NodeEvent event) {
    if (ended) {
      return;
    }
    try {
      event.act(this);
      noteRole();
    } catch (RuntimeException | AssertionError | StackOverflowError crash) {
      member.crash(crash);
    }
    cluster.assertions().afterEvent(member);
    cluster.tracer().rest();
  }

  /** Logs changes of leadership, as a real node would. */
  private void noteRole() {
    if (!ended && program.leads() != led) {
      led = !led;
      String role = led ? "leads" : "no longer leads";
      member.log(role);
      cluster.tracer().changed(member, role);
      if (led) {
        member.countElection();
        reach(Points.LEAD);
      }
    }
  }

  void receive(String src, PlainMap body, Tracer.@Nullable Sent sent) {
    cluster.tracer().receives(sent);
    cluster.points().receives(member, body);
    program.receive(src, body);
  }

  private void reach(String point) {
    cluster.points().reach(member, point);
  }

  @Override
  public String name() {
    return member.name();
  }

  @Override
  public List<String> nodes() {
    return cluster.names();
  }

  @Override
  public long now() {
    return cluster.now();
  }

  @Override
  public Instant wallClock() {
    return member.wallClock().at(cluster.now());
  }

  @Override
  public RandomGenerator random() {
    return random;
  }

  @Override
  public void send(String dest, Map<String, @Nullable Object> body) {
    if (!ended) {
      cluster.send(member, dest, WireCopy.map(body));
    }
  }

  @Override
  public Runnable after(Duration delay, Runnable task) {
    var timer = new Timer(this, task);
    cluster.schedule(delay.toNanos(), timer);
    return timer;
  }

  @Override
  public SimulatedDisk disk() {
    return this;
  }

  @Override
  public void log(String line) {
    member.log(line);
  }

  @Override
  public void always(boolean condition, String name) {
    Objects.requireNonNull(name, "name");
    if (!condition && !ended && cluster.assertions().isNew(name)) {
      cluster.assertions().fail(member, name, false, SimulatedAssertions.callSite());
    }
  }

  @Override
  public void sometimes(boolean condition, String name) {
    cluster
        .assertions()
        .sometimes(member, condition && !ended, Objects.requireNonNull(name, "name"));
  }

  @Override
  public Optional<Map<String, @Nullable Object>> read(String key) {
    return Optional.ofNullable(member.disk().read(key));
  }

  @Override
  public void write(String key, Map<String, @Nullable Object> record) {
    if (!ended) {
      member.disk().write(key, WireCopy.map(record));
      cluster.points().writes(member, key);
    }
  }

  @Override
  public void sync(Runnable synced) {
    var sync = new Sync(this, member.disk().written(), synced, cluster.tracer().cause());
    syncs.add(sync);
    cluster.schedule(cluster.syncNanos() + member.disk().delayNanos(), sync);
  }

  /** Reschedules the syncs in flight at normal speed, after a slow disk has been healed. */
  void hurrySyncs() {
    syncs.forEach(cluster::cancel);
    var pending = new ArrayList<>(waitingSyncs);
    pending.addAll(syncs);
    waitingSyncs.clear();
    syncs.clear();
    for (Sync slow : pending) {
      var quick = new Sync(this, slow.upTo, slow.synced, slow.cause);
      syncs.add(quick);
      cluster.schedule(cluster.syncNanos(), quick);
    }
  }

  /** Returns the keys that the oldest waiting sync would make durable. */
  List<String> waitingKeys() {
    Sync oldest = waitingSyncs.peek();
    return oldest == null ? List.of() : member.disk().unsyncedKeys(oldest.upTo);
  }

  /** Completes the oldest waiting sync, and those that it leaves nothing to do. */
  void passSync() {
    while (!waitingSyncs.isEmpty()) {
      waitingSyncs.remove().complete();
      if (!waitingKeys().isEmpty()) {
        return;
      }
    }
  }

  /** Handles the held events in order, one per firing. */
  private final class Release extends Event {
    @Override
    void fire() {
      var next = isSuspended() ? null : held.poll();
      if (next != null) {
        act(next);
        if (!held.isEmpty()) {
          cluster.schedule(member.eventNanos(), this);
        }
      }
    }
  }

  /** A timer. Calling {@code run} cancels it. */
  private static final class Timer extends NodeEvent implements Runnable {
    private final Incarnation incarnation;
    private final Runnable task;

    Timer(Incarnation incarnation, Runnable task) {
      this.incarnation = incarnation;
      this.task = task;
    }

    @Override
    public void run() {
      incarnation.cluster.cancel(this);
    }

    @Override
    void fire() {
      if (!incarnation.ended) {
        incarnation.take(this);
      }
    }

    @Override
    void act(Incarnation same) {
      if (!cancelled()) {
        incarnation.reach(Points.TIMER);
        task.run();
      }
    }
  }

  /** The completion of a sync. The data becomes durable even if the program is paused. */
  private static final class Sync extends NodeEvent {
    private final Incarnation incarnation;
    private final long upTo;
    private final Runnable synced;
    private final long cause;
    private @Nullable UncheckedIOException failure;

    Sync(Incarnation incarnation, long upTo, Runnable synced, long cause) {
      this.incarnation = incarnation;
      this.upTo = upTo;
      this.synced = synced;
      this.cause = cause;
    }

    @Override
    void fire() {
      incarnation.syncs.remove(this);
      if (incarnation.member.disk().holds(upTo)) {
        incarnation.waitingSyncs.add(this);
      } else {
        complete();
      }
    }

    void complete() {
      if (!incarnation.ended) {
        try {
          incarnation.member.disk().commit(upTo);
        } catch (UncheckedIOException failed) {
          failure = failed;
        }
        incarnation.take(this);
      }
    }

    @Override
    void act(Incarnation same) {
      if (failure != null) {
        throw failure;
      }
      incarnation.cluster.tracer().resume(cause);
      incarnation.reach(Points.SYNC);
      synced.run();
    }
  }
}
