package dev.ordeal.results.report.internal.text;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.internal.timeline.ClientNodes;
import dev.ordeal.history.History;
import dev.ordeal.results.internal.contents.DiagnosisFiles;
import dev.ordeal.results.internal.experiments.SessionRun;
import dev.ordeal.results.report.internal.ValueText;
import dev.ordeal.results.report.internal.diagnosis.DumpedThread;
import dev.ordeal.results.report.internal.diagnosis.LastSuccess;
import dev.ordeal.results.run.Conclusion;
import dev.ordeal.results.run.Outcome;
import dev.ordeal.results.run.RunInfo;
import dev.ordeal.results.run.internal.BoundedFiles;
import dev.ordeal.results.run.internal.Json;
import dev.ordeal.results.run.internal.NodeLines;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Explains a failure from the stored logs and thread dumps: which threads have ended, where the
 * others wait, and which new exception each node logged first after its last success.
 */
public final class NodeDiagnosis {
  /** The number of console lines that a diagnosis takes if there is room. */
  public static final int LINES = 6;

  /** The least room that a diagnosis assumes: one console line for each kind of clue. */
  private static final int LEAST_LINES = 3;

  private static final int LABEL_WIDTH = 13;
  private static final int FILE_BYTES = 16 << 20;
  private static final int MOST_CLUES = 20;
  private static final int MOST_FRAMES = 40;
  private static final int WORDS = 2_000;

  /** One finding. Among those of a kind, the lowest rank is the most relevant. */
  private record Clue(long rank, String text, List<String> frames) {}

  private final List<Clue> exceptions = new ArrayList<>();
  private final List<Clue> ended = new ArrayList<>();
  private final List<Clue> waiting = new ArrayList<>();

  private NodeDiagnosis() {}

  /** Returns the diagnosis of a session whose system was stuck; it is empty for any other. */
  public static NodeDiagnosis ofStuck(SessionRun session) {
    return session
        .conclusion()
        .map(end -> ofStuck(session.info(), session.history(), end, session.directory()))
        .orElseGet(NodeDiagnosis::new);
  }

  /** Returns the diagnosis of a run whose system was stuck; it is empty for any other run. */
  public static NodeDiagnosis ofStuck(
      RunInfo info, History history, Conclusion conclusion, Path dir) {
    return Files.exists(dir.resolve(DiagnosisFiles.THREADS))
        ? of(info, history, conclusion, dir)
        : new NodeDiagnosis();
  }

  /** Returns the diagnosis of a run; it is empty for a valid run. */
  public static NodeDiagnosis of(RunInfo info, History history, Conclusion conclusion, Path dir) {
    var diagnosis = new NodeDiagnosis();
    if (conclusion.outcome() == Outcome.VALID || info.cluster().nodes().isEmpty()) {
      return diagnosis;
    }
    var anomaly = conclusion.verdict().flatMap(one -> one.anomalies().stream().findFirst());
    var success = new LastSuccess(history, info.cluster().clientsAt(), anomaly);
    conclusion.verdict().stream()
        .flatMap(verdict -> verdict.evidence().causes().stream())
        .filter(gap -> anomaly.isPresent() && gap.cause() == Gap.Cause.CONNECTIONS_HUNG)
        .forEach(gap -> diagnosis.waiting.add(new Clue(Long.MIN_VALUE, gap.text(), List.of())));
    Map<String, ?> jvms = jvms(dir);
    // Equally ranked clues keep this order: the node that failed, those with clients, the others.
    var nodes = new LinkedHashSet<String>();
    anomaly
        .map(Anomaly::breaks)
        .filter(op -> op.process() >= 0)
        .flatMap(op -> new ClientNodes(info.cluster().clientsAt()).nodeOf(op.process()))
        .ifPresent(nodes::add);
    nodes.addAll(info.cluster().clientsAt());
    nodes.addAll(info.cluster().nodes());
    long lag = DiagnosisFiles.TIMES_INTERVAL.toNanos();
    // After the history of a completed run, the nodes log only their shutdown.
    long until =
        conclusion.verdict().isPresent() && history.size() > 0
            ? history.time(history.size() - 1) + lag
            : Long.MAX_VALUE;
    for (String node : nodes) {
      var logged = new LoggedExceptions(success.of(node) - lag, until);
      NodeLines.read(dir, List.of(node), info.began(), (any, line) -> logged.read(line));
      diagnosis.addLogged(node, logged);
      if (node.matches("[\\w.-]+")
          && jvms.get(node) instanceof Map<?, ?> jvm
          && jvm.get(DiagnosisFiles.ENDED) instanceof List<?> names) {
        diagnosis.addEnded(node, names, logged);
        var threads = DumpedThread.in(read(dir.resolve(node + DiagnosisFiles.DUMP)));
        diagnosis.addWaiting(node, threads, anomaly.map(Anomaly::because).orElse(""));
      }
    }
    return diagnosis;
  }

  private static Map<String, ?> jvms(Path dir) {
    try {
      return Json.parse(read(dir.resolve(DiagnosisFiles.THREADS)));
    } catch (Json.BadJsonException absentOrDamaged) {
      return Map.of();
    }
  }

  private static String read(Path file) {
    try {
      return BoundedFiles.read(file, FILE_BYTES);
    } catch (IOException absentOrDamaged) {
      return "";
    }
  }

  private void addLogged(String node, LoggedExceptions logged) {
    logged.uncaught().forEach(thread -> ended.add(new Clue(0, node + " " + thread, List.of())));
    logged
        .firstNew()
        .ifPresent(line -> {
          String text = node + " at " + OpLines.seconds(line.nanos()) + ": " + line.text();
          exceptions.add(new Clue(line.nanos(), text, List.of()));
        });
  }

  private void addEnded(String node, List<?> names, LoggedExceptions logged) {
    String silent =
        names.stream()
            .filter(name -> logged.uncaught().stream().noneMatch(t -> t.startsWith("\"" + name)))
            .map(name -> "\"" + name + "\"")
            .collect(Collectors.joining(", "));
    if (!silent.isEmpty()) {
      ended.add(
          new Clue(
              1,
              node + " " + silent + " ended without an exception, as idle pool threads do too",
              List.of()));
    }
  }

  /** A thread that the explanation of the anomaly names comes first. */
  private void addWaiting(String node, List<DumpedThread> threads, String explanation) {
    var byPlace = new LinkedHashMap<String, List<DumpedThread>>();
    threads.stream()
        .filter(DumpedThread::isAtWork)
        .forEach(one -> byPlace.computeIfAbsent(one.place(), any -> new ArrayList<>()).add(one));
    if (byPlace.isEmpty() && !threads.isEmpty()) {
      String idle = " is idle; if it has a repeating task, an exception may have cancelled that";
      waiting.add(new Clue(Long.MAX_VALUE, node + idle, List.of()));
    }
    for (List<DumpedThread> alike : byPlace.values()) {
      var named =
          alike.stream().filter(one -> explanation.contains("\"" + one.name() + "\"")).findFirst();
      DumpedThread first = named.orElse(alike.get(0));
      String more = alike.size() == 1 ? "" : " and " + (alike.size() - 1) + " more";
      String text = node + " \"" + first.name() + "\"" + more + " " + first.place();
      waiting.add(new Clue(named.isPresent() ? -1 : first.rank(), text, first.frames()));
    }
  }

  /** Returns the kinds of clues that were found, by label, each with its best clue first. */
  private Map<String, List<Clue>> kinds() {
    var kinds = new LinkedHashMap<String, List<Clue>>();
    kinds.put("exception", exceptions);
    kinds.put("thread gone", ended);
    kinds.put("threads", waiting);
    kinds.values().removeIf(List::isEmpty);
    kinds.replaceAll((label, clues) ->
        clues.stream().sorted(Comparator.comparingLong(Clue::rank)).limit(MOST_CLUES).toList());
    return kinds;
  }

  /**
   * Returns as many console lines as there is room for. The best clue of each kind gets up to two
   * lines in any case.
   */
  public List<String> lines(int room) {
    int most = Math.max(LEAST_LINES, Math.min(LINES, room));
    var screen = new Screen();
    var kinds = kinds();
    int left = kinds.size();
    for (Map.Entry<String, List<Clue>> kind : kinds.entrySet()) {
      String label = kind.getKey() + ":" + " ".repeat(LABEL_WIDTH - kind.getKey().length() - 1);
      String text = kind.getValue().stream().map(Clue::text).collect(Collectors.joining("\n"));
      int share = (most - screen.height() + left - 1) / left;
      int best = new Screen().paragraph(label, kind.getValue().getFirst().text(), 2).height();
      screen.paragraph(label, text, Math.max(share, best));
      left--;
    }
    return screen.text().lines().toList();
  }

  /** Returns the clues for the HTML report, each as its label, its text and its stack frames. */
  public List<List<String>> plain() {
    var rows = new ArrayList<List<String>>();
    for (Map.Entry<String, List<Clue>> kind : kinds().entrySet()) {
      for (Clue clue : kind.getValue()) {
        var frames = clue.frames().stream().limit(MOST_FRAMES);
        rows.add(
            Stream.concat(Stream.of(kind.getKey(), clue.text()), frames)
                .map(text -> ValueText.message(text, WORDS))
                .toList());
      }
    }
    return rows;
  }
}
