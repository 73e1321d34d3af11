package dev.ordeal.harness.internal.run.experiments;

import static dev.ordeal.checkers.internal.experiments.ExperimentLog.BASELINE;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Lease;
import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.checkers.internal.events.FirstStartReport;
import dev.ordeal.checkers.internal.events.RunEvent;
import dev.ordeal.checkers.internal.experiments.ExperimentLog;
import dev.ordeal.checkers.internal.experiments.ExperimentLog.Attempt;
import dev.ordeal.checkers.internal.experiments.ExperimentLog.Ending;
import dev.ordeal.checkers.internal.facts.Inventory;
import dev.ordeal.checkers.internal.facts.RecordedFacts;
import dev.ordeal.checkers.internal.judge.ExperimentJudge;
import dev.ordeal.checkers.internal.judge.Waivers;
import dev.ordeal.harness.HarnessFailure;
import dev.ordeal.harness.cluster.ForwardingCluster;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.harness.cluster.internal.capabilities.Experiment;
import dev.ordeal.harness.cluster.internal.capabilities.ExperimentQueue;
import dev.ordeal.harness.cluster.internal.capabilities.LinkRequests;
import dev.ordeal.harness.cluster.internal.capabilities.ReactionTimes;
import dev.ordeal.harness.internal.run.Control;
import dev.ordeal.harness.internal.run.TrialRun;
import dev.ordeal.harness.internal.run.configure.TrialSettings;
import dev.ordeal.harness.internal.run.start.FirstStart;
import dev.ordeal.harness.internal.run.store.StoredOutput;
import dev.ordeal.history.Op;
import dev.ordeal.results.ExperimentFolder;
import dev.ordeal.results.RunFolder;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * One start of the stack: an ordinary run whose plan takes its experiments from the shared list.
 */
final class SessionRunner implements ExperimentQueue, TrialRun.Opener {
  private final Shared shared;
  private final Assignment assignment;
  private final boolean isCopy;
  private final int number;
  private final boolean checksBaseline;
  private final List<String> knownSymptoms;
  private final List<Experiment> taken = new ArrayList<>();
  private final List<Experiment> guests = new ArrayList<>();
  private final List<Experiment> reserved = new ArrayList<>();
  private final UncaughtExceptions deadThreads = new UncaughtExceptions();
  private final Attempts attempts;
  private Duration reportedTime = Duration.ZERO;
  private Supplier<List<Inventory.Item>> inventory = List::of;
  private Supplier<List<LinkRequests.Request>> requests = List::of;
  private Duration startTime = Duration.ZERO;
  private long checkBegan;
  private long checkTime;
  private boolean isTrailing;
  private Optional<TrialRun.Result> result = Optional.empty();
  private Optional<RuntimeException> error = Optional.empty();

  /**
   * What the sessions of a run have in common.
   *
   * @param onList runs once the list is known
   */
  record Shared(
      TrialSettings settings,
      Stacks stacks,
      Dispatcher dispatcher,
      Scoreboard board,
      Control control,
      Runnable onList) {}

  SessionRunner(Shared shared, Assignment assignment, boolean isCopy) {
    this.shared = shared;
    this.assignment = assignment;
    this.isCopy = isCopy;
    this.number = shared.board.begin();
    ExperimentJudge judge = shared.board.judge();
    this.checksBaseline = judge.mayPassBaseline();
    this.knownSymptoms = judge.baselineSymptoms();
    this.attempts =
        new Attempts(
            assignment.crash().map(Experiment::name).orElse(BASELINE),
            new Waivers(shared.settings.waivers()),
            deadThreads::drain);
  }

  /** Runs the session to its verdict or its error. */
  SessionRunner run(ExperimentFolder folder) {
    show(
        assignment
            .crash()
            .map(Experiment::name)
            .orElse(number == 1 ? "starting the stack" : "starting a fresh stack"));
    try {
      TrialSettings own = shared.settings.ofSession(folder.session(number));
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
    shared.dispatcher.putBack(reserved);
    return this;
  }

  /** Drops what refers to its cluster, which in a simulation holds all data and messages. */
  void forgetCluster() {
    inventory = List::of;
    requests = List::of;
    result =
        result.map(
            one ->
                new TrialRun.Result(
                    shared.settings.faults(), one.execution(), one.verdict(), one.report()));
  }

  /** The check of an experiment that leaves damage is the final phase, and so needs the verdict. */
  private List<Attempt> attempts() {
    return attempts.all(
        /* isLastOpen= */ result.isEmpty() && taken.stream().anyMatch(Experiment::leavesDamage));
  }

  private void show(String phase) {
    shared.board.update(number, attempts(), phase);
  }

  @Override
  public FirstStart open(Supplier<Site> site) {
    long began = System.nanoTime();
    FirstStart start =
        assignment.crash().isPresent()
            ? openWithCrashes(site, assignment.crash().get())
            : shared.stacks.open(site, List.of());
    startTime = Duration.ofNanos(System.nanoTime() - began);
    start.cluster().capability(LinkRequests.class).ifPresent(all -> requests = all::seen);
    shared.dispatcher.separate(shared.stacks::needsOwnStack);
    deadThreads.follow(
        start.cluster(),
        shared.settings.folder().map(RunFolder::logs).orElseGet(() -> site.get().logs()));
    show(attempts.last().experiment());
    var withQueue =
        new ForwardingCluster(start.cluster()) {
          @Override
          public <C> Optional<C> capability(Class<C> kind) {
            return kind == ExperimentQueue.class
                ? Optional.of(kind.cast(SessionRunner.this))
                : super.capability(kind);
          }
        };
    return new FirstStart(withQueue, start.report(), start.isUsable());
  }

  /** The crashes after later changes join the start, and count if it reaches those changes. */
  private FirstStart openWithCrashes(Supplier<Site> site, FirstStartCrash first) {
    var chosen = new ArrayList<>(List.of(first));
    Predicate<Experiment> isLater = one -> ((FirstStartCrash) one).change() > first.change();
    for (Optional<Experiment> next;
        (next = reserve(() -> shared.dispatcher.takeGuest(first, isLater))).isPresent(); ) {
      chosen.add((FirstStartCrash) next.get());
    }
    FirstStart start = shared.stacks.open(site, chosen);
    FirstStartReport report = start.report().orElseThrow();
    if (report.crashes().isEmpty()) {
      attempts.skip(report.omission());
    }
    for (FirstStartCrash guest : chosen.subList(1, chosen.size())) {
      // The first crash is that of the host, even if it came late.
      if (report.crashes().stream().skip(1).anyMatch(one -> one.change() == guest.change())) {
        shared(guest);
      } else {
        putBack(guest);
      }
    }
    return start;
  }

  private Optional<Experiment> reserve(Supplier<Optional<Experiment>> choice) {
    var guest = assignment.isRepetition() ? Optional.<Experiment>empty() : choice.get();
    guest.ifPresent(reserved::add);
    return guest;
  }

  /** Returns the experiment that is running. */
  private Experiment host() {
    return taken.isEmpty() ? assignment.experiments().get(0) : taken.get(taken.size() - 1);
  }

  @Override
  public Optional<Experiment> takeGuest(Predicate<Experiment> isWanted) {
    return reserve(() -> shared.dispatcher.takeGuest(host(), isWanted));
  }

  @Override
  public Optional<Experiment> takeFollower() {
    var next = reserve(() -> shared.dispatcher.takeFollower(host()));
    next.ifPresent(one -> shared.board.show(number, one.name()));
    return next;
  }

  @Override
  public void shared(Experiment guest) {
    reserved.remove(guest);
    guests.add(guest);
    attempts.share(guest.name());
    shared.dispatcher.share(host(), guest);
  }

  @Override
  public void missed(Experiment follower) {
    reserved.remove(follower);
    shared.dispatcher.miss(follower);
  }

  @Override
  public void putBack(Experiment guest) {
    reserved.remove(guest);
    shared.dispatcher.putBack(List.of(guest));
  }

  @Override
  public boolean needsList() {
    return !shared.dispatcher.hasList();
  }

  @Override
  public ReactionTimes reactionTimes() {
    return shared.dispatcher.reactionTimes();
  }

  @Override
  public boolean checksBaseline() {
    return checksBaseline;
  }

  @Override
  public List<String> knownSymptoms() {
    return knownSymptoms;
  }

  @Override
  public boolean isSolitary() {
    return assignment.isSolitary();
  }

  @Override
  public Optional<Lease> lease() {
    return shared.settings.workload().expected().lease();
  }

  private List<Experiment> withFirstStart(List<? extends Experiment> found) {
    return Stream.<Experiment>concat(found.stream(), shared.stacks.crashes().stream()).toList();
  }

  @Override
  public boolean suffices(List<? extends Experiment> found, boolean isSettled, Duration elapsed) {
    shared.dispatcher.translate(FormerNames.of(withFirstStart(found), requests.get()));
    return shared.dispatcher.suffices(withFirstStart(found), isSettled, elapsed);
  }

  @Override
  public void offer(List<? extends Experiment> experiments) {
    boolean isFirst = needsList();
    shared.dispatcher.offer(withFirstStart(experiments));
    if (isFirst && !shared.stacks.isSimulated()) {
      shared.dispatcher.planned().ifPresent(this::announce);
    }
  }

  private void announce(List<Experiment> due) {
    var estimate =
        new Estimate(
            startTime,
            Duration.ofNanos(checkTime),
            trailingLoad(due),
            shared.dispatcher.options().copies(),
            shared.dispatcher.selection().isQuick());
    shared.board.announce(shared.settings.name() + ": " + estimate.text(due));
  }

  @Override
  public Optional<Experiment> take(Duration spent, boolean mayHide) {
    shared.dispatcher.spend(spent);
    reportedTime = reportedTime.plus(spent);
    var next =
        assignment.experiments().stream()
            .skip(taken.size())
            .filter(any -> assignment.crash().isEmpty())
            .findFirst()
            .or(
                () ->
                    assignment.takesOthers()
                        ? shared.dispatcher.take(
                            taken, mayHide && !isClusterWithCompleteChecks(), isCopy)
                        : Optional.empty());
    next.ifPresent(taken::add);
    isTrailing = next.isEmpty();
    shared.onList.run();
    return next;
  }

  private boolean isClusterWithCompleteChecks() {
    return shared.stacks.hasCompleteChecks()
        && shared.dispatcher.list().stream().anyMatch(Experiment::isOfCluster);
  }

  @Override
  public RecordedFacts addedTo(RecordedFacts facts) {
    return Inventory.withItems(facts.waiving(shared.dispatcher.waivers(taken)), inventory.get());
  }

  @Override
  public void takeInventory(Supplier<List<Inventory.Item>> items) {
    inventory = items;
  }

  @Override
  public void skip(Experiment unreached) {
    shared.dispatcher.skip(unreached);
  }

  @Override
  public boolean isNamed(Experiment one) {
    return shared.dispatcher.isNamed(one);
  }

  @Override
  public boolean changesAcceptances() {
    int last = taken.size() - 1;
    return last > 0 && !shared.dispatcher.acceptAlike(taken.get(last - 1), taken.get(last));
  }

  @Override
  public Duration trailingLoad() {
    return trailingLoad(taken);
  }

  private Duration trailingLoad(List<Experiment> after) {
    return after.stream().anyMatch(shared.dispatcher::awaitsLateDamage)
        ? shared.settings.recovery()
        : Duration.ZERO;
  }

  @Override
  public boolean isTrailing() {
    return isTrailing;
  }

  @Override
  public void record(Op event) {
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
    return hasFailedEarly() && assignment.crash().isEmpty();
  }

  /** Returns the experiments that it was given. */
  List<Experiment> experiments() {
    return Stream.of(assignment.experiments().stream(), taken.stream(), guests.stream())
        .flatMap(some -> some)
        .distinct()
        .toList();
  }

  /** Tells the dispatcher that the result of this session is known. */
  void end() {
    shared.dispatcher.end(assignment, taken);
  }

  /** Makes its experiments due again, with the trial time that they have used. */
  void putBack() {
    shared.dispatcher.putBack(experiments());
    shared.dispatcher.spend(reportedTime.negated());
  }

  /** Returns the trial time that it has used since it last took an experiment. */
  Duration unreportedTime() {
    return isFinished() && assignment.crash().isEmpty()
        ? Duration.ZERO
        : attempts.last().duration();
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
