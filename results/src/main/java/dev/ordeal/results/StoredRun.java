package dev.ordeal.results;

import dev.ordeal.history.History;
import dev.ordeal.history.JsonLines;
import dev.ordeal.history.JsonLines.Limits;
import dev.ordeal.history.JsonLines.Reading;
import dev.ordeal.history.JsonLines.TornLine;
import dev.ordeal.history.MalformedHistoryException;
import dev.ordeal.results.report.IncompleteText;
import dev.ordeal.results.report.PagePart;
import dev.ordeal.results.report.ReportPage;
import dev.ordeal.results.report.VerdictText;
import dev.ordeal.results.run.Conclusion;
import dev.ordeal.results.run.CorruptRunException;
import dev.ordeal.results.run.NodeWork;
import dev.ordeal.results.run.Phase;
import dev.ordeal.results.run.RunInfo;
import dev.ordeal.results.run.RunJson;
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
              + RunFolder.INFO
              + " and no "
              + RunFolder.HISTORY);
    }
    return new StoredRun(directory);
  }

  /** Returns whether a directory contains {@code run.json} or {@code history.jsonl}. */
  public static boolean isRun(Path directory) {
    return Files.isRegularFile(directory.resolve(RunFolder.INFO))
        || Files.isRegularFile(directory.resolve(RunFolder.HISTORY));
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
    return RunJson.readInfo(directory.resolve(RunFolder.INFO));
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
    Path file = directory.resolve(RunFolder.HISTORY);
    if (!Files.exists(file)) {
      return new Reading(History.of(List.of()), Optional.empty());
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
    Path file = directory.resolve(RunFolder.VERDICT);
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
    return conclusion().flatMap(this::missing);
  }

  /**
   * Returns the reason why the history is incomplete, if the trial was killed or aborted, or if a
   * machine that ran nodes was lost. An incomplete history can prove a violation, but cannot make
   * the trial valid.
   *
   * @throws CorruptRunException if verdict.json cannot be read
   */
  public Optional<String> interruption() {
    return Interruption.of(conclusion());
  }

  private Optional<String> missing(Conclusion end) {
    return JournalRemains.flaw(directory.resolve(RunFolder.HISTORY), end);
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
    return conclude(reached, history, true);
  }

  String conclude(Conclusion reached, History history, boolean writesReport) {
    giveUpRoom();
    Conclusion conclusion = reached.with(work());
    AtomicFiles.write(directory.resolve(RunFolder.VERDICT), RunJson.print(conclusion));
    RunInfo info = info();
    String text = VerdictText.render(info, history, conclusion, directory);
    AtomicFiles.write(directory.resolve(RunFolder.VERDICT_TEXT), text);
    if (writesReport) {
      draw(info, history, conclusion, text);
    }
    return text;
  }

  /** Writes the HTML report. It comes last, so that a failure here cannot lose the verdict. */
  private void draw(RunInfo info, History history, Conclusion conclusion, String text) {
    try {
      String page = ReportPage.render(info, history, Optional.of(conclusion), text, directory);
      AtomicFiles.write(directory.resolve(ReportPage.FILE), page);
    } catch (RuntimeException | VirtualMachineError | LinkageError undrawn) {
      System.getLogger(StoredRun.class.getName())
          .log(
              System.Logger.Level.WARNING,
              "cannot write the HTML report for " + directory + ": " + undrawn);
    }
  }

  private void giveUpRoom() {
    try {
      Files.deleteIfExists(directory.resolve(RunFolder.ROOM));
    } catch (IOException e) {
      throw new UncheckedIOException(
          "cannot delete the file that reserves disk space for the verdict", e);
    }
  }

  /**
   * Renders the run as a self-contained HTML report.
   *
   * @throws CorruptRunException if a file cannot be read
   */
  public String page() {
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
    Reading reading = reading();
    Optional<Conclusion> end = conclusion();
    RunInfo info = info();
    String text = text(reading, end);
    return part -> ReportPage.render(info, reading.history(), end, text, directory, part);
  }

  /**
   * Returns the verdict text, or a summary of the run if it has no verdict.
   *
   * @throws CorruptRunException if a file cannot be read
   * @throws UncheckedIOException if a file is deleted while it is being read
   */
  public String text() {
    return text(reading(), conclusion());
  }

  /**
   * Returns the verdict text with all notes and statistics, which {@link #text} omits for a valid
   * run.
   *
   * @throws CorruptRunException if a file cannot be read
   */
  public String details() {
    return conclusion()
        .filter(end -> missing(end).isEmpty())
        .map(end -> VerdictText.detailed(info(), history(), end, directory))
        .orElseGet(this::text);
  }

  private String text(Reading reading, Optional<Conclusion> conclusion) {
    Path file = directory.resolve(RunFolder.HISTORY);
    return conclusion
        .map(
            end ->
                JournalRemains.flaw(file, end, () -> JournalRemains.lines(reading.history()))
                    .map(
                        flaw ->
                            IncompleteText.render(info(), reading.history(), end, flaw, directory))
                    .orElseGet(() -> VerdictText.render(info(), reading.history(), end, directory)))
        .orElseGet(
            () -> VerdictText.unfinished(info(), reading.history(), reading.torn(), directory));
  }
}
