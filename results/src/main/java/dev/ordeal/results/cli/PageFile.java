package dev.ordeal.results.cli;

import dev.ordeal.results.StoredRun;
import dev.ordeal.results.internal.store.StoredExperiments;
import dev.ordeal.results.report.internal.ReportPage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Writes an HTML page to a file. */
final class PageFile {
  private PageFile() {}

  static void write(Path file, String page) {
    try {
      Files.writeString(file, page);
    } catch (IOException e) {
      throw new UncheckedIOException("the HTML report cannot be written: " + e, e);
    }
  }

  /** Writes the report into the directory of a run, and those of its sessions into theirs. */
  static void writeAll(StoredRun run) {
    StoredExperiments.in(run.directory())
        .ifPresentOrElse(
            StoredExperiments::writeReports,
            () -> write(run.directory().resolve(ReportPage.FILE), run.page()));
  }

  /** Returns whether two paths lead to one regular file. */
  static boolean isSame(Path one, Path other) {
    try {
      return Files.isRegularFile(one) && Files.isSameFile(one, other);
    } catch (IOException absent) {
      return false;
    }
  }
}
