package dev.ordeal.nemesis.internal.experiments.sessions;

import dev.ordeal.harness.RunConnector;
import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Roles;
import dev.ordeal.harness.cluster.Services;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.harness.cluster.VirtualTime;
import dev.ordeal.harness.cluster.internal.capabilities.FirstStartCrashes;
import dev.ordeal.harness.cluster.internal.capabilities.Isolation;
import dev.ordeal.harness.internal.phases.Rereadable;
import dev.ordeal.harness.internal.phases.Resumable;
import dev.ordeal.harness.internal.run.Control;
import dev.ordeal.harness.internal.run.configure.TrialSettings;
import dev.ordeal.harness.internal.run.start.FirstStart;
import dev.ordeal.harness.internal.run.start.StartSurvey;
import dev.ordeal.harness.internal.supervision.FirstStartHook;
import dev.ordeal.harness.internal.time.CpuShare;
import dev.ordeal.nemesis.internal.experiments.catalogue.Checks;
import dev.ordeal.nemesis.internal.experiments.planner.Experiment;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Opens the stacks of a run's sessions. The first shows whether there can be others. */
final class Stacks {
  private static final FirstStartHook UNDER_LOAD =
      new FirstStartHook() {
        @Override
        public double slowdown() {
          return CpuShare.slowdown();
        }
      };

  private final TrialSettings settings;
  private final int copies;
  private final Consumer<String> noFreshStack;
  private volatile Optional<StartSurvey> survey = Optional.empty();
  private volatile List<FirstStartCrash> crashes = List.of();
  private volatile boolean hasOpened;
  private volatile boolean isIsolated;
  private volatile boolean isSimulated;

  /**
   * Prepares the stacks of one run.
   *
   * @param noFreshStack receives the reason if the stack cannot be restored
   */
  Stacks(TrialSettings settings, int copies, Consumer<String> noFreshStack) {
    this.settings = settings;
    this.copies = copies;
    this.noFreshStack = noFreshStack;
  }

  /** Returns the experiments of the first start. */
  List<FirstStartCrash> crashes() {
    return crashes;
  }

  /** Returns the experiment as a crash of the first start, if it is one. */
  Optional<FirstStartCrash> crash(Experiment experiment) {
    return crashes.stream().filter(one -> one.name().equals(experiment.name())).findFirst();
  }

  Checks checks() {
    boolean hasEffects = Resumable.is(settings.workload());
    return new Checks(
        hasEffects || Rereadable.isCoveredByChecks(settings.workload().finalGenerator()),
        hasEffects,
        isSimulated);
  }

  /** Returns whether no service outlives a session, and the workload expects old data anyway. */
  boolean isIndependent() {
    return isIsolated && toleratesOldData();
  }

  /** Returns whether a service outlives a session, and the workload expects it to be empty. */
  boolean mayMisreadOldData() {
    return !isIsolated && !toleratesOldData();
  }

  private boolean toleratesOldData() {
    return settings.workload().connector() instanceof RunConnector connector
        && connector.toleratesOldData();
  }

  /** Returns whether the services that outlive a session are HTTP stubs behind the application. */
  private static boolean sharesOnlyStubs(Cluster cluster) {
    var serving = Roles.serving(cluster).stream().map(Node::name).toList();
    var running =
        cluster.capability(Services.class).stream()
            .flatMap(all -> all.all().stream())
            .filter(one -> one.kind().equals("running"))
            .toList();
    return !running.isEmpty()
        && running.stream()
            .allMatch(one -> one.isHttp() && Collections.disjoint(serving, one.nodes()));
  }

  FirstStart open(Supplier<Site> site, List<FirstStartCrash> chosen) {
    if (settings.cluster().isPresent()) {
      String why = "the trial runs on a cluster that is already open";
      noFreshStack.accept(why);
      requireOneCopy(why);
      return FirstStart.plain(settings.cluster().get());
    }
    Backend backend = settings.backend().orElseThrow();
    if (!chosen.isEmpty()) {
      var changes = chosen.stream().map(FirstStartCrash::change).sorted().toList();
      return survey.orElseThrow().crashAfterEach(changes, backend, site.get(), settings);
    } else if (hasOpened) {
      return FirstStart.plain(
          backend.open(site.get().with(FirstStartHook.class, FirstStartHook.AGAIN)));
    }
    hasOpened = true;
    survey =
        FirstStartCrashes.of(settings.faults().nemesis(), backend, settings.time())
            .map(request -> StartSurvey.of(backend, site.get(), request, CpuShare::slowdown));
    FirstStart start =
        survey
            .map(StartSurvey::start)
            .orElseGet(() ->
                FirstStart.plain(backend.open(site.get().with(FirstStartHook.class, UNDER_LOAD))));
    try {
      inspect(start.cluster());
    } catch (RuntimeException unsuitable) {
      start.cluster().close();
      throw unsuitable;
    }
    return start;
  }

  private void inspect(Cluster cluster) {
    isSimulated = cluster.capability(VirtualTime.class).isPresent();
    var obstacle =
        cluster
            .capability(Isolation.class)
            .map(Isolation::obstacle)
            .orElseGet(() -> Control.obstacle(settings, cluster));
    isIsolated = obstacle.isEmpty();
    obstacle.ifPresent(this::requireOneCopy);
    if (mayMisreadOldData() && !sharesOnlyStubs(cluster)) {
      obstacle.ifPresent(
          why -> noFreshStack.accept(why + ", and the workload cannot begin with old data"));
    }
    var services = cluster.capability(Services.class);
    crashes =
        survey.stream()
            .flatMap(one -> one.distinctChanges().entrySet().stream())
            .filter(one -> !settings.expectsFailedRestart(one.getValue(), cluster))
            .map(one ->
                new FirstStartCrash(
                    services
                        .flatMap(all -> all.of(one.getValue()))
                        .map(Services.Member::name)
                        .orElse(one.getValue()),
                    one.getKey()))
            .toList();
  }

  private void requireOneCopy(String obstacle) {
    if (copies > 1) {
      throw new SetupFailure(
          "cannot run "
              + copies
              + " copies of this stack: "
              + obstacle
              + ". Use one copy, and split the list among jobs with -Dordeal.shard");
    }
  }
}
