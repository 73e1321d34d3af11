package dev.ordeal.results.cli;

import dev.ordeal.results.RunStore;
import dev.ordeal.results.internal.store.RunMerge;
import dev.ordeal.results.internal.store.RunMerge.Entry;
import dev.ordeal.results.internal.store.RunMerge.Result;
import dev.ordeal.results.report.internal.ValueText;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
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
        "Copies the runs of other stores into this one, and checks that no shard of a list of"
            + " experiments is missing.",
    mixinStandardHelpOptions = true)
final class MergeCommand implements Callable<Integer> {
  private static final int WIDTH = 2_000;

  @ParentCommand private @Nullable Main main;
  @Spec private @Nullable CommandSpec spec;

  @Parameters(
      paramLabel = "STORE",
      arity = "1..*",
      description = "The stores, or any directories that contain runs.")
  private List<Path> others = List.of();

  @Override
  public Integer call() {
    CommandLine command = Objects.requireNonNull(spec).commandLine();
    for (Path other : others) {
      if (!Files.isDirectory(RunMerge.followed(other))) {
        throw new ParameterException(command, "no such directory: " + other);
      }
    }
    RunStore store = Objects.requireNonNull(main).store();
    int code = ExitCode.VALID;
    var merged = new HashSet<Path>();
    for (Path other : others) {
      List<Entry> entries = RunMerge.into(store, other);
      entries.stream()
          .filter(one -> one.result() != Result.LEFT_OUT)
          .forEach(one -> merged.add(Path.of(one.detail())));
      code = Math.max(code, report(other, entries, store, command.getOut(), command.getErr()));
    }
    for (ShardAudit audit : ShardAudit.of(merged, store)) {
      command.getOut().println(ValueText.escape(audit.summary(), WIDTH));
      audit.untested().lines().forEach(command.getOut()::println);
      for (String problem : audit.problems()) {
        command.getErr().println("  " + ValueText.escape(problem, WIDTH));
        code = Math.max(code, ExitCode.UNKNOWN);
      }
    }
    return code;
  }

  private static int report(
      Path other, List<Entry> entries, RunStore store, PrintWriter out, PrintWriter err) {
    if (entries.isEmpty()) {
      err.println(
          other
              + " contains no runs to merge: unpack it if it holds an archive, or leave it out if"
              + " its shard had no seeds");
      return ExitCode.USAGE;
    }
    long leftOut = count(entries, Result.LEFT_OUT);
    long runs = entries.size() - leftOut;
    long fresh = count(entries, Result.NEW) + count(entries, Result.DIFFERENT);
    out.println(
        other
            + ": "
            + runs
            + (runs == 1 ? " run, " : " runs, ")
            + fresh
            + " of them new in "
            + store.root());
    for (Entry entry : entries) {
      switch (entry.result()) {
        case NEW, PRESENT -> {}
        case COMPLETED -> print(out, entry, "replaces the incomplete copy in");
        case DIFFERENT ->
            print(
                out,
                entry,
                "differs in its history or verdict from the stored copy, and is kept as");
        case LEFT_OUT -> print(err, entry, "was not merged:");
      }
    }
    return leftOut > 0 ? ExitCode.CORRUPT : ExitCode.VALID;
  }

  private static long count(List<Entry> entries, Result result) {
    return entries.stream().filter(entry -> entry.result() == result).count();
  }

  private static void print(PrintWriter to, Entry entry, String what) {
    to.println("  " + ValueText.escape(entry.source() + " " + what + " " + entry.detail(), WIDTH));
  }
}
