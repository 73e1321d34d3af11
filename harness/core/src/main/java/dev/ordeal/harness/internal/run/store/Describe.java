package dev.ordeal.harness.internal.run.store;

import dev.ordeal.checkers.Checkers;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Machines;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Roles;
import dev.ordeal.harness.cluster.Services;
import dev.ordeal.harness.generator.Load;
import dev.ordeal.harness.internal.AccessMode;
import dev.ordeal.harness.internal.run.configure.TrialSettings;
import dev.ordeal.results.internal.recheck.Recheck;
import dev.ordeal.results.run.Commit;
import dev.ordeal.results.run.Environment;
import dev.ordeal.results.run.RunInfo;
import dev.ordeal.results.run.RunInfo.ClusterInfo;
import dev.ordeal.results.run.RunInfo.Faults;
import dev.ordeal.results.run.internal.Wording;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceConfigurationError;

/** Builds the descriptions of a trial and its cluster that are stored with a run. */
public final class Describe {

  private Describe() {}

  /** Describes the cluster that a backend is about to start. */
  public static ClusterInfo planned(Backend backend) {
    return new ClusterInfo(backend.name(), backend.describe(), List.of());
  }

  /** Describes a cluster that is running. */
  public static ClusterInfo open(Cluster cluster, String description) {
    var machines = cluster.capability(Machines.class).map(Machines::words);
    var mode = cluster.capability(AccessMode.class).map(AccessMode::describe);
    return new ClusterInfo(
        cluster.backend(),
        description + mode.map("; "::concat).orElse("") + machines.map("; "::concat).orElse(""),
        names(cluster.nodes()),
        names(Roles.serving(cluster)),
        cluster.capability(Services.class).stream()
            .flatMap(services -> services.all().stream())
            .map(Describe::service)
            .toList());
  }

  private static RunInfo.ServiceInfo service(Services.Member one) {
    return new RunInfo.ServiceInfo(
        one.name(), one.kind(), one.nodes(), one.dependencies(), one.isExempt(), one.isHttp());
  }

  private static List<String> names(List<Node> nodes) {
    return nodes.stream().map(Node::name).toList();
  }

  /** Describes the configuration of a run. */
  static RunInfo info(TrialSettings settings, ClusterInfo cluster, Instant started) {
    return new RunInfo(
        settings.name(),
        started,
        settings.seed(),
        settings.workload().name(),
        settings.workload().checkerName(),
        cluster,
        settings.concurrency(),
        settings.time(),
        new Faults(settings.faults().text(), settings.faults().kinds()),
        settings.workload().expected(),
        options(settings),
        Source.COMMIT,
        Environment.here(),
        settings.again(),
        Optional.empty());
  }

  private static Map<String, String> options(TrialSettings settings) {
    var options = Wording.of(settings.workload().checker().vocabulary()).options();
    if (hasCustomCheckerUnderRegisteredName(settings.workload())) {
      options.put(Recheck.CUSTOM_CHECKER, "true");
    }
    options.put("recovery", settings.recovery().toString());
    if (!settings.load().equals(Load.UNCHANGED)) {
      options.put("pace", Double.toString(settings.load().pace()));
      options.put("contention", Integer.toString(settings.load().contention()));
    }
    settings
        .fragileNodes()
        .map(nodes -> nodes.isEmpty() ? "all" : String.join(",", nodes))
        .ifPresent(nodes -> options.put("expects-failed-restarts", nodes));
    return options;
  }

  private static boolean hasCustomCheckerUnderRegisteredName(Workload workload) {
    String own = workload.checker().vocabulary().speaker();
    try {
      return Checkers.named(workload.checkerName())
          .filter(registered -> !registered.vocabulary().speaker().equals(own))
          .isPresent();
    } catch (RuntimeException | ServiceConfigurationError brokenProvider) {
      // A trial needs no provider. The command line reports the error when it does.
      return false;
    }
  }

  /** Looks up the commit only once, because a later checkout does not change the loaded classes. */
  private static final class Source {
    static final Optional<Commit> COMMIT = Commit.of(Path.of("").toAbsolutePath());
  }
}
