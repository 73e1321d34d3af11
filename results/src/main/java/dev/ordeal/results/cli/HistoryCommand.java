package dev.ordeal.results.cli;

import dev.ordeal.checkers.internal.experiments.ExperimentRow;
import dev.ordeal.checkers.internal.timeline.ClientNodes;
import dev.ordeal.history.History;
import dev.ordeal.history.JsonLines.Reading;
import dev.ordeal.history.Op;
import dev.ordeal.history.internal.Notation;
import dev.ordeal.results.StoredRun;
import dev.ordeal.results.internal.contents.PrintedOps;
import dev.ordeal.results.internal.contents.SessionFolders;
import dev.ordeal.results.internal.store.StoredExperiments;
import dev.ordeal.results.run.RunInfo;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/**
 * The {@code history} command: prints a run's history in the text notation that {@code
 * History.parse} reads, for use in tests.
 *
 * <p>It prints the operations that match all options. {@code --from} and {@code --to} select those
 * that were in flight at any moment between these times. {@code --key} searches an operation's
 * input, or its result if it has no input. Several keys select the operations on any of them.
 */
@Command(
    name = "history",
    description = "Prints the history of a run in the notation that History.parse reads.",
    mixinStandardHelpOptions = true)
final class HistoryCommand extends RunArgument implements Callable<Integer> {
  private static final int AT_ONCE = 10_000;

  /** A verdict cuts its times to this many nanoseconds, so {@code --to} includes the rest. */
  private static final long MILLISECOND = 1_000_000;

  private static final int LISTED_KEYS = 10;

  @Option(
      names = "--process",
      paramLabel = "NAME",
      description =
          "Print only the ops of this process, such as p3, 3 or nemesis, or of the clients at this"
              + " node.")
  private @Nullable String process;

  private IntPredicate isOfProcess = any -> true;
  private IntPredicate hasKey = any -> true;

  @Option(
      names = "--f",
      paramLabel = "NAME",
      description = "Print only the ops of this function, such as read.")
  private @Nullable String f;

  @Option(
      names = "--key",
      paramLabel = "KEY",
      description =
          "Print only the operations on this key, or with FIELD=VALUE in their input. May be"
              + " repeated.")
  private List<String> keys = List.of();

  @Option(
      names = "--from",
      paramLabel = "TIME",
      converter = TimeConverter.class,
      description = "Omit the operations that completed before this time, such as 1.5s.")
  private long from;

  @Option(
      names = "--to",
      paramLabel = "TIME",
      converter = TimeConverter.class,
      description = "Omit the operations that were invoked after this time.")
  private long to = Long.MAX_VALUE;

  @Option(
      names = "--experiment",
      paramLabel = "NAME",
      description =
          "Print only the operations of this experiment, from the history of its session.")
  private @Nullable String experiment;

  @Override
  public Integer call() {
    if (from > to) {
      throw wrong("--from must not be later than --to: swap them");
    }
    StoredRun run = run();
    StoredRun selected = experiment == null ? run : narrowedTo(experiment, run);
    Reading reading = selected.reading();
    History history = reading.history();
    requireTime(history);
    isOfProcess = process == null ? isOfProcess : processes(process, selected.info());
    hasKey =
        keys.stream()
            .map(key -> withKey(key, selected, history))
            .reduce(IntPredicate::or)
            .orElse(hasKey);
    List<Op> ops =
        IntStream.range(0, history.size())
            .filter(at -> isWanted(history, at))
            .mapToObj(history::get)
            .toList();
    for (int at = 0; at < ops.size() && !out().checkError(); at += AT_ONCE) {
      List<Op> some = ops.subList(at, Math.min(ops.size(), at + AT_ONCE));
      out().print(PrintedOps.of(some));
    }
    reading.torn().ifPresent(torn -> out().println("# " + torn));
    out().flush();
    return ExitCode.of(run.conclusion(), run.missing());
  }

  /** Limits the time range to an experiment, and returns its session. */
  private StoredRun narrowedTo(String name, StoredRun run) {
    var all =
        StoredExperiments.in(run.directory())
            .orElseThrow(() -> wrong("this run has no experiments: omit --experiment"));
    ExperimentRow row =
        all.judge().rows().stream()
            .filter(one -> one.name().equals(name))
            .findFirst()
            .orElseThrow(
                () -> wrong("there is no experiment \"" + name + "\": ordeal show lists them"));
    var attempt =
        row.attempt().orElseThrow(() -> wrong("the experiment \"" + name + "\" was not run"));
    from = Math.max(from, attempt.start().toNanos());
    to =
        all.log().sessions().stream()
            .filter(one -> one.number() == row.session())
            .flatMap(one -> one.attempts().stream())
            .filter(one -> one.position() > attempt.position())
            .mapToLong(one -> one.start().toNanos() - 1)
            .reduce(to, Math::min);
    return StoredRun.open(SessionFolders.of(run.directory(), row.session()));
  }

  private void requireTime(History history) {
    long end = history.size() == 0 ? 0 : history.time(history.size() - 1);
    if (from > end) {
      throw wrong("--from is after the end of the history, which is at " + Notation.moment(end));
    }
  }

  private IntPredicate processes(String name, RunInfo info) {
    var nodes = info.cluster().clientsAt();
    if (name.equals("nemesis")) {
      return one -> one == Op.NEMESIS;
    } else if (name.matches("p?-?\\d{1,9}")) {
      int number = Integer.parseInt(name.replace("p", ""));
      return one -> one == number;
    } else if (nodes.contains(name)) {
      return one ->
          one != Op.NEMESIS && new ClientNodes(nodes).nodeOf(one).equals(Optional.of(name));
    }
    throw wrong(
        "--process must be a name such as p3 or nemesis, or a node of the clients, but was \""
            + name
            + "\"");
  }

  private IntPredicate withKey(String key, StoredRun run, History history) {
    return KeySelection.of(key, run, history)
        .orElseThrow(() -> {
          var known =
              history
                  .invocations()
                  .boxed()
                  .flatMap(at -> OperationKeys.of(history, at).stream())
                  .distinct()
                  .limit(LISTED_KEYS)
                  .toList();
          return wrong(
              "no operation has the key \""
                  + key
                  + "\": "
                  + (known.isEmpty()
                      ? "this history has no keys, so omit --key"
                      : "the first keys are " + String.join(", ", known)));
        });
  }

  /** Gives the same result for an invocation and its completion. */
  private boolean isWanted(History history, int at) {
    int partner = history.partner(at);
    boolean completes = history.type(at).completes();
    int invocation = completes && partner >= 0 ? partner : at;
    int completion = completes ? at : partner;
    return isOfProcess.test(history.process(at))
        && (f == null || history.f(at).equals(f))
        && history.time(invocation) - (to % MILLISECOND == 0 ? MILLISECOND - 1 : 0) <= to
        && (completion < 0 || history.time(completion) >= from)
        && hasKey.test(invocation);
  }

  private ParameterException wrong(String what) {
    return new ParameterException(spec().commandLine(), what);
  }
}
