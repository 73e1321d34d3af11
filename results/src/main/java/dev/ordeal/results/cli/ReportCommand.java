package dev.ordeal.results.cli;

import dev.ordeal.results.StoredRun;
import dev.ordeal.results.internal.contents.SessionFolders;
import dev.ordeal.results.report.internal.ReportPage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The {@code report} command: writes the HTML report of any run, even an old or unfinished one. */
@Command(
    name = "report",
    description = "Writes a self-contained HTML report of a run.",
    mixinStandardHelpOptions = true)
final class ReportCommand extends RunArgument implements Callable<Integer> {

  @Option(
      names = {"-o", "--out"},
      paramLabel = "FILE",
      description = "The file to write (default: report.html in the run directory).")
  private @Nullable Path file;

  @Override
  public Integer call() {
    StoredRun run = run();
    Path page = file == null ? run.directory().resolve(ReportPage.FILE) : file;
    var folders =
        Stream.concat(Stream.of(run.directory()), SessionFolders.in(run.directory()).stream());
    try (var files = folders.flatMap(ReportCommand::list)) {
      if (files.anyMatch(one -> !one.toString().endsWith(".html") && PageFile.isSame(page, one))) {
        throw new ParameterException(
            spec().commandLine(),
            page + " belongs to the run, and would be overwritten: write to another file");
      }
    }
    if (file == null) {
      PageFile.writeAll(run);
    } else {
      PageFile.write(page, run.page());
    }
    out().println(page);
    return ExitCode.VALID;
  }

  private static Stream<Path> list(Path folder) {
    try (var files = Files.list(folder)) {
      return files.toList().stream();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
