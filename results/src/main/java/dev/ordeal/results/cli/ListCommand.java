package dev.ordeal.results.cli;

import dev.ordeal.results.RunStore;
import dev.ordeal.results.report.internal.ValueText;
import dev.ordeal.results.run.RunSummary;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** The {@code list} command: lists the runs of a store, oldest first. */
@Command(
    name = "list",
    description = "Lists the runs of the store, oldest first.",
    mixinStandardHelpOptions = true)
final class ListCommand implements Callable<Integer> {
  private static final List<String> HEADINGS =
      List.of("trial", "time", "seed", "outcome", "ops", "faults");
  private static final int WIDTH = 60;

  @ParentCommand private @Nullable Main main;
  @Spec private @Nullable CommandSpec spec;

  @Override
  public Integer call() {
    var out = java.util.Objects.requireNonNull(spec).commandLine().getOut();
    RunStore store = java.util.Objects.requireNonNull(main).store();
    List<RunSummary> runs = store.summaries();
    if (runs.isEmpty()) {
      out.println(none(store));
      return ExitCode.VALID;
    }
    var rows = new ArrayList<List<String>>();
    rows.add(HEADINGS);
    runs.forEach(run -> rows.add(row(run)));
    print(rows, out);
    return ExitCode.VALID;
  }

  /** Returns the message for an empty store. */
  static String none(RunStore store) {
    return "no runs in " + store.root() + "; choose another store with --store DIR";
  }

  private static List<String> row(RunSummary run) {
    return List.of(
        run.trial(),
        run.time(),
        number(run.seed()),
        run.outcome(),
        number(run.operations()),
        number(run.faults()));
  }

  private static String number(OptionalLong number) {
    return number.isPresent() ? Long.toString(number.getAsLong()) : "-";
  }

  private static void print(List<List<String>> rows, java.io.PrintWriter out) {
    int[] widths = new int[HEADINGS.size()];
    for (List<String> row : rows) {
      for (int i = 0; i < widths.length; i++) {
        widths[i] = Math.max(widths[i], row.get(i).length());
      }
    }
    for (List<String> row : rows) {
      var line = new StringBuilder();
      for (int i = 0; i < widths.length; i++) {
        String cell = ValueText.escape(row.get(i), Math.max(WIDTH, widths[i]));
        String room = " ".repeat(Math.max(0, widths[i] - cell.length()));
        boolean number = HEADINGS.get(i).matches("seed|ops|faults");
        line.append(number ? room + cell : cell + room).append("  ");
      }
      out.println(line.toString().stripTrailing());
    }
  }
}
