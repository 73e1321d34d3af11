package dev.ordeal.harness.internal.packets;

import dev.ordeal.harness.internal.Waiting;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Runs commands that are installed on the host inside the Linux network namespace of a node. */
public final class NetworkNamespace {
  private static final Duration BOUND = Duration.ofSeconds(10);
  private static final int MOST_SAID = 60_000;

  private static final Pattern COUNTED =
      Pattern.compile("(?m)^\\[(\\d+):\\d+] -A ORDEAL-COUNT -s ([\\d.]+)");

  private final String node;
  private final long pid;

  /**
   * Refers to the network namespace of a process.
   *
   * @param pid the process id on this machine
   */
  public NetworkNamespace(String node, long pid) {
    this.node = node;
    this.pid = pid;
  }

  /** The exit code and output of a command. */
  public record Ended(int code, String said) {}

  /**
   * Returns the error that prevents packet filtering in this namespace, or empty if filtering
   * works.
   */
  public Optional<String> filterObstacle() {
    try {
      var ended = run(List.of("iptables", "-w", "-S", "INPUT"), "");
      return ended.code() == 0 ? Optional.empty() : Optional.of(ended.said());
    } catch (IllegalStateException failure) {
      return Optional.of(String.valueOf(failure.getMessage()));
    }
  }

  /** Atomically replaces the rules in Ordeal's iptables chain. */
  void filter(List<String> rules) {
    var text = new StringBuilder("*filter\n:ORDEAL - [0:0]\n");
    rules.forEach(rule -> text.append("-A ORDEAL ").append(rule).append('\n'));
    require(List.of("iptables-restore", "-w", "--noflush"), text.append("COMMIT\n").toString());
    if (run(List.of("iptables", "-w", "-C", "INPUT", "-j", "ORDEAL"), "").code() != 0) {
      require(List.of("iptables", "-w", "-I", "INPUT", "-j", "ORDEAL"), "");
    }
  }

  /**
   * Starts counting matching incoming packets, before any packet is dropped.
   *
   * @param matches iptables(8) match expressions, without a target
   */
  void count(List<String> matches) {
    var text = new StringBuilder("*filter\n:ORDEAL-COUNT - [0:0]\n");
    matches.forEach(match -> text.append("-A ORDEAL-COUNT ").append(match).append('\n'));
    require(List.of("iptables-restore", "-w", "--noflush"), text.append("COMMIT\n").toString());
    run(List.of("iptables", "-w", "-D", "INPUT", "-j", "ORDEAL-COUNT"), "");
    require(List.of("iptables", "-w", "-I", "INPUT", "-j", "ORDEAL-COUNT"), "");
  }

  /** Returns the source addresses of the packets counted so far. */
  Set<String> counted() {
    return COUNTED
        .matcher(run(List.of("iptables-save", "-c", "-t", "filter"), "").said())
        .results()
        .filter(rule -> !rule.group(1).equals("0"))
        .map(rule -> rule.group(2))
        .collect(Collectors.toSet());
  }

  private void require(List<String> command, String input) {
    var ended = run(command, input);
    if (ended.code() != 0) {
      throw new IllegalStateException(
          "cannot filter the packets of " + node + ": " + command + ": " + ended.said());
    }
  }

  /** Runs a command, and captures its standard output and standard error. */
  public Ended run(List<String> command, String input) {
    var whole = new ArrayList<>(List.of("nsenter", "-t", Long.toString(pid), "-n"));
    whole.addAll(command);
    try {
      var process = new ProcessBuilder(whole).redirectErrorStream(true).start();
      try (var in = process.getOutputStream()) {
        in.write(input.getBytes(StandardCharsets.US_ASCII));
      }
      if (!Waiting.uninterruptibly(BOUND.toNanos(), process::waitFor)) {
        process.destroyForcibly();
        throw new IllegalStateException(command + " timed out in the network namespace of " + node);
      }
      return new Ended(process.exitValue(), said(process));
    } catch (IOException failure) {
      throw new IllegalStateException(failure.getMessage(), failure);
    }
  }

  private static String said(Process process) throws IOException {
    var text = new String(process.getInputStream().readNBytes(MOST_SAID), StandardCharsets.UTF_8);
    return text.strip();
  }
}
