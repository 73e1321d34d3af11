package dev.ordeal.systems.bench;

import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.internal.disks.FuseDisks;
import dev.ordeal.systems.runtime.LineClient;
import dev.ordeal.systems.simulator.NamedNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Measures how long a killed store takes to serve requests again, depending on the size of its
 * state and the read speed of its disk. Prints the times to load the state and to resume as CSV.
 */
public final class RecoveryBench {
  private static final List<Integer> KEYS = List.of(1_000, 10_000, 100_000);
  private static final List<Integer> MEGABYTES_A_SECOND = List.of(10, 100, 1_000);
  private static final int AT_ONCE = 1_000;
  private static final int ROUNDS = 5;
  private static final String VALUE = "x".repeat(100);
  private static final Pattern PHASE =
      Pattern.compile(".*phase recovery-(load|resume) took ([0-9.]+)ms");

  private RecoveryBench() {}

  /** Runs the benchmark for the named transactional store, {@code checkpoint-log} by default. */
  public static void main(String[] arguments) throws Exception {
    String system = arguments.length == 0 ? "checkpoint-log" : arguments[0];
    System.out.println("system,keys,megabytes,disk_mb_per_s,load_ms,resume_ms");
    for (int keys : KEYS) {
      Path mountPoint = Files.createTempDirectory("ordeal-recovery");
      Node node = new NamedNode("n1");
      try (var disks = FuseDisks.open(mountPoint, List.of(node.name()), nodes -> {})) {
        Path data = mountPoint.resolve(node.name());
        fill(system, data, keys);
        for (int speed : MEGABYTES_A_SECOND) {
          disks.readSpeed(node, speed * 1_000_000L);
          measure(system, data, keys, speed);
        }
      } finally {
        Files.delete(mountPoint);
      }
    }
  }

  private static void measure(String system, Path data, int keys, int speed) throws Exception {
    var loads = new ArrayList<Double>();
    var resumes = new ArrayList<Double>();
    for (int round = 0; round < ROUNDS; round++) {
      recover(system, data, loads, resumes);
    }
    System.out.printf(
        Locale.ROOT,
        "%s,%d,%.1f,%d,%.1f,%.1f%n",
        system,
        keys,
        size(data) / 1e6,
        speed,
        median(loads),
        median(resumes));
  }

  private static void fill(String system, Path data, int keys) throws Exception {
    List<Integer> ports = BenchNode.freePorts(1);
    Process node = BenchNode.command(system, 0, ports, data).start();
    try (var out = reader(node)) {
      await(out, "ready");
      try (var client = new LineClient("filler", ports.get(0))) {
        for (int from = 0; from < keys; from += AT_ONCE) {
          var ops = new ArrayList<List<Object>>();
          for (long key = from; key < from + AT_ONCE; key++) {
            ops.add(List.of("w", key, VALUE));
          }
          if (!"txn_ok".equals(client.request("type", "txn", "ops", ops).get("type"))) {
            throw new IllegalStateException("the store rejected the initial data");
          }
        }
      }
      await(out, "checkpoint-save");
    } finally {
      kill(node);
    }
  }

  private static void recover(String system, Path data, List<Double> loads, List<Double> resumes)
      throws Exception {
    Process node = BenchNode.command(system, 0, BenchNode.freePorts(1), data).start();
    try (var out = reader(node)) {
      for (int found = 0; found < 2; ) {
        Matcher phase = PHASE.matcher(next(out));
        if (phase.matches()) {
          (phase.group(1).equals("load") ? loads : resumes).add(Double.valueOf(phase.group(2)));
          found++;
        }
      }
    } finally {
      kill(node);
    }
  }

  private static BufferedReader reader(Process node) {
    return new BufferedReader(new InputStreamReader(node.getInputStream(), StandardCharsets.UTF_8));
  }

  private static void await(BufferedReader out, String text) throws IOException {
    while (!next(out).contains(text)) {
      // Skip lines until one contains the text.
    }
  }

  private static String next(BufferedReader out) throws IOException {
    String line = out.readLine();
    if (line == null) {
      throw new IllegalStateException("the node exited unexpectedly");
    }
    return line;
  }

  private static void kill(Process node) throws InterruptedException {
    node.destroyForcibly().waitFor(10, TimeUnit.SECONDS);
  }

  private static double median(List<Double> times) {
    return times.stream().sorted().skip(times.size() / 2).findFirst().orElseThrow();
  }

  private static long size(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files.mapToLong(file -> Files.isRegularFile(file) ? file.toFile().length() : 0).sum();
    }
  }
}
