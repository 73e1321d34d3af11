package dev.ordeal.results.cli;

import dev.ordeal.results.RunStore;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/**
 * The {@code merge} command: combines several directories of stored runs into one, for example when
 * several machines each ran a trial with different seeds.
 */
@Command(
    name = "merge",
    description =
        "Copies the runs of other stores into this one, for example to combine the shards of a seed"
            + " sweep.",
    mixinStandardHelpOptions = true)
final class MergeCommand implements Callable<Integer> {
  @ParentCommand private @Nullable Main main;
  @Spec private @Nullable CommandSpec spec;

  @Parameters(paramLabel = "STORE", arity = "1..*", description = "The stores to copy runs from.")
  private List<Path> others = List.of();

  @Override
  public Integer call() {
    PrintWriter out = Objects.requireNonNull(spec).commandLine().getOut();
    RunStore store = Objects.requireNonNull(main).store();
    for (Path other : others) {
      if (!Files.isDirectory(other)) {
        throw new ParameterException(spec.commandLine(), "no such directory: " + other);
      }
      RunStore from = RunStore.at(other);
      int all = from.runs().size();
      int fresh = store.merge(from);
      out.println(other + ": " + all + " runs, " + fresh + " of them new in " + store.root());
    }
    return ExitCode.VALID;
  }
}
