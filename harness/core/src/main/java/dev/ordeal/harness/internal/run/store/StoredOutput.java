package dev.ordeal.harness.internal.run.store;

import dev.ordeal.checkers.internal.facts.RecordedFacts;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.harness.internal.StandardStreams;
import dev.ordeal.harness.internal.Terminal;
import dev.ordeal.harness.internal.reaper.AbandonedData;
import dev.ordeal.harness.internal.run.configure.TrialSettings;
import dev.ordeal.harness.internal.time.RunClock;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.results.Journal;
import dev.ordeal.results.NoSuchRunException;
import dev.ordeal.results.RunFolder;
import dev.ordeal.results.RunStore;
import dev.ordeal.results.StoredRun;
import dev.ordeal.results.internal.store.ControlFolders;
import dev.ordeal.results.internal.store.StoredFacts;
import dev.ordeal.results.report.internal.VerdictText;
import dev.ordeal.results.run.Conclusion;
import dev.ordeal.results.run.NodeWork;
import dev.ordeal.results.run.RunInfo;
import dev.ordeal.results.run.RunInfo.ClusterInfo;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The output of an ordinary run: a run folder, the console and the trial's observer. */
public final class StoredOutput implements RunOutput {
  private static final Set<Path> SWEPT = ConcurrentHashMap.newKeySet();

  private final TrialSettings settings;
  private final Instant started;
  private final List<String> problems;
  private final RunFolder folder;
  private @Nullable RunInfo info;
  private @Nullable RecordedFacts facts;
  private Optional<Duration> stoppedBefore = Optional.empty();
  private boolean isConcluded;
  private boolean isAbandoned;

  private record Stored(Path directory, String text, Supplier<String> detailed) implements Report {
    @Override
    public String details() {
      return detailed.get();
    }
  }

  public StoredOutput(TrialSettings settings, Instant started, List<String> problems) {
    this.settings = settings;
    this.started = started;
    this.problems = problems;
    this.folder = settings.folder().filter(StoredOutput::isFresh).orElseGet(this::freshFolder);
  }

  private RunFolder freshFolder() {
    try {
      return settings.store().create(settings.name(), started);
    } catch (UncheckedIOException unwritable) {
      throw new SetupFailure(
          unwritable.getMessage() + "\n  reproduce: " + settings.again(), unwritable);
    }
  }

  /** Returns the folder of the run. */
  public RunFolder folder() {
    return folder;
  }

  /** Returns the report of a verdict that is stored in that folder. */
  public Report report(String text, Supplier<String> details) {
    return new Stored(folder.directory(), text, details);
  }

  /**
   * Returns whether no run is stored in the folder yet. Runs that share a cluster need one each.
   */
  private static boolean isFresh(RunFolder folder) {
    try {
      StoredRun.open(folder.directory());
      return false;
    } catch (NoSuchRunException nothingYet) {
      return true;
    }
  }

  @Override
  public void begin() {
    sweep(settings.store());
    tryNotify(() -> settings.onStart().accept(folder.directory()));
    if (!settings.isQuiet()) {
      StandardStreams.out()
          .printf("%s: seed %d; %s%n", settings.name(), settings.seed(), settings.faults().text());
    }
  }

  /** Deletes abandoned node data, once per store and JVM. Later leftovers are for the next JVM. */
  private static void sweep(RunStore store) {
    if (SWEPT.add(store.root().toAbsolutePath())) {
      AbandonedData.sweep(store.runs().stream().map(RunFolder::dataOf).toList());
    }
  }

  @Override
  public Site site() {
    return new Site(settings.seed(), folder.logs(), folder.data());
  }

  @Override
  public void dropData() {
    try {
      Files.deleteIfExists(folder.data());
    } catch (IOException notEmpty) {
      problems.add("the data folder could not be deleted: " + notEmpty);
    }
  }

  @Override
  public void describe(TrialSettings fitted, ClusterInfo cluster) {
    info = Describe.info(fitted, cluster, started);
    try {
      folder.describe(info);
    } catch (UncheckedIOException unwritable) {
      throw new SetupFailure(
          unwritable.getMessage()
              + ": check free space and permissions, or choose another directory with"
              + " -Dordeal.results=DIR",
          unwritable);
    }
  }

  @Override
  public void markStart() {
    stoppedBefore = Optional.of(RunClock.stopped());
    if (info != null) {
      info = info.began(Instant.now());
      try {
        folder.describe(info);
      } catch (UncheckedIOException unwritable) {
        problems.add(
            "the start time was not stored, so logs cannot be aligned with operations: "
                + unwritable);
      }
    }
  }

  @Override
  public Optional<Journal> journal() {
    return Optional.of(folder.journal());
  }

  @Override
  public void append(Op op) {
    try {
      ControlFolders.append(folder, op);
    } catch (UncheckedIOException unwritable) {
      problems.add("the result of the control was not stored: " + unwritable.getMessage());
    }
  }

  @Override
  public Optional<RunFolder> controlFolder(int number) {
    return Optional.of(ControlFolders.create(folder, number));
  }

  @Override
  public boolean showsProgress() {
    return !settings.isQuiet();
  }

  @Override
  public Optional<Path> directory() {
    return Optional.of(folder.directory());
  }

  @Override
  public void record(RecordedFacts recorded) {
    facts = recorded;
  }

  @Override
  public Report finish(Conclusion conclusion, History history, Consumer<Report> observer) {
    stoppedBefore
        .map(RunClock.stopped()::minus)
        .filter(time -> time.toSeconds() > 0)
        .ifPresent(time ->
            problems.add(
                ("a debugger stopped the run for %d s, which the history omits. The system's"
                        + " own timeouts and leases kept running, so confirm the result without a"
                        + " debugger")
                    .formatted(time.toSeconds())));
    Report report = conclude(conclusion, history);
    Report reported =
        tryNotify(() -> observer.accept(report)) ? report : conclude(conclusion, history);
    if (!settings.isQuiet()) {
      StandardStreams.out().println(reported.text());
    }
    return reported;
  }

  /** Notifies the observer, and returns false if it throws. The exception is only a problem. */
  private boolean tryNotify(Runnable news) {
    try {
      news.run();
      return true;
    } catch (Throwable failure) {
      problems.add("the observer failed: " + failure);
      return false;
    }
  }

  @Override
  public synchronized void abandon() {
    isAbandoned = true;
    if (!isConcluded) {
      folder.interrupted().filter(any -> !settings.isQuiet()).ifPresent(Terminal::printAbove);
    }
  }

  @Override
  public synchronized Report conclude(Conclusion conclusion, History history) {
    while (isAbandoned) {
      try {
        wait();
      } catch (InterruptedException irrelevant) {
        // The JVM halts when its shutdown hooks have ended.
      }
    }
    isConcluded = true;
    String text;
    try {
      text = write(conclusion, history);
    } catch (RuntimeException lost) {
      text = concludeAgain(conclusion, history, lost);
    }
    return report(text, () -> details(conclusion, history));
  }

  private String details(Conclusion conclusion, History history) {
    RunInfo described = Objects.requireNonNull(info);
    var work = NodeWork.in(folder.directory(), described.cluster().nodes());
    return VerdictText.detailed(
        described, history, conclusion.withSuppressed(problems).with(work), folder.directory());
  }

  /** The verdict comes first, because it releases the disk space that was reserved for it. */
  private String write(Conclusion conclusion, History history) {
    String text = folder.conclude(conclusion.withSuppressed(problems), history);
    if (facts != null) {
      StoredFacts.write(folder.directory(), facts);
    }
    conclusion
        .verdict()
        .ifPresent(verdict ->
            RecheckAudit.stored(folder.directory(), verdict, settings.workload().checker()));
    return text;
  }

  /** Writes the run again from memory, in case its folder was deleted. */
  private String concludeAgain(Conclusion conclusion, History history, RuntimeException lost) {
    var described = info;
    if (described == null) {
      problems.add("the run could not be stored: " + lost);
      return "";
    }
    try {
      if (folder.restore(described, history)) {
        problems.add(
            "the run folder was deleted during the run, and was restored without node logs");
      }
      return write(conclusion, history);
    } catch (RuntimeException again) {
      problems.add(
          "the run could not be stored: "
              + again.getMessage()
              + ": check free space and permissions, or choose another directory with"
              + " -Dordeal.results=DIR");
      var reported = conclusion.withSuppressed(problems);
      return VerdictText.render(described, history, reported, folder.directory());
    }
  }
}
