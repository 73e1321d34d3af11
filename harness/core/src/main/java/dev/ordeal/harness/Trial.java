package dev.ordeal.harness;

import dev.ordeal.checkers.internal.judge.Waivers;
import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.generator.Load;
import dev.ordeal.harness.internal.run.ListRun;
import dev.ordeal.harness.internal.run.TrialRecheck;
import dev.ordeal.harness.internal.run.configure.ConfiguredWaivers;
import dev.ordeal.harness.internal.run.configure.ExperimentOptions;
import dev.ordeal.harness.internal.run.configure.ForbiddenLine;
import dev.ordeal.harness.internal.run.configure.NoFaults;
import dev.ordeal.harness.internal.run.configure.Overrides;
import dev.ordeal.harness.internal.run.configure.PlanReader;
import dev.ordeal.harness.internal.run.configure.TrialSettings;
import dev.ordeal.results.RunFolder;
import dev.ordeal.results.RunStore;
import dev.ordeal.results.internal.environment.Setting;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A fault-injection test: a workload that runs on a cluster under a fault plan. A trial is
 * immutable. Each configuration method returns a modified copy, and nothing starts until {@link
 * #run} is called.
 *
 * <pre>{@code
 * Trial.named("lock").on(backend).workload(LOCK)
 *     .faults(partition(HALVES).every(ofSeconds(5))).time(ofSeconds(20)).run().assertValid();
 * }</pre>
 *
 * <p>Clients run under faults for the duration set by {@link #time(Duration)}. Then all faults are
 * healed, and the workload's final generator runs for at most the time set by {@link
 * #recovery(Duration)}. Finally, the workload's checker checks the history.
 */
public final class Trial {

  /** Receives notifications about the runs of a trial; see {@link Trial#observed}. */
  public interface Observer {

    /** An observer that ignores all notifications. */
    Observer NONE = new Observer() {};

    /** Called when a run starts, with the directory in which it is stored. */
    default void began(Path directory) {}

    /** Called when a run has a verdict. */
    default void ended(Run run) {}

    /**
     * Called when an exploration of the trial ends. The runs of an exploration are not reported one
     * by one.
     *
     * @param check asserts that the exploration is valid, unless the test has already made an
     *     assertion about it
     */
    default void explored(Runnable check) {}
  }

  /** Prepares a cluster whose nodes are all ready; see {@link Trial#setup}. */
  @FunctionalInterface
  public interface SetupHook {

    /** Prepares the cluster with these nodes, for example by creating a schema. */
    void run(List<Node> nodes) throws Exception;
  }

  /** The system property that sets the default seed. */
  public static final String SEED_PROPERTY = "ordeal.seed";

  private String name;
  private @Nullable Workload workload;
  private @Nullable Backend backend;
  private @Nullable Cluster cluster;
  private @Nullable RunFolder folder;
  private @Nullable FaultPlan faults;
  private final Optional<String> configured;
  private Optional<FaultPlan> replay;
  private int concurrency = 10;
  private Load load = Load.UNCHANGED;
  private Optional<Duration> time = Optional.empty();
  private Optional<Duration> recovery = Optional.empty();
  private Duration stepTimeout = Duration.ofMinutes(10);
  private Optional<Duration> checkerLimit = Optional.empty();
  private long seed = RunProperties.seed();
  private RunStore store = RunStore.standard();
  private Function<Map<String, String>, String> again =
      settings -> RunProperties.appended("", settings);
  private boolean quiet;
  private boolean isDerived;
  private Observer observer = Observer.NONE;
  private List<SetupHook> hooks = List.of();
  private Optional<List<String>> fragileNodes = Optional.empty();
  private Optional<List<String>> standbys = Optional.empty();
  private List<ForbiddenLine> forbiddenLines = List.of();
  private List<String> waivers = List.of();
  private ExperimentOptions experiments = ExperimentOptions.DEFAULT;

  private Trial(String name) {
    this.name = name;
    this.configured = PlanReader.fromProperty();
    this.replay = configured.map(PlanReader::plan);
  }

  private Trial(Trial other) {
    name = other.name;
    workload = other.workload;
    backend = other.backend;
    cluster = other.cluster;
    folder = other.folder;
    faults = other.faults;
    configured = other.configured;
    replay = other.replay;
    concurrency = other.concurrency;
    load = other.load;
    time = other.time;
    recovery = other.recovery;
    stepTimeout = other.stepTimeout;
    checkerLimit = other.checkerLimit;
    seed = other.seed;
    store = other.store;
    again = other.again;
    quiet = other.quiet;
    isDerived = other.isDerived;
    observer = other.observer;
    hooks = other.hooks;
    fragileNodes = other.fragileNodes;
    standbys = other.standbys;
    forbiddenLines = other.forbiddenLines;
    waivers = other.waivers;
    experiments = other.experiments;
  }

  /**
   * Creates a trial with default settings. It needs a workload and a backend before it can run.
   *
   * @param name the name under which its runs are stored
   * @throws IllegalArgumentException if {@code -Dordeal.seed} or {@code -Dordeal.plan} is malformed
   */
  public static Trial named(String name) {
    return new Trial(name);
  }

  /**
   * Returns a copy of this trial that uses the given workload, which defines the operations of the
   * clients and the guarantee to check. A workload is required.
   */
  public Trial workload(Workload newWorkload) {
    return with(trial -> trial.workload = newWorkload);
  }

  /** Returns a copy of this trial that uses the workload that a builder describes. */
  public Trial workload(Workload.Builder builder) {
    return workload(builder.workload());
  }

  /**
   * Returns a copy of this trial that runs on the given backend. Each run starts a new cluster and
   * closes it at the end.
   */
  public Trial on(Backend newBackend) {
    return with(trial -> {
      trial.backend = newBackend;
      trial.cluster = null;
      trial.folder = null;
    });
  }

  /**
   * Returns a copy of this trial that runs on a cluster that is already open. The caller must close
   * the cluster. Its logs are not moved to the directory of the run.
   */
  public Trial on(Cluster open) {
    return with(trial -> {
      trial.cluster = open;
      trial.folder = null;
    });
  }

  /**
   * Returns a copy of this trial that runs on a cluster that is already open and writes its logs to
   * the given run directory. The first run of the trial is stored in that directory. The caller
   * must close the cluster.
   */
  public Trial on(Cluster open, RunFolder openFolder) {
    return with(trial -> {
      trial.cluster = open;
      trial.folder = openFolder;
    });
  }

  /**
   * Returns a copy of this trial that uses the given fault plan. The default is {@linkplain
   * #allExperiments all experiments} of the default plan; {@code Plan.calm()} injects no faults.
   * Unless a {@link #time(Duration)} is set, {@code Plan.everything()} runs all experiments too.
   * {@code -Dordeal.plan} overrides this setting.
   */
  public Trial faults(FaultPlan plan) {
    return with(trial -> trial.faults = plan);
  }

  /**
   * Returns a copy of this trial that also runs the given hook, after any earlier hooks. A hook
   * runs once for each start of the cluster, when all nodes are ready and before clients and faults
   * start. It is not retried. If it throws or exceeds {@link #stepTimeout(Duration)}, the run ends
   * with a {@link dev.ordeal.harness.cluster.SetupFailure}.
   *
   * <p>Hooks do not run again when a node restarts. Trials that share a cluster each run their own
   * hooks. A stack lists its nodes in the order of their start, so use {@code
   * nodes.get(0).direct("app")} to reach a service by name. {@link Node#fill} returns the addresses
   * that nodes advertise, and {@link Node#awaitLeader} waits for an election.
   */
  public Trial setup(SetupHook hook) {
    return with(trial -> trial.hooks = Stream.concat(hooks.stream(), Stream.of(hook)).toList());
  }

  /**
   * Returns a copy of this trial that allows the given nodes or services to fail to restart after a
   * crash. If no node is given, this applies to all nodes. Such a failure is then reported only as
   * a note. By default, it is reported as the anomaly {@code failed-restart}.
   */
  public Trial expectsFailedRestarts(String... nodes) {
    return with(trial -> trial.fragileNodes = Optional.of(List.of(nodes)));
  }

  /**
   * Returns a copy of this trial in which exactly the given nodes or services may end as standbys,
   * which reject requests while another node serves them. Without arguments, every node must serve.
   * By default, a node may be a standby if it never served concurrently with other nodes.
   */
  public Trial standbys(String... nodes) {
    return with(trial -> trial.standbys = Optional.of(List.of(nodes)));
  }

  /**
   * Returns a copy of this trial in which the given nodes or services must never print a line with
   * a match of the regular expression, such as a panic or a failed assertion. If none is given,
   * this applies to all nodes that Ordeal starts. A match is the anomaly {@code
   * forbidden-log-line}, unless a fault has damaged that node's files before. The run is
   * inconclusive if a log could not be searched in full. Earlier calls still apply.
   *
   * <p>These nodes print to a pseudo-terminal, so that they keep no line in a buffer, unless their
   * command is {@code java}. The expression must fit what they print in a terminal.
   *
   * @throws IllegalArgumentException if the expression is invalid, or matches an empty line
   */
  public Trial forbidLogLine(String regex, String... nodes) {
    var line = new ForbiddenLine(logPattern(regex), List.of(nodes));
    return with(trial ->
        trial.forbiddenLines = Stream.concat(forbiddenLines.stream(), Stream.of(line)).toList());
  }

  private static Pattern logPattern(String regex) {
    Pattern pattern = Pattern.compile(regex);
    if (pattern.matcher("").find()) {
      throw new IllegalArgumentException(
          "regex must not match an empty line, but was '" + regex + "'");
    }
    return pattern;
  }

  /**
   * Returns a copy of this trial that can be valid despite the given findings. The verdict lists
   * the obligations that were waived. By default, every finding makes a run inconclusive. {@code
   * -Dordeal.waive} adds codes for all trials.
   *
   * @param codes codes from the {@code findings:} line of a verdict, such as {@code
   *     fault-unconfirmed:pause}; without the colon and the subject, a code covers all subjects
   * @throws IllegalArgumentException if a code is unknown, or means that the run was not checked
   */
  public Trial waive(String... codes) {
    Stream.of(codes).forEach(Waivers::requireWaivable);
    return with(
        trial -> trial.waivers = Stream.concat(waivers.stream(), Stream.of(codes)).toList());
  }

  /**
   * Returns a copy of this trial that runs the whole list of experiments of the default plan, on
   * any backend, however long that takes. Only a {@link #time(Duration)} that is set explicitly
   * caps the list. Each experiment has {@linkplain Run#experiments its own result}. After a
   * failure, the list continues on a fresh stack, on which the {@linkplain #setup setup hooks} run
   * again.
   */
  public Trial allExperiments() {
    Trial planned = faults == null ? faults(defaultPlan()) : this;
    return planned.with(trial -> trial.experiments = experiments.whole());
  }

  private FaultPlan defaultPlan() {
    return ServiceLoader.load(PlanReader.class)
        .findFirst()
        .orElseThrow(() ->
            new IllegalStateException(
                ("trial %s needs the default plan, which is not on the class path: add the"
                        + " dependency ordeal-nemesis, or pass a plan of your own to faults(...)")
                    .formatted(name)))
        .read("everything");
  }

  /** Returns a copy that runs all experiments, unless a plan or a time rules that out. */
  private Trial planned() {
    if (experiments.isWhole() || isDerived) {
      return this;
    }
    boolean isUnlimitedList =
        explicitTime().isEmpty()
            && faults().nemesis() instanceof ListRun.Source plan
            && plan.isList();
    return faults == null || isUnlimitedList ? allExperiments() : this;
  }

  /**
   * Returns a copy of this trial that runs only the quick part of {@linkplain #allExperiments its
   * experiments}, for a pull request. A rule selects them, so they are the same on every machine:
   * each lost response to a change, a few short faults of each link, and one kill of each service.
   * The verdict says what only the whole list tests. {@code -Dordeal.quick} overrides this setting.
   */
  public Trial quick() {
    Trial listed = allExperiments();
    return listed.with(trial -> trial.experiments = listed.experiments.quick(true));
  }

  /**
   * Returns a copy of this trial that can be valid although some experiments cause a known anomaly.
   * They still run, and any other anomaly fails them. The verdict lists the acceptance, and says
   * when it is no longer needed.
   *
   * @param experiment the name of the experiments, in which {@code *} stands for any text
   * @param anomaly a name such as {@code hung-call}, or one with its observer, such as {@code
   *     lost-effect in shipments}
   * @throws IllegalArgumentException if an argument is blank, or the anomaly is a pattern or a
   *     finding
   */
  public Trial accept(String experiment, String anomaly, String reason) {
    return with(trial -> trial.experiments = experiments.accepting(experiment, anomaly, reason));
  }

  /**
   * Returns a copy of this trial that does not run some experiments. The verdict lists the
   * exclusion.
   *
   * @param experiment the name of the experiments, in which {@code *} stands for any text
   * @throws IllegalArgumentException if an argument is blank
   */
  public Trial exclude(String experiment, String reason) {
    return with(trial -> trial.experiments = experiments.excluding(experiment, reason));
  }

  /**
   * Returns a copy of this trial that ends at the first experiment that fails. {@code
   * -Dordeal.fail.fast} overrides this setting.
   */
  public Trial failFast() {
    return with(trial -> trial.experiments = experiments.failingFast(true));
  }

  /**
   * Returns a copy of this trial that runs its experiments on this many copies of the stack at
   * once, so that long faults overlap. The default is 1. Clients, observers and hooks must keep no
   * state that the copies would share. A stack with a running service or a fixed port is a setup
   * failure; {@code Service.stub} gives each copy its own stub. {@code -Dordeal.copies} overrides
   * this setting.
   *
   * <p>A Testcontainers object must come from a supplier, and have no writable bind mount. Ordeal
   * cannot detect a port or a path that is hard-coded in a program, on which the copies would
   * collide.
   *
   * @throws IllegalArgumentException if {@code count} is not between 1 and 32
   */
  public Trial copies(int count) {
    return with(trial -> trial.experiments = experiments.withCopies(count));
  }

  /**
   * Returns a copy of this trial whose clusters need this long until their other nodes do the work
   * of a silent one. The experiments that need such a reaction last twice as long. By default, the
   * list of experiments measures the time. This replaces {@link #neverFailsOver}.
   *
   * <p>In a cluster with one leader, the measured time lasts from the loss of the leader until
   * another node leads. In any other cluster, it lasts from the pause of a node until the others
   * have taken over its work.
   *
   * @throws IllegalArgumentException if {@code time} is not positive, or longer than an hour
   */
  public Trial reactionTime(Duration time) {
    var declared = experiments.reaction().within(time);
    return with(trial -> trial.experiments = experiments.reacting(declared));
  }

  /**
   * Returns a copy of this trial in whose clusters no node takes over the work of another. The list
   * of experiments then neither requires nor awaits a failover. By default, an outage of the leader
   * without a successor is inconclusive. This replaces {@link #reactionTime}.
   */
  public Trial neverFailsOver() {
    return with(trial -> trial.experiments = experiments.reacting(experiments.reaction().never()));
  }

  /**
   * Returns a copy of this trial whose clusters must keep serving when they lose any {@code nodes}
   * of their nodes. The partitions, pauses, kills and disk faults that take no more away then last
   * until the clients of the other nodes are served as without faults, and the leadership has
   * settled. That includes a follower whose links flap. Other overlapping and repeated faults are
   * only measured. An outage of more than 65 s, or twice the reaction time if that is longer, is
   * the anomaly {@code unavailable}. A node that returns only errors after the heal causes {@code
   * no-progress}. By default, outages are only measured. This needs {@link #allExperiments}.
   *
   * <p>Ordeal misses an outage that begins only after the cluster has served and settled; a longer
   * {@link #reactionTime} prolongs the faults. It may also miss an outage that affects only a few
   * percent of the operations. On a busy test machine, the allowed outage is multiplied by the
   * slowdown. From a slowdown of 2 on, only a complete outage is a violation.
   *
   * @throws IllegalArgumentException if {@code nodes} is not positive
   */
  public Trial survivesLossOf(int nodes) {
    return surviving(new ExperimentOptions.Tolerance(nodes, Optional.empty()));
  }

  /**
   * Returns a copy of this trial as {@link #survivesLossOf(int)} does, in which no such outage may
   * exceed {@code longestOutage}. An outage includes the time for which all clients wait for their
   * timeouts.
   *
   * @throws IllegalArgumentException if an argument is not positive, or the time exceeds an hour
   */
  public Trial survivesLossOf(int nodes, Duration longestOutage) {
    return surviving(new ExperimentOptions.Tolerance(nodes, Optional.of(longestOutage)));
  }

  private Trial surviving(ExperimentOptions.Tolerance tolerance) {
    var declared = experiments.reaction().surviving(tolerance);
    return with(trial -> trial.experiments = experiments.reacting(declared));
  }

  /**
   * Returns a copy of this trial in whose clusters a node logs a line with a match of the regular
   * expression when it begins to receive a snapshot. The faults during a follower's catch-up then
   * wait for that line, and are inconclusive without it. By default, they may meet a catch-up from
   * the log alone, and the verdict lists snapshots as not tested. The nodes print as with {@link
   * #forbidLogLine}. This needs {@link #allExperiments}.
   *
   * <p>The follower may finish installing the snapshot before a fault takes effect, which the
   * verdict notes. With {@code withDisks()}, the crashes always happen during the installation, but
   * a disconnection may still come too late.
   *
   * @throws IllegalArgumentException if the expression is invalid, or matches an empty line
   */
  public Trial snapshotLogLine(String regex) {
    var declared = experiments.reaction().logging(logPattern(regex));
    return with(trial -> trial.experiments = experiments.reacting(declared));
  }

  Trial unsharded() {
    return planned().with(trial -> trial.experiments = trial.experiments.unsharded());
  }

  /**
   * Returns a copy of this trial with the given number of concurrent clients. The default is 10.
   *
   * @throws IllegalArgumentException if {@code clients} is less than 1
   */
  public Trial concurrency(int clients) {
    if (clients < 1) {
      throw new IllegalArgumentException("concurrency must be at least 1, but was " + clients);
    }
    return with(trial -> trial.concurrency = clients);
  }

  /**
   * Returns a copy of this trial in which clients start operations {@code factor} times as often as
   * the workload specifies with {@link Generator#stagger} or {@link Generator#rate}. The default is
   * 1. The final phase keeps its pace.
   *
   * @throws IllegalArgumentException if {@code factor} is not between 0.001 and 1000
   */
  public Trial pace(double factor) {
    return with(trial -> trial.load = new Load(factor, load.contention()));
  }

  /**
   * Returns a copy of this trial that divides the number of keys that a built-in workload uses at a
   * time by {@code factor}, down to one key. The default is 1. It does not affect the accounts of
   * {@code Bank}.
   *
   * @throws IllegalArgumentException if {@code factor} is less than 1
   */
  public Trial contention(int factor) {
    return with(trial -> trial.load = new Load(load.pace(), factor));
  }

  /**
   * Returns a copy of this trial in which clients run under faults for the given time. The default
   * is 20 seconds for a plan of your own, and no limit for the default plan. A simulation measures
   * it in virtual time. With faults on real nodes, the time restarts at the first successful
   * operation. While a planned fault has not taken effect, the run continues for up to twice the
   * time, or four times on a busy machine. {@code -Dordeal.time} overrides this setting.
   *
   * <p>The time caps a list of experiments. Starts and restarts do not count, and each link and
   * service gets one experiment in any case.
   */
  public Trial time(Duration newTime) {
    return with(trial -> trial.time = Optional.of(newTime));
  }

  /**
   * Returns a copy of this trial with the given recovery time: the maximum duration of the final
   * phase, which runs after all faults are healed. The default is 20 seconds, extended to at most 5
   * minutes while the system makes progress or the machine is busy. A time that is set here is not
   * extended. Only the write with which a ready-made workload checks that writes work again may
   * follow later. For the check of an experiment, it is extended while a backlog shrinks, and up to
   * fourfold on a busy machine. {@code -Dordeal.recovery} overrides this setting.
   */
  public Trial recovery(Duration newRecovery) {
    return with(trial -> trial.recovery = Optional.of(newRecovery));
  }

  /**
   * Returns a copy of this trial with the given timeout for each of its steps: the setup, one
   * nemesis operation, closing the cluster, and the checker. The trial abandons a step that takes
   * longer. The timeout also limits how long a simulation may make no progress. The default is 10
   * minutes.
   */
  public Trial stepTimeout(Duration timeout) {
    return with(trial -> trial.stepTimeout = timeout);
  }

  /**
   * Returns a copy of this trial with the given seed, from which all random choices are derived.
   * The default is the value of {@code -Dordeal.seed}, or else a random seed.
   */
  public Trial seed(long newSeed) {
    return with(trial -> trial.seed = newSeed);
  }

  /**
   * Returns a copy of this trial that stores its runs in the given store. The default is {@link
   * RunStore#standard}.
   */
  public Trial store(RunStore newStore) {
    return with(trial -> trial.store = newStore);
  }

  /**
   * Returns a copy of this trial with the given command for rerunning it. A failure message shows
   * this command on its {@code reproduce:} line, with the seed appended as a {@code -D} option. The
   * JUnit extension sets a command automatically.
   */
  public Trial again(String command) {
    return again(settings -> RunProperties.appended(command, settings));
  }

  /**
   * Returns a copy of this trial that uses the given function to build the command for rerunning
   * it. A failure message shows that command on its {@code reproduce:} line. Use this method with a
   * build tool that does not pass {@code -D} options to the test JVM.
   *
   * @param command receives the system properties that are needed to reproduce the run, including
   *     {@link #SEED_PROPERTY}, and returns the command line
   */
  public Trial again(Function<Map<String, String>, String> command) {
    return with(trial -> trial.again = command);
  }

  /** Returns a copy of this trial that prints neither its progress nor its verdict. */
  public Trial quiet() {
    return with(trial -> trial.quiet = true);
  }

  /** Returns a copy that also notifies this observer of every run, after the earlier observers. */
  public Trial observed(Observer newObserver) {
    return observedOnlyBy(new BothObservers(observer, newObserver));
  }

  Trial observedOnlyBy(Observer newObserver) {
    return with(trial -> trial.observer = newObserver);
  }

  /**
   * Runs this trial, checks the history, and stores the run. A trial without a {@linkplain #faults
   * plan} runs {@linkplain #allExperiments all experiments}. A violation does not make this method
   * throw; call an assertion such as {@link Run#assertValid} on the result.
   *
   * @throws dev.ordeal.harness.cluster.SetupFailure if the cluster cannot be started, or does not
   *     support the faults
   * @throws HarnessFailure if the test itself failed before any violation occurred
   * @throws IllegalStateException if the trial has no workload or no cluster, or has an option that
   *     its plan would ignore; nothing is stored in that case
   */
  public Run run() {
    workload();
    if (cluster == null) {
      requiredBackend();
    }
    return planned().runAsPlanned();
  }

  private Run runAsPlanned() {
    TrialSettings settings = settings();
    Optional<String> stored = Setting.RECHECK.find();
    if (stored.isPresent()) {
      var run = new Run(this, TrialRecheck.of(settings, stored.get()));
      observer().began(run.directory());
      observer().ended(run);
      return run;
    }
    Nemesis nemesis = settings.faults().nemesis();
    Optional<ListRun> list =
        nemesis instanceof ListRun.Source plan
            ? plan.asList(
                settings,
                experiments,
                experiments.isWhole() ? explicitTime() : Optional.of(time()),
                RunProperties.selecting(RunProperties.of(seed, configured), again))
            : Optional.empty();
    if (list.isPresent()) {
      return Run.of(this, list.get());
    } else if (configured.isEmpty()) {
      experiments.requireUnset(
          name, nemesis instanceof ListRun.Source plan && plan.hasNestedList(settings));
    }
    return Run.of(this, settings);
  }

  /** Returns the settings of a run, and throws if the trial has no workload or no cluster. */
  TrialSettings settings() {
    var deadline = Overrides.duration(Setting.RECOVERY).or(() -> recovery);
    return new TrialSettings(
        name,
        seed,
        workload(),
        faults(),
        cluster == null ? Optional.of(requiredBackend()) : Optional.empty(),
        cluster(),
        Optional.ofNullable(folder),
        Optional.empty(),
        concurrency,
        load,
        time(),
        deadline.orElse(Thresholds.DEFAULT_RECOVERY),
        deadline.isPresent(),
        stepTimeout,
        checkerLimit.filter(limit -> limit.compareTo(stepTimeout) < 0).orElse(stepTimeout),
        hooks.stream().<TrialSettings.Hook>map(hook -> hook::run).toList(),
        fragileNodes,
        standbys,
        forbiddenLines,
        ConfiguredWaivers.addedTo(waivers),
        experiments,
        store,
        quiet,
        this::again,
        observer::began);
  }

  /** Returns the name under which the runs of this trial are stored. */
  public String name() {
    return name;
  }

  /** Returns the seed from which all random choices are derived. */
  public long seed() {
    return seed;
  }

  /** Returns the store that keeps the runs of this trial. */
  public RunStore store() {
    return store;
  }

  /** Returns the backend on which this trial starts its own cluster, if one is set. */
  public Optional<Backend> backend() {
    return Optional.ofNullable(backend);
  }

  Backend requiredBackend() {
    return backend()
        .orElseThrow(
            () -> new IllegalStateException("trial " + name + " has no cluster: add .on(backend)"));
  }

  Workload workload() {
    if (workload == null) {
      throw new IllegalStateException("trial " + name + " has no workload: add .workload(...)");
    }
    return workload;
  }

  Optional<Cluster> cluster() {
    return Optional.ofNullable(cluster);
  }

  FaultPlan faults() {
    return replay.orElse(faults == null ? NoFaults.PLAN : faults);
  }

  ExperimentOptions experimentOptions() {
    return experiments;
  }

  List<ForbiddenLine> forbiddenLines() {
    return forbiddenLines;
  }

  /** Returns a copy that uses this plan, even if {@code -Dordeal.plan} is set. */
  Trial under(FaultPlan plan) {
    return with(trial -> {
      trial.faults = plan;
      trial.replay = Optional.empty();
    });
  }

  Load load() {
    return load;
  }

  int concurrency() {
    return concurrency;
  }

  Duration time() {
    return explicitTime().orElse(Duration.ofSeconds(20));
  }

  private Optional<Duration> explicitTime() {
    return Overrides.duration(Setting.TIME).filter(any -> !isDerived).or(() -> time);
  }

  /** Returns a copy for a search, which chooses the plan and the time of each run itself. */
  Trial derived() {
    return with(trial -> {
      trial.isDerived = true;
      trial.experiments = ExperimentOptions.DEFAULT;
    });
  }

  /** Returns a copy whose checker gives up after this time, even if the step timeout is longer. */
  Trial checkedWithin(Duration limit) {
    return with(trial -> trial.checkerLimit = Optional.of(limit));
  }

  Trial withoutSetup() {
    return with(trial -> trial.hooks = List.of());
  }

  Duration stepTimeout() {
    return stepTimeout;
  }

  /** Returns a copy whose command for rerunning it sets these properties instead of its own. */
  Trial againWith(Supplier<Map<String, String>> settings) {
    return with(trial -> trial.again = own -> again.apply(settings.get()));
  }

  String again() {
    return again.apply(RunProperties.of(seed, configured));
  }

  Observer observer() {
    return observer;
  }

  boolean isQuiet() {
    return quiet;
  }

  private Trial with(Consumer<Trial> change) {
    var copy = new Trial(this);
    change.accept(copy);
    return copy;
  }
}
