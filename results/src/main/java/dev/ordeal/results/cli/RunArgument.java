package dev.ordeal.results.cli;

import dev.ordeal.results.StoredRun;
import java.io.PrintWriter;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** The argument shared by commands that work on one stored run. */
abstract class RunArgument {
  @ParentCommand private @Nullable Main main;
  @Spec private @Nullable CommandSpec spec;

  @Parameters(
      paramLabel = "RUN",
      description =
          "The run: 'latest' (the newest run), TRIAL or TRIAL/latest (the newest run of that"
              + " trial), TRIAL/TIME (its run with that timestamp), or the path of a run"
              + " directory.")
  private String run = "";

  StoredRun run() {
    return Objects.requireNonNull(main).find(run);
  }

  PrintWriter out() {
    return spec().commandLine().getOut();
  }

  CommandSpec spec() {
    return Objects.requireNonNull(spec);
  }
}
