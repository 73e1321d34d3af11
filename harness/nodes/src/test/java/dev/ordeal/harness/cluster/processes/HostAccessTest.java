package dev.ordeal.harness.cluster.processes;

import static dev.ordeal.testing.TestHosts.H1;
import static dev.ordeal.testing.TestHosts.H2;
import static dev.ordeal.testing.TestHosts.H3;
import static dev.ordeal.testing.TestHosts.OUTSIDER;
import static dev.ordeal.testing.TestHosts.reachable;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.ClusterDriver;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Processes;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.testing.TestHosts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which machines can connect to nodes on hosts. H1 has iptables, and the others have nft. */
@Tag("ci")
@Execution(CONCURRENT)
@EnabledIf(value = TestHosts.ARE_UP, disabledReason = TestHosts.MISSING)
class HostAccessTest {
  @TempDir Path folder;

  private static SshHosts only(String host) {
    return SshHosts.of(host).config(TestHosts.CONFIG);
  }

  /** Returns the lines that a node has written to a file in its data folder. */
  private static List<String> lines(String host, Node node, String file) throws IOException {
    return Files.readAllLines(data(host, node).resolve(file));
  }

  /** Returns where this machine sees the data folder of a node. */
  private static Path data(String host, Node node) {
    return TestHosts.CONFIG
        .resolveSibling(host.replace("ordeal-", ""))
        .resolve(node.fill("${data}").replace("/var/tmp", "var-tmp"));
  }

  /** Returns each address of the three hosts with each port that its node has printed. */
  private static List<String> addresses(Cluster cluster) throws IOException {
    var hosts = List.of(H1, H2, H3);
    var ips =
        List.of("10.98.0.1 [fd98::1]", "10.98.0.2 10.98.0.102 [fd98::2]", "10.98.0.3 [fd98::3]");
    var addresses = new ArrayList<String>();
    for (int i = 0; i < hosts.size(); i++) {
      for (String line : lines(hosts.get(i), cluster.nodes().get(i), "ports")) {
        for (String ip : ips.get(i).split(" ", -1)) {
          addresses.add(line.replace("port ", ip + ":"));
        }
      }
    }
    return addresses;
  }

  @Test
  void an_outsider_reaches_no_port_of_a_node_at_any_address() throws IOException {
    var backend =
        EchoNodes.after(3, "exec perl any.pl [::]:0 [::]:${0#*:} >ports")
            .file("any.pl", EchoNodes.SERVER.replace("INET", "IP"));
    try (var cluster = EchoNodes.open(backend, folder)) {
      var addresses = addresses(cluster);
      var ssh = List.of("10.98.0.1:22", "10.98.0.2:22", "10.98.0.3:22");
      assertThat(addresses).hasSize(14);
      assertThat(reachable(OUTSIDER, addresses)).isEmpty();
      assertThat(reachable(OUTSIDER, ssh)).hasSameSizeAs(ssh);

      EchoNodes.isolateFirst(cluster);
      assertThat(reachable(OUTSIDER, addresses)).isEmpty();

      cluster.capability(Network.class).orElseThrow().heal();
      var processes = cluster.capability(Processes.class).orElseThrow();
      cluster.nodes().forEach(processes::kill);
      cluster.nodes().forEach(processes::start);
      addresses = addresses(cluster);
      assertThat(reachable(H2, addresses)).hasSize(14);
      assertThat(reachable(OUTSIDER, addresses)).isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "ordeal-h1, iptables -w -S, --dports ${port} -j DROP",
    "ordeal-h1, ip6tables -w -S, --dports ${port} -j DROP",
    "ordeal-h2, nft list ruleset, dport ${port} drop"
  })
  void a_declared_port_is_closed_before_the_node_starts(String host, String listing, String rule)
      throws IOException {
    var backend = EchoNodes.after(1, "sudo -n /usr/sbin/" + listing + " >rules").on(only(host));
    try (var cluster = EchoNodes.open(backend, folder)) {
      Node node = cluster.nodes().getFirst();

      assertThat(lines(host, node, "rules"))
          .filteredOn(line -> line.endsWith(node.fill(rule)))
          .hasSize(2);
    }
  }

  @Test
  void a_port_that_a_running_node_opens_is_closed_too() throws Exception {
    String script = "mkfifo go; (read -r _ <go; exec perl server.pl 0.0.0.0:0 >ports) &";
    try (var cluster = EchoNodes.open(EchoNodes.after(1, script).on(only(H1)), folder)) {
      Node node = cluster.nodes().getFirst();
      TestHosts.run(H1, node.fill("cd ${data}; mkfifo ports; echo >go"));
      String line = TestHosts.run(H1, node.fill("head -n 1 ${data}/ports")).strip();
      var late = List.of(line.replace("port ", "10.98.0.1:"));

      new ClusterDriver(cluster)
          .eventually("it is closed", () -> reachable(OUTSIDER, late).isEmpty());

      assertThat(reachable(H1, late)).isEqualTo(late);
    }
  }

  /**
   * The node's socket is like that of a DNS resolver. It reports the first datagram that it gets.
   */
  @ParameterizedTest
  @CsvSource({"ordeal-h1, 10.98.0.1", "ordeal-h2, 10.98.0.2"})
  void a_node_gets_only_the_datagrams_that_respond_to_its_own(String host, String address)
      throws IOException {
    String resolver =
        """
        use IO::Socket::INET;
        my $socket = IO::Socket::INET->new(Proto => "udp"); $socket->bind(0, INADDR_ANY);
        open my $port, ">port"; print $port $socket->sockport; close $port;
        open my $go, "<go";
        $socket->send("query", 0, pack_sockaddr_in(<$go>, inet_aton "10.98.0.200"));
        $socket->recv(my $data, 99); open my $first, ">first"; print $first $data;
        """;
    var backend =
        EchoNodes.after(1, "mkfifo port go first; perl resolver.pl & cp port udp")
            .file("resolver.pl", resolver)
            .on(only(host));
    try (var cluster = EchoNodes.open(backend, folder)) {
      Node node = cluster.nodes().getFirst();

      var first =
          TestHosts.asRoot(
              OUTSIDER,
              """
              cd %s; echo unasked >/dev/udp/%s/$(<udp)
              timeout 30 perl -MIO::Socket::INET -e '
                my $socket = IO::Socket::INET->new(Proto => "udp"); $socket->bind(0, INADDR_ANY);
                open my $go, ">go"; print $go $socket->sockport; close $go;
                $socket->recv(my $data, 99); $socket->send("response")' && timeout 30 cat first
              """
                  .formatted(data(host, node), address));

      assertThat(first).containsExactly("response");
    }
  }

  /** Either way, H3 sees the test's connection come from H1, which is not a host of the run. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void the_address_of_nat_is_admitted_but_not_that_of_a_jump_host(boolean isNat)
      throws IOException {
    String nat =
        "Host ordeal-h3\nHostName 10.98.0.1\nPort 2203\nHostKeyAlias 10.98.0.3\nProxyJump none\n";
    Path config =
        Files.writeString(
            folder.resolve("config"), (isNat ? nat : "") + Files.readString(TestHosts.CONFIG));
    try (var cluster = EchoNodes.open(EchoNodes.of(1).on(only(H3).config(config)), folder)) {
      var address = List.of(cluster.nodes().getFirst().fill("10.98.0.3:${port}"));

      assertThat(reachable(H1, address)).hasSize(isNat ? 1 : 0);
      assertThat(reachable(H2, address)).isEmpty();
    }
  }

  @Test
  void a_login_that_cannot_change_the_firewall_starts_nothing() {
    var hosts = only("guest@" + H2).install("false");

    assertThatThrownBy(() -> EchoNodes.open(EchoNodes.of(1).on(hosts), folder).close())
        .isInstanceOf(SetupFailure.class)
        .hasMessageContainingAll("no node is started on guest@ordeal-h2", "sudo", "nft");
  }

  /** Like a program with file capabilities, ssh-agent hides its sockets from its own user. */
  @Test
  void a_node_whose_ports_cannot_be_listed_is_a_setup_failure() {
    var backend = EchoNodes.after(1, "ssh-agent -a agent >/dev/null").on(only(H1));

    assertThatThrownBy(() -> EchoNodes.open(backend, folder).close())
        .isInstanceOf(SetupFailure.class)
        .hasMessageContainingAll("the ports of n1 cannot be listed", "connect as root");
  }
}
