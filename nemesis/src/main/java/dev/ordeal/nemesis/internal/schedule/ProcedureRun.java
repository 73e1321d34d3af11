package dev.ordeal.nemesis.internal.schedule;

import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.checkers.internal.events.InjectionId;
import dev.ordeal.checkers.internal.events.RunEvent.Hit;
import dev.ordeal.checkers.internal.events.RunEvent.Reaction;
import dev.ordeal.checkers.internal.events.RunEvent.Unwatch;
import dev.ordeal.checkers.internal.events.RunEvent.Watch;
import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.history.Op;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Await;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.AwaitClients;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Heal;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Inject;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Interrupt;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Join;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Mode;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Wait;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.WaitAtRandom;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Executes the instructions of one experiment, or of one round of a sweep. It injects, heals and
 * waits by itself, and leaves all else to its {@link Observer}. It is mutable, so it offers the
 * same op until that appears in the history. Times are in nanoseconds.
 */
public final class ProcedureRun implements Generator {
  /** The longest wait for operations, because the load may have ended, or be stuck. */
  private static final long OVERTIME = Duration.ofSeconds(10).toNanos();

  private static final long POLL = Duration.ofMillis(10).toNanos();

  /** Executes the instructions that watch the system, or that depend on what it has done. */
  public interface Observer {
    /** Returns the operations of a fault as it is injected now. */
    default FaultOps resolve(Fault fault) {
      return FaultOps.of(fault);
    }

    /** Takes note that an instruction is next. */
    default void begin(Instruction next, ProcedureRun run) {}

    /** Returns when one of its own instructions may be executed. */
    default long due(Instruction next, ProcedureRun run, long now) {
      return 0;
    }

    /** Returns how long to wait for the event of the open watch. */
    default Duration timeout(Await await) {
      return await.timeout();
    }

    /** Returns whether the heal of an injection was rejected, and has not been seen to progress. */
    default boolean isHealRejected(InjectionId id) {
      return false;
    }

    /** Sees each instruction when it is due, and returns false if the run must skip it. */
    boolean execute(Instruction next, ProcedureRun run, Context context);

    /** Receives the event of the open watch, which has ended that watch. */
    void hit(Hit hit, long time, ProcedureRun run);

    /** Receives the invocation or the completion of one of the run's own ops. */
    default void recordOwn(InjectionId id, Op event, ProcedureRun run) {}

    /** Receives every event. */
    default void record(Op event) {}
  }

  private final Deque<Instruction> todo;
  private final Place place;
  private final Observer observer;
  private final Injections injections = new Injections();
  private final Map<InjectionId, String> inFlight = new HashMap<>();
  private @Nullable Op offered;
  private InjectionId awaited = InjectionId.NONE;
  private InjectionId watch = InjectionId.NONE;
  private Optional<String> node = Optional.empty();
  private int ops;
  private long since = -1;
  private int completions;
  private boolean lacksEvent;
  private boolean hasTimedOut;

  /** Prepares one execution, whose ids begin with a place. */
  public ProcedureRun(List<Instruction> instructions, Place place, Observer observer) {
    this.todo = new ArrayDeque<>(instructions);
    this.place = place;
    this.observer = observer;
  }

  /** Returns what it has injected so far. */
  public Injections injections() {
    return injections;
  }

  /** Returns whether an event that the procedure needs did not occur. */
  public boolean lacksEvent() {
    return lacksEvent;
  }

  /**
   * Returns whether the wait for an event has timed out, and only the clients were awaited since.
   */
  public boolean hasTimedOut() {
    return hasTimedOut;
  }

  /** Returns whether a watch is open. */
  public boolean isWatching() {
    return !watch.isEmpty();
  }

  /** Returns whether one of its ops has begun, and not completed. */
  public boolean hasOpsInFlight() {
    return !inFlight.isEmpty();
  }

  /** Returns when the next instruction began to wait. */
  public long since() {
    return since;
  }

  /** Returns the node of the latest event, which {@link Mode#AT_EVENT} targets. */
  public Optional<String> node() {
    return node;
  }

  /** Returns what a crash would now show about its task, unless it is too late to show anything. */
  public Optional<Reaction.Kind> interruption(Interrupt crash) {
    return injections.hasNoEffect(crash.task())
        ? Optional.of(Reaction.Kind.TASK_FAILED)
        : Optional.of(crash.kind()).filter(any -> crash.mayHaveEnded() || isRunning(crash.task()));
  }

  private boolean isRunning(Fault task) {
    return inFlight.containsKey(injections.latestId(task));
  }

  /** Replaces the node of the latest event. */
  public void aimAt(String other) {
    node = Optional.of(other);
  }

  /** Makes some instructions the next ones. */
  public void insert(List<? extends Instruction> first) {
    for (int i = first.size() - 1; i >= 0; i--) {
      todo.addFirst(first.get(i));
    }
  }

  /** Drops the remaining instructions. The active faults are still healed. */
  public void end() {
    todo.clear();
  }

  /** Drops the remaining instructions, because an event that they need did not occur. */
  public void endWithoutEvent() {
    lacksEvent = true;
    end();
  }

  /**
   * Opens a watch, and returns its id.
   *
   * @param plan describes what follows its event
   */
  public InjectionId watch(String name, String condition, String plan) {
    watch = place.id(name, ops);
    offer(new Watch(watch, condition, plan).op(), true);
    return watch;
  }

  @Override
  public Next next(Context context) {
    while (offered == null) {
      if (todo.isEmpty()) {
        heal(injections.active());
      }
      if (todo.isEmpty() && inFlight.isEmpty() && injections.hasObstructedHeal()) {
        heal(injections.reopenObstructed());
      }
      if (todo.isEmpty() || inFlight.containsKey(awaited)) {
        return inFlight.isEmpty() ? new Exhausted() : new Pending(Long.MAX_VALUE, this);
      }
      if (since < 0) {
        since = context.time();
        completions = 0;
        observer.begin(todo.element(), this);
      }
      long due = due(todo.element(), context);
      if (due > context.time()) {
        return new Pending(due, this);
      }
      Instruction next = todo.remove();
      if (observer.execute(next, this, context)) {
        execute(next, context);
      }
      since = -1;
    }
    return context.free().contains(Op.NEMESIS)
        ? new Emit(Timetable.due(offered, context.time(), context), this)
        : new Pending(Long.MAX_VALUE, this);
  }

  private void heal(List<Fault> faults) {
    insert(faults.stream().map(fault -> new Heal(fault, true)).toList());
  }

  private long due(Instruction next, Context context) {
    return switch (next) {
      case Wait wait -> after(wait.time(), wait.operations());
      case WaitAtRandom wait ->
          since + (long) (random(context).nextExponential() * wait.mean().toNanos());
      case Await await when isWatching() ->
          hasOpsInFlight() ? Long.MAX_VALUE : after(observer.timeout(await), await.operations());
      case Join _ -> hasOpsInFlight() ? Long.MAX_VALUE : 0;
      case Heal heal ->
          inFlight.containsKey(injections.of(heal.fault()).getFirst()) ? Long.MAX_VALUE : 0;
      case Interrupt crash -> due(crash, context.time());
      default -> observer.due(next, this, context.time());
    };
  }

  /** The crash must not precede the start of its task, nor be far behind its end. */
  private long due(Interrupt crash, long now) {
    if (!isRunning(crash.task())) {
      return 0;
    }
    return observer.isHealRejected(injections.latestId(crash.task()))
        ? now + POLL
        : since + (long) (crash.share() * injections.firstDuration(crash.task()));
  }

  private long after(Duration time, int operations) {
    return since + time.toNanos() + (completions < operations ? OVERTIME : 0);
  }

  private RandomGenerator random(Context context) {
    return context.random(place.at(ops).path().hashCode());
  }

  private void execute(Instruction next, Context context) {
    hasTimedOut =
        next instanceof AwaitClients ? hasTimedOut : next instanceof Await && isWatching();
    switch (next) {
      case Inject inject -> inject(inject, context);
      case Heal heal ->
          offer(FaultOps.of(heal.fault()).healing(injections.heal(heal.fault())), heal.isAwaited());
      case Join _ when injections.hasFailedHeal() -> end();
      case Join _ when injections.hasObstructedHeal() -> {
        todo.addFirst(next);
        heal(injections.reopenObstructed());
      }
      case Await await when isWatching() -> {
        offer(new Unwatch(watch).op(), true);
        watch = InjectionId.NONE;
        if (await.isRequired()) {
          endWithoutEvent();
        }
      }
      default -> {}
    }
  }

  private void inject(Inject inject, Context context) {
    FaultOps fault = observer.resolve(inject.fault());
    InjectionId id = place.id(fault.words(), ops);
    injections.add(id, inject.fault(), !inject.modes().contains(Mode.AUXILIARY));
    FaultOps aimed =
        node.filter(any -> inject.modes().contains(Mode.AT_EVENT)).map(fault::on).orElse(fault);
    offer(
        aimed.injection(id, random(context).nextLong()), !inject.modes().contains(Mode.CONCURRENT));
  }

  private void offer(Op op, boolean isAwaited) {
    offered = op;
    awaited = isAwaited ? EventCodec.id(op) : InjectionId.NONE;
    ops++;
  }

  @Override
  public Generator update(Context context, Op event) {
    if (!event.isNemesis()) {
      completions += event.type().completes() ? 1 : 0;
    } else if (EventCodec.decode(event) instanceof Hit hit) {
      if (event.type().completes() && hit.id().equals(watch)) {
        watch = InjectionId.NONE;
        node = hit.node();
        observer.hit(hit, event.time(), this);
      }
    } else if (event.type().completes()) {
      completed(event);
    } else if (offered != null && EventCodec.id(event).equals(EventCodec.id(offered))) {
      InjectionId id = EventCodec.id(event);
      offered = null;
      inFlight.put(id, event.f());
      injections.begun(id, event);
      observer.recordOwn(id, event, this);
    }
    observer.record(event);
    return this;
  }

  private void completed(Op event) {
    InjectionId id = OwnOps.completed(inFlight, event);
    if (id != null) {
      inFlight.remove(id);
      injections.completed(id, event);
      observer.recordOwn(id, event, this);
      // The timeout of an event begins when the restart that leads to it has ended.
      since = todo.peek() instanceof Await ? -1 : since;
    }
  }
}
