package dev.ordeal.results.cli;

import dev.ordeal.results.RunStore;
import dev.ordeal.results.StoredRun;
import dev.ordeal.results.report.internal.ReportPage;
import dev.ordeal.results.report.internal.StorePage;
import dev.ordeal.results.run.CorruptRunException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** The {@code index} command: writes a static HTML index of all runs that a CI job can publish. */
@Command(
    name = "index",
    description =
        "Writes index.html, which lists all runs of the store, and any missing HTML reports.",
    mixinStandardHelpOptions = true)
final class IndexCommand implements Callable<Integer> {
  @ParentCommand private @Nullable Main main;
  @Spec private @Nullable CommandSpec spec;

  @Option(
      names = "--markdown",
      description = "Write no files; print a Markdown summary for a CI job instead.")
  private boolean markdown;

  @Override
  public Integer call() {
    PrintWriter out = Objects.requireNonNull(spec).commandLine().getOut();
    RunStore store = Objects.requireNonNull(main).store();
    if (markdown) {
      out.print(StorePage.markdown(store.summaries()));
      out.flush();
      return ExitCode.VALID;
    }
    if (store.runs().isEmpty()) {
      out.println(ListCommand.none(store));
      return ExitCode.VALID;
    }
    store.runs().stream().filter(StoredRun::isRun).forEach(IndexCommand::complete);
    Path page = store.root().resolve(StorePage.FILE);
    PageFile.write(page, StorePage.render(store.summaries()));
    out.println(page);
    return ExitCode.VALID;
  }

  /** Writes the report of a run that lacks one, such as a killed run or one from an old release. */
  private static void complete(Path folder) {
    Path page = folder.resolve(ReportPage.FILE);
    try {
      if (!Files.exists(page)) {
        PageFile.writeAll(StoredRun.open(folder));
      }
    } catch (CorruptRunException unreadable) {
      // The index lists the run as corrupt.
    }
  }
}
