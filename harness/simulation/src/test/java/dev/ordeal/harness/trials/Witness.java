package dev.ordeal.harness.trials;

import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.results.StoredRun;
import dev.ordeal.results.run.Conclusion;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A trial observer that records the runs that it is notified of, and opens their stored form. */
public final class Witness implements Trial.Observer {
  private final List<Path> directories = new ArrayList<>();
  private final List<Run> runs = new ArrayList<>();

  @Override
  public void began(Path directory) {
    directories.add(directory);
  }

  @Override
  public void ended(Run run) {
    runs.add(run);
  }

  /** Returns the folders of the runs that started. */
  public List<Path> directories() {
    return directories;
  }

  /** Returns the runs that reached a verdict. */
  public List<Run> runs() {
    return runs;
  }

  /** Opens the stored form of the last run that started. */
  public StoredRun stored() {
    return StoredRun.open(directories.get(directories.size() - 1));
  }

  /** Returns the stored conclusion of the last run that started. */
  public Conclusion conclusion() {
    return stored().conclusion().orElseThrow();
  }
}
