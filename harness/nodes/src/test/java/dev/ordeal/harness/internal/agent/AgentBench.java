package dev.ordeal.harness.internal.agent;

import dev.ordeal.harness.internal.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Measures what the agent adds to the startup of a small program, to file writes of 64 bytes, and
 * to socket round trips. It prints the median wall time and CPU time. The variants take turns, so
 * that other load affects them alike. The first argument is the number of rounds, and any others
 * are JVM options, such as the {@code -XX:TieredStopAtLevel=1} that {@code JavaCommand} uses.
 */
final class AgentBench {
  private static final int WARM_UP = 20;
  private static final int BATCHES_PER_ROUND = 10;

  private enum Variant {
    NO_AGENT,
    IDLE,
    DISCOVERY
  }

  private final Path folder;
  private final Agents agents;
  private final String[] flags;
  private int nodes;

  private AgentBench(Path folder, String[] flags) {
    this.folder = folder;
    this.agents = new Agents(folder::resolve, any -> Optional.empty());
    this.flags = flags;
  }

  public static void main(String[] args) throws IOException {
    int rounds = args.length > 0 ? Integer.parseInt(args[0]) : 9;
    Path folder = Files.createTempDirectory("bench");
    var bench =
        new AgentBench(folder, Arrays.copyOfRange(args, Math.min(1, args.length), args.length));
    try {
      bench.startUp(rounds);
      bench.throughput(rounds * BATCHES_PER_ROUND);
    } finally {
      bench.agents.close();
      Folders.delete(folder);
    }
  }

  private AgentProcess.Named prepare(Variant variant) throws IOException {
    var node = new AgentProcess.Named("n" + ++nodes);
    Files.createDirectory(folder.resolve(node.name()));
    if (variant != Variant.NO_AGENT) {
      agents.add(node.name(), true, true);
    }
    if (variant == Variant.DISCOVERY) {
      agents.place(node.name(), folder.resolve(node.name()).toString(), List.of());
      agents.points().discover(List.of(node), List.of(), List.of(), point -> {});
    }
    return node;
  }

  private AgentProcess start(AgentProcess.Named node) throws IOException {
    var process = new AgentProcess(agents.folder(node.name()), folder.resolve(node.name()), flags);
    process.receive();
    return process;
  }

  /** The wall time ends in the main method. The CPU time includes the agent's self-test. */
  private void startUp(int rounds) throws IOException {
    var times = new double[Variant.values().length][2][rounds];
    for (int round = 0; round < rounds; round++) {
      for (Variant variant : Variant.values()) {
        var node = prepare(variant);
        long began = System.nanoTime();
        try (var process = start(node)) {
          times[variant.ordinal()][0][round] = (System.nanoTime() - began) / 1e6;
          AgentCluster.await(
              "the self-test ends",
              () -> variant == Variant.NO_AGENT || agents.points().brokenHooks(node).isPresent());
          times[variant.ordinal()][1][round] = (double) process.cpu().toMillis();
        }
      }
    }
    print("startup", "ms", times);
  }

  private void throughput(int batches) throws IOException {
    var processes = new ArrayList<AgentProcess>();
    try {
      for (Variant variant : Variant.values()) {
        processes.add(start(prepare(variant)));
      }
      print("file write", "ns", measure(processes, "files", AgentLoad.WRITES, batches));
      print("round trip", "ns", measure(processes, "sockets", AgentLoad.ROUND_TRIPS, batches));
    } finally {
      processes.forEach(AgentProcess::close);
    }
  }

  private static double[][][] measure(
      List<AgentProcess> processes, String load, int operations, int batches) throws IOException {
    var times = new double[processes.size()][2][batches];
    for (int batch = -WARM_UP; batch < batches; batch++) {
      for (int variant = 0; variant < processes.size(); variant++) {
        String[] nanos = processes.get(variant).send(load).split(" ");
        for (int clock = 0; clock < 2 && batch >= 0; clock++) {
          times[variant][clock][batch] = Double.parseDouble(nanos[clock]) / operations;
        }
      }
    }
    return times;
  }

  private static void print(String what, String unit, double[][][] times) {
    for (Variant variant : Variant.values()) {
      double wall = median(times[variant.ordinal()][0]);
      double cpu = median(times[variant.ordinal()][1]);
      System.out.printf(
          "%-10s %-9s wall %6.0f %s (%+.1f %%), CPU %6.0f %s (%+.1f %%)%n",
          what,
          variant,
          wall,
          unit,
          100 * (wall / median(times[0][0]) - 1),
          cpu,
          unit,
          100 * (cpu / median(times[0][1]) - 1));
    }
  }

  private static double median(double[] values) {
    return Arrays.stream(values).sorted().toArray()[values.length / 2];
  }
}
