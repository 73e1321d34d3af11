package dev.ordeal.nemesis.internal.schedule;

import static dev.ordeal.nemesis.internal.schedule.Sequels.mark;

import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.checkers.internal.events.RunEvent.Hit;
import dev.ordeal.checkers.internal.events.RunEvent.ListPoints;
import dev.ordeal.checkers.internal.events.RunEvent.PointListing;
import dev.ordeal.checkers.internal.events.RunEvent.Recovered;
import dev.ordeal.checkers.internal.timeline.PointTable;
import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.generator.Generators;
import dev.ordeal.history.Op;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.Sweep;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Await;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Heal;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Inject;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Mode;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Wait;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The schedule of a sweep. Each round lets the system pass a check, waits for a point that needs a
 * fault, and injects and heals that fault. If no point comes, it restarts nodes for the points of
 * their start-up, and then ends. No planner chooses its points: all are armed together, and the
 * first that a thread reaches is next. This class is mutable.
 */
final class SweepSchedule {
  /** The least time for which a sweep waits for its next point. */
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private static final Duration FIRST_QUIET = Duration.ofSeconds(2);
  private static final Duration QUIET = Duration.ofMillis(300);

  /** The time that a node gets to finish an operation, including what it does in the background. */
  private static final Duration SETTLING = Duration.ofSeconds(1);

  /** How long to wait for the points of a start. A node may be ready before it has recovered. */
  private static final Duration RECOVERY = Duration.ofSeconds(2);

  private static final Duration OTHER_FAULT = Duration.ofMillis(100);

  private final Sweep sweep;
  private final Place place;
  private final Duration timeout;
  private final Sequels sequels = new Sequels(this::record);

  /** The nodes whose start may still reach a point. */
  private final NavigableSet<String> unrestarted = new TreeSet<>();

  /** Whether the running nodes have been given up, and only starts are left. */
  private boolean isAtStarts;

  private boolean hasFailedListing;

  private SweepSchedule(Sweep sweep, Scope scope) {
    this.sweep = sweep;
    place = scope.place();
    timeout = Collections.max(List.of(TIMEOUT, scope.time().dividedBy(10)));
  }

  /** Returns the schedule of a sweep that is a part of a plan. */
  static Generator of(Sweep sweep, Scope scope) {
    var schedule = new SweepSchedule(sweep, scope);
    return schedule.sequels.then(schedule.listing(0, false), now -> schedule.check(1, FIRST_QUIET));
  }

  private void record(Op event) {
    if (event.isNemesis()
        && event.type().completes()
        && EventCodec.mayHold(event.f(), PointListing.class)) {
      hasFailedListing = EventCodec.failure(event).isPresent();
      EventCodec.decode(event, PointListing.class)
          .ifPresent(listing -> listing.found().forEach(point -> unrestarted.add(point.node())));
    }
  }

  private Generator listing(int round, boolean isLast) {
    return mark(new ListPoints(place.id("listing", round), isAtStarts && !isLast, isLast));
  }

  private Generator check(int round, Duration quiet) {
    return sequels.then(
        Generators.sequence(
            Generators.sleep(quiet),
            mark(new Recovered(place.id("check", round))),
            listing(round, false)),
        now -> hasFailedListing ? listing(round + 1, true) : strike(round));
  }

  /**
   * Even if no known point is left, the crashes may have kept periodic work from running. A node
   * that cannot start again has no more points.
   */
  private Generator strike(int round) {
    var next = new NextPoint();
    var wait = new Await(isAtStarts ? Duration.ZERO : timeout, 0, false);
    var run =
        new ProcedureRun(
            List.of(new Instruction.ArmAll(), wait), place.at("point").at(round - 1), next);
    return sequels.then(
        run,
        now ->
            next.hit
                .filter(any -> !run.injections().hasFailedHeal())
                // The operations that began before this fault must end before the next one.
                .map(hit -> check(round + 1, hit.isIsolated() || isAtStarts ? QUIET : SETTLING))
                .orElseGet(() -> listing(round + 1, true)));
  }

  private Optional<Fault> fault(String kind) {
    return sweep.faults().stream().filter(one -> one.inject().equals(kind)).findFirst();
  }

  /** Adds the fault of the point that a thread has reached, or else the restart of a node. */
  private final class NextPoint implements ProcedureRun.Observer {
    private Optional<Hit> hit = Optional.empty();

    @Override
    public void hit(Hit reached, long time, ProcedureRun run) {
      hit = Optional.of(reached);
      reached.node().filter(any -> isAtStarts).ifPresent(unrestarted::add);
    }

    @Override
    public boolean execute(Instruction next, ProcedureRun run, Context context) {
      if (next instanceof Instruction.ArmAll) {
        run.watch("sweep", sweep.text(), "the faults at points");
      } else if (next instanceof Await && hit.isPresent()) {
        run.insert(faultAt(hit.get()));
      } else if (next instanceof Await && !run.injections().hasFailedHeal()) {
        List<Instruction> restart = nextRestart();
        run.insert(restart);
        return restart.isEmpty();
      }
      return true;
    }

    private List<Instruction> faultAt(Hit point) {
      Fault fault = point.fault().flatMap(SweepSchedule.this::fault).orElseThrow();
      return List.of(
          new Wait(point.isIsolated() ? SETTLING : Duration.ZERO, 0),
          new Inject(fault, Set.of(Mode.AT_EVENT)),
          new Wait(fault.equals(Fault.delayCall()) ? PointTable.DELAY : OTHER_FAULT, 0));
    }

    private List<Instruction> nextRestart() {
      Optional<Fault> crash = fault("kill").or(() -> fault("power-loss"));
      if (crash.isEmpty() || unrestarted.isEmpty()) {
        return List.of();
      }
      isAtStarts = true;
      Fault aimed = crash.get().on(unrestarted.pollFirst());
      return List.of(
          new Inject(aimed, Set.of()),
          new Wait(OTHER_FAULT, 0),
          new Heal(aimed, false),
          new Await(RECOVERY, 0, false));
    }
  }
}
