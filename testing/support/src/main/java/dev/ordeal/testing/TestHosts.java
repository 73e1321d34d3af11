package dev.ordeal.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The SSH hosts that {@code .ci/hosts.sh up} starts. */
public final class TestHosts {
  /** The condition for {@code @EnabledIf}. */
  public static final String ARE_UP = "dev.ordeal.testing.TestHosts#areUp";

  /** The reason why a test is skipped without them. */
  public static final String MISSING = "no SSH hosts: run .ci/hosts.sh up";

  /** The OpenSSH configuration that names them. */
  public static final Path CONFIG = Path.of("/var/lib/ordeal-hosts/config");

  public static final String H1 = "ordeal-h1";
  public static final String H2 = "ordeal-h2";
  public static final String H3 = "ordeal-h3";

  /** A machine in the hosts' network that has no SSH server, and belongs to no run. */
  public static final String OUTSIDER = "ordeal-outsider";

  /** Prints each argument that accepts a TCP connection. */
  private static final String CONNECT =
      """
      use IO::Socket::IP;
      for (@ARGV) {
        next if fork;
        print "$_\\n" if IO::Socket::IP->new(PeerAddr => $_, Timeout => 2);
        exit;
      }
      1 until wait < 0;
      """;

  /** Prints each rule, process, folder and reservation of all runs on a host. */
  private static final String INVENTORY =
      """
      sudo -n /usr/sbin/nft list ruleset 2>/dev/null ||
        for v in "" 6; do sudo -n /usr/sbin/ip${v}tables -w -S; done
      grep -hszoE 'ORDEAL_PROCESS=[[:alnum:]/-]*' /proc/[0-9]*/environ | tr '\\0' '\\n'
      grep -hszoE 'ordeal-[[:alnum:]]*/library' /proc/[0-9]*/cmdline | tr '\\0' '\\n'
      ls -l /tmp /var/tmp
      """;

  /** Ends what a login prints. */
  private static final String BEGIN = "script-begins";

  private TestHosts() {}

  /** Returns whether this user can connect to the hosts. */
  public static boolean areUp() {
    return Files.isReadable(CONFIG.resolveSibling("user"));
  }

  /** Returns the token of a run on a host, given a path in its folder. */
  public static String token(String path) {
    return path.replaceFirst("(?s).*/ordeal-(\\w{12})/.*", "$1");
  }

  /** Returns what a host still has of the run with a token. */
  public static List<String> remains(String host, String token) {
    return run(host, INVENTORY).lines().filter(line -> line.contains(token)).toList();
  }

  /** Returns the addresses, such as {@code [fd98::1]:22}, to which a machine can connect. */
  public static List<String> reachable(String machine, List<String> addresses) {
    return asRoot(machine, "perl -e '" + CONNECT + "' '" + String.join("' '", addresses) + "'");
  }

  /** Runs a script as root in the network of a machine, and returns the lines that it prints. */
  public static List<String> asRoot(String machine, String script) {
    try {
      var shell =
          new ProcessBuilder("nsenter", "--net=/run/netns/" + machine, "bash", "-c", script)
              .redirectErrorStream(true)
              .start();
      var lines = shell.inputReader().readAllLines();
      if (shell.onExit().join().exitValue() != 0) {
        throw new IOException(String.join("\n", lines));
      }
      return lines;
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  /** Runs a script on a host, and returns its output. */
  public static String run(String host, String script) {
    var command = List.of("ssh", "-F", CONFIG.toString(), "-o", "BatchMode=yes", host, "bash -s");
    try {
      var ssh = new ProcessBuilder(command).redirectErrorStream(true).start();
      try (var input = ssh.getOutputStream()) {
        input.write(("echo " + BEGIN + "\n" + script).getBytes(StandardCharsets.UTF_8));
      }
      String output = new String(ssh.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      if (ssh.onExit().join().exitValue() == 255) {
        throw new IOException(output);
      }
      return output.replaceFirst("(?s)^.*?" + BEGIN + "\n", "");
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }
}
