package dev.ordeal.harness.internal.run.store;

import dev.ordeal.checkers.internal.facts.RecordedFacts;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.harness.internal.run.configure.TrialSettings;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.results.Journal;
import dev.ordeal.results.RunFolder;
import dev.ordeal.results.report.internal.VerdictText;
import dev.ordeal.results.run.Conclusion;
import dev.ordeal.results.run.RunInfo.ClusterInfo;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The output of a run that emits nothing. It keeps what is needed to store the run later. */
public final class NoOutput implements RunOutput {
  private static final Path NOT_STORED = Path.of("not-stored");

  private final Instant started = Instant.now();
  private final List<String> problems;
  private TrialSettings settings;
  private ClusterInfo cluster = new ClusterInfo("", "", List.of());

  /** The report of a run that is not stored. Its text is rendered on demand. */
  public record Unstored(
      TrialSettings settings,
      ClusterInfo cluster,
      Instant started,
      Conclusion conclusion,
      History history)
      implements Report {
    @Override
    public Path directory() {
      throw new IllegalStateException(
          "this run has no directory because it is not stored: call UnstoredRuns.store first");
    }

    @Override
    public String text() {
      var info = Describe.info(settings, cluster, started);
      return VerdictText.render(info, history, conclusion, NOT_STORED);
    }

    @Override
    public String details() {
      return VerdictText.detailed(
          Describe.info(settings, cluster, started), history, conclusion, NOT_STORED);
    }
  }

  public NoOutput(TrialSettings settings, List<String> problems) {
    this.settings = settings;
    this.problems = problems;
  }

  @Override
  public void begin() {}

  @Override
  public Site site() {
    return Site.withoutFiles(settings.seed());
  }

  @Override
  public void dropData() {}

  @Override
  public void describe(TrialSettings fitted, ClusterInfo described) {
    settings = fitted;
    cluster = described;
  }

  @Override
  public void markStart() {}

  @Override
  public Optional<Journal> journal() {
    return Optional.empty();
  }

  @Override
  public void append(Op op) {}

  @Override
  public Optional<RunFolder> controlFolder(int number) {
    return Optional.empty();
  }

  @Override
  public boolean showsProgress() {
    return false;
  }

  @Override
  public Report conclude(Conclusion conclusion, History history) {
    return new Unstored(settings, cluster, started, conclusion.withSuppressed(problems), history);
  }

  @Override
  public void record(RecordedFacts facts) {}

  @Override
  public Report finish(Conclusion conclusion, History history, Consumer<Report> observer) {
    return conclude(conclusion, history);
  }

  @Override
  public void abandon() {}

  @Override
  public Optional<Path> directory() {
    return Optional.empty();
  }
}
