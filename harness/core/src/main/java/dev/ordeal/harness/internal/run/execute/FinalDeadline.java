package dev.ordeal.harness.internal.run.execute;

import dev.ordeal.checkers.internal.events.FinalHeal;
import dev.ordeal.checkers.internal.events.Observers;
import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.checkers.internal.timeline.ClientNodes;
import dev.ordeal.checkers.internal.timeline.DamagedNodes;
import dev.ordeal.checkers.internal.timeline.FinalWindow;
import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.FinalPhase;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.generator.Load;
import dev.ordeal.harness.generator.ProcessSet;
import dev.ordeal.harness.internal.phases.Extensible;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Ends a final generator at the deadline of the {@link FinalWindow}. When the deadline is reached,
 * it is moved for any of three reasons:
 *
 * <ul>
 *   <li>Less than half a recovery time ago, a client completed a function for the first time in
 *       this phase.
 *   <li>An {@link Extensible} generator expects more progress.
 *   <li>The machine is busy. The recovery time is then multiplied by the slowdown, once.
 * </ul>
 *
 * <p>A certain violation ends the phase at once. If the user accepts some anomalies, the phase
 * waits in full instead, because an accepted violation must not hide another.
 */
final class FinalDeadline {

  private final History history;
  private final FinalHeal settings;
  private final UnaryOperator<Duration> stretch;
  private final Set<List<Object>> served = new HashSet<>();

  /** The indexes of the damaged nodes that have refused to start, which no client polls. */
  private final Set<Integer> refusing;

  private FinalWindow window;

  /** The deadline that would apply without the cap. */
  private long wanted;

  private long lastServed;
  private boolean isStretched;
  private boolean isOver;
  private final Violations violations;
  private long nextSearch;
  private boolean isViolated;
  private boolean isReached;

  /**
   * How a phase learns of violations.
   *
   * @param isCertain whether the history so far has a violation that no wait can undo
   * @param areAllWanted whether the phase must then go on to find the others
   */
  record Violations(BooleanSupplier isCertain, boolean areAllWanted) {}

  /**
   * Prepares one final phase.
   *
   * @param history the events before the phase
   * @param stretch lengthens a timeout by the factor by which other work slows the machine down
   */
  FinalDeadline(
      History history, FinalHeal settings, UnaryOperator<Duration> stretch, Violations violations) {
    this.violations = violations;
    this.history = history;
    this.settings = settings;
    this.stretch = stretch;
    var damaged = DamagedNodes.in(history);
    this.refusing =
        IntStream.range(0, settings.nodes().size())
            .filter(node -> damaged.hasRefused(settings.nodes().get(node)))
            .boxed()
            .collect(Collectors.toSet());
    window = FinalWindow.from(settings, FinalHeal.position(history).orElse(-1), 0);
  }

  /** Returns a generator that begins the phase, and runs the given one until the deadline. */
  Generator limit(Generator generator) {
    return context -> {
      window = FinalWindow.from(settings, window.heal(), context.time());
      wanted = window.deadline();
      planSearch(context.time());
      return new Limited(generator).next(context);
    };
  }

  /** Returns the window with its current deadline. */
  FinalWindow window() {
    return window;
  }

  /** Returns whether an instant is before the deadline, which is first moved if need be. */
  private boolean admits(long time, Generator generator) {
    if (time >= window.deadline() && !isOver && window.cap() > window.start() + window.recovery()) {
      wanted = Math.max(wanted, lastServed + window.recovery() / Thresholds.STUCK_DIVISOR);
      if (generator instanceof Extensible measuring) {
        wanted =
            Math.max(wanted, (violations.areAllWanted ? measuring.inFull() : measuring).stuckAt());
      }
      if (wanted <= time && !isStretched) {
        isStretched = true;
        wanted = stretched(wanted);
      }
      isOver = time >= Math.min(wanted, window.cap());
      window = window.until(Math.min(wanted, window.cap()), isOver && wanted > window.cap());
    }
    return time < window.deadline();
  }

  /**
   * Returns a deadline on a busy machine. However busy that is, a system is stuck if the cap leaves
   * it a further longest timeout, and it makes no progress.
   */
  private long stretched(long deadline) {
    long later = deadline + stretch.apply(settings.recovery()).toNanos() - window.recovery();
    boolean isCapEnough = window.cap() - deadline >= settings.longestTimeout().toNanos();
    return isCapEnough ? Math.min(later, window.cap()) : later;
  }

  /** Returns whether the generator reached its goal, and no violation was found. */
  boolean hasPassed() {
    return isReached && !isViolated;
  }

  /** Returns whether the generator reached its goal. */
  boolean isReached() {
    return isReached;
  }

  /** Searches become rarer, but one precedes the first extension. */
  private void planSearch(long now) {
    long due = now + Math.max(window.stability(), now - window.start()) / 2;
    long unextended = window.start() + window.recovery();
    nextSearch = now < unextended ? Math.min(due, unextended) : due;
  }

  /** Returns whether the first violation is found now. At a fixed deadline, the checker decides. */
  private boolean findsViolation(long now) {
    boolean isDue =
        isReached
            ? FinalHeal.isTentative(history, window.heal())
            : now >= nextSearch && now < window.cap();
    if (isViolated || !isDue) {
      return false;
    }
    planSearch(now);
    isViolated = violations.isCertain.getAsBoolean();
    return isViolated;
  }

  /** Returns the context that the generator of this phase sees. */
  Context inPhase(Context context) {
    return new Context(
        context.time(),
        polling(context.processes()),
        polling(context.free()),
        context.seed(),
        context.disturbed(),
        Optional.of(new FinalPhase(history, window.deadline())),
        Load.UNCHANGED);
  }

  private ProcessSet polling(ProcessSet all) {
    ProcessSet some = all;
    if (!refusing.isEmpty()) {
      var nodes = new ClientNodes(settings.nodes());
      for (int process : all.clients().stream().toArray()) {
        some = refusing.contains(nodes.indexOf(process)) ? some.without(process) : some;
      }
    }
    return some;
  }

  private final class Limited implements Generator {
    private final Generator generator;

    Limited(Generator generator) {
      this.generator = generator;
    }

    @Override
    public Next next(Context context) {
      if (generator instanceof Extensible polling) {
        isReached = polling.isReached(inPhase(context));
        if (findsViolation(context.time()) && !violations.areAllWanted) {
          window = window.cutShort();
        }
        if (isViolated) {
          return window.isCutShort()
              ? new Exhausted()
              : new Limited(polling.inFull()).step(context);
        }
      }
      return step(context);
    }

    private Next step(Context context) {
      if (!admits(context.time(), generator)) {
        return generator instanceof Extensible
            ? generator.next(inPhase(context)).withRest(Limited::new)
            : new Exhausted();
      }
      Next next = generator.next(inPhase(context));
      if (next instanceof Pending pending) {
        return new Pending(
            Math.min(pending.wake(), window.deadline()), new Limited(pending.rest()));
      }
      return next instanceof Emit emit && !admits(emit.op().time(), generator)
          ? new Exhausted()
          : next.withRest(Limited::new);
    }

    @Override
    public Generator update(Context context, Op event) {
      if (event.type() == Op.Type.OK
          && !Observers.isObservation(event.f())
          && served.add(List.of(event.process() % context.processes().concurrency(), event.f()))) {
        lastServed = event.time();
      }
      return new Limited(generator.update(inPhase(context), event));
    }
  }
}
