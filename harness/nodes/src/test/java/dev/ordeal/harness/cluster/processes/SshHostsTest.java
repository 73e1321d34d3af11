package dev.ordeal.harness.cluster.processes;

import static dev.ordeal.testing.TestHosts.H1;
import static dev.ordeal.testing.TestHosts.H2;
import static dev.ordeal.testing.TestHosts.H3;
import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.cluster.Clocks;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.ClusterDriver;
import dev.ordeal.harness.cluster.Deaths;
import dev.ordeal.harness.cluster.Disks;
import dev.ordeal.harness.cluster.Grudge;
import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.Logs;
import dev.ordeal.harness.cluster.Machines;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.Network.Cut;
import dev.ordeal.harness.cluster.Network.Disturbance;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Probes;
import dev.ordeal.harness.cluster.Probes.Answer;
import dev.ordeal.harness.cluster.Processes;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.Traffic;
import dev.ordeal.harness.cluster.internal.capabilities.DataFiles;
import dev.ordeal.harness.cluster.internal.capabilities.WholeLogs;
import dev.ordeal.harness.internal.packets.Shell;
import dev.ordeal.harness.internal.supervision.DataArchiving;
import dev.ordeal.results.internal.contents.DataArchives;
import dev.ordeal.results.run.internal.NodeLines;
import dev.ordeal.testing.TestHosts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what is particular to nodes on hosts, against real SSH servers. */
@Tag("ci")
@Execution(CONCURRENT)
@EnabledIf(value = TestHosts.ARE_UP, disabledReason = TestHosts.MISSING)
class SshHostsTest {
  private static final String TEXT = "a b'c\"d $(touch x) `touch x` \\n;|&*é\n-e %s!";
  private static final Disturbance CUT = new Disturbance.Severed(Cut.BLACKHOLE);
  private static final Duration LONG = Duration.ofSeconds(30);

  @TempDir Path folder;

  private Cluster open(Backend backend) throws IOException {
    return EchoNodes.open(backend, folder);
  }

  private static SshHosts only(String host) {
    return SshHosts.of(host).config(TestHosts.CONFIG);
  }

  /** Returns a configuration in which some lines precede, and so override, that of the hosts. */
  private Path config(String lines) throws IOException {
    return Files.writeString(
        folder.resolve("config"), lines + "\n" + Files.readString(TestHosts.CONFIG));
  }

  private static String content(Cluster cluster, String file) {
    var files = cluster.capability(DataFiles.class).orElseThrow();
    return new String(files.read(cluster.nodes().get(0), file, 0, 1000), StandardCharsets.UTF_8);
  }

  private String log() throws IOException {
    return Files.readString(logFolder().resolve("n1.log"));
  }

  private Path logFolder() throws IOException {
    try (var all = Files.list(folder)) {
      return all.filter(one -> Files.exists(one.resolve("n1.log"))).findFirst().orElseThrow();
    }
  }

  @Test
  void arguments_variables_files_and_paths_stay_text() throws IOException {
    String odd = "it's $(a) \"b\" " + UUID.randomUUID();
    TestHosts.run(H2, "mkdir " + Shell.quoteText(odd));
    Path upload = Files.writeString(folder.resolve("up 'load' $(x)"), TEXT);
    var backend =
        EchoNodes.after(
                1,
                "printf %s \"$1\" >argument; printf %s \"$TEXT\" >variable; cp \"$2\" upload;"
                    + " cp ./given* copy",
                TEXT,
                upload.toString())
            .environment(place -> Map.of("TEXT", TEXT, "with.dots", "x"))
            .file("given $(x) 'y'", TEXT)
            .on(only(H2).folder(odd).upload(upload));

    try (var cluster = open(backend)) {
      assertThat(List.of("argument", "variable", "upload", "copy"))
          .allSatisfy(file -> assertThat(content(cluster, file)).isEqualTo(TEXT));
      assertThat(cluster.capability(DataFiles.class).orElseThrow().list(cluster.nodes().get(0)))
          .containsOnlyKeys("argument", "variable", "upload", "copy");
    }

    assertThat(TestHosts.run(H2, "rmdir " + Shell.quoteText(odd))).isEmpty();
  }

  @Test
  void a_search_of_a_log_ends_with_all_that_the_node_has_printed() throws IOException {
    try (var cluster =
        EchoNodes.openSearched(
            EchoNodes.after(1, "printf panic; perl -pi -e 's/print .*//' server.pl").on(only(H1)),
            folder)) {
      var logs = (WholeLogs) cluster.capability(Logs.class).orElseThrow();
      var lines = new CopyOnWriteArrayList<String>();
      var reading = logs.read(cluster.nodes().get(0), true, lines::add);

      reading.catchUp();
      assertThat(lines).isEmpty();

      assertThat(reading.finish()).isEmpty();
      assertThat(lines).containsExactly("panic");
    }
  }

  /** Returns the lines of the first node, which must be complete. */
  private static List<String> search(Cluster cluster) {
    var logs = (WholeLogs) cluster.capability(Logs.class).orElseThrow();
    var lines = new CopyOnWriteArrayList<String>();
    assertThat(logs.read(cluster.nodes().get(0), true, lines::add).finish()).isEmpty();
    return lines;
  }

  /** The login of the first host prints, and the third lacks the locale of its logins. */
  @ParameterizedTest
  @ValueSource(strings = {H1, H2, H3})
  void a_log_has_the_buffered_lines_of_a_killed_node_and_nothing_of_ordeals_shells(String host)
      throws IOException {
    var backend =
        ProcessBackend.of(1, "perl", "server.pl", "${address}")
            .file("server.pl", "print qq(panic\\n); select STDERR;" + EchoNodes.SERVER)
            .on(only(host));
    String token;
    try (var cluster = EchoNodes.openSearched(backend, folder)) {
      token = EchoNodes.token(cluster.nodes().get(0));
      var processes = cluster.capability(Processes.class).orElseThrow();
      processes.kill(cluster.nodes().get(0));
      processes.start(cluster.nodes().get(0));

      assertThat(search(cluster))
          .filteredOn(line -> !line.startsWith("port "))
          .containsExactly("panic", "panic");
    }
    assertThat(TestHosts.remains(host, token)).isEmpty();
  }

  @Test
  void a_locale_of_a_node_that_the_host_lacks_adds_no_line() throws IOException {
    var backend =
        EchoNodes.of(1).environment(place -> Map.of("LC_ALL", "xx_XX", "PERL_BADLANG", "0"));
    try (var cluster = EchoNodes.openSearched(backend.on(only(H1)), folder)) {
      assertThat(search(cluster)).allMatch(line -> line.startsWith("port "));
    }
  }

  @ParameterizedTest
  @CsvSource({"ordeal-h1, exec 2>errors, a file", "ordeal-h2, (sleep 600 | cat &), a pipe"})
  void a_redirection_of_a_killed_node_makes_its_log_incomplete(
      String host, String script, String target) throws IOException {
    try (var cluster = EchoNodes.openSearched(EchoNodes.after(1, script).on(only(host)), folder)) {
      cluster.capability(Processes.class).orElseThrow().kill(cluster.nodes().get(0));

      var logs = (WholeLogs) cluster.capability(Logs.class).orElseThrow();
      assertThat(logs.read(cluster.nodes().get(0), true, line -> {}).finish().orElseThrow())
          .contains("goes to " + target);
    }
  }

  @Test
  void a_log_without_a_terminal_is_incomplete() throws IOException {
    try (var cluster = open(EchoNodes.of(1).on(only(H1)))) {
      var logs = (WholeLogs) cluster.capability(Logs.class).orElseThrow();
      assertThat(logs.read(cluster.nodes().get(0), true, line -> {}).finish().orElseThrow())
          .contains("terminal", "opened without forbidLogLine");
    }
  }

  /** A shell's search of the PATH continues after a program that it cannot start. */
  @ParameterizedTest
  @ValueSource(strings = {H1, H2})
  void an_upload_that_cannot_start_is_not_passed_over(String host) throws IOException {
    Path program = Files.writeString(folder.resolve("perl"), "#!/bin/sh\r\nexit 1\r\n");
    assertThat(program.toFile().setExecutable(true, false)).isTrue();

    assertThatThrownBy(() -> open(EchoNodes.of(1).on(only(host).upload(program))).close())
        .isInstanceOf(SetupFailure.class)
        .hasMessageContaining("the upload perl cannot start");
  }

  /** Each upload has the name of a program that the host has too. */
  @ParameterizedTest
  @CsvSource({
    "/run/noexec, perl, true, perl, is mounted noexec",
    "/run/noexec, perl, true, sh, is mounted noexec",
    "/var/tmp, perl, false, perl, Run chmod +x",
    "/var/tmp, perl, false, sh, Run chmod +x",
    "/var/tmp, dist/tools/perl, true, perl, is not on the PATH"
  })
  void a_program_of_the_host_never_takes_the_place_of_an_upload(
      String remote, String file, boolean isExecutable, String command, String fix)
      throws IOException {
    Path program = folder.resolve(file);
    Files.createDirectories(program.getParent());
    Files.writeString(program, "#!/bin/sh\nexit 1\n");
    assertThat(program.toFile().setExecutable(isExecutable, false)).isTrue();
    var backend =
        command.equals("sh")
            ? EchoNodes.of(1)
            : ProcessBackend.of(
                1, "perl", "-e", EchoNodes.SERVER.replace("${", "$ {"), "${address}");
    var hosts = only(H1).folder(remote).upload(folder.resolve(Path.of(file).getName(0)));

    assertThatThrownBy(() -> open(backend.on(hosts)).close())
        .isInstanceOf(SetupFailure.class)
        .hasMessageContainingAll("on ordeal-h1, /usr/bin/perl would run instead", fix);
  }

  /** Uploads the first part of a path, at which there is a script. */
  private SshHosts uploading(String host, String file, String script) throws IOException {
    Path program = folder.resolve(file);
    Files.createDirectories(program.getParent());
    assertThat(Files.writeString(program, "#!/bin/sh\n" + script).toFile().setExecutable(true))
        .isTrue();
    return only(host).upload(folder.resolve(Path.of(file).getName(0)));
  }

  @ParameterizedTest
  @CsvSource({
    "ordeal-h1, perl, exec bash -lc 'exec perl server.pl $0' $0",
    "ordeal-h2, perl, exec bash -l start.sh $0",
    "ordeal-h1, perl, exec env -i sh start.sh $0",
    "ordeal-h1, dist/tools/perl, :",
    "ordeal-h1, dist/bin/nice, exec bash -lc 'exec nice perl server.pl $0' $0",
    "ordeal-h1, nice, exec bash -lc 'exec nice perl server.pl $0' $0"
  })
  void a_node_that_runs_the_hosts_program_after_all_is_a_setup_failure(
      String host, String file, String script) throws IOException {
    var backend =
        EchoNodes.after(1, script)
            .file("start.sh", "perl server.pl $1; exit")
            .on(uploading(host, file, "exit 1"));

    assertThatThrownBy(() -> open(backend).close())
        .isInstanceOf(SetupFailure.class)
        .hasMessageContainingAll("n1 runs /", "instead of the upload " + file, "Give the command");
  }

  @ParameterizedTest
  @CsvSource({
    "/run/noexec, :, is mounted noexec",
    "/var/tmp, chmod -x dist/bin/perl, Run chmod +x"
  })
  void an_uploaded_bin_folder_must_be_executable(String remote, String install, String fix)
      throws IOException {
    var hosts = uploading(H1, "dist/bin/perl", "exit 1").folder(remote).install(install);
    var backend = EchoNodes.after(1, "PATH=" + folder.resolve("dist/bin") + ":$PATH").on(hosts);

    assertThatThrownBy(() -> open(backend).close())
        .isInstanceOf(SetupFailure.class)
        .hasMessageContainingAll("instead of the upload dist/bin/perl", fix);
  }

  /**
   * An uploaded wrapper, a copy, a choice by path, a data file, and a login shell that is harmless.
   */
  @ParameterizedTest
  @CsvSource({
    "perl, :, :",
    "perl, cp /usr/bin/perl ., exec bash -lc 'exec perl server.pl $0' $0",
    "dist/bin/perl, :, exec /usr/bin/perl server.pl $0",
    "dist/doc/perl, echo text >dist/doc/perl, :",
    "tool, :, tool -e 1 && exec bash -lc 'exec perl server.pl $0' $0"
  })
  void a_program_of_the_host_may_run_if_it_shadows_nothing(
      String file, String install, String script) throws IOException {
    var hosts = uploading(H2, file, "exec /usr/bin/perl \"$@\"").install(install);
    try (var cluster = open(EchoNodes.after(1, script).on(hosts))) {
      assertThat(cluster.capability(Deaths.class).orElseThrow().broken()).isEmpty();
    }
  }

  @Test
  void a_program_of_the_host_is_also_found_after_a_restart() throws IOException {
    var backend = EchoNodes.after(1, "[ -e started ] && PATH=/usr/bin; : >started");
    try (var cluster = open(backend.on(uploading(H1, "perl", "exec /usr/bin/perl \"$@\"")))) {
      var processes = cluster.capability(Processes.class).orElseThrow();
      processes.kill(cluster.nodes().get(0));
      processes.start(cluster.nodes().get(0));

      assertThat(cluster.capability(Deaths.class).orElseThrow().broken().orElseThrow())
          .contains("n1 runs /usr/bin/perl instead of the upload perl");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"uname", "bin/uname", "release 2/bin/uname"})
  void an_upload_precedes_the_path_that_a_node_is_given(String file) throws IOException {
    var backend =
        EchoNodes.after(1, "uname >proof").environment(place -> Map.of("PATH", "/usr/bin:/bin"));
    try (var cluster = open(backend.on(uploading(H1, file, "echo uploaded")))) {
      assertThat(content(cluster, "proof")).isEqualTo("uploaded\n");
    }
  }

  @Test
  void a_data_file_may_have_the_name_of_the_command() throws IOException {
    Files.writeString(Files.createDirectory(folder.resolve("conf")).resolve("sh"), "text");
    try (var cluster = open(EchoNodes.of(1).on(only(H1).upload(folder.resolve("conf"))))) {
      assertThat(cluster.capability(Deaths.class).orElseThrow().broken()).isEmpty();
    }
  }

  @Test
  void a_launcher_of_the_host_is_no_copy_of_an_equal_upload() throws IOException {
    // Like a launcher, this script of Debian ends by executing another program.
    Path copy = Files.copy(Path.of("/usr/bin/egrep"), folder.resolve("egrep"), COPY_ATTRIBUTES);
    var backend = EchoNodes.after(1, "PATH=/usr/bin; egrep -q x /dev/null");

    assertThatThrownBy(() -> open(backend.on(only(H1).upload(copy))).close())
        .hasMessageContaining("instead of the upload egrep");
  }

  @Test
  void only_a_host_that_rejects_this_machine_is_reached_through_a_tunnel() throws IOException {
    try (var cluster = open(EchoNodes.of(2))) {
      var probes = cluster.capability(Probes.class).orElseThrow();
      var links = List.of(new Link(Network.CLIENTS, "n1"), new Link(Network.CLIENTS, "n2"));

      assertThat(probes.links(links, 1, LONG).values())
          .extracting(Probes.Reply::answer)
          .containsExactly(Answer.ANSWERED, Answer.ANSWERED);
      assertThat(cluster.nodes())
          .extracting(node -> node.direct(node.name()).host())
          .containsExactly("10.98.0.1", "127.0.0.1");
    }
  }

  @Test
  void many_nodes_start_behind_one_jump_host() throws IOException {
    try (var cluster = open(EchoNodes.of(15).on(only(H3)))) {
      assertThat(cluster.nodes())
          .allMatch(cluster.capability(Processes.class).orElseThrow()::alive);
    }
  }

  @Test
  void the_install_step_provides_a_program_and_its_failure_shows_its_output() throws IOException {
    var hosts = only(H1).install("printf '#!/bin/sh\\necho installed >proof' >tool; chmod +x tool");
    try (var cluster = open(EchoNodes.after(1, "tool").on(hosts))) {
      assertThat(content(cluster, "proof")).isEqualTo("installed\n");
    }

    assertThatThrownBy(() -> open(EchoNodes.of(1).on(hosts.install("echo no space; false; true"))))
        .isInstanceOf(SetupFailure.class)
        .hasMessage("the install step ended with exit code 1 on ordeal-h1\n  | no space");
  }

  @Test
  void a_program_with_a_relative_path_is_uploaded() throws IOException {
    Path program =
        Files.writeString(folder.resolve("echo"), "#!/usr/bin/perl\n" + EchoNodes.SERVER);
    assertThat(program.toFile().setExecutable(true)).isTrue();
    String relative = Path.of("").toAbsolutePath().relativize(program).toString();

    try (var cluster = open(ProcessBackend.of(1, relative, "${address}").on(only(H1)))) {
      var probes = cluster.capability(Probes.class).orElseThrow();
      assertThat(probes.node(cluster.nodes().get(0), LONG).answer()).isEqualTo(Answer.ANSWERED);
    }
    assertThatThrownBy(() -> open(ProcessBackend.of(1, program.toString()).on(only(H1))))
        .isInstanceOf(SetupFailure.class)
        .hasMessageContainingAll("exit code 127", "on ordeal-h1", "SshHosts.upload");
  }

  @ParameterizedTest
  @CsvSource({"ordeal-h1,false", "ordeal-h1,true", "ordeal-h3,false"})
  void an_unknown_or_changed_key_is_a_setup_failure(String host, boolean isChanged)
      throws IOException {
    var keys = Files.readAllLines(TestHosts.CONFIG.resolveSibling("known_hosts"));
    String first = isChanged ? keys.get(1).replace("10.98.0.2", "10.98.0.1") : "";
    Path known = Files.write(folder.resolve("known_hosts"), List.of(first, keys.get(2)));
    // The jump host of ordeal-h3 has the default, which is to ask.
    String lax = host.equals(H1) ? "\nStrictHostKeyChecking no" : "";
    var hosts = SshHosts.of(host).config(config("UserKnownHostsFile " + known + lax));

    assertThatThrownBy(() -> open(EchoNodes.of(1).on(hosts)))
        .isInstanceOf(SetupFailure.class)
        .hasMessageContainingAll(host, "Host key verification failed", "known_hosts");
    assertThat(Files.readAllLines(known)).hasSize(2);
  }

  @Test
  void a_partition_cuts_undeclared_ports_and_spares_another_run() throws IOException {
    var backend =
        EchoNodes.of(3).environment(place -> Map.of("MORE", place.listen().host() + ":0"));
    try (var cut = open(backend);
        var log = Files.lines(logFolder().resolve("n1.log"));
        var other = open(EchoNodes.of(3))) {
      String port = log.filter(line -> line.startsWith("port ")).toList().get(1).substring(5);
      String connect =
          "/usr/bin/timeout %d bash -c ': 3<>/dev/tcp/10.98.0.1/" + port + "'; echo $?";
      assertThat(TestHosts.run(H2, connect.formatted(30))).isEqualTo("0\n");

      EchoNodes.isolateFirst(cut);

      assertThat(TestHosts.run(H2, connect.formatted(1))).isEqualTo("124\n");
      var links = List.of(new Link("n1", "n2"), new Link("n3", "n1"));
      assertThat(other.capability(Probes.class).orElseThrow().links(links, 1, LONG).values())
          .extracting(Probes.Reply::answer)
          .containsExactly(Answer.ANSWERED, Answer.ANSWERED);
      assertThat(cut.capability(Machines.class).orElseThrow().areAllThere()).isTrue();
    }
  }

  @Test
  void a_connection_from_another_address_rules_out_partitions() throws Exception {
    String script =
        """
        [ -z "$PEER" ] || perl -MIO::Socket::INET -e 'sleep 1 until $open =
          IO::Socket::INET->new(LocalAddr => "10.98.0.102", PeerAddr => $ENV{PEER}); sleep' &
        """;
    var backend =
        EchoNodes.after(2, script)
            .environment(place ->
                place.name().equals("n2") ? Map.of("PEER", place.fill("${n1.address}")) : Map.of());
    try (var cluster = open(backend)) {
      var link = new Link("n2", "n1");
      var traffic = cluster.capability(Traffic.class).orElseThrow().since(Duration.ZERO);

      new ClusterDriver(cluster).eventually("it is seen", () -> traffic.heard().contains(link));

      assertThatThrownBy(
              () -> cluster.capability(Network.class).orElseThrow().impose(Set.of(link), CUT))
          .hasMessageStartingWith("n2 connects to a peer ");
    }
  }

  /** The first host has iptables, and the second has nft. */
  @ParameterizedTest
  @CsvSource({"n1,n2", "n2,n1"})
  void a_datagram_over_ipv6_rules_out_partitions(String from, String to) throws Exception {
    try (var cluster = open(EchoNodes.of(2))) {
      var network = cluster.capability(Network.class).orElseThrow();
      var links = Set.of(new Link(from, to));
      network.impose(links, CUT);
      String port = cluster.nodes().get(0).fill("${" + to + ".port}");

      TestHosts.run(from.equals("n1") ? H1 : H2, "echo >/dev/udp/fe80::1%eth0/" + port);

      assertThatThrownBy(() -> network.impose(Set.of(new Link(to, from)), CUT))
          .hasMessageStartingWith(from + " connects to a peer over IPv6");
    }
  }

  @Test
  void a_stalled_tunnel_loses_its_host() throws Exception {
    try (var cluster = open(EchoNodes.of(1).on(only(H3)))) {
      String token = EchoNodes.token(cluster.nodes().get(0));
      var tunnel =
          ProcessHandle.current()
              .children()
              .filter(one -> one.info().commandLine().orElse("").matches(".* -L .*" + token + ".*"))
              .findFirst()
              .orElseThrow();
      var machines = cluster.capability(Machines.class).orElseThrow();

      assertThat(new ProcessBuilder("kill", "-STOP", "" + tunnel.pid()).start().waitFor()).isZero();
      long stopped = System.nanoTime();

      new ClusterDriver(cluster).eventually("it is lost", () -> machines.lost().isPresent());
      assertThat(machines.lost().orElseThrow().heard()).isLessThan(stopped);
    }
  }

  @Test
  void nodes_that_share_a_host_are_partitioned_only_together() throws IOException {
    try (var cluster = open(EchoNodes.of(4))) {
      var network = cluster.capability(Network.class).orElseThrow();
      var one = Grudge.between(List.of(List.of("n1"), List.of("n2", "n3", "n4")));
      var both = Grudge.between(List.of(List.of("n1", "n4"), List.of("n2", "n3")));

      assertThat(network.objection(one.links(), CUT))
          .hasValueSatisfying(why -> assertThat(why).startsWith("n1 and n4 share a host"));
      assertThat(network.objection(Set.of(new Link("n2", "n4")), CUT)).isPresent();
      assertThatThrownBy(() -> network.impose(one.links(), CUT)).hasMessageContaining("share");
      network.impose(both.links(), CUT);

      var probes = cluster.capability(Probes.class).orElseThrow();
      assertThat(probes.links(both.links(), 1).values())
          .hasSize(8)
          .allMatch(reply -> reply.answer() == Answer.SILENT);
      assertThat(probes.links(List.of(new Link("n1", "n4")), 1, LONG).values())
          .extracting(Probes.Reply::answer)
          .containsExactly(Answer.ANSWERED);
    }
  }

  @Test
  void hosts_have_no_faults_of_disks_and_clocks() throws IOException {
    try (var cluster = open(EchoNodes.of(1).withDisks().withClocks())) {
      assertThat(cluster.capability(Disks.class)).isEmpty();
      assertThat(cluster.whyNot(Clocks.class).orElseThrow()).contains("on hosts");
    }
  }

  @Test
  void an_exit_is_reported_with_the_last_words_and_a_kill_reaches_detached_processes()
      throws Exception {
    String script =
        "(setsid sleep 600 &); (env -i setsid sleep 600 &); printf unfinished; echo $$ >pid";
    try (var cluster = open(EchoNodes.after(1, script).on(only(H1)))) {
      Node node = cluster.nodes().get(0);
      var processes = cluster.capability(Processes.class).orElseThrow();
      String inFolder = "ls -l /proc/[0-9]*/cwd 2>/dev/null | grep -c " + EchoNodes.token(node);

      TestHosts.run(H1, "kill -SEGV " + content(cluster, "pid"));
      new ClusterDriver(cluster).eventually("it exits", () -> !processes.alive(node));

      assertThat(cluster.capability(Deaths.class).orElseThrow().unasked())
          .singleElement()
          .asString()
          .contains("exit code 139", "unfinished");
      assertThat(TestHosts.run(H1, inFolder)).isEqualTo("2\n");
      processes.kill(node);
      assertThat(TestHosts.run(H1, inFolder)).isEqualTo("0\n");
    }
  }

  @Test
  void a_file_name_may_have_line_breaks() throws IOException {
    try (var cluster = open(EchoNodes.after(1, "printf 123 >\"$1\"", "a\n1 .b\n").on(only(H2)))) {
      assertThat(cluster.capability(DataFiles.class).orElseThrow().list(cluster.nodes().get(0)))
          .containsExactly(Map.entry("a\n1 .b\n", 3L));
    }
  }

  /** The second host has BusyBox's tools, and the third has GNU's. */
  @ParameterizedTest
  @ValueSource(strings = {H2, H3})
  void files_are_damaged_and_brought_back(String host) throws IOException {
    String script = "mkdir 'a b'; printf 0123456789 >'a b/f'; chmod 400 'a b/f'; ln -s /etc link";
    try (var cluster = open(EchoNodes.after(1, script).on(only(host)))) {
      Node node = cluster.nodes().get(0);
      var files = cluster.capability(DataFiles.class).orElseThrow();
      String sum = files.checksum(node, "a b/f");
      assertThat(files.list(node)).containsExactly(Map.entry("a b/f", 10L));
      assertThat(files.save(node, "a b/f")).isTrue();
      assertThat(files.save(node, "gone")).isFalse();
      assertThatThrownBy(() -> files.delete(node, "a b/f")).hasMessageContaining("is running");
      assertThatThrownBy(() -> files.read(node, "link/passwd", 0, 1))
          .hasMessageContaining("not a regular file");
      cluster.capability(Processes.class).orElseThrow().kill(node);

      files.overwrite(node, "a b/f", 2, new byte[] {0, 'x'});
      files.truncate(node, "a b/f", 6);
      files.truncate(node, "a b/f", 8);
      assertThat(content(cluster, "a b/f")).isEqualTo("01\0x45");
      assertThat(files.checksum(node, "a b/f")).isNotEqualTo(sum);
      files.restore(node, "a b/f");
      assertThat(files.read(node, "a b/f", 8, 5)).asString().isEqualTo("89");
      assertThat(files.checksum(node, "a b/f")).isEqualTo(sum);

      cluster
          .capability(DataArchiving.class)
          .orElseThrow()
          .keep(DataArchives.END, Assertions::fail);
    }

    try (var zip = new ZipFile(logFolder().resolve("n1.data.zip").toFile())) {
      assertThat(zip.stream().map(ZipEntry::getName)).containsExactly("a b/", "a b/f");
      assertThat(zip.getInputStream(zip.getEntry("a b/f"))).hasContent("0123456789");
    }
  }

  @Test
  void a_skewed_clock_does_not_misplace_log_lines() throws IOException {
    String faketime = TestHosts.run(H1, "ls /usr/lib/*/faketime/libfaketimeMT.so.1").strip();
    var hosts = SshHosts.of(H1).config(config("SetEnv LD_PRELOAD=" + faketime + " FAKETIME=+1d"));
    var began = Instant.now();

    open(EchoNodes.after(1, "date -u '+%FT%T.%3NZ hello'").on(hosts)).close();

    var took = Duration.between(began, Instant.now());
    var times = new ArrayList<Long>();
    NodeLines.read(
        logFolder(),
        List.of("n1"),
        Optional.of(began),
        (node, line) ->
            times.addAll(line.text().equals("hello") ? List.of(line.nanos()) : List.of()));
    assertThat(log()).contains("clock offset +86");
    assertThat(times).singleElement().matches(nanos -> nanos > 0 && nanos < took.toNanos());
  }

  @Test
  void a_host_that_is_named_wrongly_is_rejected_before_ssh_runs() {
    assertThatThrownBy(() -> SshHosts.of("-oProxyCommand=x")).hasMessageContaining("as for ssh");
    assertThatThrownBy(() -> SshHosts.of("a;b")).hasMessageContaining("as for ssh");
    assertThatThrownBy(() -> SshHosts.of("a", "a")).hasMessageContaining("twice");
  }
}
