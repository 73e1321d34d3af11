package dev.ordeal.harness.internal.run.execute;

import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.checkers.internal.events.InjectionId;
import dev.ordeal.checkers.internal.events.RunEvent;
import dev.ordeal.checkers.internal.events.RunEvent.CheckBegun;
import dev.ordeal.checkers.internal.events.RunEvent.Recovered;
import dev.ordeal.checkers.internal.events.RunEvent.Release;
import dev.ordeal.checkers.internal.events.RunEvent.Released;
import dev.ordeal.checkers.internal.events.RunEvent.Unrecovered;
import dev.ordeal.checkers.internal.timeline.AppliedFault;
import dev.ordeal.checkers.internal.timeline.FailedStep;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.checkers.internal.timeline.FinalWindow;
import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.generator.Load;
import dev.ordeal.harness.generator.ProcessSet;
import dev.ordeal.harness.internal.phases.Pacing;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Holds back a plan's mark {@link Recovered}, and with it all further faults, until the system has
 * recovered. It ends the main phase if the system does not, or if the history already has a
 * violation. A later restart therefore cannot hide the damage of an earlier fault. If a fault has
 * left connections behind, a {@link Release} ends them once a check has passed without touching
 * them, and the check is repeated. In a list of experiments, the final reads follow a check under
 * load, unless the plan defers them.
 *
 * <p>This generator is mutable, and must be the outermost one of the main phase.
 */
final class StepGate implements Generator {
  private enum Stage {
    OPEN,
    /** The load is paused, and its last operations are in flight. */
    DRAINING,
    /** The op that begins the check is in flight. */
    BEGINNING,
    CHECKING,
    /** A release is in flight. */
    RELEASING,
    CLOSED
  }

  private static final long FIRST_SEARCH = Duration.ofSeconds(2).toNanos();

  /** After the last experiment, the actions only keep the consumers from going idle. */
  private static final double TRAILING_PACE = 0.1;

  private final StepChecks checks;
  private final Releases releases;
  private final LoadWatch load;
  private final LoadPause pause = new LoadPause();
  private Generator work;
  private Stage stage = Stage.OPEN;
  private @Nullable WatchedCheck check;
  private @Nullable CallWatch calls;
  private InjectionId step = InjectionId.NONE;
  private long timeout;
  private boolean hasFailed;
  private boolean defersReads;

  /** Whether the check under load has passed, and the final reads follow. */
  private boolean isRereading;

  private Optional<ReadsUnderFault> underFault = Optional.empty();
  private Optional<CheckUnderFault> checkUnderFault = Optional.empty();
  private long begun;
  private long nextSearch;

  private Optional<FinalWindow> finalPhase = Optional.empty();

  StepGate(Generator work, StepChecks checks, Releases releases, LoadWatch load) {
    this.load = load;
    this.releases = releases;
    this.work = work;
    this.checks = checks;
  }

  /** Returns the window of the check that ended the run, and so was its final phase. */
  Optional<FinalWindow> finalPhase() {
    return finalPhase;
  }

  @Override
  public Next next(Context context) {
    return switch (stage) {
      case OPEN -> open(context);
      case DRAINING -> drain(context);
      case BEGINNING, RELEASING -> new Pending(Long.MAX_VALUE, this);
      case CHECKING -> hasFailed ? giveUp(context) : check(context);
      case CLOSED -> new Exhausted();
    };
  }

  /** After a check, the plan goes first, because its next step may need a system without work. */
  private Next poll(Context context) {
    if (pause.isActive() || pause.followsCheck()) {
      Next next = work.next(freeing(context.free().nemesis(), context));
      if (pause.isActive() || (next instanceof Emit emit && emit.op().time() <= context.time())) {
        return next;
      }
      pause.end();
    }
    return work.next(checks.isTrailing() ? Pacing.slowed(context, TRAILING_PACE) : context);
  }

  private Next open(Context context) {
    return underFault
        .flatMap(reads -> reads.next(context, this))
        .or(() -> checkUnderFault.flatMap(running -> running.next(context, this)))
        .orElseGet(() -> work(context));
  }

  private Next work(Context context) {
    Next next = poll(context);
    if (next instanceof Emit emit
        && EventCodec.decode(emit.op()) instanceof Recovered recovered
        && !step.equals(recovered.id())) {
      step = recovered.id();
      defersReads = recovered.defersReads();
      calls = null;
      pause.end();
      timeout = context.time() + checks.timeout().toNanos();
      FaultTimeline timeline = checks.timeline();
      if (timeline.failedHeals().stream().anyMatch(heal -> !wasRepeated(heal, timeline))) {
        return giveUp(context);
      }
      // While another part of the plan has an active fault, the system need not work.
      if (!hasFault(timeline)) {
        stage = Stage.DRAINING;
        return drain(context);
      }
    }
    return advanced(next, context, Long.MAX_VALUE);
  }

  /** A fault whose injection is in flight would become active during a check, and stay so. */
  private static boolean hasFault(FaultTimeline timeline) {
    History history = timeline.history();
    return !timeline.faults().stream().allMatch(AppliedFault::isHealed)
        || IntStream.range(0, history.size())
            .filter(at -> history.process(at) == Op.NEMESIS && history.partner(at) < 0)
            .anyMatch(at -> timeline.kinds().containsKey(history.f(at)));
  }

  private static boolean wasRepeated(FailedStep heal, FaultTimeline timeline) {
    return !heal.id().isEmpty()
        && timeline.faults().stream().anyMatch(one -> one.id().equals(heal.id()) && one.isHealed());
  }

  private Next advanced(Next next, Context context, long latest) {
    if (next instanceof Emit emit && emit.op().time() <= context.time()) {
      work = emit.rest();
      return new Emit(emit.op(), this);
    } else if (next instanceof Emit later) {
      return new Pending(Math.min(latest, later.op().time()), this);
    } else if (next instanceof Pending pending) {
      work = pending.rest();
      return new Pending(Math.min(latest, pending.wake()), this);
    }
    return next;
  }

  private Next drain(Context context) {
    boolean isPaused = checks.pausesLoad() || isRereading;
    if (isPaused && context.free().size() < context.processes().size()) {
      return context.time() < timeout ? new Pending(timeout, this) : giveUp(context);
    }
    return mark(checks.request(step, isPaused), Stage.BEGINNING, context);
  }

  private Next check(Context context) {
    WatchedCheck running = Objects.requireNonNull(check);
    if (running.check().needsLoad() && findsViolation(context.time())) {
      check = null;
      stage = Stage.CLOSED;
      return new Exhausted();
    }
    Next next = running.next(context);
    if (next instanceof Exhausted && isRereading) {
      return concludeReads((TentativeFinalPhase) running.check(), context);
    } else if (next instanceof Exhausted
        && checks.pausesLoad()
        && running.hasPassedWhileWaiting()) {
      check = null;
      timeout = context.time() + checks.timeout().toNanos();
      stage = Stage.DRAINING;
      return drain(context);
    } else if (next instanceof Exhausted) {
      return releases
          .after(running, checks, false)
          .map(release -> mark(release, Stage.RELEASING, context))
          .orElseGet(() -> conclude(running.check(), context));
    } else if (next instanceof Pending pending
        && running.check().needsLoad()
        && !running.isComplete()) {
      Next operation = work.next(freeing(context.free().clients(), context));
      boolean isPointless =
          load.hasEnded()
              && !running.check().hasPassed()
              && context.free().size() == context.processes().size();
      return isPointless ? giveUp(context) : advanced(operation, context, pending.wake());
    }
    return next.withRest(any -> this);
  }

  /** A system that has already violated its guarantee need not recover. Searches become rarer. */
  private boolean findsViolation(long now) {
    if (now < nextSearch || !checks.searchesUnderLoad() || !checks.endsAtViolation()) {
      return false;
    }
    nextSearch = now + (now - begun);
    return checks.hasCertainViolation();
  }

  /** The reads may wait for more than the checker demands, so missing their goal is no failure. */
  private Next concludeReads(TentativeFinalPhase phase, Context context) {
    isRereading = false;
    check = null;
    boolean areComplete = context.time() < phase.window().deadline();
    if (phase.window().isCutShort() || checks.areReadsInvalid(areComplete)) {
      finalPhase = Optional.of(phase.window()).filter(any -> checks.endsAtViolation());
      stage = Stage.CLOSED;
    } else if (phase.window().isSlow() || !phase.wasServed()) {
      return giveUp(context);
    } else {
      stage =
          !checks.hasPassedUnderLoad() && checks.hasViolationUnderLoad()
              ? Stage.CLOSED
              : Stage.OPEN;
    }
    return next(context);
  }

  private Next conclude(RecoveryCheck over, Context context) {
    if (!(over instanceof TentativeFinalPhase phase)) {
      if (!over.hasPassed()) {
        return giveUp(context);
      } else if (checks.rereads() && !defersReads) {
        check = null;
        isRereading = true;
        timeout = context.time() + checks.timeout().toNanos();
        stage = Stage.DRAINING;
        return drain(context);
      }
      stage = checks.hasViolationUnderLoad() ? Stage.CLOSED : Stage.OPEN;
    } else if (checks.mayContinueAfter(phase)) {
      pause.afterCheck();
      stage = Stage.OPEN;
    } else if (checks.hasDeadNode()) {
      // Only the final heal gives such a node its last start.
      return giveUp(context);
    } else {
      finalPhase = Optional.of(phase.window());
      stage = Stage.CLOSED;
    }
    check = null;
    return next(context);
  }

  private Next giveUp(Context context) {
    check = null;
    hasFailed = true;
    stage = Stage.CHECKING;
    return mark(new Unrecovered(step), Stage.CLOSED, context);
  }

  private Next mark(RunEvent.Request event, Stage next, Context context) {
    if (!context.free().contains(Op.NEMESIS)) {
      return new Pending(Long.MAX_VALUE, this);
    }
    stage = next;
    return new Emit(event.op().withProcess(Op.NEMESIS).withTime(context.time()), this);
  }

  private static Context freeing(ProcessSet free, Context context) {
    return new Context(
        context.time(),
        context.processes(),
        free,
        context.seed(),
        context.disturbed(),
        Optional.empty(),
        Load.UNCHANGED);
  }

  @Override
  public Generator update(Context context, Op event) {
    if (underFault.filter(reads -> reads.record(context, event)).isPresent()) {
      return this;
    }
    Optional<Context> ofCheck = checkUnderFault.flatMap(running -> running.record(context, event));
    if (ofCheck.isPresent()) {
      if (checks.pausesLoad() || checks.readsConsume()) {
        work = work.update(checks.pausesLoad() ? ofCheck.get() : context, event);
      }
      return this;
    }
    Context seen = check == null ? context : check.check().update(context, event);
    if (!isRereading || check == null) {
      work = work.update(seen, event);
    } else if (event.isNemesis() || checks.consumesData()) {
      work = work.update(context, event);
    }
    pause.record(event);
    if (!event.isNemesis() || !event.type().completes()) {
      return this;
    }
    RunEvent decoded = EventCodec.decode(event);
    if (decoded instanceof CheckBegun result) {
      begun = context.time();
      nextSearch = begun + FIRST_SEARCH;
      hasFailed = result.isNodeDown() || EventCodec.failure(event).isPresent();
      calls = calls == null ? releases.watch(checks.timeout(), context.time()) : calls;
      check = new WatchedCheck(checks.begin(context.time(), isRereading), calls, true);
      stage = Stage.CHECKING;
    } else if (decoded instanceof RunEvent.Watch
        && EventCodec.id(event).text().equals(InjectionId.READS_WATCH)) {
      underFault = checks.readsUnderFault(context.time());
    } else if (decoded instanceof RunEvent.Watch
        && EventCodec.id(event).text().equals(InjectionId.WORK_WATCH)) {
      checkUnderFault =
          Optional.of(new CheckUnderFault(checks, EventCodec.id(event), context.time()));
    } else if (decoded instanceof Released) {
      check = null;
      timeout = context.time() + checks.timeout().toNanos();
      stage = releases.mayContinue() ? Stage.DRAINING : Stage.CLOSED;
    }
    return this;
  }
}
