package dev.ordeal.results;

import dev.ordeal.history.History;
import dev.ordeal.history.JsonLines;
import dev.ordeal.history.JsonLines.Limits;
import dev.ordeal.history.JsonLines.Reading;
import dev.ordeal.history.JsonLines.TornLine;
import dev.ordeal.history.MalformedHistoryException;
import dev.ordeal.results.internal.contents.SessionFolders;
import dev.ordeal.results.internal.store.AtomicFiles;
import dev.ordeal.results.internal.store.RunFiles;
import dev.ordeal.results.internal.store.StoredExperiments;
import dev.ordeal.results.internal.store.StoredFacts;
import dev.ordeal.results.report.PagePart;
import dev.ordeal.results.report.internal.ExperimentText;
import dev.ordeal.results.report.internal.IncompleteText;
import dev.ordeal.results.report.internal.ReportPage;
import dev.ordeal.results.report.internal.VerdictText;
import dev.ordeal.results.run.Conclusion;
import dev.ordeal.results.run.CorruptRunException;
import dev.ordeal.results.run.NodeWork;
import dev.ordeal.results.run.Phase;
import dev.ordeal.results.run.RunInfo;
import dev.ordeal.results.run.internal.RunJson;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Reads a stored run, finished or not. Nothing is cached: each method reads the files that it
 * needs.
 *
 * <p>Unknown JSON fields are ignored. A file is rejected if it has a duplicate field or is too
 * large: the limits are 4 MiB for {@code run.json}, 64 MiB for {@code verdict.json} and 16 MiB for
 * one line of the history. To stay within its limit, a very large verdict keeps only its first 100
 * anomalies, and states that.
 *
 * <p>A list of experiments has one session for each start of the stack, and each is itself a stored
 * run in {@code sessions/<n>}. The conclusion, text and report cover all of them. The history is
 * that of the session with the first anomaly, or with a finding, or else of the longest.
 */
public final class StoredRun {
  private final Path directory;

  private StoredRun(Path directory) {
    this.directory = directory;
  }

  /**
   * Opens the run in the given directory.
   *
   * @throws NoSuchRunException if the directory contains neither run.json nor history.jsonl
   */
  public static StoredRun open(Path directory) {
    if (!isRun(directory)) {
      throw new NoSuchRunException(
          directory
              + " is not a run directory: it has no "
              + RunFiles.INFO
              + " and no "
              + RunFiles.HISTORY);
    }
    return new StoredRun(directory);
  }

  /** Returns whether a directory contains {@code run.json} or {@code history.jsonl}. */
  public static boolean isRun(Path directory) {
    return Files.isRegularFile(directory.resolve(RunFiles.INFO))
        || Files.isRegularFile(directory.resolve(RunFiles.HISTORY));
  }

  /** Returns the run directory. */
  public Path directory() {
    return directory;
  }

  /**
   * Returns the configuration of the run, such as its seed, workload and fault plan.
   *
   * @throws CorruptRunException if run.json cannot be read
   */
  public RunInfo info() {
    return RunJson.readInfo(directory.resolve(RunFiles.INFO));
  }

  /**
   * Returns the history as far as it was written. If the run was killed, a torn last line is
   * skipped, and operations that were in flight have no completion.
   *
   * @throws CorruptRunException if history.jsonl cannot be read
   */
  public History history() {
    return reading().history();
  }

  /**
   * Returns the run's history. If the last line of the history file was only partly written, the
   * line is skipped and the result also describes it.
   *
   * @throws CorruptRunException if history.jsonl cannot be read
   */
  public Reading reading() {
    Path file = directory.resolve(RunFiles.HISTORY);
    if (!Files.exists(file)) {
      return experiments()
          .flatMap(all -> all.session(all.judge().leadingSession()))
          .map(StoredRun::reading)
          .orElseGet(() -> new Reading(History.of(List.of()), Optional.empty()));
    }
    if (!Files.isRegularFile(file)) {
      throw new CorruptRunException(file, "not a regular file", new IOException("not a file"));
    }
    try (InputStream in = Files.newInputStream(file)) {
      return JsonLines.read(in, Limits.standard(), TornLine.LEAVE_OUT);
    } catch (IOException | MalformedHistoryException e) {
      throw new CorruptRunException(file, String.valueOf(e.getMessage()), e);
    }
  }

  /**
   * Returns the conclusion of the run, or empty if the run was killed or is still running.
   *
   * @throws CorruptRunException if verdict.json cannot be read
   */
  public Optional<Conclusion> conclusion() {
    Path file = directory.resolve(RunFiles.VERDICT);
    return Files.exists(file) ? Optional.of(RunJson.readConclusion(file)) : Optional.empty();
  }

  /**
   * Checks that the history file from which the stored verdict was computed is still intact.
   * Returns a description of the problem if the file is missing, empty or truncated. Returns empty
   * if the history is complete or the run has no verdict.
   *
   * @throws CorruptRunException if verdict.json cannot be read
   */
  public Optional<String> missing() {
    return experiments()
        .map(StoredExperiments::missing)
        .orElseGet(() -> conclusion().flatMap(this::missing));
  }

  /**
   * Returns the reason why the history is incomplete, if the trial was killed or aborted, or if a
   * machine that ran nodes was lost. An incomplete history can prove a violation, but cannot make
   * the trial valid.
   *
   * @throws CorruptRunException if verdict.json cannot be read
   */
  public Optional<String> interruption() {
    return StoredExperiments.isIn(directory)
        ? Interruption.ofExperiments(conclusion())
        : Interruption.of(conclusion(), StoredFacts.recorded(this));
  }

  private Optional<StoredExperiments> experiments() {
    return StoredExperiments.in(directory);
  }

  private Optional<String> missing(Conclusion end) {
    return JournalRemains.problem(directory.resolve(RunFiles.HISTORY), end);
  }

  /**
   * Returns how long the phases of the nodes' work took, such as prepare or recovery, as the nodes
   * reported in their logs.
   *
   * @throws CorruptRunException if run.json cannot be read
   */
  public List<Phase> phases() {
    return work().phases();
  }

  /**
   * Returns the measurements that the nodes reported in their logs: how long the phases of their
   * work took, and other metrics.
   *
   * <p>A log line reports a timing if it ends like {@code phase prepare took 12.345ms}, and another
   * metric if it ends like {@code figure queue was 17} or {@code figure votes was 3 of 5 nodes}. A
   * name has at most 40 letters, digits and characters of {@code _./:+-}. Only the first 64 phases
   * and the first 64 other metrics are kept. Only lines of up to 1,000 bytes in the first 256 MiB
   * of each log are read. The median and p99 of a phase are accurate to 1 %, and its count and
   * maximum are exact.
   *
   * @throws CorruptRunException if run.json cannot be read
   */
  public NodeWork work() {
    return NodeWork.in(directory, info().cluster().nodes());
  }

  /**
   * Replaces the stored result of this run, for example after its history was checked again. Phase
   * timings and metrics are read again from the node logs.
   *
   * @return the text of {@code verdict.txt}
   */
  public String conclude(Conclusion reached, History history) {
    // The report of a session is written with that of its run.
    return conclude(reached, history, SessionFolders.runOf(directory).isEmpty());
  }

  String conclude(Conclusion reached, History history, boolean writesReport) {
    giveUpRoom();
    Optional<StoredExperiments> all = experiments();
    if (all.isPresent()) {
      return all.get().conclude(all.get().judge(), reached, writesReport);
    }
    Conclusion conclusion = reached.with(work());
    AtomicFiles.write(directory.resolve(RunFiles.VERDICT), RunJson.print(conclusion));
    RunInfo info = info();
    String text = VerdictText.render(info, history, conclusion, directory);
    AtomicFiles.write(directory.resolve(RunFiles.VERDICT_TEXT), text);
    if (writesReport) {
      draw(() ->
          AtomicFiles.write(
              directory.resolve(ReportPage.FILE),
              ReportPage.render(info, history, Optional.of(conclusion), text, directory)));
    }
    return text;
  }

  /**
   * Writes the HTML report. It comes last, so that a failure here cannot lose the verdict.
   *
   * @hidden
   */
  public void draw(Runnable write) {
    try {
      write.run();
    } catch (RuntimeException | VirtualMachineError | LinkageError undrawn) {
      System.getLogger(StoredRun.class.getName())
          .log(
              System.Logger.Level.WARNING,
              "cannot write the HTML report for " + directory + ": " + undrawn);
    }
  }

  private void giveUpRoom() {
    try {
      Files.deleteIfExists(directory.resolve(RunFiles.ROOM));
    } catch (IOException e) {
      throw new UncheckedIOException(
          "cannot delete the file that reserves disk space for the verdict", e);
    }
  }

  /**
   * Renders the run as a self-contained HTML report.
   *
   * <p>Of a run with more than 20,000 operations, the report contains those nearest to the anomaly,
   * and shows only the density of the others. {@link #pages} renders other time ranges.
   *
   * <p>The checker's model computes the column {@code value after} from an order of the operations
   * that is consistent with their results. A result that fits no such order is marked, and leaves
   * the value unchanged. If too many orders are possible, the value is {@code unknown}. For
   * transactions, the column shows the values that they read and wrote, in order of completion. In
   * a run with more than 20,000 operations, values are computed only for the keys of its anomalies,
   * and not for transactions.
   *
   * <p>The sequence diagram of a simulated run considers only messages that happened before an
   * operation of the witness, in Lamport's sense. It shows at most 8 operations with 60 rows of
   * their messages, and the 6 faults, 8 node events and 40 rows of other messages that are nearest
   * to them. The traffic of other operations appears only if it was lost or late. An arrow is
   * labelled with the message's field {@code type}, or else with its field names. It runs down
   * beside a lane if the receiver handled the message only after the rows that it passes. Messages
   * are folded as similar if they repeat the link, type, field names, boolean values and fate (on
   * time, late or lost) of an earlier one. A simulation keeps only its latest 200,000 messages, and
   * their bodies up to about a million values. If the anomaly is older, run a shorter trial.
   *
   * @throws CorruptRunException if a file cannot be read
   */
  public String page() {
    var ofExperiments = experimentPages();
    if (ofExperiments.isPresent()) {
      return ofExperiments.get().apply(Optional.empty());
    }
    Reading reading = reading();
    Optional<Conclusion> end = conclusion();
    return ReportPage.render(info(), reading.history(), end, text(reading, end), directory);
  }

  /**
   * Returns a function that renders the HTML report for any time range of the run. The history and
   * verdict are read once, by this call.
   *
   * @throws CorruptRunException if a file cannot be read
   */
  public Function<PagePart, String> pages() {
    var ofExperiments = experimentPages();
    if (ofExperiments.isPresent()) {
      return ofExperiments.get().compose(Optional::of);
    }
    Reading reading = reading();
    Optional<Conclusion> end = conclusion();
    RunInfo info = info();
    String text = text(reading, end);
    return part -> ReportPage.render(info, reading.history(), end, text, directory, part);
  }

  private Optional<Function<Optional<PagePart>, String>> experimentPages() {
    Optional<Path> whole = SessionFolders.runOf(directory);
    var session = whole.stream().mapToInt(any -> SessionFolders.number(directory)).findFirst();
    return StoredExperiments.in(whole.orElse(directory))
        .map(StoredExperiments::view)
        .map(run -> part -> ReportPage.render(run, session, part));
  }

  /**
   * Returns the verdict text, or a summary of the run if it has no verdict.
   *
   * <p>To fit the screen, the text omits some operations, long values and general notes. Errors,
   * reasons and log lines are complete, except for the middle of a line of more than 2,000
   * characters or of a message of more than 60 lines. The witness of a data loss includes the first
   * kill, power loss or disk loss after the lost write, or else the first other fault after it.
   *
   * <p>Passwords in options, URLs, JAAS settings and {@code Authorization} headers are redacted, as
   * they are in messages and in the HTML report. The value of a variable such as {@code
   * DB_PASSWORD} is replaced wherever it occurs, unless it has fewer than 6 characters, is a word
   * of at most 8 letters, or equals the value of an ordinary variable.
   *
   * <p>A run of experiments names the experiments that failed. In any other run, the faults of one
   * step of a plan, and up to four faults that overlap, are blamed together. The first rule that
   * applies chooses the {@code suspect}:
   *
   * <ol>
   *   <li>If the load had met no fault, and the default plan had crashed the first start: no fault,
   *       and less likely that crash.
   *   <li>If a check of the recovery never passed, and the anomaly is neither a data loss nor an
   *       older outage: the fault or step before that check.
   *   <li>If a node cannot start: its first crash since it last served a client.
   *   <li>For {@code no-progress}, or if no operation of the witness succeeded: the first fault
   *       since the failing function last succeeded that was not followed by a period without
   *       errors.
   *   <li>If an element is lost: the first fault after the element was last read. If that is a
   *       crash or a fault at a point, it must also follow the addition of the youngest element
   *       that disappeared with it.
   *   <li>If an invariant lists the ids of operations: the fault during or after the first of them.
   *   <li>Otherwise: the fault during which the witness began, or else the next, or else the last.
   * </ol>
   *
   * @throws CorruptRunException if a file cannot be read
   * @throws UncheckedIOException if a file is deleted while it is being read
   */
  public String text() {
    return experiments()
        .map(all -> ExperimentText.render(all.view()))
        .orElseGet(() -> text(reading(), conclusion()));
  }

  /**
   * Returns the verdict text with all notes and statistics, which {@link #text} omits for a valid
   * run.
   *
   * @throws CorruptRunException if a file cannot be read
   */
  public String details() {
    Optional<StoredExperiments> all = experiments();
    if (all.isPresent()) {
      return ExperimentText.detailed(all.get().view());
    }
    return conclusion()
        .filter(end -> missing(end).isEmpty())
        .map(end -> VerdictText.detailed(info(), history(), end, directory))
        .orElseGet(this::text);
  }

  private String text(Reading reading, Optional<Conclusion> conclusion) {
    Path file = directory.resolve(RunFiles.HISTORY);
    return conclusion
        .map(end ->
            JournalRemains.problem(file, end, () -> JournalRemains.lines(reading.history()))
                .map(problem ->
                    IncompleteText.render(info(), reading.history(), end, problem, directory))
                .orElseGet(() -> VerdictText.render(info(), reading.history(), end, directory)))
        .orElseGet(
            () -> VerdictText.unfinished(info(), reading.history(), reading.torn(), directory));
  }
}
