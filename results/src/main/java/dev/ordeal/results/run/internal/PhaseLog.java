package dev.ordeal.results.run.internal;

import dev.ordeal.results.run.NodeWork;
import dev.ordeal.results.run.Phase;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Aggregates the timings that nodes log for the phases of their work. A node reports a timing with
 * a line that ends in, for example, {@code phase prepare took 12.345ms}. The unit is ns, us, ms or
 * s.
 *
 * <p>Other lines are ignored. Logs are untrusted, so limits apply: overlong lines are skipped, only
 * the first {@value #PHASES} phase names are kept, and only the first {@value #BYTES} bytes of each
 * log are read.
 */
public final class PhaseLog {
  /** The maximum number of distinct phase names for which timings are collected from node logs. */
  public static final int PHASES = 64;

  /** The maximum number of bytes that are read from each log. */
  public static final int BYTES = LogLines.BYTES;

  /** The maximum length of a log line, in bytes. */
  public static final int LINE_BYTES = LogLines.LINE_BYTES;

  private static final Pattern LINE =
      Pattern.compile(
          "(?:^|.*\\s)phase ([A-Za-z0-9_./:+-]{1,40}) took (\\d{1,12}(?:\\.\\d{1,9})?)"
              + " ?(ns|us|ms|s)");
  private static final Map<String, BigDecimal> NANOS =
      Map.of(
          "ns", BigDecimal.ONE,
          "us", BigDecimal.valueOf(1_000),
          "ms", BigDecimal.valueOf(1_000_000),
          "s", BigDecimal.valueOf(1_000_000_000));
  private static final BigDecimal NANOS_MAX = BigDecimal.valueOf(Long.MAX_VALUE);

  private final Map<String, TimeTally> all = new LinkedHashMap<>();
  private final Map<String, Map<String, TimeTally>> byNode = new LinkedHashMap<>();

  public PhaseLog() {}

  /**
   * Returns the phase timings in the logs of the given nodes in a run directory, sorted by name.
   */
  public static List<Phase> in(Path run, List<String> nodes) {
    return NodeWork.in(run, nodes).phases();
  }

  public List<Phase> phases() {
    var phases = new ArrayList<Phase>();
    new TreeMap<>(all)
        .forEach((name, tally) -> {
          var nodes = new TreeMap<String, Phase.Times>();
          byNode.getOrDefault(name, Map.of()).forEach((n, of) -> nodes.put(n, of.times()));
          phases.add(new Phase(name, tally.times(), nodes));
        });
    return List.copyOf(phases);
  }

  public void take(String node, String line) {
    if (!line.contains(" took ")) {
      return;
    }
    Matcher phase = LINE.matcher(line.stripTrailing());
    if (phase.matches() && (all.containsKey(phase.group(1)) || all.size() < PHASES)) {
      var nanos = new BigDecimal(phase.group(2)).multiply(NANOS.get(phase.group(3)));
      if (nanos.compareTo(NANOS_MAX) <= 0) {
        count(node, phase.group(1), nanos.longValue());
      }
    }
  }

  private void count(String node, String name, long nanos) {
    all.computeIfAbsent(name, first -> new TimeTally()).add(nanos);
    byNode
        .computeIfAbsent(name, first -> new LinkedHashMap<>())
        .computeIfAbsent(node, first -> new TimeTally())
        .add(nanos);
  }
}
