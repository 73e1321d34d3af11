package dev.ordeal.harness;

import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.results.RunFolder;
import dev.ordeal.results.RunStore;
import dev.ordeal.results.Settings;
import dev.ordeal.results.report.Shell;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.StringJoiner;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A workload on a cluster under faults: immutable data until it is {@link #run}.
 *
 * <pre>{@code
 * Trial.named("lock").on(backend).workload(LOCK)
 *     .faults(partition(HALVES).every(ofSeconds(5))).time(ofSeconds(20)).run().assertValid();
 * }</pre>
 *
 * <p>A trial runs for {@link #time}; then every fault is healed, and the workload's final generator
 * runs, for {@link #recovery} at most.
 */
public final class Trial {

  /** Is told of runs. */
  public interface Observer {

    /** Is told nothing. */
    Observer NONE = new Observer() {};

    /** A run has begun and is stored in this folder. */
    default void began(Path directory) {}

    /** A run has come to a verdict. */
    default void ended(Run run) {}
  }

  /** Prepares a cluster whose nodes are all ready; see {@link Trial#setup}. */
  @FunctionalInterface
  public interface SetupHook {

    /** Prepares the cluster with these nodes, for example by creating a schema. */
    void run(List<Node> nodes) throws Exception;
  }

  /** The system property that names the seed. */
  public static final String SEED_PROPERTY = "ordeal.seed";

  private String name;
  private @Nullable Workload workload;
  private @Nullable Backend backend;
  private @Nullable Cluster cluster;
  private @Nullable RunFolder folder;
  private FaultPlan faults = NoFaults.PLAN;
  private final Optional<String> said;
  private Optional<FaultPlan> replay;
  private int concurrency = 10;
  private Duration time = Duration.ofSeconds(20);
  private Duration recovery = Duration.ofSeconds(20);
  private Duration stepTimeout = Duration.ofMinutes(10);
  private long seed = seedFromProperty().orElseGet(() -> freshSeed());
  private RunStore store = RunStore.standard();
  private Function<Map<String, String>, String> again = settings -> withProperties("", settings);
  private boolean quiet;
  private Observer observer = Observer.NONE;
  private List<SetupHook> hooks = List.of();
  private Optional<List<String>> fragileNodes = Optional.empty();

  private Trial(String name) {
    this.name = name;
    this.said = PlanReader.fromProperty();
    this.replay = said.map(PlanReader::plan);
  }

  private Trial(Trial other) {
    name = other.name;
    workload = other.workload;
    backend = other.backend;
    cluster = other.cluster;
    folder = other.folder;
    faults = other.faults;
    said = other.said;
    replay = other.replay;
    concurrency = other.concurrency;
    time = other.time;
    recovery = other.recovery;
    stepTimeout = other.stepTimeout;
    seed = other.seed;
    store = other.store;
    again = other.again;
    quiet = other.quiet;
    observer = other.observer;
    hooks = other.hooks;
    fragileNodes = other.fragileNodes;
  }

  /** A trial of this name, which its runs are stored under. */
  public static Trial named(String name) {
    return new Trial(name);
  }

  /** What clients do, and what must hold. */
  public Trial workload(Workload newWorkload) {
    return with(trial -> trial.workload = newWorkload);
  }

  /** On a cluster that the trial opens and closes. */
  public Trial on(Backend newBackend) {
    return with(
        trial -> {
          trial.backend = newBackend;
          trial.cluster = null;
          trial.folder = null;
        });
  }

  /** On a cluster that the caller has opened and will close; its logs stay where they are. */
  public Trial on(Cluster open) {
    return with(
        trial -> {
          trial.cluster = open;
          trial.folder = null;
        });
  }

  /** On a cluster that the caller has opened and will close, whose logs lie in this folder. */
  public Trial on(Cluster open, RunFolder openFolder) {
    return with(
        trial -> {
          trial.cluster = open;
          trial.folder = openFolder;
        });
  }

  /** The faults it meets; none unless said. {@code -Dordeal.plan} goes before what is said. */
  public Trial faults(FaultPlan plan) {
    return with(trial -> trial.faults = plan);
  }

  /**
   * Returns a copy that also runs this hook, after earlier ones. It runs once per run, when all
   * nodes are ready and before clients and faults begin. It is not retried. If it throws or exceeds
   * {@link #stepTimeout(Duration)}, the run ends with a {@link
   * dev.ordeal.harness.cluster.SetupFailure}.
   */
  public Trial setup(SetupHook hook) {
    return with(trial -> trial.hooks = Stream.concat(hooks.stream(), Stream.of(hook)).toList());
  }

  /**
   * Returns a copy in which these nodes, or all if none is named, may be unable to start again
   * after a crash. By default that is the anomaly {@code failed-restart}; here it is a note.
   */
  public Trial expectsFailedRestarts(String... nodes) {
    return with(trial -> trial.fragileNodes = Optional.of(List.of(nodes)));
  }

  /** How many clients work at a time; 10 unless said. */
  public Trial concurrency(int clients) {
    if (clients < 1) {
      throw new IllegalArgumentException("a trial needs at least one client, not " + clients);
    }
    return with(trial -> trial.concurrency = clients);
  }

  /** How long clients work under faults, on the cluster's clock; 20 s unless said. */
  public Trial time(Duration newTime) {
    return with(trial -> trial.time = newTime);
  }

  /** How long the final generator may take at most; 20 s unless said. */
  public Trial recovery(Duration newRecovery) {
    return with(trial -> trial.recovery = newRecovery);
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
   * Returns a copy of this trial with the given timeout for each of its steps.
   *
   * @deprecated Use {@link #stepTimeout(Duration)}.
   */
  @Deprecated
  public Trial patience(Duration newPatience) {
    return stepTimeout(newPatience);
  }

  /** The seed that everything drawn is drawn from; -Dordeal.seed, or fresh, unless said. */
  public Trial seed(long newSeed) {
    return with(trial -> trial.seed = newSeed);
  }

  /** Where its runs are stored; {@link RunStore#standard} unless said. */
  public Trial store(RunStore newStore) {
    return with(trial -> trial.store = newStore);
  }

  /** The command line that runs it again, without the seed; for the failure text. */
  public Trial again(String command) {
    return again(settings -> withProperties(command, settings));
  }

  /**
   * The command line that runs it again, made from its settings: a value for each system property
   * that must be set, {@link #SEED_PROPERTY} among them. For a build that does not hand properties
   * on to the JVM of its tests.
   */
  public Trial again(Function<Map<String, String>, String> command) {
    return with(trial -> trial.again = command);
  }

  /** Prints no progress. */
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
   * Runs it, stores it and judges it.
   *
   * @throws dev.ordeal.harness.cluster.SetupFailure if the cluster cannot be brought up, or cannot
   *     do what the faults need
   * @throws HarnessFailure if the trial itself broke, and no violation had been seen by then
   * @throws IllegalStateException if it has no workload or no cluster; nothing is stored then
   */
  public Run run() {
    workload();
    if (cluster == null) {
      requiredBackend();
    }
    return new TrialRun(this).run();
  }

  /** The name. */
  public String name() {
    return name;
  }

  /** The seed. */
  public long seed() {
    return seed;
  }

  /** The store. */
  public RunStore store() {
    return store;
  }

  /** The backend, if the trial opens its own cluster. */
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

  Optional<RunFolder> folder() {
    return Optional.ofNullable(folder);
  }

  FaultPlan faults() {
    return replay.orElse(faults);
  }

  /** The same under these faults, whatever was said of them before. */
  Trial under(FaultPlan plan) {
    return with(
        trial -> {
          trial.faults = plan;
          trial.replay = Optional.empty();
        });
  }

  List<SetupHook> hooks() {
    return hooks;
  }

  /** Returns the argument of {@link #expectsFailedRestarts}, if that was called. */
  Optional<List<String>> fragileNodes() {
    return fragileNodes;
  }

  int concurrency() {
    return concurrency;
  }

  Duration time() {
    return time;
  }

  Duration recovery() {
    return recovery;
  }

  Duration stepTimeout() {
    return stepTimeout;
  }

  String again() {
    var settings = new LinkedHashMap<String, String>();
    settings.put(SEED_PROPERTY, Long.toString(seed));
    said.ifPresent(plan -> settings.put(PlanReader.PROPERTY, plan));
    return again.apply(settings);
  }

  private static String withProperties(String command, Map<String, String> settings) {
    var words = new StringJoiner(" ");
    if (!command.isEmpty()) {
      words.add(command);
    }
    settings.forEach((name, value) -> words.add("-D" + name + "=" + Shell.quote(value)));
    return words.toString();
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

  private static Optional<Long> seedFromProperty() {
    return Settings.find(SEED_PROPERTY).map(Trial::parseSeed);
  }

  private static long parseSeed(String text) {
    try {
      return Long.parseLong(text);
    } catch (NumberFormatException notANumber) {
      throw new IllegalArgumentException(
          "-D" + SEED_PROPERTY + "=" + text + " is not a whole number", notANumber);
    }
  }

  /** Short enough to read aloud. */
  private static long freshSeed() {
    return new SplittableRandom().nextLong(10_000_000_000L);
  }
}
