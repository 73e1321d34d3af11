package dev.ordeal.harness.internal.run.execute;

import dev.ordeal.checkers.internal.events.LogReport;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Logs;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Processes;
import dev.ordeal.harness.cluster.Services;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.VirtualTime;
import dev.ordeal.harness.cluster.internal.capabilities.WholeLogs;
import dev.ordeal.harness.internal.run.configure.ForbiddenLine;
import dev.ordeal.harness.internal.run.configure.TrialSettings;
import dev.ordeal.results.internal.secrets.Secrets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;

/** Searches the logs of the nodes for the lines that a trial forbids, as they are printed. */
final class LogWatch implements AutoCloseable {
  /** The most characters of a line that are stored, and how many of them precede the match. */
  private static final int LONGEST_EXCERPT = 400;

  private static final int LEAD = 150;

  private static final Pattern CONTROL_SEQUENCE = Pattern.compile("\\e\\[[0-?]*[ -/]*[@-~]");

  private final TrialSettings settings;
  private final Cluster cluster;
  private final LongSupplier clock;
  private final List<NodeLog> logs = new ArrayList<>();

  LogWatch(TrialSettings settings, Cluster cluster) {
    this.settings = settings;
    this.cluster = cluster;
    this.clock =
        cluster
            .capability(VirtualTime.class)
            .<LongSupplier>map(time -> time::now)
            .orElse(System::nanoTime);
  }

  /**
   * Begins the search. The earlier lines of a cluster that was already open belong to other trials.
   *
   * @throws SetupFailure if the trial names an unknown node
   */
  void begin() {
    var names = cluster.nodes().stream().map(Node::name).toList();
    for (ForbiddenLine line : settings.forbiddenLines()) {
      if (!names.containsAll(named(line))) {
        throw new SetupFailure(
            "forbidLogLine was given %s, but the nodes are %s".formatted(line.nodes(), names));
      }
    }
    boolean hasAnyLog = cluster.nodes().stream().anyMatch(node -> source(node).isPresent());
    for (Node node : cluster.nodes()) {
      var own =
          settings.forbiddenLines().stream()
              .filter(line -> line.nodes().isEmpty() || named(line).contains(node.name()))
              .toList();
      if (!own.isEmpty()) {
        boolean isNamed = own.stream().anyMatch(line -> !line.nodes().isEmpty());
        var source = source(node);
        var log = new NodeLog(node, own, source.isPresent() || isNamed || !hasAnyLog);
        logs.add(log);
        source.ifPresent(log::follow);
      }
    }
  }

  private List<String> named(ForbiddenLine line) {
    return line.nodes().stream()
        .flatMap(one -> Services.nodesNamed(cluster, one).stream())
        .toList();
  }

  /** A stack has no log of a service that it did not start. */
  private Optional<Logs> source(Node node) {
    boolean isForeign =
        cluster.capability(Services.class).isPresent()
            && cluster.capability(Processes.class).filter(all -> !all.isObserved(node)).isPresent();
    return cluster.capability(Logs.class).filter(any -> !isForeign);
  }

  /** Returns the matches that no report has had yet. */
  LogReport take() {
    logs.forEach(NodeLog::catchUp);
    return new LogReport(matches(), List.of());
  }

  /** Ends the search, and returns the last report. */
  LogReport finish() {
    var searches = logs.stream().map(NodeLog::finish).toList();
    return new LogReport(matches(), searches);
  }

  private List<LogReport.Match> matches() {
    return logs.stream().flatMap(log -> log.take().stream()).toList();
  }

  @Override
  public void close() {
    logs.forEach(log -> log.following.ifPresent(Logs.Following::close));
  }

  private record Found(String line, long time, long count) {}

  /** The search of one log. Its lines may arrive on another thread. */
  private final class NodeLog {
    private final Node node;
    private final List<Pattern> patterns;
    private final boolean isRequired;
    private final Map<String, Found> found = new LinkedHashMap<>();
    private Optional<Logs.Following> following = Optional.empty();
    private long lines;
    private String problem = "";

    NodeLog(Node node, List<ForbiddenLine> forbidden, boolean isRequired) {
      this.node = node;
      this.patterns = forbidden.stream().map(ForbiddenLine::pattern).toList();
      this.isRequired = isRequired;
    }

    void follow(Logs source) {
      following =
          Optional.of(
              source instanceof WholeLogs whole
                  ? whole.read(node, settings.cluster().isEmpty(), this::search)
                  : source.follow(node, this::search));
    }

    /** Searches what a terminal would show: no colour codes, and a line after each return. */
    private synchronized void search(String printed) {
      lines++;
      CONTROL_SEQUENCE.matcher(printed).replaceAll("").lines().forEach(this::match);
    }

    private void match(String line) {
      for (Pattern pattern : patterns) {
        try {
          var match = pattern.matcher(line);
          if (match.find()) {
            found.merge(
                pattern.pattern(),
                new Found(excerpt(line, match.start()), clock.getAsLong(), 1),
                (first, next) -> new Found(first.line, first.time, first.count + 1));
          }
        } catch (StackOverflowError tooLong) {
          problem = "/" + pattern + "/ overflowed the stack on a line of length " + line.length();
        }
      }
    }

    void catchUp() {
      if (following.orElse(null) instanceof WholeLogs.Reading reading) {
        reading.catchUp();
      }
    }

    synchronized List<LogReport.Match> take() {
      var matches = new ArrayList<LogReport.Match>();
      long now = clock.getAsLong();
      found.forEach((pattern, one) ->
          matches.add(
              new LogReport.Match(
                  node.name(),
                  Secrets.redact(pattern),
                  one.line,
                  Duration.ofNanos(now - one.time),
                  one.count)));
      found.clear();
      return matches;
    }

    LogReport.Search finish() {
      Optional<String> loss =
          following.orElse(null) instanceof WholeLogs.Reading reading
              ? reading.finish()
              : Optional.of("Ordeal has no log of a node that it did not start")
                  .filter(any -> following.isEmpty());
      synchronized (this) {
        return new LogReport.Search(node.name(), lines, loss.orElse(problem), isRequired);
      }
    }
  }

  /** Credentials are removed first, so that the cut cannot leave a part of one. */
  private static String excerpt(String line, int match) {
    String safe = Secrets.redact(line);
    if (safe.length() <= LONGEST_EXCERPT) {
      return safe;
    }
    int from = Math.min(Math.max(0, match - LEAD), safe.length() - LONGEST_EXCERPT);
    int to = from + LONGEST_EXCERPT;
    return (from > 0 ? "... " : "") + safe.substring(from, to) + (to < safe.length() ? " ..." : "");
  }
}
