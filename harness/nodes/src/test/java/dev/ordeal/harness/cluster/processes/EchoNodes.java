package dev.ordeal.harness.cluster.processes;

import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Grudge;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.Network.Cut;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Processes;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.harness.cluster.internal.capabilities.WholeLogs;
import dev.ordeal.testing.TestHosts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Nodes for the SSH hosts that need no JVM, and that respond to any connection on their ports. */
final class EchoNodes {
  static final SshHosts HOSTS =
      SshHosts.of(TestHosts.H1, TestHosts.H2, TestHosts.H3).config(TestHosts.CONFIG);

  /** Listens on each address among its arguments. */
  static final String SERVER =
      """
      use IO::Socket::INET; use IO::Select; $| = 1; $SIG{PIPE} = "IGNORE";
      my $all = IO::Select->new;
      for (@ARGV) {
        my $server = IO::Socket::INET->new(LocalAddr => $_, Listen => 50, ReuseAddr => 1) or die $!;
        print "port ", $server->sockport, "\\n";
        $servers{$server} = 1; $all->add($server);
      }
      while (1) {
        for ($all->can_read) {
          if ($servers{$_}) { $all->add(scalar $_->accept) }
          elsif (sysread $_, my $data, 4096) { syswrite $_, $data }
          else { $all->remove($_); close $_ }
        }
      }
      """;

  private EchoNodes() {}

  /** Returns a backend whose nodes run a shell script, and then listen on their port. */
  static ProcessBackend after(int nodes, String script, String... arguments) {
    return ProcessBackend.of(
            nodes,
            place ->
                Stream.concat(
                        Stream.of("sh", "-c", script + "\nexec perl server.pl \"$0\" $MORE"),
                        Stream.concat(Stream.of(place.listen().toString()), Stream.of(arguments)))
                    .toList())
        .file("server.pl", SERVER)
        .on(HOSTS);
  }

  static ProcessBackend of(int nodes) {
    return after(nodes, ":");
  }

  static Cluster open(Backend backend, Path folder) throws IOException {
    Path own = Files.createTempDirectory(folder, "cluster");
    return backend.open(new Site(1, own, Files.createDirectory(own.resolve("data"))));
  }

  /** Opens a cluster as a trial does that forbids a line in all logs. */
  static Cluster openSearched(Backend backend, Path folder) throws IOException {
    Path own = Files.createTempDirectory(folder, "cluster");
    var site = new Site(1, own, Files.createDirectory(own.resolve("data")));
    return backend.open(
        site.with(WholeLogs.Searched.class, new WholeLogs.Searched(List.of(List.of()))));
  }

  /** Returns the token of the run on the host of a node. */
  static String token(Node node) {
    return TestHosts.token(node.fill("${data}"));
  }

  static void isolateFirst(Cluster cluster) {
    var grudge = Grudge.between(List.of(List.of("n1"), List.of("n2", "n3")));
    cluster.capability(Network.class).orElseThrow().cut(grudge, Cut.BLACKHOLE);
  }

  /** Opens three nodes, partitions them, prints their tokens, and waits to be killed. */
  public static void main(String[] arguments) throws IOException {
    var cluster = open(after(3, "(env -i setsid sleep 600 &)"), Path.of(arguments[0]));
    isolateFirst(cluster);
    cluster.capability(Processes.class).orElseThrow().pause(cluster.nodes().get(1));
    cluster.nodes().forEach(node -> System.out.println("token " + token(node)));
    System.in.read();
  }
}
