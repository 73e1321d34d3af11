package dev.ordeal.nemesis.explore;

import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialAccess;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.ForwardingBackend;
import dev.ordeal.harness.cluster.ForwardingCluster;
import dev.ordeal.harness.cluster.Logs;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.harness.cluster.Traffic;
import dev.ordeal.harness.cluster.internal.capabilities.Assertions;
import dev.ordeal.harness.cluster.internal.capabilities.JvmPoints;
import dev.ordeal.harness.cluster.internal.capabilities.Points;
import dev.ordeal.nemesis.Targets;
import dev.ordeal.nemesis.Trigger;
import dev.ordeal.results.StoredRun;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;

/** Watches the nodes during one run, and reports their events to the survey. */
final class Observation {
  private final Survey survey;
  private final Map<String, long[]> points = new LinkedHashMap<>();
  private final Map<String, Long> templates = new ConcurrentSkipListMap<>();
  private final RuntimeLines lines = new RuntimeLines();
  private volatile Optional<Assertions> assertions = Optional.empty();

  Observation(Survey survey) {
    this.survey = survey;
  }

  /** Returns a copy of the trial whose cluster is observed, and offers the wanted capabilities. */
  Trial watching(Trial trial, Set<Class<?>> wanted) {
    return trial.on(
        new ForwardingBackend(trial.backend().orElseThrow()) {
          @Override
          public Cluster open(Site site) {
            return super.open(site.wanting(wanted));
          }

          @Override
          protected Cluster stand(Cluster opened) {
            try {
              return watch(opened);
            } catch (RuntimeException failure) {
              opened.close();
              throw failure;
            }
          }
        });
  }

  private Cluster watch(Cluster cluster) {
    survey.examine(cluster);
    assertions = cluster.capability(Assertions.class);
    cluster.capability(Points.class).ifPresent(all -> all.follow(this::reached));
    cluster
        .capability(JvmPoints.class)
        .ifPresent(jvms ->
            jvms.discover(
                cluster.nodes(),
                List.of(),
                List.of(),
                point -> survey.saw(Trigger.reaches(Targets.all(), point.name()), 1)));
    var followed = new ArrayList<Logs.Following>();
    for (Node node : cluster.nodes()) {
      cluster
          .capability(Logs.class)
          .ifPresent(logs -> followed.add(logs.follow(node, line -> logged(node, line))));
    }
    return new ForwardingCluster(cluster) {
      @Override
      public void close() {
        try {
          followed.forEach(Logs.Following::close);
          points.forEach(
              (point, count) -> survey.saw(Trigger.reaches(Targets.all(), point), count[0]));
          templates.forEach((line, count) -> survey.saw(Trigger.logs(Targets.all(), line), count));
          cluster.capability(Traffic.class).ifPresent(traffic -> survey.saw(traffic.ever()));
        } finally {
          cluster.close();
        }
      }
    };
  }

  private void reached(Node node, String point) {
    points.computeIfAbsent(point, any -> new long[1])[0]++;
  }

  private void logged(Node node, String line) {
    String template = LogTemplate.of(line);
    if (survey.layout().isSimulated()) {
      templates.merge(template, 1L, Long::sum);
    } else {
      lines.add(node.name(), template, Instant.now());
    }
  }

  /** Reports the log lines of real nodes, which only the faults of the run can classify. */
  void ended(Run run) {
    if (!survey.layout().isSimulated()) {
      var kinds = TrialAccess.faults(run.trial()).kinds();
      var faults = FaultTimeline.of(run.history(), kinds).faults();
      StoredRun.open(run.directory())
          .info()
          .began()
          .map(began -> lines.counts(faults, began))
          .orElse(Map.of())
          .forEach((line, count) -> survey.saw(Trigger.logs(Targets.all(), line), count));
    }
  }

  /** Returns the {@code sometimes} assertions of the run, and whether each one held. */
  Map<String, Boolean> sometimes() {
    return assertions.map(Assertions::sometimes).orElse(Map.of());
  }

  Survey survey() {
    return survey;
  }
}
