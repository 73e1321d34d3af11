package dev.ordeal.nemesis.internal.experiments.sessions;

import static dev.ordeal.checkers.internal.experiments.ExperimentLog.BASELINE;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.checkers.internal.events.FaultTargets;
import dev.ordeal.checkers.internal.events.FirstStartReport;
import dev.ordeal.checkers.internal.events.RunEvent;
import dev.ordeal.checkers.internal.experiments.ExperimentLog;
import dev.ordeal.checkers.internal.experiments.ExperimentLog.Attempt;
import dev.ordeal.checkers.internal.experiments.ExperimentLog.Ending;
import dev.ordeal.checkers.internal.facts.Inventory;
import dev.ordeal.checkers.internal.facts.RecordedFacts;
import dev.ordeal.checkers.internal.judge.ExperimentJudge;
import dev.ordeal.checkers.internal.judge.Waivers;
import dev.ordeal.checkers.internal.rules.LinkRule;
import dev.ordeal.harness.FaultPlan;
import dev.ordeal.harness.HarnessFailure;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.harness.internal.run.Control;
import dev.ordeal.harness.internal.run.TrialRun;
import dev.ordeal.harness.internal.run.configure.ListSession;
import dev.ordeal.harness.internal.run.configure.TrialSettings;
import dev.ordeal.harness.internal.run.start.FirstStart;
import dev.ordeal.harness.internal.run.store.StoredOutput;
import dev.ordeal.harness.internal.supervision.LinkMonitor;
import dev.ordeal.history.Op;
import dev.ordeal.nemesis.NamedPlan;
import dev.ordeal.nemesis.StackPlan;
import dev.ordeal.nemesis.internal.experiments.catalogue.StackExperiments;
import dev.ordeal.nemesis.internal.experiments.planner.CheckOverhead;
import dev.ordeal.nemesis.internal.experiments.planner.Experiment;
import dev.ordeal.nemesis.internal.experiments.planner.Session;
import dev.ordeal.nemesis.internal.experiments.steps.Assignment;
import dev.ordeal.nemesis.internal.experiments.steps.CheckOverheadMeter;
import dev.ordeal.nemesis.internal.experiments.steps.Dispatcher;
import dev.ordeal.nemesis.internal.experiments.steps.ScheduledList;
import dev.ordeal.results.RunFolder;
import dev.ordeal.results.internal.store.ExperimentFolder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Runs one session: an ordinary run whose plan takes its experiments from the shared list. */
final class SessionRunner implements ListSession, TrialRun.Opener {
  private final Shared shared;
  private final Dispatcher dispatcher;
  private final int number;
  private final boolean checksBaseline;
  private final List<String> knownSymptoms;
  private final Optional<FirstStartCrash> crash;
  private final UncaughtExceptions deadThreads = new UncaughtExceptions();
  private final Attempts attempts;
  private final CheckOverheadMeter overhead = new CheckOverheadMeter();
  private Optional<StackExperiments> list = Optional.empty();
  private Optional<Gap> certainFinding = Optional.empty();
  private Duration startTime = Duration.ZERO;
  private long checkBegan;
  private long checkTime;
  private Optional<TrialRun.Result> result = Optional.empty();
  private Optional<RuntimeException> error = Optional.empty();

  /** What the sessions of a run have in common. */
  record Shared(
      TrialSettings settings,
      NamedPlan plan,
      Stacks stacks,
      Dispatcher dispatcher,
      Scoreboard board,
      Control control,
      OnBaseline onBaseline) {}

  /** Runs when a session has passed its baseline, so that the list is known. */
  interface OnBaseline {
    /** Receives how long the start of the stack and the latest check took. */
    void run(Duration start, Duration check);
  }

  SessionRunner(Shared shared, Session session) {
    this.shared = shared;
    dispatcher = shared.dispatcher;
    number = session.number();
    ExperimentJudge judge = shared.board.judge();
    checksBaseline = judge.mayPassBaseline();
    knownSymptoms = judge.baselineSymptoms();
    crash = session.planned().stream().findFirst().flatMap(one -> shared.stacks.crash(one.host()));
    attempts =
        new Attempts(
            crash.map(FirstStartCrash::name).orElse(BASELINE),
            new Waivers(shared.settings.waivers()),
            deadThreads::drain);
  }

  /** Runs the session to its verdict or its error. */
  SessionRunner run(ExperimentFolder folder) {
    show(
        crash
            .map(FirstStartCrash::name)
            .orElse(number == 1 ? "starting the stack" : "starting a fresh stack"));
    try {
      TrialSettings own = shared.settings.ofSession(folder.session(number), this);
      result =
          Optional.of(
              new TrialRun(
                      own,
                      problems -> new StoredOutput(own, Instant.now(), problems),
                      this,
                      shared.control)
                  .run(any -> {}));
    } catch (SetupFailure | HarnessFailure failure) {
      error = Optional.of(failure);
    }
    attempts.close();
    return this;
  }

  /** Drops what refers to its cluster, which in a simulation holds all data and messages. */
  void forgetCluster() {
    list = Optional.empty();
    result =
        result.map(one ->
            new TrialRun.Result(
                shared.settings.faults(), one.execution(), one.verdict(), one.report()));
  }

  private Session state() {
    return dispatcher.planner().progress().session(number);
  }

  /** The check of an experiment that leaves damage is the final phase, and so needs the verdict. */
  private List<Attempt> attempts() {
    boolean leavesDamage =
        crash.isEmpty()
            && state().hosts().stream().anyMatch(one -> one.has(Experiment.Trait.NEEDS_OWN_STACK));
    return attempts.all(
        state().begun(),
        /* isLastOpen= */ result.isEmpty() && leavesDamage,
        /* hasReadAll= */ result.isPresent() && (isFinished() || hasAnomalies()));
  }

  private void show(String phase) {
    shared.board.update(number, attempts(), phase);
  }

  @Override
  public FirstStart open(Supplier<Site> site) {
    long began = System.nanoTime();
    FirstStart start =
        crash.isPresent()
            ? openWithCrashes(site, crash.get())
            : shared.stacks.open(site, List.of());
    startTime = Duration.ofNanos(System.nanoTime() - began);
    deadThreads.follow(
        start.cluster(),
        shared.settings.folder().map(RunFolder::logs).orElseGet(() -> site.get().logs()));
    show(attempts.last().experiment());
    return start;
  }

  /** The crashes after later changes join the start, and count if it reaches those changes. */
  private FirstStart openWithCrashes(Supplier<Site> site, FirstStartCrash first) {
    var later =
        dispatcher
            .beginGroup(number, Duration.ZERO, false, CheckOverhead.NONE)
            .orElseThrow()
            .candidates()
            .stream()
            .flatMap(one -> shared.stacks.crash(one).stream())
            .filter(one -> one.change() > first.change())
            .toList();
    FirstStart start =
        shared.stacks.open(site, Stream.concat(Stream.of(first), later.stream()).toList());
    FirstStartReport report = start.report().orElseThrow();
    if (report.crashes().isEmpty()) {
      attempts.skip(report.omission());
    }
    for (FirstStartCrash guest : later) {
      // The first crash is that of the host, even if it came late.
      if (report.crashes().stream().skip(1).anyMatch(one -> one.change() == guest.change())) {
        dispatcher.record(number, own -> own.withLatest(group -> group.joinedBy(guest.name())));
      }
    }
    return start;
  }

  @Override
  public FaultPlan planFor(Cluster cluster, Consumer<String> leftOut) {
    TrialSettings settings = shared.settings;
    var assignment =
        new Assignment(
            dispatcher,
            number,
            shared.stacks.checks(),
            checksBaseline,
            settings.workload().expected().lease(),
            settings.recovery(),
            startTime,
            shared.stacks.crashes().stream().map(FirstStartCrash::describe).toList(),
            overhead,
            this::onList);
    list = StackPlan.experiments(shared.plan, cluster, leftOut, /* hasSessions= */ true);
    return list.<FaultPlan>map(
            own -> new StackPlan(shared.plan, new ScheduledList(own, Optional.of(assignment))))
        .orElseGet(() -> shared.plan.fittedTo(cluster, leftOut));
  }

  /** A list would take minutes to end with a finding that is already certain. */
  private void onList() {
    var waivers = new Waivers(shared.settings.waivers());
    certainFinding =
        list.stream()
            .flatMap(own -> undeclaredHttp(own.cluster()))
            .filter(gap -> !waivers.cover(gap))
            .findFirst();
    if (certainFinding.isPresent()) {
      dispatcher.record(progress -> progress.stopped("the stack lacks a declaration"));
    } else {
      shared.onBaseline.run(startTime, Duration.ofNanos(checkTime));
    }
  }

  private Stream<Gap> undeclaredHttp(Cluster cluster) {
    Map<String, String> schemes =
        cluster
            .capability(LinkMonitor.Source.class)
            .map(LinkMonitor.Source::undeclaredHttp)
            .orElse(Map.of());
    return dispatcher.planner().left().stream()
        .filter(one -> one.has(Experiment.Trait.OF_LINK))
        .flatMap(one -> FaultTargets.Link.parse(one.target()).stream())
        .filter(link -> schemes.containsKey(link.to()))
        .map(link -> LinkRule.undeclaredHttp(link, schemes.getOrDefault(link.to(), "")));
  }

  @Override
  public List<String> knownSymptoms() {
    return knownSymptoms;
  }

  @Override
  public boolean isSolitary() {
    return state().isSolitary();
  }

  @Override
  public boolean isTrailing() {
    return state().state() == Session.State.TRAILING;
  }

  @Override
  public RecordedFacts addedTo(RecordedFacts facts) {
    var waivers = dispatcher.selection().waivers(state().hosts());
    var items =
        list.stream()
            .flatMap(own -> own.events().inventories().stream())
            .flatMap(inventory -> inventory.get().stream());
    RecordedFacts own = certainFinding.map(facts::interruptedBy).orElse(facts);
    return Inventory.withItems(own.waiving(waivers), items.toList());
  }

  @Override
  public void record(Op event) {
    overhead.record(event);
    if (attempts.record(event)) {
      show(isFinished() ? "the final check" : attempts.last().experiment());
    } else if (!event.type().completes() && EventCodec.is(event, RunEvent.RecoveryCheck.class)) {
      checkBegan = event.time();
      shared.board.show(number, "checking after " + attempts.last().experiment());
    } else if (!event.type().completes() && EventCodec.is(event, RunEvent.Recovered.class)) {
      checkTime = event.time() - checkBegan;
    }
  }

  int number() {
    return number;
  }

  Optional<TrialRun.Result> result() {
    return result;
  }

  Optional<RuntimeException> error() {
    return error;
  }

  boolean checksBaseline() {
    return checksBaseline;
  }

  /** Returns whether the session passed the check of its last experiment. */
  boolean isFinished() {
    return attempts.last().ending() != Ending.UNFINISHED;
  }

  /** Returns whether it ended before its first step. */
  boolean hasFailedEarly() {
    return !attempts.hasSteps() && (!isFinished() || hasAnomalies());
  }

  List<Anomaly> anomalies() {
    return result.map(one -> one.verdict().anomalies()).orElse(List.of());
  }

  boolean hasAnomalies() {
    return !anomalies().isEmpty();
  }

  /** Returns the codes of its findings of a cause. */
  List<String> findings(Gap.Cause cause) {
    return result.stream()
        .flatMap(one -> one.verdict().evidence().causes().stream())
        .filter(gap -> gap.cause() == cause)
        .map(Gap::code)
        .distinct()
        .toList();
  }

  /** Returns whether it ended before its first step, although its start was not crashed. */
  boolean hasFailedBaseline() {
    return hasFailedEarly() && crash.isEmpty();
  }

  /** Records its end, with the trial time that it has used since it last began a group. */
  void end(boolean counts) {
    Duration rest = isFinished() && crash.isEmpty() ? Duration.ZERO : attempts.last().duration();
    dispatcher.record(number, own -> own.after(rest).ended(counts));
  }

  /** Returns the facts, given the control that failed after this session, if any did. */
  ExperimentLog.Session facts(Optional<String> failedControl) {
    return new ExperimentLog.Session(
        number,
        attempts(),
        error
            .map(one -> String.valueOf(one.getMessage()).lines().findFirst().orElse(""))
            .orElse(""),
        failedControl);
  }
}
