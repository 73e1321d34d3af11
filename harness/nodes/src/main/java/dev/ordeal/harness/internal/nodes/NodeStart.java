package dev.ordeal.harness.internal.nodes;

import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.internal.Waiting;
import dev.ordeal.harness.internal.nodes.StartFailure.Kind;
import dev.ordeal.harness.internal.time.RunClock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Starts one node, on a thread of its own. If the node exits during startup, it is launched again
 * with backoff. This continues until the node is ready, or until the start is cancelled or has
 * failed.
 */
final class NodeStart {
  private static final Duration POLL = Duration.ofMillis(10);

  /** A slow start is polled less often, and so is noticed up to this fraction of its time later. */
  private static final int POLL_DIVISOR = 100;

  private static final long FIRST_BACKOFF = Duration.ofMillis(100).toNanos();
  private static final long LONGEST_BACKOFF = Duration.ofSeconds(2).toNanos();
  private static final long PROBATION = Duration.ofSeconds(3).toNanos();
  private static final int RELOCATIONS = 4;

  /** A damaged node may repair a file and exit, so only this many exits are a refusal to start. */
  private static final int REFUSALS = 3;

  /** Linux keeps a closed connection, and so its port, for 60 s. */
  private static final long LONGEST_HOLDUP = Duration.ofSeconds(65).toNanos();

  /** The reason for a start. */
  enum Mode {
    /** An exit is retried only while another node's start may remove its cause. */
    FIRST,
    /** The first start was crashed. An exit is retried until the start is cancelled. */
    AFTER_FIRST_CRASH,
    /** An exit is retried until the start timeout. */
    RESTART,
    /** The node died after it was ready, so it must now stay up for a while to count as ready. */
    REVIVAL
  }

  private final Node node;
  private final Mode mode;
  private final Launcher launcher;
  private final StartTimer timer;
  private final BooleanSupplier allAreStuck;
  private final long began = RunClock.nanoTime();
  private final CompletableFuture<Optional<StartFailure>> result = new CompletableFuture<>();
  private final CompletableFuture<Long> ended = result.thenApply(any -> System.nanoTime());
  private volatile @Nullable ReadyQuestion question;
  private volatile @Nullable String obstacle;
  private volatile @Nullable Exit lastExit;
  private final AtomicInteger exits = new AtomicInteger();
  private volatile boolean mayRefuse;

  private record Exit(long launched, StartFailure failure) {}

  /**
   * Creates a start that has not begun.
   *
   * @param allAreStuck whether every pending start of the cluster {@linkplain #isStuck is stuck}
   */
  NodeStart(
      Node node, Mode mode, Launcher launcher, StartTimer timer, BooleanSupplier allAreStuck) {
    this.node = node;
    this.mode = mode;
    this.launcher = launcher;
    this.timer = timer;
    this.allAreStuck = allAreStuck;
  }

  void begin() {
    RunClock.startWatched("ordeal-start-" + node.name(), this::run);
  }

  /** Makes this start fail after a few exits without faults, and not only at its timeout. */
  void allowRefusal() {
    mayRefuse = true;
  }

  /** Returns whether the node may refuse to start, and has exited often enough for that. */
  boolean hasRefused() {
    return mayRefuse && exits.get() >= REFUSALS;
  }

  Node node() {
    return node;
  }

  CompletableFuture<Optional<StartFailure>> result() {
    return result;
  }

  boolean isPending() {
    return !result.isDone();
  }

  boolean wasPending(long since) {
    return !ended.isDone() || ended.join() - since > 0;
  }

  /** Returns why this start has failed; empty if it is pending, was cancelled, or succeeded. */
  Optional<StartFailure> failure() {
    return result.getNow(Optional.empty());
  }

  /** Returns why this start has failed, or why it is still pending. */
  Optional<StartFailure> failureSoFar() {
    return failureAfter(Optional.empty());
  }

  /** Returns {@link #failureSoFar}, given the time that the start had unless that is the usual. */
  Optional<StartFailure> failureAfter(Optional<Duration> limit) {
    if (!isPending()) {
      return failure();
    }
    var blocked = obstacle;
    if (blocked != null) {
      return Optional.of(StartFailure.ofHarness(node.name(), blocked, null));
    }
    return decisiveExit()
        .or(() -> Optional.of(limit.map(this::notReady).orElseGet(this::notReady)));
  }

  /** Returns whether this start has had a whole start timeout without faults and harness errors. */
  boolean hasUsedItsTime() {
    return timer.isTimedOut(began, launcher.startTimeout())
        && failure().filter(one -> one.kind() == Kind.HARNESS).isEmpty();
  }

  /** Returns whether the node has exited under the present conditions. */
  boolean isStuck() {
    return decisiveExit().isPresent();
  }

  private Optional<StartFailure> decisiveExit() {
    return Optional.ofNullable(lastExit)
        .filter(exit -> timer.isQuietSince(exit.launched()))
        .map(Exit::failure);
  }

  /** Ends this start without a failure. When it returns, the start does nothing to the node. */
  synchronized void cancel() {
    result.complete(Optional.empty());
  }

  private synchronized boolean unlessCancelled(Runnable step) {
    if (!isPending()) {
      return false;
    }
    step.run();
    return true;
  }

  private void run() {
    try {
      supervise();
    } catch (RuntimeException | Error thrown) {
      fail(StartFailure.ofHarness(node.name(), thrown.toString(), thrown));
    }
  }

  private void supervise() {
    boolean isLaunched = mode == Mode.FIRST || launcher.alive(node);
    long backoff = FIRST_BACKOFF;
    int relocations = 0;
    boolean hasWaited = false;
    for (; isLaunched || launch(); isLaunched = false) {
      long launched = isLaunched ? began : RunClock.nanoTime();
      var exit = awaitReady(launched);
      if (exit.isEmpty() || !unlessCancelled(() -> launcher.exited(node))) {
        return;
      }
      if (mode == Mode.FIRST && relocations < RELOCATIONS && launcher.relocate(node)) {
        relocations++;
      } else if (mode != Mode.FIRST && !hasWaited && launcher.isHeldUp(node)) {
        hasWaited = true;
        awaitEndOfHoldup();
      } else {
        if (mode != Mode.FIRST) {
          unlessCancelled(() -> launcher.restarted(node, false));
        }
        lastExit = new Exit(launched, failure(Kind.EXITED, exit.get()));
        exits.incrementAndGet();
        backOff(backoff);
        backoff = Math.min(LONGEST_BACKOFF, 2 * backoff);
      }
    }
  }

  /**
   * Waits out a temporary obstacle. Only a launch without it shows whether the node itself is at
   * fault.
   */
  private void awaitEndOfHoldup() {
    lastExit = null;
    long from = RunClock.nanoTime();
    while (isPending() && RunClock.nanoTime() - from < LONGEST_HOLDUP && launcher.isHeldUp(node)) {
      Waiting.pause(Duration.ofNanos(FIRST_BACKOFF));
    }
  }

  /** Returns the failure of a node that this start made ready, and that has died since. */
  StartFailure diedInFinalPhase() {
    launcher.exited(node);
    String end = launcher.end(node).orElse("ended");
    return failure(Kind.EXITED, end + " in the final phase, after the final heal had started it");
  }

  /** Returns whether the node was launched. */
  private boolean launch() {
    while (isPending()) {
      var blocked = launcher.obstacle(node);
      obstacle = blocked.orElse(null);
      if (blocked.isEmpty()) {
        return unlessCancelled(() -> launcher.launch(node));
      }
      if (timer.isTimedOut(began, launcher.startTimeout())) {
        fail(StartFailure.ofHarness(node.name(), blocked.get(), null));
      }
      Waiting.pause(POLL);
    }
    return false;
  }

  /** Returns how the node exited; empty if this start is over. */
  private Optional<String> awaitReady(long launched) {
    question = null;
    while (isPending()) {
      boolean isReady = isReady(launched);
      // Another program may have responded on the port of a node that could not take it.
      var end = launcher.end(node);
      if (end.isPresent()) {
        return Optional.of(end.get() + " before it was ready");
      }
      if (isReady) {
        return confirm();
      }
      launcher
          .fatalFailure()
          .ifPresent(cause -> fail(StartFailure.ofHarness(node.name(), cause.toString(), cause)));
      if (timer.isRecoveryOver(launched, launcher.startTimeout())) {
        fail(notReady());
      }
      long waited = Math.min(LONGEST_BACKOFF, (RunClock.nanoTime() - launched) / POLL_DIVISOR);
      Waiting.pause(POLL.plusNanos(waited));
    }
    return Optional.empty();
  }

  private boolean isReady(long launched) {
    if (!launcher.listens(node)) {
      return false;
    }
    var check = question;
    if (check == null) {
      unlessCancelled(() -> launcher.admitClients(node));
      check = launcher.question(node);
      question = check;
    }
    return check.passes(
        System.nanoTime() + launcher.startTimeout().toNanos(),
        () ->
            !isPending()
                || timer.isRecoveryOver(launched, launcher.startTimeout())
                || launcher.end(node).isPresent());
  }

  /** Completes the start of a node that is ready; returns how it exited, if it did instead. */
  private Optional<String> confirm() {
    long ready = RunClock.nanoTime();
    while (mode == Mode.REVIVAL && isPending() && RunClock.nanoTime() - ready < PROBATION) {
      Waiting.pause(POLL);
      var end = launcher.end(node);
      if (end.isPresent()) {
        return Optional.of(end.get() + " right after it became ready");
      }
    }
    unlessCancelled(() -> {
      launcher.ready(node);
      launcher.restarted(node, true);
      timer.reset();
      result.complete(Optional.empty());
    });
    return Optional.empty();
  }

  private void backOff(long nanos) {
    long from = RunClock.nanoTime();
    while (isPending() && RunClock.nanoTime() - from < nanos) {
      if (hasRefused() || mayGiveUp()) {
        decisiveExit().ifPresent(this::fail);
      }
      Waiting.pause(POLL);
    }
  }

  /** A failure is final at the first start and in the final heal, so others get to finish. */
  private boolean mayGiveUp() {
    return mode == Mode.FIRST
        ? allAreStuck.getAsBoolean()
        : mode != Mode.AFTER_FIRST_CRASH
            && timer.isTimedOut(began, launcher.startTimeout())
            && (!timer.isFinalHeal() || allAreStuck.getAsBoolean());
  }

  private StartFailure notReady() {
    return notReady(timer.limit(launcher.startTimeout()));
  }

  private StartFailure notReady(Duration limit) {
    var check = question;
    var port = launcher.port(node).map("its port "::concat);
    String missing =
        check == null
            ? port.map(text -> text + " does not accept connections").orElse("it has not started")
            : port.map(text -> text + " accepts connections, but ").orElse("") + check.no();
    double seconds = limit.toMillis() / 1e3;
    return failure(Kind.NOT_READY, "was not ready within " + seconds + " s: " + missing);
  }

  private StartFailure failure(Kind kind, String reason) {
    var trouble = launcher.harnessTrouble(node);
    return new StartFailure(
        node.name(),
        trouble.isPresent() ? Kind.HARNESS : kind,
        reason + trouble.map(why -> " (" + why + ")").orElse(""),
        launcher.explanation(node),
        launcher.log(node),
        null);
  }

  private void fail(StartFailure failure) {
    result.complete(Optional.of(failure));
  }
}
