package dev.ordeal.results.cli;

import dev.ordeal.history.MalformedHistoryException;
import dev.ordeal.results.NoSuchRunException;
import dev.ordeal.results.RunStore;
import dev.ordeal.results.StoredRun;
import dev.ordeal.results.report.internal.ValueText;
import dev.ordeal.results.run.CorruptRunException;
import dev.ordeal.results.run.Environment;
import dev.ordeal.results.run.internal.BrokenChecker;
import java.io.File;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The {@code ordeal} command line, which works on stored runs and on history files. */
@Command(
    name = "ordeal",
    description =
        "Inspects and rechecks stored runs, and checks histories recorded by other tools.",
    mixinStandardHelpOptions = true,
    versionProvider = Main.Version.class,
    synopsisSubcommandLabel = "COMMAND",
    footer = {
      "",
      "RUN selects a run: 'latest' (the newest run), TRIAL or TRIAL/latest (the newest run of that"
          + " trial), TRIAL/TIME (its run with that timestamp), or the path of a run directory.",
      "FILE is a history in jsonl, notation, edn (Jepsen), jepsen-log, porcupine-kv or csv.",
      "Exit codes:",
      "  0  valid",
      "  1  invalid",
      "  2  inconclusive, failed or unfinished",
      "  3  invalid usage, or no such run or file",
      "  4  a file is unreadable or incomplete, or cannot be written",
      "  5  checking aborted: out of memory or stack, or the checker failed"
    })
public final class Main implements Runnable {
  private static final int MESSAGE_WIDTH = 2000;
  private static final List<String> COMMANDS =
      List.of(
          "list show explain report index serve merge recheck history check convert".split(" "));

  @Option(
      names = "--store",
      paramLabel = "DIR",
      scope = ScopeType.INHERIT,
      description = "The directory of stored runs (default: results/runs).")
  private @Nullable Path store;

  @CommandLine.Spec private CommandLine.Model.@Nullable CommandSpec spec;

  /** Runs one command and exits the JVM with its exit code. */
  public static void main(String[] args) {
    Launcher.follow();
    var preloading = new Preloading();
    if (args.length > 0
        && args[0].equals("check")
        && Runtime.getRuntime().availableProcessors() > 1) {
      preloading.start();
    }
    // Picocli would otherwise load these types at every start, although no option has them.
    System.setProperty("picocli.converters.excludes", "java.sql.*,java.time.*");
    var out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
    var err = new PrintWriter(System.err, true, StandardCharsets.UTF_8);
    int code = run(out, err, preloading, args);
    out.flush();
    System.exit(Launcher.exitCode(code));
  }

  /** Runs one command and returns its exit code. */
  static int run(PrintWriter out, PrintWriter err, String... args) {
    return run(out, err, new Preloading(), args);
  }

  private static int run(PrintWriter out, PrintWriter err, Preloading preloading, String[] args) {
    var line = new CommandLine(new Main());
    // Building the model of a command takes time, so a command that is named first is the only one.
    boolean isNamed = args.length > 0 && COMMANDS.contains(args[0]);
    for (String name : isNamed ? List.of(args[0]) : COMMANDS) {
      line.addSubcommand(command(name));
    }
    line.setOut(out)
        .setErr(err)
        .setColorScheme(CommandLine.Help.defaultColorScheme(CommandLine.Help.Ansi.OFF));
    var handlers = new Handlers(err);
    line.setExecutionExceptionHandler(handlers).setParameterExceptionHandler(handlers);
    try {
      preloading.await();
      int code = line.execute(args);
      if (out.checkError()) {
        err.println(
            "ordeal: the output cannot be written: the disk is full, or its reader has ended");
        return code == ExitCode.VALID ? ExitCode.CORRUPT : code;
      }
      return code;
    } catch (Error broken) {
      // The memory or stack that was exhausted has been released by now.
      err.println("ordeal: " + BrokenChecker.text(broken));
      return ExitCode.BROKEN;
    }
  }

  private static Object command(String name) {
    return switch (name) {
      case "list" -> new ListCommand();
      case "show" -> new ShowCommand();
      case "explain" -> new ExplainCommand();
      case "report" -> new ReportCommand();
      case "index" -> new IndexCommand();
      case "serve" -> new ServeCommand();
      case "merge" -> new MergeCommand();
      case "recheck" -> new RecheckCommand();
      case "history" -> new HistoryCommand();
      case "check" -> new CheckCommand();
      case "convert" -> new ConvertCommand();
      default -> throw new IllegalArgumentException("no such command: " + name);
    };
  }

  private static int failed(Exception e, PrintWriter err) {
    if (e instanceof NoSuchRunException) {
      err.println(message(e));
      return ExitCode.USAGE;
    }
    boolean files =
        e instanceof CorruptRunException
            || e instanceof MalformedHistoryException
            || e instanceof UncheckedIOException;
    Exception reported = files || e instanceof BrokenChecker ? e : new BrokenChecker(e);
    err.println(message(reported));
    return files ? ExitCode.CORRUPT : ExitCode.BROKEN;
  }

  private static String message(Exception e) {
    String text = e.getMessage() == null ? e.toString() : e.getMessage();
    // Only advice has several lines.
    Stream<String> lines =
        e instanceof MalformedHistoryException || text.contains(RecheckCommand.BY_TEST)
            ? ("ordeal: " + text).lines()
            : Stream.of("ordeal: " + text);
    return lines
        .map(one -> ValueText.escape(one, MESSAGE_WIDTH))
        .collect(Collectors.joining(System.lineSeparator()));
  }

  RunStore store() {
    return store == null ? RunStore.standard() : RunStore.at(store);
  }

  StoredRun find(String run) {
    return StoredRun.open(store().find(run));
  }

  /** Reports a usage error, because no command was given. */
  @Override
  public void run() {
    throw new CommandLine.ParameterException(
        java.util.Objects.requireNonNull(spec).commandLine(),
        "missing command: list, show, explain, report, index, serve, merge, recheck, history, check"
            + " or convert");
  }

  /** Reports failures. Lambdas of picocli's interfaces could not be archived by the launcher. */
  private record Handlers(PrintWriter err)
      implements CommandLine.IExecutionExceptionHandler, CommandLine.IParameterExceptionHandler {
    @Override
    public int handleExecutionException(
        Exception e, CommandLine command, CommandLine.ParseResult parsed) {
      return failed(e, err);
    }

    @Override
    public int handleParseException(CommandLine.ParameterException e, String[] argv) {
      String help = e.getCommandLine().getCommandSpec().qualifiedName() + " --help";
      // Picocli takes a missing argument file for an ordinary argument, an invalid path on Windows.
      String text =
          Stream.of(argv)
              .filter(one ->
                  one.startsWith("@")
                      && (e instanceof CommandLine.UnmatchedArgumentException
                          || one.equals(e.getValue()))
                      && !new File(one.substring(1)).exists())
              .map(one ->
                  "ordeal: no such file of options: "
                      + ValueText.escape(one.substring(1), MESSAGE_WIDTH))
              .findFirst()
              .orElse(message(e));
      err.println(text + "; see: " + help);
      return ExitCode.USAGE;
    }
  }

  /** Provides the version of Ordeal in this jar. */
  static final class Version implements IVersionProvider {
    @Override
    public String[] getVersion() {
      return new String[] {"ordeal " + Environment.here().ordeal()};
    }
  }
}
