package dev.ordeal.harness.internal.interpreter;

import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.harness.Signals;
import dev.ordeal.harness.cluster.VirtualTime;
import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.FinalPhase;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.generator.Generator.Emit;
import dev.ordeal.harness.generator.Generator.Pending;
import dev.ordeal.harness.generator.Generators;
import dev.ordeal.harness.generator.Load;
import dev.ordeal.harness.generator.ProcessSet;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.Op;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Executes the operations of generators on the clients and the nemesis, and records them as a
 * well-formed history.
 *
 * <p>{@link #run} may be called once for each phase of a trial. The clock, the log of events, the
 * processes and the open clients carry over between calls. Only {@link #progress} is thread-safe.
 */
public final class Interpreter implements AutoCloseable {
  private static final int PROBLEMS = 2;

  private final Setup setup;
  private final Pace pace;
  private final Actor[] actors;
  private final @Nullable Call[] open;
  private final ConcurrentCalls concurrent = new ConcurrentCalls();
  private final ProgressCounter counter = new ProgressCounter();
  private final Queue<Op> signals = new ArrayDeque<>();
  private final Queue<String> closingProblems = new ConcurrentLinkedQueue<>();
  private ProcessSet processes;
  private ProcessSet free;
  private int opened;
  private int journaled;
  private int runs;
  private long disturbed;
  private Optional<FinalPhase> finalPhase = Optional.empty();
  private boolean closed;

  private Interpreter(Setup setup, Pace pace) {
    this.setup = setup;
    this.pace = pace;
    this.processes = ProcessSet.of(setup.concurrency(), setup.nemesis().isPresent());
    this.free = processes;
    this.actors = processes.stream().mapToObj(this::actor).toArray(Actor[]::new);
    this.open = new Call[actors.length];
  }

  /** Creates an interpreter that runs in real time, and calls the clients on worker threads. */
  public static Interpreter inRealTime(Setup setup) {
    return new Interpreter(setup, new RealPace());
  }

  /**
   * Creates an interpreter that runs in virtual time, entirely on the thread that calls {@link
   * #run}. A client that waits for anything must be an {@link
   * dev.ordeal.harness.client.AsyncClient}. An operation of any other client, or of the nemesis,
   * takes 0.1 ms of virtual time.
   */
  public static Interpreter inVirtualTime(Setup setup, VirtualTime time) {
    return new Interpreter(setup, new VirtualPace(time));
  }

  /**
   * Runs a generator until it is exhausted, and then waits for the operations in flight. An
   * operation that is still in flight after the grace period {@link Setup#stragglers} is recorded
   * as {@code info}, and its thread and client are abandoned.
   *
   * @throws InterruptedException promptly if this thread is interrupted; operations stay in flight
   * @throws ClientContractException if a client violates its contract
   * @throws IllegalStateException if the generator waits for an event that cannot occur
   */
  public void run(Generator generator) throws InterruptedException {
    run(generator, () -> 0);
  }

  /**
   * Runs a generator like {@link #run(Generator)}, but waits for the operations in flight at least
   * until a deadline, in nanoseconds since the trial began.
   */
  public void run(Generator generator, LongSupplier deadline) throws InterruptedException {
    long seed = new Context(0, processes, free, setup.seed()).salted(runs++).seed();
    Generator current = generator;
    while (true) {
      if (Thread.interrupted()) {
        throw new InterruptedException("the trial was interrupted");
      }
      // Record completions first, or a finished op would seem concurrent with the next one.
      current = takeSignals(takeCompletions(current, seed), seed);
      long now = pace.now();
      Generator.Next next = current.next(context(now, free, seed));
      if (next instanceof Emit emit) {
        if (emit.op().time() > now) {
          await(emit.op().time());
        } else {
          current = begin(emit, now, seed);
        }
      } else if (next instanceof Pending pending) {
        current = pending.rest();
        awaitCompletion(pending.wake());
      } else {
        break;
      }
    }
    awaitStragglers(seed, deadline.getAsLong());
  }

  /** Returns the context for a generator. A busy nemesis counts as acting right now. */
  private Context context(long now, ProcessSet unoccupied, long seed) {
    boolean busy =
        setup.nemesis().isPresent() && (!unoccupied.contains(Op.NEMESIS) || !concurrent.isEmpty());
    return new Context(
        now, processes, unoccupied, seed, busy ? now : disturbed, finalPhase, Load.UNCHANGED);
  }

  /**
   * Returns the channel that adds external events to the history and passes them to the generator.
   */
  public Signals signals() {
    return (f, value) -> pace.signal(Op.invoke(f, value).withProcess(Op.NEMESIS));
  }

  /** Returns the current operation counts. Safe to call from any thread. */
  public Progress progress() {
    return counter.progress();
  }

  private Generator begin(Emit emit, long now, long seed) {
    Op op = emit.op();
    int process = op.process();
    if (op.type() != Op.Type.INVOKE || !free.contains(process)) {
      throw new IllegalStateException(
          ("a generator must emit an invocation on a free process (one with no operation in"
                  + " flight), but emitted %s; free processes: %s")
              .formatted(op, free));
    }
    Op invoke = journal(op, now);
    var call = new Call(actors[slot(process)], invoke);
    if (invoke.isNemesis() && setup.nemesis().orElseThrow().isConcurrent(invoke)) {
      concurrent.add(call);
    } else {
      free = free.without(process);
      open[slot(process)] = call;
    }
    opened++;
    setup.journal().flush();
    pace.begin(call);
    return emit.rest().update(context(now, free, seed), invoke);
  }

  private Generator takeCompletions(Generator generator, long seed) {
    Generator current = generator;
    for (var completed = pace.poll(); completed != null; completed = pace.poll()) {
      current = take(completed, current, seed);
      var released = concurrent.release();
      if (released != null) {
        current = take(released, current, seed);
      }
    }
    return current;
  }

  private Generator take(Call.Completion completed, Generator generator, long seed) {
    Call call = completed.call();
    if (call.op.isNemesis() && concurrent.remove(call)) {
      opened--;
      long now = pace.now();
      Op completion = journal(ConcurrentCalls.identified(completion(completed), call.op), now);
      return generator.update(context(now, free, seed), completion);
    }
    int slot = slot(call.op.process());
    if (open[slot] != call) {
      // The call was abandoned.
      return generator;
    }
    if (call.op.isNemesis() && !concurrent.isEmpty()) {
      concurrent.holdBack(completed);
      return generator;
    }
    return complete(completed, slot, generator, seed);
  }

  /** Records pending signals. They are recorded as nemesis ops, so they wait until it is free. */
  private Generator takeSignals(Generator generator, long seed) {
    for (var signal = pace.pollSignal(); signal != null; signal = pace.pollSignal()) {
      signals.add(signal);
    }
    Generator current = generator;
    while (!signals.isEmpty() && free.contains(Op.NEMESIS)) {
      Op signal = signals.remove();
      long now = pace.now();
      Op invoke = journal(signal, now);
      var meanwhile = context(now, free.without(Op.NEMESIS), seed);
      current = current.update(meanwhile, invoke);
      Op info = journal(NemesisActor.info(invoke, invoke.value()), now);
      current = current.update(context(now, free, seed), info);
    }
    return current;
  }

  private Generator complete(Call.Completion completed, int slot, Generator generator, long seed) {
    open[slot] = null;
    opened--;
    long now = pace.now();
    Op completion = journal(completion(completed), now);
    int process = completion.process();
    if (completion.type() == Op.Type.INFO && process != Op.NEMESIS) {
      pace.retire(actors[slot]);
      replace(process);
    } else {
      free = free.with(process);
    }
    return generator.update(context(now, free, seed), completion);
  }

  private static Op completion(Call.Completion completed) {
    Throwable failure = completed.failure();
    if (failure == null) {
      return Objects.requireNonNull(completed.completion());
    }
    if (failure instanceof Error error) {
      throw error;
    }
    throw failure instanceof RuntimeException unchecked
        ? unchecked
        : new IllegalStateException(failure);
  }

  private void replace(int process) {
    int fresh = setup.successorOf(process);
    processes = processes.afterRetirementOf(process, fresh);
    free = free.renumberedAs(processes).with(fresh);
    actors[slot(process)] = actor(fresh);
  }

  private void awaitCompletion(long wake) throws InterruptedException {
    if (opened == 0 && wake == Long.MAX_VALUE) {
      throw new IllegalStateException(
          "the generator waits for an event, but no operation is in flight that could cause one:"
              + " end the generator, or give it a time limit");
    }
    await(wake);
  }

  private void await(long wake) throws InterruptedException {
    setup.journal().flush();
    pace.await(wake);
  }

  private void awaitStragglers(long seed, long deadline) throws InterruptedException {

    long end = Math.max(deadline, pace.now() + setup.stragglers().toNanos());
    takeAll(seed);
    while (opened > 0 && pace.now() < end) {
      await(end);
      takeAll(seed);
    }
    for (Call call : openCalls()) {
      abandon(call);
    }
    takeSignals(Generators.nothing(), seed);
    setup.journal().flush();
  }

  /** Records pending completions and signals after the generator is exhausted. */
  private void takeAll(long seed) {
    takeSignals(takeCompletions(Generators.nothing(), seed), seed);
  }

  private void abandon(Call call) {
    int process = call.op.process();
    String why =
        "no response within "
            + setup.stragglers().toMillis() / 1e3
            + " s after the end of its phase"
            + (process == Op.NEMESIS
                ? ""
                : ": give the client a timeout, for example with Outcomes.within");
    opened--;
    pace.abandon(call);
    if (concurrent.remove(call)) {
      journal(ConcurrentCalls.identified(NemesisActor.failed(call.op, why), call.op), pace.now());
      return;
    }
    open[slot(process)] = null;
    if (process == Op.NEMESIS) {
      journal(NemesisActor.failed(call.op, why), pace.now());
      free = free.with(process);
    } else {
      journal(call.op.info(FailureCause.NO_RESPONSE, why), pace.now());
      replace(process);
    }
  }

  private Op journal(Op op, long now) {
    var placed =
        new Op(
            journaled++, now, op.process(), op.type(), op.f(), op.value(), op.error(), op.cause());
    setup.journal().add(placed);
    counter.count(placed);
    if (op.isNemesis() && !EventCodec.isMark(op.f())) {
      disturbed = now;
    }
    return placed;
  }

  private Actor actor(int process) {
    if (process == Op.NEMESIS) {
      return new NemesisActor(setup.nemesis().orElseThrow());
    }
    var nodes = setup.nodes();
    return new ClientActor(
        setup.connector(), nodes.get(process % nodes.size()), closingProblems::add);
  }

  private int slot(int process) {
    return process == Op.NEMESIS ? setup.concurrency() : process % setup.concurrency();
  }

  private List<Call> openCalls() {
    return Stream.concat(concurrent.all().stream(), Arrays.stream(open).filter(Objects::nonNull))
        .toList();
  }

  /**
   * Closes all clients and stops all threads. Waits for at most the grace period {@link
   * Setup#stragglers}. Idempotent.
   */
  @Override
  public void close() {
    if (!closed) {
      closed = true;
      pace.close(new ArrayList<>(Arrays.asList(actors)), openCalls(), setup.stragglers())
          .ifPresent(closingProblems::add);
    }
  }

  /**
   * Returns the first two errors that occurred while closing clients, and a count of any others.
   */
  public List<String> problems() {
    var all = List.copyOf(closingProblems);
    return all.size() <= PROBLEMS
        ? all
        : Stream.concat(
                all.stream().limit(PROBLEMS),
                Stream.of(
                    "closing the clients caused " + (all.size() - PROBLEMS) + " more problems"))
            .toList();
  }
}
