package dev.ordeal.agent;

import dev.ordeal.agent.Protocol.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Receives the calls of the hooks, reports new points, and lets the {@link Gate} hold threads. */
final class Points implements Function<Integer, BiConsumer<@Nullable Object, @Nullable Object>> {
  private final Link link;
  private final Gate gate;
  private final Sampler sampler = new Sampler();
  private final List<BiConsumer<@Nullable Object, @Nullable Object>> handlers =
      new CopyOnWriteArrayList<>();
  private final Set<String> reported = ConcurrentHashMap.newKeySet();
  private final ThreadLocal<ThreadState> threads =
      new ThreadLocal<>() {
        @Override
        protected ThreadState initialValue() {
          return new ThreadState();
        }
      };

  private volatile @Nullable Application application;
  private volatile boolean isDiscovering;
  private volatile boolean hasJdbc;
  private boolean isTested;

  /** Whether the hooks must call their handlers. An idle hook reads only this. */
  final AtomicBoolean active = new AtomicBoolean(true);

  /** What the agent knows about one thread. */
  static final class ThreadState {
    final Sampler.Quota quota = new Sampler.Quota();

    /** Whether the thread is in a JDBC call, whose use of sockets has no points of its own. */
    boolean isInJdbc;

    /** Whether the current JDBC call has used a socket, so that its database is remote. */
    boolean usedSocket;

    /** The hooks that the thread has passed, if it runs the self-test. */
    @Nullable Set<Object> passed;
  }

  Points(Link link, Gate gate) {
    this.link = link;
    this.gate = gate;
  }

  @Override
  public BiConsumer<@Nullable Object, @Nullable Object> apply(Integer id) {
    return handlers.get(id);
  }

  /** Returns the id with which the entry of a hooked method calls. Its exits use the next one. */
  synchronized int register(HookedMethod method) {
    handlers.addAll(List.of(new Handler(method, false), new Handler(method, true)));
    return handlers.size() - 2;
  }

  void discover(List<String> packages) {
    application = Application.of(packages);
    reported.clear();
    isDiscovering = true;
  }

  void stopDiscovery() {
    isDiscovering = false;
  }

  /** Returns whether every point can be passed without a look at it. */
  boolean isIdle() {
    return !isDiscovering && gate.isIdle();
  }

  /** Turns the hooks on or off. It must be called after each command of the harness. */
  synchronized void refresh() {
    active.set(!isTested || hasJdbc || !isIdle());
  }

  synchronized void endSelfTest() {
    isTested = true;
    refresh();
  }

  /** Keeps the hooks on from now, since they show which databases are remote. */
  void noteJdbc() {
    if (!hasJdbc) {
      synchronized (this) {
        active.set(true);
        hasJdbc = true;
      }
    }
  }

  ThreadState thread() {
    return threads.get();
  }

  private final class Handler implements BiConsumer<@Nullable Object, @Nullable Object> {
    private final HookedMethod method;
    private final boolean isAfter;

    Handler(HookedMethod method, boolean isAfter) {
      this.method = method;
      this.isAfter = isAfter;
    }

    @Override
    public void accept(@Nullable Object subject, @Nullable Object detail) {
      Call call = method.call();
      if (call != null && (subject == null || link.uses(subject) || !method.applies(detail))) {
        return;
      }
      ThreadState thread = thread();
      if (thread.passed != null) {
        thread.passed.add(method);
      } else if (call != null && call.isOfSocket() && thread.isInJdbc) {
        thread.usedSocket = true;
      } else if (reach(
          thread, isAfter, method.words(), call, isAfter ? Failure.NONE : method.failure())) {
        Exceptions.raise(method.fail(subject));
      }
    }
  }

  /**
   * Passes a point, and returns whether its call must throw.
   *
   * @param call null for a method that the user has named
   */
  boolean reach(
      ThreadState thread, boolean isAfter, String words, @Nullable Call call, Failure failure) {
    if (isIdle()) {
      return false;
    }
    gate.awaitThaw();
    boolean mayHold = gate.mayHold(isAfter, words);
    if (!mayHold && !(isDiscovering && sampler.allows(thread.quota, call, isAfter))) {
      return false;
    }
    long began = System.nanoTime();
    var stack = new CallStack(application(), call == null);
    if (isDiscovering && stack.isReported()) {
      report(new PointName(isAfter, words, stack.site()).text(), stack, failure, thread);
    }
    sampler.spent(System.nanoTime() - began);
    return mayHold && gate.pass(isAfter, words, stack, failure);
  }

  private Application application() {
    Application known = application;
    return known != null ? known : (application = Application.of(List.of()));
  }

  private void report(String point, CallStack stack, Failure failure, ThreadState thread) {
    // A JDBC point can fail only once its database is known to be remote.
    boolean isNew = reported.add(point + failure);
    for (String caller : stack.callers()) {
      isNew |= reported.add(point + failure + caller);
    }
    if (isNew) {
      thread.quota.refill();
      var fields = new ArrayList<Object>(List.of(Protocol.POINT, point, failure));
      fields.add(stack.callers().size());
      fields.addAll(stack.callers());
      fields.addAll(stack.lines());
      link.send(fields.toArray());
    }
  }
}
