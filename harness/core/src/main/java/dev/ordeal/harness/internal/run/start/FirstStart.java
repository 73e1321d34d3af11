package dev.ordeal.harness.internal.run.start;

import dev.ordeal.checkers.internal.events.FirstStartReport;
import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.harness.cluster.internal.capabilities.FirstStartCrashes;
import dev.ordeal.harness.cluster.internal.capabilities.JvmPoints;
import dev.ordeal.harness.internal.run.configure.TrialSettings;
import dev.ordeal.harness.internal.supervision.DataArchiving;
import dev.ordeal.results.internal.contents.DataArchives;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;

/**
 * An open cluster, and what happened during its first start.
 *
 * @param report absent unless the plan has crashes during the first start
 * @param isUsable false if a node did not start after such a crash
 */
public record FirstStart(Cluster cluster, Optional<FirstStartReport> report, boolean isUsable) {

  /** Returns the start of a cluster that met no crash. */
  public static FirstStart plain(Cluster cluster) {
    return new FirstStart(cluster, Optional.empty(), true);
  }

  /**
   * Opens a cluster without crashes. If its nodes make durable changes while they start, opens it
   * again on empty data, with crashes. A failure of that second start is thus due to the crashes.
   *
   * @param slowdown measures how many times longer work takes than on an idle machine
   */
  public static FirstStart withCrashes(
      Backend backend,
      Site plain,
      FirstStartCrashes request,
      TrialSettings settings,
      DoubleSupplier slowdown,
      Consumer<String> problems) {
    Site site = request.isRequired() ? plain.wanting(Set.of(JvmPoints.class)) : plain;
    var survey = StartSurvey.of(backend, site, request, slowdown);
    if (survey.start().report.isPresent()) {
      return survey.start();
    }
    discard(survey.start().cluster, site, false);
    FirstStart crashed = survey.crashAsRequested(backend, site, settings);
    if (crashed.isUsable || request.isRequired()) {
      return crashed;
    }
    Cluster second = crashed.cluster;
    if (crashed.report.orElseThrow().failures().stream().anyMatch(one -> !one.expected())) {
      second
          .capability(DataArchiving.class)
          .ifPresent(data -> data.keep(DataArchives.FIRST_START, problems));
    }
    discard(second, site, true);
    return new FirstStart(backend.open(plain), crashed.report, true);
  }

  private static void discard(Cluster cluster, Site site, boolean keepsLogs) {
    cluster.close();
    try {
      for (Node node : keepsLogs ? List.<Node>of() : cluster.nodes()) {
        Files.deleteIfExists(site.logs().resolve(node.name() + ".log"));
      }
      Files.createDirectories(site.data());
    } catch (IOException failure) {
      throw new SetupFailure("cannot prepare the folders for another start: " + failure, failure);
    }
  }
}
