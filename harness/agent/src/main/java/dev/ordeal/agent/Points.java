package dev.ordeal.agent;

import dev.ordeal.agent.Protocol.Failure;
import java.io.Closeable;
import java.io.File;
import java.nio.channels.FileChannel.MapMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Receives the calls of the hooks, reports new points, and lets the {@link Gate} hold threads. */
@SuppressWarnings("overloads") // The hooks see only JDK types, and never call andThen.
final class Points
    implements Function<Integer, BiConsumer<@Nullable Object, @Nullable Object>>, Consumer<String> {
  private final Link link;
  private final Gate gate;
  private final OpenFile.Reader openFiles;
  private final Sightings sightings;
  private final Children children = new Children();
  private final Sampler sampler = new Sampler();
  private final List<BiConsumer<@Nullable Object, @Nullable Object>> handlers =
      new CopyOnWriteArrayList<>();
  private final Set<String> reported = ConcurrentHashMap.newKeySet();

  @SuppressWarnings("ThreadLocalUsage") // A JVM has one instance.
  private final ThreadLocal<ThreadState> threads =
      new ThreadLocal<>() {
        @Override
        protected ThreadState initialValue() {
          return new ThreadState();
        }
      };

  private volatile @Nullable Application application;
  private volatile @Nullable Application launched;
  private volatile @Nullable DataFolder folder;
  private volatile Peers peers = new Peers(List.of());
  private volatile boolean hasFailedCalls;
  private volatile boolean isDiscovering;
  private volatile boolean hasJdbc;
  private boolean isTested;

  /** Whether the hooks must call their handlers. An idle hook reads only this. */
  final AtomicBoolean active = new AtomicBoolean(true);

  final Changes changes;

  /** The places in a method that have hooks. Only a method that changes files has the last. */
  enum Edge {
    ENTRY,
    RETURN,
    THROW;

    @SuppressWarnings("EnumOrdinal") // The handlers are registered in this order.
    int id(int method) {
      return method + ordinal();
    }
  }

  /** What the agent knows about one thread. */
  static final class ThreadState {
    final Sampler.Quota quota = new Sampler.Quota();

    /** Whether the thread is in a JDBC call, whose use of sockets has no points of its own. */
    boolean isInJdbc;

    /** Whether the current JDBC call has used a socket, so that its database is remote. */
    boolean usedSocket;

    /** The file of the current call, if it has one. */
    @Nullable Object file;

    /** Whether the current call has replaced data in its file. */
    boolean isOverwrite;

    /** The hooks that the thread has passed, if it runs the self-test. */
    @Nullable Set<Object> passed;
  }

  Points(Link link, Gate gate, OpenFile.Reader openFiles) {
    this.link = link;
    this.gate = gate;
    this.openFiles = openFiles;
    this.sightings = new Sightings(link);
    this.changes = new Changes(gate);
  }

  @Override
  public BiConsumer<@Nullable Object, @Nullable Object> apply(Integer id) {
    return handlers.get(id);
  }

  /** Returns the id of a hooked method, from which {@link Edge#id} derives those of its hooks. */
  synchronized int register(HookedMethod method) {
    int id = handlers.size();
    for (Edge edge : Edge.values()) {
      handlers.add(new Handler(method, edge));
    }
    return id;
  }

  void discover(List<String> packages) {
    application = Application.of(packages);
    reported.clear();
    sightings.clear();
    isDiscovering = true;
    refresh();
  }

  /** Takes the class that a launcher, such as Spring Boot's, runs as the real main class. */
  @Override
  public void accept(String mainClass) {
    if (launched == null && Thread.currentThread().getName().equals("main")) {
      launched = Application.ofMain(mainClass);
    }
  }

  void place(DataFolder data, Peers addresses) {
    folder = data;
    peers = addresses;
  }

  void beginAudit() {
    DataFolder data = folder;
    if (data != null && isDiscovering) {
      data.begin();
    }
  }

  void audit(String number) {
    if (children.haveRunRepeatedly()) {
      link.send(Protocol.SAW, Protocol.Scope.CHILDREN, "", Protocol.Sight.NAMELESS);
    }
    DataFolder data = folder;
    var fields = new ArrayList<Object>(List.of(Protocol.AUDITED, number));
    fields.addAll(data == null ? List.of(false) : data.audit());
    link.send(fields.toArray());
    sightings.clear();
  }

  void stopDiscovery() {
    isDiscovering = false;
  }

  /** Returns whether every point can be passed without a look at it. */
  boolean isIdle() {
    return !isDiscovering && !changes.isWatched() && gate.isIdle();
  }

  /** Turns the hooks on or off. It must be called after each command of the harness. */
  synchronized void refresh() {
    active.set(!isTested || hasJdbc || hasFailedCalls || !isIdle());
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
    private final Edge edge;
    private final boolean isAfter;

    Handler(HookedMethod method, Edge edge) {
      this.method = method;
      this.edge = edge;
      this.isAfter = edge != Edge.ENTRY;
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
      } else if (call == null || subject == null) {
        pass(thread, Target.NONE, subject);
      } else if (call.isOfSocket()) {
        useSocket(thread, subject, detail);
      } else {
        useFile(thread, subject, detail);
      }
    }

    private void useSocket(ThreadState thread, Object socket, @Nullable Object address) {
      if (hasFailedCalls && !isAfter && Exceptions.wasReset(socket)) {
        Exceptions.raise(method.fail(socket));
      }
      thread.usedSocket |= thread.isInJdbc;
      Target target = isIdle() ? null : peers.of(socket, address);
      if (target != null && isDiscovering) {
        sightings.addConnection(target);
      }
      if (target != null && !thread.isInJdbc) {
        pass(thread, target, socket);
      } else if (target != null && isDiscovering && sightings.isNew(target)) {
        sightings.add(target, stack(method.call(), target), application());
      }
    }

    private void useFile(ThreadState thread, Object subject, @Nullable Object detail) {
      Object file = subject instanceof Closeable ? openFiles.read(subject) : subject;
      if (file == null) {
        return;
      }
      thread.isOverwrite = false;
      // A call is not in flight while it waits at one of its points.
      if (edge == Edge.ENTRY && method.hasPoints()) {
        pass(thread, Target.FILES, file);
      }
      DataFolder data = folder;
      if (data != null && isDiscovering && method.changesFiles()) {
        if (isAfter) {
          thread.isOverwrite = data.exit(method, file, detail);
        } else {
          data.enter(method, file, detail);
        }
        if (MapMode.READ_WRITE.equals(detail) && file instanceof OpenFile open) {
          data.noteMapped(open);
        }
      }
      if (edge == Edge.RETURN && method.hasPoints()) {
        pass(thread, Target.FILES, file);
        passChange(file);
      }
    }

    /** A sync changes nothing that the next process would see. */
    private void passChange(Object file) {
      Call call = method.call();
      DataFolder data = folder;
      boolean isChange = changes.isWatched() && call != null && call != Call.FILE_SYNC;
      if (isChange && call != null && data != null && data.isDurable(file)) {
        changes.pass(call, stack(call, Target.FILES), nameOf(file).hashCode());
      }
    }

    private void pass(ThreadState thread, Target target, @Nullable Object subject) {
      Failure failure = isAfter ? Failure.NONE : method.failure();
      thread.file = target.equals(Target.FILES) ? subject : null;
      if (reach(thread, isAfter, method.words(), method.call(), target, failure)) {
        hasFailedCalls = true;
        refresh();
        Exceptions.raise(method.fail(subject));
      }
    }
  }

  /** Passes a point of a replaced call, and returns whether the call must throw. */
  boolean reach(ThreadState thread, boolean isAfter, String words, Call call, Failure failure) {
    thread.file = null;
    return reach(thread, isAfter, words, call, Target.NONE, failure);
  }

  private boolean reach(
      ThreadState thread,
      boolean isAfter,
      String words,
      @Nullable Call call,
      Target target,
      Failure failure) {
    if (isIdle()) {
      return false;
    }
    gate.awaitThaw();
    boolean isWanted =
        gate.mayHold(isAfter, words)
            || (isDiscovering
                && (sightings.isNew(target) || sampler.allows(thread.quota, call, isAfter)));
    return isWanted && reach(isAfter, words, stack(call, target), target, failure);
  }

  /** Passes a point whose stack has been read, perhaps by another thread. */
  boolean reach(boolean isAfter, String words, CallStack stack, Target target, Failure failure) {
    gate.awaitThaw();
    if (isDiscovering) {
      sightings.add(target, stack, application());
      if (stack.isReported()) {
        report(new PointName(isAfter, words, stack.site()).text(), stack, failure, thread());
      }
    }
    return gate.mayHold(isAfter, words) && gate.pass(isAfter, words, stack, failure);
  }

  /** Reads the current stack. The call is null for a method that the user has named. */
  CallStack stack(@Nullable Call call, Target target) {
    long began = System.nanoTime();
    var stack = new CallStack(application(), call, target);
    sampler.spent(System.nanoTime() - began);
    return stack;
  }

  private Application application() {
    Application known = application;
    if (known == null) {
      known = Application.of(List.of());
      application = known;
    }
    Application real = launched;
    return real == null || known.isNarrowed() ? known : real;
  }

  private static String nameOf(Object file) {
    return new File(file instanceof OpenFile open ? open.name() : file.toString()).getName();
  }

  private String fileName(ThreadState thread) {
    Object file = thread.file;
    DataFolder data = folder;
    if (file == null) {
      return "";
    }
    return data == null || data.isDurable(file) ? nameOf(file) : Protocol.TEMPORARY;
  }

  private void report(String point, CallStack stack, Failure failure, ThreadState thread) {
    // A JDBC point can fail only once its database is known to be remote.
    boolean isNew = reported.add(point + failure);
    for (String caller : stack.callers()) {
      isNew |= reported.add(point + failure + caller);
    }
    for (String line : stack.libraryLines()) {
      isNew |= reported.add(point + failure + line);
    }
    if (isNew) {
      thread.quota.refill();
      var fields = new ArrayList<Object>(List.of(Protocol.POINT, point, failure, fileName(thread)));
      fields.add(thread.file != null && thread.isOverwrite);
      fields.add(stack.callers().size());
      fields.addAll(stack.callers());
      fields.add(stack.libraryLines().size());
      fields.addAll(stack.libraryLines());
      fields.addAll(stack.lines());
      link.send(fields.toArray());
    }
  }
}
