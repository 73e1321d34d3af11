package dev.ordeal.results.internal.store;

import dev.ordeal.results.NoSuchRunException;
import dev.ordeal.results.StoredRun;
import dev.ordeal.results.internal.contents.SessionFolders;
import dev.ordeal.results.report.internal.ReportPage;
import dev.ordeal.results.run.CorruptRunException;
import dev.ordeal.results.run.RunInfo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;

/**
 * Compares and copies the directories of stored runs. Only regular files are copied. The nodes'
 * data directories are skipped because they are not part of the results, and symbolic links are
 * skipped because they may point anywhere.
 */
final class RunCopy {
  /** The files that make up a run, in the order in which they are copied, after all others. */
  static final List<String> ESSENTIAL =
      List.of(SessionFolders.LOG, RunFiles.HISTORY, RunFiles.VERDICT, RunFiles.INFO);

  private RunCopy() {}

  /**
   * Returns whether {@code run} holds everything that {@code part} holds. That is so if they are
   * equal, or if {@code part} is a copy that was taken before the run ended or was cut short.
   */
  static boolean covers(Path run, Path part) throws IOException {
    for (Path session : SessionFolders.nestedIn(part)) {
      Path own = run.resolve(part.relativize(session));
      if (!covers(own, session, RunFiles.VERDICT, false)
          || !covers(own, session, RunFiles.HISTORY, true)) {
        return false;
      }
    }
    return (covers(run, part, RunFiles.INFO, false) || isEarlierState(part, run))
        && (Files.exists(run.resolve(SessionFolders.LOG))
            || !Files.exists(part.resolve(SessionFolders.LOG)))
        && covers(run, part, RunFiles.VERDICT, false)
        && covers(run, part, RunFiles.HISTORY, true);
  }

  /** A run of experiments completes its run.json only when it ends. */
  private static boolean isEarlierState(Path part, Path run) {
    if (SessionFolders.in(run).isEmpty() || Files.exists(part.resolve(RunFiles.VERDICT))) {
      return false;
    }
    try {
      RunInfo early = StoredRun.open(part).info();
      RunInfo late = StoredRun.open(run).info();
      return early.started().equals(late.started()) && early.again().equals(late.again());
    } catch (NoSuchRunException | CorruptRunException unreadable) {
      return false;
    }
  }

  private static boolean covers(Path run, Path part, String name, boolean mayGrow)
      throws IOException {
    Path whole = run.resolve(name);
    Path piece = part.resolve(name);
    if (!Files.isRegularFile(piece)) {
      return true;
    }
    if (!Files.isRegularFile(whole)) {
      return false;
    }
    long mismatch = Files.mismatch(whole, piece);
    return mismatch < 0 || mayGrow && mismatch == Files.size(piece);
  }

  /** Returns whether two directories have the same run.json, with its start time, seed and plan. */
  static boolean hasSameInfo(Path run, Path other) throws IOException {
    return Files.isRegularFile(run.resolve(RunFiles.INFO))
        && covers(other, run, RunFiles.INFO, false);
  }

  /**
   * Copies a run into a directory that is empty, or that the run {@linkplain #covers covers}. The
   * run covers the directory after every step, so the next merge completes an interrupted copy.
   */
  static void copy(Path run, Path target) throws IOException {
    for (Path nested : SessionFolders.nestedIn(run)) {
      copy(nested, Files.createDirectories(target.resolve(run.relativize(nested))));
    }
    List<Path> files;
    try (var all = Files.list(run)) {
      files =
          all.filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS))
              .filter(file -> !file.endsWith(RunFiles.ROOM))
              .sorted(Comparator.comparingInt(file -> ESSENTIAL.indexOf(name(file))))
              .toList();
    }
    // These were rendered from the earlier state of the run.
    Files.deleteIfExists(target.resolve(ReportPage.FILE));
    Files.deleteIfExists(target.resolve(RunFiles.VERDICT_TEXT));
    Path fresh = target.resolve("." + UUID.randomUUID());
    try {
      for (Path file : files) {
        Files.copy(file, fresh);
        Files.move(fresh, target.resolve(name(file)), StandardCopyOption.ATOMIC_MOVE);
      }
    } finally {
      Files.deleteIfExists(fresh);
    }
  }

  static String name(Path path) {
    return String.valueOf(path.getFileName());
  }
}
