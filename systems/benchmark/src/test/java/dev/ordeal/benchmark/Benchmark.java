package dev.ordeal.benchmark;

import static java.time.Duration.ofSeconds;
import static java.util.stream.Collectors.toSet;

import dev.ordeal.benchmark.Subject.Variant;
import dev.ordeal.harness.Seeds;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.results.RunStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs cases, appends their results to a file, and prints the table. */
@Command(name = "benchmark", mixinStandardHelpOptions = true, showDefaultValues = true)
public final class Benchmark implements Callable<Integer> {
  @Parameters(description = "Cases, or development, heldout, extra, clusters, applications or all.")
  private List<String> names = List.of("all");

  @Option(
      names = "--variants",
      split = ",",
      description = "Any of buggy, control, current, written and accepted.")
  private List<Variant> variants = List.of(Variant.BUGGY, Variant.CONTROL, Variant.WRITTEN);

  @Option(names = "--plan", description = "default, quick, hand, or the text of another plan.")
  private String plan = Attempt.DEFAULT;

  @Option(names = "--seconds", description = "The length of a trial of another plan.")
  private int seconds = 60;

  @Option(names = "--seeds", description = "A list, such as 1-5,77.")
  private String seeds = "1-1";

  @Option(names = "--parallel", description = "The number of trials that run at once.")
  private int parallel = 4;

  @Option(names = "--out", description = "The folder of results.tsv and the runs.")
  private Path out = Path.of("target", "benchmark");

  @Option(names = "--again", description = "Repeat the runs that results.tsv already has.")
  private boolean again;

  @Option(names = "--prepare", description = "Only install and compile, and print the table.")
  private boolean prepare;

  public static void main(String[] arguments) {
    System.exit(execute(arguments));
  }

  /**
   * Returns 0, or 1 if a control was invalid, an accepted variant was not valid or a run had no
   * verdict, or 2 for bad arguments.
   */
  static int execute(String... arguments) {
    return new CommandLine(new Benchmark())
        .setCaseInsensitiveEnumValuesAllowed(true)
        .setExecutionExceptionHandler((failure, command, parsed) -> {
          if (failure instanceof IllegalArgumentException) {
            command.getErr().println(failure.getMessage());
            return CommandLine.ExitCode.USAGE;
          }
          throw failure;
        })
        .execute(arguments);
  }

  @Override
  public Integer call() throws Exception {
    List<Subject> cases = Cases.named(names);
    if (!List.of(Attempt.DEFAULT, Attempt.QUICK, Attempt.HAND).contains(plan)) {
      Plan.parse(plan); // Rejects a mistake before any trial starts.
    }
    Path file = Files.createDirectories(out).resolve("results.tsv");
    var done = Result.read(file).stream().filter(Result::isFinished).map(Result::key).toList();
    List<Attempt> attempts = attempts(cases);
    var open = attempts.stream().filter(attempt -> again || !done.contains(attempt.key())).toList();
    // Compiling in the midst of other trials would slow them down.
    open.forEach(Attempt::prepare);
    if (!prepare) {
      run(open, file);
    }
    var keys = attempts.stream().map(Attempt::key).collect(toSet());
    var results = Result.read(file).stream().filter(run -> keys.contains(run.key())).toList();
    System.out.print("\n" + Table.of(cases, results));
    return results.stream().anyMatch(Benchmark::needsAttention) ? 1 : 0;
  }

  private static boolean needsAttention(Result run) {
    return !run.isFinished()
        || (run.isInvalid() && run.key().variant().equals("" + Variant.CONTROL))
        || (!run.outcome().equals("valid") && run.key().variant().equals("" + Variant.ACCEPTED));
  }

  private List<Attempt> attempts(List<Subject> cases) {
    var attempts = new ArrayList<Attempt>();
    for (long seed : Seeds.of(seeds).list()) {
      for (Variant variant : variants) {
        cases.stream()
            .filter(subject -> subject.has(variant))
            .forEach(subject ->
                attempts.add(new Attempt(subject, variant, plan, ofSeconds(seconds), seed)));
      }
    }
    return attempts;
  }

  private void run(List<Attempt> attempts, Path file) throws Exception {
    var store = RunStore.at(out.resolve("runs"));
    var pool = Executors.newFixedThreadPool(parallel);
    try {
      var runs = new ArrayList<Future<?>>();
      for (Attempt attempt : attempts) {
        runs.add(
            pool.submit(() -> {
              Result result = attempt.run(store);
              result.appendTo(file);
              System.out.println(result.line());
              return null;
            }));
      }
      for (Future<?> run : runs) {
        run.get();
      }
    } finally {
      pool.shutdownNow();
    }
  }
}
