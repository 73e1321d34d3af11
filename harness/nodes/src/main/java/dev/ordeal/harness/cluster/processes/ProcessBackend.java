package dev.ordeal.harness.cluster.processes;

import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Disks;
import dev.ordeal.harness.cluster.Leadership;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.NodePlace;
import dev.ordeal.harness.cluster.Question;
import dev.ordeal.harness.cluster.ReadyCheck;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.harness.cluster.processes.internal.ProcessRunner;
import dev.ordeal.harness.internal.nodes.HttpQuestion;
import dev.ordeal.harness.internal.nodes.NodeSettings;
import dev.ordeal.harness.internal.nodes.NodeSettings.Option;
import dev.ordeal.harness.internal.ports.PortNames;
import dev.ordeal.harness.internal.services.ServiceCluster;
import dev.ordeal.harness.internal.services.ServiceSpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A backend that runs each node as a child process on 127.0.0.1. A kill is SIGKILL and a pause is
 * SIGSTOP. Each one-way link between two nodes passes through its own proxy in this JVM.
 *
 * <pre>{@code
 * ProcessBackend.of(5, place -> List.of("my-server",
 *     "--listen", place.listen().toString(), "--peers", place.peersText(), "--data", place.data()))
 * }</pre>
 *
 * <p>The command must run the node in the foreground; use {@code exec} in a shell script. Its
 * working directory is the node's data folder, and its output becomes the node's log. When this JVM
 * exits, even if it is killed, the nodes' standard input is closed and the nodes are ended. A kill
 * or a pause also affects the node's child processes. It affects a daemon that has detached from
 * the node only on Linux, and only if the daemon's working directory is within the data folder.
 *
 * <p>Each node has its own temporary directory, which is deleted at the end of the run. It is
 * passed as {@code TMPDIR}, and to JVMs as {@code -Djava.io.tmpdir}: on the command line if the
 * command is {@code java}, and otherwise in {@code JAVA_TOOL_OPTIONS}. Your own settings take
 * precedence.
 *
 * <p>On Linux, Ordeal records a node's shared memory when the node becomes ready, and before it is
 * killed or stopped. At the end, it removes the System V segments that the node created, with
 * {@code ipcrm}. It also deletes the files in {@code /dev/shm} and {@code hsperfdata} that the node
 * mapped, unless they existed before its launch or another process still maps them.
 */
public final class ProcessBackend implements Backend {
  private final ServiceSpec settings;
  private final Optional<SshHosts> hosts;

  private ProcessBackend(ServiceSpec settings, Optional<SshHosts> hosts) {
    this.settings = settings;
    this.hosts = hosts;
  }

  /**
   * Returns a backend with the nodes {@code n1} to {@code n<nodes>}.
   *
   * @param command computes the program and its arguments from a node's name, addresses and data
   *     folder; it is called again at each start
   * @throws IllegalArgumentException if {@code nodes} is less than 1
   */
  public static ProcessBackend of(
      int nodes, Function<? super NodePlace, ? extends List<String>> command) {
    if (nodes < 1) {
      throw new IllegalArgumentException("nodes must be at least 1, but was " + nodes);
    }
    return new ProcessBackend(ProcessRunner.service(nodes, command), Optional.empty());
  }

  /**
   * Returns a backend whose nodes run a command line with {@linkplain NodePlace#fill placeholders}
   * for per-node values: {@code of(3, "my-server", "--listen=${address}", "--data=${data}")}.
   *
   * @throws IllegalArgumentException if {@code nodes} is less than 1
   */
  public static ProcessBackend of(int nodes, String program, String... arguments) {
    return of(nodes, filled(program, arguments));
  }

  private static Function<NodePlace, List<String>> filled(String program, String... arguments) {
    return place ->
        Stream.concat(Stream.of(program), Stream.of(arguments)).map(place::fill).toList();
  }

  /**
   * Returns a copy in which the named nodes run a different command, such as a {@link JavaCommand}.
   */
  public ProcessBackend program(
      Function<? super NodePlace, ? extends List<String>> command, String... nodes) {
    var there = Set.of(nodes);
    return with(
        settings.withCommand(place ->
            there.contains(place.name()) ? command.apply(place) : settings.command().apply(place)));
  }

  /**
   * Returns a copy whose nodes get these environment variables in addition to those of this JVM.
   */
  public ProcessBackend environment(
      Function<? super NodePlace, ? extends Map<String, String>> environment) {
    return with(settings.withEnvironment(environment));
  }

  /**
   * Returns a copy that writes configuration files into a node's data folder before each start. The
   * function maps file names to contents: {@code files(place -> Map.of("my.properties", "port=" +
   * place.listen().port()))}. It replaces any files that were configured earlier. Each start undoes
   * the node's changes, so use {@link #file} for data.
   */
  public ProcessBackend files(Function<? super NodePlace, ? extends Map<String, String>> files) {
    return with(settings.withOnlyFiles(files));
  }

  /**
   * Returns a copy that writes one more file into each node's data folder. The text may contain
   * {@linkplain NodePlace#fill placeholders} for per-node values.
   *
   * <p>The file is written at the first start, and after the node's data is erased. A restart keeps
   * the node's changes to it, unless a placeholder has a new value. Use {@link #files} for a file
   * that each start must reset.
   */
  public ProcessBackend file(String name, String text) {
    return with(settings.withInitialFile(name, text));
  }

  /**
   * Returns a copy with the given time limit for a node to become ready. The default is 30 seconds.
   */
  public ProcessBackend startTimeout(Duration timeout) {
    return with(settings.nodes().withStartTimeout(timeout));
  }

  /**
   * Returns a copy in which a node is ready only when the predicate also returns true. By default,
   * a node is ready as soon as its port accepts a connection. The predicate is polled, and an
   * exception counts as "not ready yet".
   *
   * <p>It is polled at every start, so it can also send the node settings that have no command-line
   * option.
   */
  public ProcessBackend readyWhen(Predicate<? super Node> ready) {
    return with(settings.nodes().withReadyWhen(ready));
  }

  /** Returns a copy as {@link #readyWhen(Predicate)} does, for a check that may throw anything. */
  public ProcessBackend readyWhen(ReadyCheck ready) {
    return readyWhen((Predicate<Node>) ready);
  }

  /**
   * Returns a copy in which a node is ready only when an HTTP GET of the given path, such as {@code
   * /health}, returns a status from 200 to 399. Use this for a server that listens before it can
   * serve requests. If a node does not become ready, the failure shows its response.
   *
   * @throws IllegalArgumentException if the path does not begin with a slash
   */
  public ProcessBackend readyAt(String path) {
    return readyWhen(new HttpQuestion(path));
  }

  /**
   * Returns a copy in which a node is ready only when, since its latest start, it has printed a
   * line that contains a match of the regular expression: {@code readyWhenLogged("started in \\d+
   * ms")}.
   */
  public ProcessBackend readyWhenLogged(String regex) {
    return with(settings.nodes().withReadyLine(regex));
  }

  /**
   * Returns a copy whose nodes have additional named ports: {@code ports("peer", "admin")}. Each
   * port has its own proxies, and a network fault affects all ports of a link. A node gets the
   * addresses from {@link NodePlace#listen(String)} and {@link NodePlace#peers(String)}, and a
   * client from {@link Node#address(String)}.
   *
   * @throws IllegalArgumentException if a name is repeated, does not begin with a letter, or
   *     contains characters other than letters, digits, {@code _} and {@code -}
   */
  public ProcessBackend ports(String... names) {
    return with(settings.withPorts(PortNames.of(names)));
  }

  /**
   * Returns a copy that finds the current leader with the given function. This provides the {@link
   * Leadership} capability, which faults that target the leader require.
   */
  public ProcessBackend leader(Function<? super List<Node>, Optional<Node>> leader) {
    return with(settings.nodes().withLeader(leader));
  }

  /**
   * Returns a copy that finds the current leader by asking each node whether it leads. A node for
   * which the query throws does not lead, so the query need not handle nodes that are down.
   */
  public ProcessBackend leaderWhen(Leadership.Claim claim) {
    return with(settings.nodes().withLeaderClaim(claim));
  }

  /**
   * Returns a copy that finds the current leader in the logs, and so provides the {@link
   * Leadership} capability. The leader is the node that most recently printed a line with a match
   * of the regular expression, as long as that node is running. This also works for a leader that
   * cannot be queried.
   */
  public ProcessBackend leaderWhenLogged(String regex) {
    return with(settings.nodes().withLeaderLine(regex));
  }

  /**
   * Returns a copy whose probes send the given request to confirm that a fault took effect. The
   * default is {@link Question#ours}, a line of JSON that servers with another protocol may log as
   * an error.
   */
  public ProcessBackend probe(Question question) {
    return with(settings.nodes().withProbe(question));
  }

  /**
   * Returns a copy that gives each node its own IP address and partitions the network by dropping
   * packets. Use this for a system whose nodes advertise their own addresses and would therefore
   * bypass the proxies. Links between nodes can then only be cut. A node's address and the active
   * partitions survive its restart.
   *
   * <p>This requires Linux, the commands {@code bash}, {@code unshare}, {@code nsenter}, {@code ip}
   * and {@code iptables}, and either root or unprivileged user namespaces. If one is missing,
   * opening the cluster fails with a message that gives the fix.
   *
   * <p>As root, nodes have addresses such as {@code 198.19.7.10}, and reach each other and this
   * machine. Without root, which needs util-linux 2.35 or later, they have addresses such as {@code
   * 127.19.7.10}, and reach only each other. A relay then makes their TCP ports reachable from this
   * JVM, so that clients can follow advertised addresses. It passes on resets and half-closes,
   * refuses connections to a killed node, and notices an opened or closed port within 0.5 s. It
   * does not carry UDP or ports below 1024. The run fails if a node opens a port on which another
   * program of this machine listens on all addresses.
   */
  public ProcessBackend packets() {
    return with(settings.nodes().with(Option.PACKETS));
  }

  /**
   * Returns a copy that supports disk faults (the {@link Disks} capability) by putting the nodes'
   * data folders on Ordeal's fault-injecting file system. The data is held in memory, up to 256 MiB
   * per node.
   *
   * <p>This requires Linux, FUSE and permission to mount. If one is missing, opening the cluster
   * fails with a message that names it.
   */
  public ProcessBackend withDisks() {
    return with(settings.nodes().with(Option.DISKS));
  }

  /**
   * Returns a copy that supports clock skew (the {@link dev.ordeal.harness.cluster.Clocks}
   * capability) by running the nodes under libfaketime. Install the package {@code libfaketime}, or
   * set {@code -Dordeal.faketime=PATH}. Only programs that use glibc are affected, and only their
   * wall clocks; monotonic clocks stay correct.
   */
  public ProcessBackend withClocks() {
    return with(settings.nodes().with(Option.CLOCKS));
  }

  /**
   * Returns a copy whose nodes run on other machines. They connect to each other directly, so their
   * links can only be cut. The setting {@code ordeal.hosts} has the same effect.
   */
  public ProcessBackend on(SshHosts hosts) {
    return new ProcessBackend(settings, Optional.of(hosts));
  }

  private ServiceSpec placed() {
    return ProcessRunner.hosts(hosts).map(all -> ProcessRunner.on(all, settings)).orElse(settings);
  }

  @Override
  public String name() {
    return placed().kind().word();
  }

  @Override
  public String describe() {
    var remote = ProcessRunner.hosts(hosts);
    if (remote.isPresent()) {
      return settings.nodes().count() + " processes " + remote.get().describe();
    }
    return settings.nodes().count()
        + (settings.nodes().has(Option.PACKETS)
            ? " child processes with their own IP addresses, links cut by dropping packets"
            : " child processes on 127.0.0.1, each directed link through an embedded Toxiproxy"
                + " proxy")
        + (settings.nodes().has(Option.DISKS) ? ", data on fault-injecting disks" : "");
  }

  @Override
  public Cluster open(Site site) {
    return ServiceCluster.open(List.of(placed()), site);
  }

  private ProcessBackend with(NodeSettings nodes) {
    return with(settings.with(nodes));
  }

  private ProcessBackend with(ServiceSpec changed) {
    return new ProcessBackend(changed, hosts);
  }
}
