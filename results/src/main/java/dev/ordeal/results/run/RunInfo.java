package dev.ordeal.results.run;

import dev.ordeal.checkers.Expectations;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The setup of a run: everything needed to read, recheck and reproduce it.
 *
 * @param trial the name of the trial
 * @param started the time at which the run started
 * @param seed the seed of all random choices
 * @param workload the name of the workload
 * @param checker the name under which the checker can be looked up
 * @param cluster the cluster that the trial ran against
 * @param concurrency the number of concurrent clients
 * @param timeLimit the duration of the main phase, before the final heal
 * @param faults the fault plan
 * @param expected the operations that must succeed, and when
 * @param options the trial's options, by name
 * @param commit the commit of the source, if known
 * @param environment the JVM and the machine
 * @param again the command that reproduces the run
 * @param began the wall-clock time at which the history's clock started, if timestamps in node logs
 *     can be compared with it
 */
public record RunInfo(
    String trial,
    Instant started,
    long seed,
    String workload,
    String checker,
    ClusterInfo cluster,
    int concurrency,
    Duration timeLimit,
    Faults faults,
    Expectations expected,
    Map<String, String> options,
    Optional<Commit> commit,
    Environment environment,
    String again,
    Optional<Instant> began) {

  /** Creates a run setup with a sorted copy of the options. */
  public RunInfo {
    options = Collections.unmodifiableMap(new TreeMap<>(options));
  }

  /**
   * Returns a copy that records the wall-clock time that corresponds to time zero in the run's
   * history.
   */
  public RunInfo began(Instant time) {
    return new RunInfo(
        trial,
        started,
        seed,
        workload,
        checker,
        cluster,
        concurrency,
        timeLimit,
        faults,
        expected,
        options,
        commit,
        environment,
        again,
        Optional.of(time));
  }

  /**
   * Returns a placeholder run configuration for a history file that was not recorded by an Ordeal
   * trial.
   */
  public static RunInfo ofFile(String name, Instant judged) {
    return ofFile(name, judged, Map.of());
  }

  /**
   * Returns a placeholder run configuration for a history file that was not recorded by an Ordeal
   * trial, and specifies which of its operations inject and heal faults.
   *
   * @param faultKinds maps each function that injects a fault to the function that heals it
   */
  public static RunInfo ofFile(String name, Instant judged, Map<String, String> faultKinds) {
    return new RunInfo(
        name,
        judged,
        0,
        "",
        "",
        new ClusterInfo("", "", List.of()),
        0,
        Duration.ZERO,
        new Faults("", faultKinds),
        Expectations.standard(),
        Map.of(),
        Optional.empty(),
        Environment.here(),
        "",
        Optional.empty());
  }

  /**
   * The cluster that a trial ran against.
   *
   * @param backend {@code simulated}, {@code processes} or {@code containers}
   * @param description a one-line description of what the backend started
   * @param nodes the names of the nodes
   * @param clientsAt the nodes that clients connect to; process p uses the node whose index is p
   *     modulo the size of this list
   * @param services the services, each after its dependencies; empty if the cluster has none
   */
  public record ClusterInfo(
      String backend,
      String description,
      List<String> nodes,
      List<String> clientsAt,
      List<ServiceInfo> services) {
    /** Creates a cluster description with copies of the lists. */
    public ClusterInfo {
      nodes = List.copyOf(nodes);
      clientsAt = List.copyOf(clientsAt);
      services = List.copyOf(services);
    }

    /** Creates the description of a cluster whose clients connect to all nodes. */
    public ClusterInfo(String backend, String description, List<String> nodes) {
      this(backend, description, nodes, nodes, List.of());
    }
  }

  /**
   * A service of the cluster.
   *
   * @param kind what ran it: {@code processes}, {@code containers} or {@code running}
   * @param dependencies the names of the services to which it connects
   * @param isExempt whether its nodes were exempt from faults
   * @param isHttp whether its main port serves HTTP or gRPC
   */
  public record ServiceInfo(
      String name,
      String kind,
      List<String> nodes,
      List<String> dependencies,
      boolean isExempt,
      boolean isHttp) {
    /** Creates a service description with copies of the lists. */
    public ServiceInfo {
      nodes = List.copyOf(nodes);
      dependencies = List.copyOf(dependencies);
    }
  }

  /**
   * The fault plan of a trial.
   *
   * @param plan the plan as text
   * @param kinds maps each function that injects a fault to the function that heals it
   */
  public record Faults(String plan, Map<String, String> kinds) {
    /** Creates a fault description with a sorted copy of the map. */
    public Faults {
      kinds = Collections.unmodifiableMap(new TreeMap<>(kinds));
    }

    /** Returns the description of a trial without faults. */
    public static Faults none() {
      return new Faults("none", Map.of());
    }
  }
}
