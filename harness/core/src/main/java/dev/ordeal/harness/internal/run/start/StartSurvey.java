package dev.ordeal.harness.internal.run.start;

import dev.ordeal.checkers.internal.events.FailedStart;
import dev.ordeal.checkers.internal.events.FirstStartReport;
import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Processes;
import dev.ordeal.harness.cluster.Services;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.harness.cluster.internal.capabilities.FirstStartCrashes;
import dev.ordeal.harness.cluster.internal.capabilities.JvmPoints;
import dev.ordeal.harness.internal.run.configure.TrialSettings;
import dev.ordeal.harness.internal.supervision.FirstStartHook;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.DoubleSupplier;

/** A first start without crashes, which shows where another one can be crashed. */
public final class StartSurvey {
  private final FirstStartCrashes request;
  private final Baseline baseline;
  private final Cluster cluster;
  private final Optional<String> omission;
  private final DoubleSupplier slowdown;

  private StartSurvey(
      FirstStartCrashes request, Baseline baseline, Cluster cluster, DoubleSupplier measure) {
    this.request = request;
    this.baseline = baseline;
    this.cluster = cluster;
    this.omission = omission(cluster, request, baseline.steps().size());
    // The lower of two samples errs towards a longer timeout.
    double usual =
        omission.isPresent()
            ? 1
            : Math.max(1, Math.min(measure.getAsDouble(), measure.getAsDouble()));
    this.slowdown = () -> measure.getAsDouble() / usual;
  }

  /**
   * Opens a cluster, and records the durable changes that its nodes make until they are ready.
   *
   * @param slowdown measures how many times longer work takes than on an idle machine
   */
  public static StartSurvey of(
      Backend backend, Site site, FirstStartCrashes request, DoubleSupplier slowdown) {
    var baseline = new Baseline(request, slowdown);
    Cluster cluster = backend.open(site.with(FirstStartHook.class, baseline));
    baseline.detach();
    return new StartSurvey(request, baseline, cluster, slowdown);
  }

  /** Returns the open cluster. It has a report only if no start can be crashed. */
  public FirstStart start() {
    return new FirstStart(cluster, omission.map(why -> report(List.of(), List.of(), why)), true);
  }

  private FirstStartReport report(
      List<FirstStartReport.Crash> crashes, List<FailedStart> failures, String why) {
    return new FirstStartReport(
        baseline.steps().size(), crashes, failures, why, request.isRequired());
  }

  /** Returns the changes that the request names, or else as many as fit into its budget. */
  private List<Integer> requestedChanges(long seed) {
    return request.changes().isEmpty()
        ? CrashChoice.within(request.budget(), baseline.steps(), seed)
        : request.changes();
  }

  /** Returns the positions of the changes that deserve a start of their own, with their nodes. */
  public Map<Integer, String> distinctChanges() {
    var nodes = new LinkedHashMap<Integer, String>();
    if (omission.isEmpty()) {
      CrashChoice.distinct(baseline.steps())
          .forEach(at -> nodes.put(at, baseline.steps().get(at - 1).node()));
    }
    return nodes;
  }

  /** Opens another cluster on empty data, with a crash after each of these ascending changes. */
  public FirstStart crashAfterEach(
      List<Integer> chosen, Backend backend, Site site, TrialSettings settings) {
    var named =
        new FirstStartCrashes(request.targets(), request.budget(), chosen, request.isRequired());
    return crashAfter(named, chosen, backend, site, settings);
  }

  /**
   * Opens another cluster on empty data, with the crashes that the request names or has time for.
   */
  FirstStart crashAsRequested(Backend backend, Site site, TrialSettings settings) {
    return crashAfter(request, requestedChanges(site.seed()), backend, site, settings);
  }

  private FirstStart crashAfter(
      FirstStartCrashes wanted,
      List<Integer> chosen,
      Backend backend,
      Site site,
      TrialSettings settings) {
    var crashing = new Crashing(wanted, baseline, chosen, settings.recovery(), slowdown);
    Cluster second = backend.open(site.with(FirstStartHook.class, crashing));
    crashing.detach();
    String why =
        crashing.crashes().isEmpty()
            ? "a start on empty data did not reach change %d again; the first had %d"
                .formatted(chosen.get(0), baseline.steps().size())
            : "";
    var failures =
        crashing.failures().stream()
            .map(one -> one.withExpected(settings.expectsFailedRestart(one.node(), second)))
            .toList();
    return new FirstStart(
        second, Optional.of(report(crashing.crashes(), failures, why)), failures.isEmpty());
  }

  private static Optional<String> omission(Cluster cluster, FirstStartCrashes request, int steps) {
    if (cluster.capability(JvmPoints.class).isEmpty()) {
      return Optional.of("it needs JVM processes or containers that Ordeal starts");
    } else if (steps < (request.changes().isEmpty() ? 2 : 1)) {
      return Optional.of(
          "no JVM made several changes to files or through JDBC before it was ready");
    }
    var processes = cluster.capability(Processes.class).orElseThrow();
    var external =
        cluster.nodes().stream()
            .filter(node -> !processes.isObserved(node))
            .map(Node::name)
            .toList();
    // An HTTP service that the test runs is a stub, and has no part in a migration.
    return cluster.capability(Services.class).stream()
        .flatMap(services -> services.all().stream())
        .filter(one -> !one.isHttp() && one.nodes().stream().anyMatch(external::contains))
        .findFirst()
        .map(one -> "Ordeal did not start " + one.name() + ", and so cannot empty its data");
  }
}
