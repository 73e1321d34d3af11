package dev.ordeal.harness.internal.services;

import dev.ordeal.harness.cluster.NodePlace;
import dev.ordeal.harness.internal.links.LinkLayout;
import dev.ordeal.harness.internal.nodes.NodeSettings;
import dev.ordeal.harness.internal.run.configure.TrialSettings.Hook;
import dev.ordeal.toxiproxy.internal.certificates.TlsIdentity;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The immutable description of a service: a group of nodes that have the same settings. */
public final class ServiceSpec {
  /** The number of a port that Ordeal assigns, or that is not known yet. */
  public static final int UNNUMBERED = 0;

  /** The name of the only service of a backend such as {@code ProcessBackend}. */
  private static final String UNNAMED = "";

  private String name = UNNAMED;
  private Runner runner;
  private NodeSettings nodes;
  private Function<? super NodePlace, ? extends List<String>> command = place -> List.of();
  private Function<? super NodePlace, ? extends Map<String, String>> environment =
      place -> Map.of();
  private Function<? super NodePlace, ? extends Map<String, String>> files = place -> Map.of();
  private Map<String, String> initialFiles = Map.of();
  private LaunchSteps launchSteps = LaunchSteps.PLAIN;
  private Map<String, Integer> ports = Map.of(LinkLayout.FIRST, UNNUMBERED);
  private List<String> dependencies = List.of();
  private List<String> aliases = List.of();
  private List<String> linkNames = List.of();
  private Optional<KnownServer> server = Optional.empty();
  private Map<String, ServiceSpec> versions = Map.of();
  private List<Hook> controllers = List.of();
  private Optional<UnaryOperator<ServiceSpec>> remoteForm = Optional.empty();
  private boolean losesAdvertisedPort;
  private Duration lossWindow = Duration.ZERO;
  private boolean failsOver;
  private boolean isExempt;
  private boolean isHttp;
  private boolean isHttps;
  private Optional<TlsIdentity> certificate = Optional.empty();
  private boolean hasTrustStore;
  private boolean isJob;
  private boolean mayBeJob;
  private Set<Declaration> declarations = Set.of();

  /** Creates an unnamed service, whose nodes are n1, n2 and so on, with one port. */
  public ServiceSpec(Runner runner, NodeSettings nodes) {
    this.runner = runner;
    this.nodes = nodes;
  }

  private ServiceSpec changed(Consumer<ServiceSpec> change) {
    var copy = new ServiceSpec(runner, nodes);
    copy.name = name;
    copy.command = command;
    copy.environment = environment;
    copy.files = files;
    copy.initialFiles = initialFiles;
    copy.launchSteps = launchSteps;
    copy.ports = ports;
    copy.dependencies = dependencies;
    copy.aliases = aliases;
    copy.linkNames = linkNames;
    copy.server = server;
    copy.versions = versions;
    copy.controllers = controllers;
    copy.remoteForm = remoteForm;
    copy.losesAdvertisedPort = losesAdvertisedPort;
    copy.lossWindow = lossWindow;
    copy.failsOver = failsOver;
    copy.isExempt = isExempt;
    copy.isHttp = isHttp;
    copy.isHttps = isHttps;
    copy.certificate = certificate;
    copy.hasTrustStore = hasTrustStore;
    copy.isJob = isJob;
    copy.mayBeJob = mayBeJob;
    copy.declarations = declarations;
    change.accept(copy);
    return copy;
  }

  public String name() {
    return name;
  }

  public boolean isNamed() {
    return !name.equals(UNNAMED);
  }

  public List<String> nodeNames() {
    if (isNamed() && nodes.count() == 1) {
      return List.of(name);
    }
    var prefix = isNamed() ? name + "-" : "n";
    return IntStream.rangeClosed(1, nodes.count()).mapToObj(number -> prefix + number).toList();
  }

  public Runner runner() {
    return runner;
  }

  public Runner.Kind kind() {
    return runner.kind();
  }

  /** Returns whether Ordeal starts the nodes, and so sees their processes and logs. */
  public boolean isStarted() {
    return kind() != Runner.Kind.RUNNING;
  }

  public NodeSettings nodes() {
    return nodes;
  }

  public Function<? super NodePlace, ? extends List<String>> command() {
    return command;
  }

  public Function<? super NodePlace, ? extends Map<String, String>> environment() {
    return hasTrustStore ? place -> TrustFiles.addTo(environment.apply(place), place) : environment;
  }

  public Function<? super NodePlace, ? extends Map<String, String>> files() {
    return files;
  }

  /** Returns the names of the ports, beginning with the main port. A worker has none. */
  public List<String> ports() {
    return List.copyOf(ports.keySet());
  }

  /** Returns the number of a port in the container network, or {@link #UNNUMBERED}. */
  public int number(String port) {
    return ports.getOrDefault(port, UNNUMBERED);
  }

  /** Returns the names of the services that start before this one. */
  public List<String> dependencies() {
    return dependencies;
  }

  /** Returns the host names by which containers reach this service, besides its name. */
  public List<String> aliases() {
    return aliases;
  }

  /** Returns the host names that single senders have for it, such as those of Compose's links. */
  public List<String> linkNames() {
    return linkNames;
  }

  /** Returns the common dependency that the nodes run, if it is known. */
  public Optional<KnownServer> server() {
    return server;
  }

  /** Returns the names of the other versions of the program, in order. */
  public List<String> versions() {
    return List.copyOf(versions.keySet());
  }

  /** Returns the service that supplies a version, or this one if there is no such version. */
  ServiceSpec program(String version) {
    return versions.getOrDefault(version, this);
  }

  /** Returns the options that the user has set, without those of a built-in server. */
  public Set<Declaration> declarations() {
    return declarations;
  }

  public ServiceSpec withDeclarations(Collection<Declaration> all) {
    return changed(copy -> copy.declarations = Collections.unmodifiableSet(new TreeSet<>(all)));
  }

  public ServiceSpec declaring(Declaration more) {
    return withDeclarations(plus(List.copyOf(declarations), List.of(more)));
  }

  public ServiceSpec withVersion(String version, ServiceSpec program) {
    return changed(copy -> copy.versions = plus(versions, version, program));
  }

  /** Returns a copy that runs the program of a version, or its own if there is no such version. */
  public ServiceSpec inVersion(String version) {
    var other = program(version);
    return with(other.runner)
        .withCommand(other.command)
        .withLaunchSteps(other.launchSteps)
        .withEnvironment(other.environment)
        .withFiles(other.files);
  }

  /** Returns whether a restart closes the port that the nodes advertise to this machine. */
  boolean losesAdvertisedPort() {
    return losesAdvertisedPort;
  }

  /** Returns a copy for Testcontainers objects on an engine that is, or is not, local. */
  public ServiceSpec onEngine(boolean isLocal) {
    boolean advertises = server.filter(KnownServer::advertisesItself).isPresent();
    return changed(copy -> copy.losesAdvertisedPort = advertises && !isLocal);
  }

  ServiceSpec with(KnownServer known) {
    return changed(copy -> copy.server = Optional.of(known));
  }

  /** Returns how old the writes may be that a restart loses by design. */
  Duration lossWindow() {
    return lossWindow;
  }

  public ServiceSpec losingWrites(Duration window) {
    return changed(copy -> copy.lossWindow = window);
  }

  boolean failsOver() {
    return failsOver;
  }

  public ServiceSpec failingOver() {
    return changed(copy -> copy.failsOver = true);
  }

  /** Returns whether it is declared to fail over, and has the replicas to do so. */
  public boolean isFailoverCluster() {
    return failsOver && nodes.count() > 1;
  }

  List<Hook> controllers() {
    return controllers;
  }

  public ServiceSpec withController(Hook controller) {
    return changed(copy -> copy.controllers = plus(controllers, List.of(controller)));
  }

  /** Returns whether it is the topology of a built-in server, which accepts clients anywhere. */
  public boolean isReplicated() {
    return remoteForm.isPresent();
  }

  /**
   * Returns a copy that is such a topology.
   *
   * @param form replaces on other hosts what its launch steps do, which run only on this machine
   */
  public ServiceSpec replicated(UnaryOperator<ServiceSpec> form) {
    return changed(copy -> copy.remoteForm = Optional.of(form));
  }

  /** Returns this service as it runs on another machine. */
  public ServiceSpec remote() {
    return remoteForm.map(form -> form.apply(this)).orElse(this);
  }

  public boolean isExempt() {
    return isExempt;
  }

  public boolean isHttp() {
    return isHttp;
  }

  public boolean isHttps() {
    return isHttps;
  }

  /** Returns the certificate that the test has supplied for the links to this service. */
  public Optional<TlsIdentity> certificate() {
    return certificate;
  }

  /** Returns whether the nodes run to their end before the dependents start. */
  public boolean isJob() {
    return isJob;
  }

  public ServiceSpec asJob() {
    return withoutPorts().exempt().changed(copy -> copy.isJob = true);
  }

  /** Returns whether the service's definition leaves open whether it is a job. */
  public boolean mayBeJob() {
    return mayBeJob && !isJob;
  }

  public ServiceSpec possiblyJob(boolean isPossible) {
    return changed(copy -> copy.mayBeJob = isPossible);
  }

  public ServiceSpec named(String newName) {
    return changed(copy -> copy.name = newName);
  }

  public ServiceSpec with(Runner newRunner) {
    return changed(copy -> copy.runner = newRunner);
  }

  public ServiceSpec with(NodeSettings newNodes) {
    return changed(copy -> copy.nodes = newNodes);
  }

  public ServiceSpec withCommand(Function<? super NodePlace, ? extends List<String>> newCommand) {
    return changed(copy -> copy.command = newCommand);
  }

  public LaunchSteps launchSteps() {
    return launchSteps;
  }

  public ServiceSpec withLaunchSteps(LaunchSteps newLaunchSteps) {
    return changed(copy -> copy.launchSteps = newLaunchSteps);
  }

  public ServiceSpec withEnvironment(
      Function<? super NodePlace, ? extends Map<String, String>> newEnvironment) {
    return changed(copy -> copy.environment = newEnvironment);
  }

  /** Returns a copy with one more environment variable, whose value has placeholders. */
  public ServiceSpec withVariable(String variable, String text) {
    return withEnvironment(place -> plus(environment.apply(place), variable, place.fill(text)));
  }

  public ServiceSpec withFiles(
      Function<? super NodePlace, ? extends Map<String, String>> newFiles) {
    return changed(copy -> copy.files = newFiles);
  }

  /** Returns a copy with these files, and without initial ones. */
  public ServiceSpec withOnlyFiles(
      Function<? super NodePlace, ? extends Map<String, String>> newFiles) {
    return withFiles(newFiles).changed(copy -> copy.initialFiles = Map.of());
  }

  /** Returns a copy with one more file, whose text has placeholders. */
  public ServiceSpec withFile(String file, String text) {
    return withFiles(place -> plus(files.apply(place), file, place.fill(text)));
  }

  public ServiceSpec withInitialFile(String file, String text) {
    return changed(copy -> copy.initialFiles = plus(initialFiles, file, text));
  }

  /** Returns the files that a node without data gets, in any version. */
  public Map<String, String> initialFiles(NodePlace place) {
    var filled = new LinkedHashMap<>(initialFiles);
    filled.replaceAll((file, text) -> place.fill(text));
    return filled;
  }

  /** Returns a copy with the command, variables, files and ports of a server before its own. */
  public ServiceSpec extending(ServiceSpec server) {
    return changed(copy -> {
      copy.command =
          place ->
              Stream.<String>concat(
                      server.command.apply(place).stream(), command.apply(place).stream())
                  .toList();
      copy.environment = place -> plus(server.environment.apply(place), environment.apply(place));
      copy.files = place -> plus(server.files.apply(place), files.apply(place));
      copy.ports = plus(ports, server.ports);
    });
  }

  /** Returns a copy that has the given port, with a new number if it had that port already. */
  public ServiceSpec withPort(String port, int number) {
    var first = ports.isEmpty() ? Map.of(LinkLayout.FIRST, UNNUMBERED) : ports;
    return changed(copy -> copy.ports = plus(first, port, number));
  }

  /** Returns a copy that has the main port and these unnumbered ports, and no others. */
  public ServiceSpec withPorts(List<String> named) {
    var spec = withoutPorts().withPort(LinkLayout.FIRST, number(LinkLayout.FIRST));
    for (String port : named) {
      spec = spec.withPort(port, UNNUMBERED);
    }
    return spec;
  }

  /** Returns a copy with a port such as {@code p5672} for each number that it does not have. */
  public ServiceSpec withPortNumbers(List<Integer> numbers) {
    var spec = this;
    for (int number : numbers) {
      spec = spec.ports.containsValue(number) ? spec : spec.withPort("p" + number, number);
    }
    return spec;
  }

  public ServiceSpec withoutPorts() {
    return changed(copy -> copy.ports = Map.of());
  }

  public ServiceSpec dependingOn(List<String> more) {
    return changed(copy -> copy.dependencies = plus(dependencies, more));
  }

  public ServiceSpec withLinkNames(List<String> more) {
    return changed(copy -> copy.linkNames = plus(linkNames, more));
  }

  public ServiceSpec withAliases(List<String> more) {
    return changed(copy -> copy.aliases = plus(aliases, more));
  }

  public ServiceSpec exempt() {
    return changed(copy -> copy.isExempt = true);
  }

  public ServiceSpec http() {
    return changed(copy -> copy.isHttp = true);
  }

  public ServiceSpec https(Optional<TlsIdentity> supplied) {
    return http().changed(copy -> copy.isHttps = true).changed(copy -> copy.certificate = supplied);
  }

  public ServiceSpec withTrustStore() {
    return changed(copy -> copy.hasTrustStore = true);
  }

  private static <V> Map<String, V> plus(Map<String, V> map, String key, V value) {
    return plus(map, Map.of(key, value));
  }

  private static <V> Map<String, V> plus(Map<String, V> map, Map<String, V> more) {
    var all = new LinkedHashMap<>(map);
    all.putAll(more);
    return all;
  }

  private static <T> List<T> plus(List<T> list, List<T> more) {
    return Stream.concat(list.stream(), more.stream()).distinct().toList();
  }
}
