package dev.ordeal.results.cli;

import dev.ordeal.results.StoredRun;
import dev.ordeal.results.report.ReportPage;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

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
    PageFile.write(page, run.page());
    out().println(page);
    return ExitCode.VALID;
  }
}
