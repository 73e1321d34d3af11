package dev.ordeal.results.internal.store;

import dev.ordeal.checkers.ExperimentResult;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.experiments.ExperimentLog;
import dev.ordeal.checkers.internal.experiments.ExperimentLog.Session;
import dev.ordeal.checkers.internal.facts.RecordedFacts;
import dev.ordeal.checkers.internal.judge.ExperimentJudge;
import dev.ordeal.history.History;
import dev.ordeal.results.NoSuchRunException;
import dev.ordeal.results.StoredRun;
import dev.ordeal.results.internal.contents.SessionFolders;
import dev.ordeal.results.internal.experiments.ExperimentRun;
import dev.ordeal.results.internal.experiments.SessionRun;
import dev.ordeal.results.report.internal.ExperimentText;
import dev.ordeal.results.report.internal.ReportPage;
import dev.ordeal.results.run.Conclusion;
import dev.ordeal.results.run.CorruptRunException;
import dev.ordeal.results.run.RunInfo;
import dev.ordeal.results.run.internal.ExperimentJson;
import dev.ordeal.results.run.internal.RunJson;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Reads a run of experiments, finished or not. Its results are derived from its list and from the
 * verdicts of its sessions.
 */
public final class StoredExperiments {
  private final Path directory;
  private final ExperimentLog log;

  StoredExperiments(Path directory, ExperimentLog log) {
    this.directory = directory;
    this.log = log;
  }

  /**
   * Returns the experiments of the run in a directory, if it has any.
   *
   * @throws CorruptRunException if their list cannot be read
   */
  public static Optional<StoredExperiments> in(Path directory) {
    return isIn(directory)
        ? Optional.of(
            new StoredExperiments(
                directory, ExperimentJson.read(directory.resolve(SessionFolders.LOG))))
        : Optional.empty();
  }

  /** A run that has lost its list must not pass for an ordinary run of its leading session. */
  public static boolean isIn(Path directory) {
    return Files.exists(directory.resolve(SessionFolders.LOG))
        || (!SessionFolders.in(directory).isEmpty()
            && conclusion(directory).flatMap(Conclusion::verdict).isPresent());
  }

  /** Returns the list and its attempts. */
  public ExperimentLog log() {
    return log;
  }

  /** Returns a session, unless it has stored nothing. */
  public Optional<StoredRun> session(int number) {
    return Optional.of(SessionFolders.of(directory, number))
        .filter(StoredRun::isRun)
        .map(StoredRun::open);
  }

  /** Judges the stored verdicts of the sessions. */
  public ExperimentJudge judge() {
    return judge(session -> session.conclusion().flatMap(Conclusion::verdict));
  }

  /** Judges the verdicts that a function gives the sessions. */
  public ExperimentJudge judge(Function<StoredRun, Optional<Verdict>> check) {
    var verdicts = new HashMap<Integer, Verdict>();
    for (Session one : log.sessions()) {
      // The run may have been killed before it listed the attempt to which an anomaly belongs.
      session(one.number())
          .flatMap(check)
          .filter(verdict -> verdict.anomalies().isEmpty() || !one.attempts().isEmpty())
          .ifPresent(verdict -> verdicts.put(one.number(), verdict));
    }
    return new ExperimentJudge(log, verdicts);
  }

  /** Returns the facts of the sessions, as far as they can be read. */
  public List<RecordedFacts> facts() {
    var all = new ArrayList<RecordedFacts>();
    for (Session one : log.sessions()) {
      try {
        session(one.number()).flatMap(StoredFacts::recorded).ifPresent(all::add);
      } catch (NoSuchRunException | CorruptRunException unreadable) {
        // A recheck reports the damage.
      }
    }
    return all;
  }

  /** Returns the distinct problems that the sessions had besides their verdicts. */
  Stream<String> problems() {
    return log.sessions().stream()
        .flatMap(one -> session(one.number()).flatMap(StoredRun::conclusion).stream())
        .flatMap(end -> end.suppressed().stream())
        .distinct();
  }

  /** Returns what has become of a file on which the verdict of the whole rests. */
  public Optional<String> missing() {
    if (conclusion(directory).flatMap(Conclusion::verdict).isEmpty()) {
      return Optional.empty();
    }
    boolean isWhole = StoredRun.open(directory).interruption().isEmpty();
    return log.sessions().stream()
        .filter(one -> one.error().isEmpty())
        .flatMap(one ->
            session(one.number())
                .filter(run -> run.conclusion().isPresent())
                .map(StoredRun::missing)
                .orElse(Optional.of(RunFiles.VERDICT + " is missing").filter(any -> isWhole))
                .map(problem -> SessionFolders.SESSIONS + "/" + one.number() + "/" + problem)
                .stream())
        .findFirst();
  }

  /** Returns a result with its witnesses and commands, if the stored files support it. */
  public Optional<String> text(ExperimentResult result) {
    ExperimentRun run = view(StoredRun.open(directory).info(), judge(), conclusion(directory));
    return run.judge().rows().stream()
        .filter(row -> row.name().equals(result.name()) && row.status() == result.status())
        .findFirst()
        .map(row -> ExperimentText.of(run, row));
  }

  /** Writes the reports of the run and of its sessions. */
  public void writeReports() {
    ExperimentRun run = view();
    ReportPage.renderAll(run, ExperimentText.render(run), AtomicFiles::write);
  }

  public ExperimentRun view() {
    RunInfo info = StoredRun.open(directory).info();
    return new ExperimentRun(
        info,
        judge(),
        conclusion(directory),
        missing(),
        directory,
        number -> read(number, info),
        this::facts);
  }

  /** Returns this run with other results than the stored ones. */
  public ExperimentRun view(RunInfo info, ExperimentJudge judge, Optional<Conclusion> end) {
    return new ExperimentRun(
        info, judge, end, Optional.empty(), directory, number -> read(number, info), this::facts);
  }

  /** A verdict has its witnesses, so it can be shown without the files of its session. */
  private SessionRun read(int number, RunInfo ofWhole) {
    Path folder = SessionFolders.of(directory, number);
    try {
      StoredRun run = StoredRun.open(folder);
      return new SessionRun(number, run.info(), run.history(), run.conclusion(), folder);
    } catch (NoSuchRunException | CorruptRunException unreadable) {
      return new SessionRun(number, ofWhole, History.of(List.of()), Optional.empty(), folder);
    }
  }

  /** Writes the verdict of the whole, and returns its text. */
  public String conclude(ExperimentJudge judge, Conclusion reached, boolean writesReports) {
    if (reached.verdict().isPresent()) {
      LeadingFiles.of(directory, SessionFolders.of(directory, judge.leadingSession()));
    } else {
      LeadingFiles.ofLastSession(directory);
    }
    StoredRun root = StoredRun.open(directory);
    Conclusion end = reached.with(root.work());
    AtomicFiles.write(directory.resolve(RunFiles.VERDICT), RunJson.print(end));
    ExperimentRun run = view(root.info(), judge, Optional.of(end));
    String text = ExperimentText.render(run);
    AtomicFiles.write(directory.resolve(RunFiles.VERDICT_TEXT), text);
    if (writesReports) {
      root.draw(() -> ReportPage.renderAll(run, text, AtomicFiles::write));
    }
    return text;
  }

  private static Optional<Conclusion> conclusion(Path directory) {
    return Optional.of(directory.resolve(RunFiles.VERDICT))
        .filter(Files::exists)
        .map(RunJson::readConclusion);
  }
}
