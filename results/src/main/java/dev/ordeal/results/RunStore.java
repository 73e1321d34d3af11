package dev.ordeal.results;

import dev.ordeal.results.internal.environment.Setting;
import dev.ordeal.results.internal.store.AtomicFiles;
import dev.ordeal.results.internal.store.FolderNames;
import dev.ordeal.results.internal.store.RunFiles;
import dev.ordeal.results.internal.store.RunMerge;
import dev.ordeal.results.run.RunSummary;
import dev.ordeal.results.run.internal.BoundedFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A directory of stored runs, laid out as {@code <root>/<trial>/<UTC time>/}. Two runs never share
 * a directory, even if they run in different JVMs. The store ignores directories whose names it
 * could not have created, and follows no symbolic link out of its root.
 */
public final class RunStore {
  private static final Logger LOG = System.getLogger(RunStore.class.getName());
  private static final int LINK_BYTES = 4096;
  private static final int NAMED = 8;

  private final Path root;
  private final boolean writesReports;

  private RunStore(Path root, boolean writesReports) {
    this.root = root;
    this.writesReports = writesReports;
  }

  /**
   * Returns the default store: the directory in the setting {@code ordeal.results}, or else {@code
   * results/runs} under the working directory.
   */
  public static RunStore standard() {
    return at(Path.of(Setting.RESULTS.find().orElse("results/runs")));
  }

  /** Returns the store in the given directory, which is created with the first run. */
  public static RunStore at(Path root) {
    return new RunStore(root, true);
  }

  /**
   * Returns a copy of this store that writes no HTML report when a run ends. That saves time with
   * thousands of short runs; the {@code ordeal report} command can create a report later.
   */
  public RunStore withoutReports() {
    return new RunStore(root, false);
  }

  /** Returns the root directory of this store. */
  public Path root() {
    return root;
  }

  /**
   * Creates the directory for a new run of a trial, named after its start time. If that name is
   * taken, the next free millisecond is used. In the trial's name, a dash replaces each sequence of
   * characters other than ASCII letters, digits, dots, dashes and underscores.
   *
   * @throws UncheckedIOException if the directory cannot be created
   */
  public RunFolder create(String trial, Instant started) {
    Path trialFolder = root.resolve(FolderNames.folder(trial));
    try {
      Files.createDirectories(root);
      makeUnlessThere(trialFolder);
      Path folder = createFresh(trialFolder, started);
      Files.createDirectory(folder.resolve(RunFiles.DATA));
      pointAtLatest(folder);
      return new RunFolder(folder, writesReports);
    } catch (IOException e) {
      throw new UncheckedIOException(
          "cannot create a run directory in "
              + trialFolder
              + " ("
              + e
              + "): make it writable, or choose another store with -Dordeal.results=DIR",
          e);
    }
  }

  private static void makeUnlessThere(Path folder) throws IOException {
    if (!isFolder(folder)) {
      try {
        Files.createDirectory(folder);
      } catch (FileAlreadyExistsException e) {
        if (!isFolder(folder)) {
          throw e;
        }
      }
    }
  }

  /**
   * @hidden
   */
  public static Path createFresh(Path trialFolder, Instant started) throws IOException {
    for (Instant at = started; ; at = at.plusMillis(1)) {
      try {
        return Files.createDirectory(trialFolder.resolve(FolderNames.time(at)));
      } catch (FileAlreadyExistsException e) {
        // Another run has this timestamp; try the next millisecond.
      }
    }
  }

  private void pointAtLatest(Path run) {
    pointAt(run.resolveSibling(FolderNames.LATEST), run.getFileName());
    pointAt(root.resolve(FolderNames.LATEST), root.relativize(run));
  }

  /** Falls back to a text file if symbolic links are unsupported. A failure is only logged. */
  private static void pointAt(Path link, Path target) {
    try {
      try {
        AtomicFiles.link(link, target);
      } catch (IOException | UnsupportedOperationException e) {
        AtomicFiles.write(link, target + "\n");
      }
    } catch (UncheckedIOException e) {
      LOG.log(Level.WARNING, "cannot point {0} at the latest run: {1}", link, e.getMessage());
    }
  }

  /**
   * Copies all runs of another store into this one, for example to combine the results of several
   * machines that each ran a trial with different seeds. Runs are found at any depth below the
   * other store's root. A run that is already present is skipped, an unfinished copy is replaced by
   * a more complete one, and two copies that contradict each other are both kept.
   *
   * <p>The other root may also be the directory of one trial or one run. Corrupt runs are copied
   * too, so that they appear in listings. A run cannot be copied if its files cannot be read, if it
   * lies behind a symbolic link, or if it has neither a readable {@code run.json} nor a path {@code
   * <trial>/<time>}.
   *
   * @return the number of runs copied
   * @throws UncheckedIOException if a run cannot be copied; all other runs are copied first
   */
  public int merge(RunStore other) {
    if (!Files.isDirectory(RunMerge.followed(other.root))) {
      return 0;
    }
    List<RunMerge.Entry> entries = RunMerge.into(this, other.root);
    for (RunMerge.Entry entry : entries) {
      if (entry.result() == RunMerge.Result.LEFT_OUT) {
        String message = entry.source() + " was not merged: " + entry.detail();
        throw new UncheckedIOException(message, new IOException(entry.detail()));
      }
    }
    return (int) entries.stream().filter(RunMerge.Entry::isCopied).count();
  }

  /**
   * Points every {@code latest} link at the newest run.
   *
   * @hidden
   */
  public void pointAtLatest() {
    var newest = new LinkedHashMap<Path, Path>();
    for (Path run : runs()) {
      newest.remove(run.getParent());
      newest.put(run.getParent(), run);
    }
    newest.values().forEach(this::pointAtLatest);
  }

  /**
   * Returns the directory with the given name for the runs of a trial, and creates it if needed.
   *
   * @hidden
   */
  public Path trialFolder(String name) throws IOException {
    Path trialFolder = root.resolve(name);
    Files.createDirectories(root);
    makeUnlessThere(trialFolder);
    return trialFolder;
  }

  /** Returns the directories of all runs, oldest first. */
  public List<Path> runs() {
    var runs = new ArrayList<Path>();
    for (Path trial : folders(root, FolderNames::isTrial)) {
      runs.addAll(folders(trial, FolderNames::isTime));
    }
    runs.sort(
        Comparator.comparing((Path run) -> run.getFileName().toString())
            .thenComparing(Path::toString));
    return runs;
  }

  /** Returns a summary of each run, oldest first, including runs that cannot be read. */
  public List<RunSummary> summaries() {
    return runs().stream().map(Summaries::of).toList();
  }

  private static List<Path> folders(Path above, Predicate<String> named) {
    if (!Files.isDirectory(above)) {
      return List.of();
    }
    try (var all = Files.list(above)) {
      return all.filter(path -> named.test(path.getFileName().toString()))
          .filter(RunStore::isFolder)
          .sorted()
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(above + " cannot be listed: " + e, e);
    }
  }

  private static boolean isFolder(Path path) {
    return Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS);
  }

  /**
   * Returns the directory of a run.
   *
   * @param run {@code latest}, {@code <trial>/latest}, {@code <trial>}, {@code <trial>/<time>}, or
   *     the path of any run directory
   * @throws NoSuchRunException if there is no such run; the message lists the latest runs
   */
  public Path find(String run) {
    return within(run)
        .or(() -> anywhere(run))
        .orElseThrow(
            () -> new NoSuchRunException("cannot find run " + quote(run) + ": " + existingRuns()));
  }

  private Optional<Path> within(String run) {
    String[] names = run.split("/", -1);
    if (run.equals(FolderNames.LATEST)) {
      return latest(root, 2);
    }
    if (!FolderNames.isTrial(names[0]) || names.length > 2) {
      return Optional.empty();
    }
    Path trial = root.resolve(names[0]);
    if (names.length == 1 || names[1].equals(FolderNames.LATEST)) {
      return isFolder(trial) ? latest(trial, 1) : Optional.empty();
    }
    return FolderNames.isTime(names[1])
        ? Optional.of(trial.resolve(names[1])).filter(RunStore::isFolder)
        : Optional.empty();
  }

  /**
   * Resolves the {@code latest} link or text file, if it points at a run below this directory.
   *
   * @hidden
   */
  public static Optional<Path> latest(Path above, int levels) {
    Path link = above.resolve(FolderNames.LATEST);
    try {
      Path target =
          Files.isSymbolicLink(link)
              ? Files.readSymbolicLink(link)
              : Path.of(BoundedFiles.read(link, LINK_BYTES).strip());
      boolean names =
          !target.isAbsolute()
              && target.getNameCount() == levels
              && FolderNames.isTime(target.getFileName().toString())
              && (levels == 1 || FolderNames.isTrial(target.getName(0).toString()));
      boolean within =
          names && isFolder(above.resolve(target.getName(0))) && isFolder(above.resolve(target));
      return within ? Optional.of(above.resolve(target)) : Optional.empty();
    } catch (IOException | InvalidPathException e) {
      return Optional.empty();
    }
  }

  private static Optional<Path> anywhere(String run) {
    try {
      return Optional.of(Path.of(run)).filter(StoredRun::isRun);
    } catch (InvalidPathException e) {
      return Optional.empty();
    }
  }

  private String existingRuns() {
    List<Path> runs = runs();
    if (runs.isEmpty()) {
      return "there are no runs in " + root + "; choose another store with --store DIR";
    }
    List<String> last =
        runs.subList(Math.max(0, runs.size() - NAMED), runs.size()).stream()
            .map(run -> root.relativize(run).toString())
            .toList();
    String rest = runs.size() > NAMED ? " and " + (runs.size() - NAMED) + " older ones" : "";
    return root + " has " + String.join(", ", last) + rest;
  }

  private static String quote(String run) {
    return dev.ordeal.results.report.internal.ValueText.escape("\"" + run + "\"", 200);
  }
}
