package dev.ordeal.harness.cluster.processes.internal;

import dev.ordeal.harness.cluster.NodePlace;
import dev.ordeal.harness.cluster.processes.JavaCommand;
import dev.ordeal.harness.cluster.processes.SshHosts;
import dev.ordeal.harness.internal.hosts.HostRunner;
import dev.ordeal.harness.internal.hosts.HostSettings;
import dev.ordeal.harness.internal.nodes.NodeSettings;
import dev.ordeal.harness.internal.services.ClusterParts;
import dev.ordeal.harness.internal.services.Runner;
import dev.ordeal.harness.internal.services.ServiceHost;
import dev.ordeal.harness.internal.services.ServiceSpec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Runs the nodes of a service as child processes. */
public final class ProcessRunner implements Runner {
  private ProcessRunner() {}

  /** Returns a service with the default settings for processes. */
  public static ServiceSpec service(
      int nodes, Function<? super NodePlace, ? extends List<String>> command) {
    return new ServiceSpec(new ProcessRunner(), NodeSettings.of(nodes, Duration.ofSeconds(30)))
        .withCommand(command);
  }

  /** Returns a copy of a service whose Java program starts faster once it has been ready before. */
  public static ServiceSpec sharingClasses(ServiceSpec spec, JavaCommand program) {
    return spec.withLaunchSteps(new RecordedArchive(program, spec.launchSteps()));
  }

  /** Returns the hosts on which processes run: those of the settings, or else the trial's own. */
  public static Optional<HostSettings> hosts(Optional<SshHosts> own) {
    return HostSettings.configured(own.map(SshHosts::settings));
  }

  /** Returns a copy of a service of processes that runs on hosts. */
  public static ServiceSpec on(HostSettings hosts, ServiceSpec spec) {
    // The archive would be trained on this machine, and could not be used there.
    var portable =
        spec.command() instanceof JavaCommand java ? spec.withCommand(java.archived(false)) : spec;
    return HostRunner.moved(portable, hosts);
  }

  @Override
  public Kind kind() {
    return Kind.PROCESSES;
  }

  @Override
  public ServiceHost host(ServiceSpec spec, ClusterParts parts) {
    return new ProcessHost(spec, parts);
  }
}
