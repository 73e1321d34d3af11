package dev.ordeal.results.internal.store;

import dev.ordeal.results.RunStore;
import dev.ordeal.results.StoredRun;
import dev.ordeal.results.internal.contents.SessionFolders;
import dev.ordeal.results.run.CorruptRunException;
import dev.ordeal.results.run.RunInfo;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Copies all runs that lie in a directory, at any depth, into a store, and records what happened to
 * each of them. Nothing in the store is lost: a run is replaced only by a more complete copy.
 */
public final class RunMerge {

  /** What happened to a run. */
  public enum Result {
    /** The store did not have the run. */
    NEW,
    /** The store has the run, or a more complete copy of it. */
    PRESENT,
    /** The run replaced an unfinished or truncated copy. */
    COMPLETED,
    /** The store has the run with another history or verdict, and now has both. */
    DIFFERENT,
    /** The run, or a directory that may hold runs, was not copied. */
    LEFT_OUT
  }

  /**
   * The result for one directory.
   *
   * @param detail the run's directory in the store, or the reason why it was left out
   */
  public record Entry(Path source, Result result, String detail) {
    /** Returns whether files were copied to the store. */
    public boolean isCopied() {
      return result != Result.PRESENT && result != Result.LEFT_OUT;
    }
  }

  private final RunStore store;
  private final Path given;
  private final Path top;
  private final List<Entry> entries = new ArrayList<>();

  private RunMerge(RunStore store, Path given) throws IOException {
    this.store = store;
    this.given = given;
    this.top = followed(given).toRealPath();
  }

  /** Follows a {@code latest} that is a text file, as where symbolic links need a privilege. */
  public static Path followed(Path source) {
    Path above = source.toAbsolutePath().getParent();
    return above != null && source.endsWith(FolderNames.LATEST) && Files.isRegularFile(source)
        ? RunStore.latest(above, 1).or(() -> RunStore.latest(above, 2)).orElse(source)
        : source;
  }

  /**
   * Merges the runs in or below {@code source}, except the store's own.
   *
   * @throws UncheckedIOException if {@code source} cannot be opened
   */
  public static List<Entry> into(RunStore store, Path source) {
    try {
      return new RunMerge(store, source).merge();
    } catch (IOException e) {
      throw new UncheckedIOException(source + " cannot be read: " + e, e);
    }
  }

  private List<Entry> merge() throws IOException {
    var runs = new ArrayList<Path>();
    Files.walkFileTree(top, new Finder(runs));
    if (Files.isDirectory(store.root())) {
      runs.removeAll(new HashSet<>(RunStore.at(store.root().toRealPath()).runs()));
    }
    // An archive may have turned the link "latest" into a second copy, so originals come first.
    runs.sort(Comparator.comparing((Path run) -> !isTimed(run)).thenComparing(Path::toString));
    for (Path run : runs) {
      try {
        merge(run);
      } catch (IOException | UncheckedIOException e) {
        add(run, Result.LEFT_OUT, "it cannot be copied to " + store.root() + ": " + e);
      }
    }
    if (entries.stream().anyMatch(Entry::isCopied)) {
      store.pointAtLatest();
    }
    return List.copyOf(entries);
  }

  private void merge(Path run) throws IOException {
    for (String name : RunCopy.ESSENTIAL) {
      if (Files.isSymbolicLink(run.resolve(name))) {
        add(run, Result.LEFT_OUT, name + " is a symbolic link; replace it with the file");
        return;
      }
    }
    Optional<String> trial = trial(run);
    Optional<Instant> began =
        isTimed(run)
            ? Optional.of(FolderNames.instant(RunCopy.name(run)))
            : info(run).map(RunInfo::started);
    if (trial.isEmpty() || began.isEmpty()) {
      add(run, Result.LEFT_OUT, "it has no readable run.json; move it to <trial>/<time>");
    } else {
      merge(run, store.trialFolder(trial.get()), began.get());
    }
  }

  private void merge(Path run, Path trialFolder, Instant began) throws IOException {
    List<Path> candidates = isTimed(run) ? from(trialFolder, began) : store.runs();
    var same = new ArrayList<Path>();
    for (Path candidate : candidates) {
      if (RunCopy.hasSameInfo(run, candidate)) {
        same.add(candidate);
      }
    }
    List<Path> copies = isTimed(run) ? candidates : same;
    for (Path copy : copies) {
      if (RunCopy.covers(copy, run)) {
        add(run, Result.PRESENT, copy.toString());
        return;
      }
    }
    for (Path copy : copies) {
      if (RunCopy.covers(run, copy)) {
        RunCopy.copy(run, copy);
        add(run, Result.COMPLETED, copy.toString());
        return;
      }
    }
    Path target = RunStore.createFresh(trialFolder, began);
    RunCopy.copy(run, target);
    add(run, same.isEmpty() ? Result.NEW : Result.DIFFERENT, target.toString());
  }

  /** Returns the runs with this timestamp or a consecutive later one, where a copy would be. */
  private static List<Path> from(Path trialFolder, Instant began) {
    var runs = new ArrayList<Path>();
    for (Instant at = began; ; at = at.plusMillis(1)) {
      Path run = trialFolder.resolve(FolderNames.time(at));
      if (Files.isDirectory(run, LinkOption.NOFOLLOW_LINKS)) {
        runs.add(run);
      } else if (!Files.exists(run, LinkOption.NOFOLLOW_LINKS)) {
        return runs;
      }
    }
  }

  /** The parent directory names the trial only if the run lies in a store. */
  private Optional<String> trial(Path run) {
    Optional<Path> parent = Optional.ofNullable(run.getParent()).filter(any -> isTimed(run));
    Optional<String> named = parent.map(RunCopy::name).filter(FolderNames::isTrial);
    boolean isInStore = parent.filter(one -> one.startsWith(top) && !one.equals(top)).isPresent();
    return isInStore && named.isPresent()
        ? named
        : info(run).map(info -> FolderNames.folder(info.trial())).or(() -> named);
  }

  private static Optional<RunInfo> info(Path run) {
    try {
      return StoredRun.isRun(run) ? Optional.of(StoredRun.open(run).info()) : Optional.empty();
    } catch (CorruptRunException unreadable) {
      return Optional.empty();
    }
  }

  private static boolean isTimed(Path run) {
    return FolderNames.isTime(RunCopy.name(run));
  }

  private static boolean isRun(Path directory) {
    return isTimed(directory)
        || RunCopy.ESSENTIAL.stream().map(directory::resolve).anyMatch(Files::isRegularFile);
  }

  private void add(Path source, Result result, String detail) {
    entries.add(new Entry(given.resolve(top.relativize(source)), result, detail));
  }

  /** Collects run directories. It follows no symbolic link, but reports those that hide runs. */
  private final class Finder extends SimpleFileVisitor<Path> {
    private final List<Path> runs;

    Finder(List<Path> runs) {
      this.runs = runs;
    }

    @Override
    public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
      Path parent = directory.getParent();
      boolean isPart =
          Stream.of(RunFiles.DATA, SessionFolders.SESSIONS, SessionFolders.CONTROLS)
                  .anyMatch(directory::endsWith)
              && !directory.equals(top)
              && parent != null
              && (isTimed(parent) || info(parent).isPresent());
      if (isPart) {
        return FileVisitResult.SKIP_SUBTREE;
      }
      if (isRun(directory)) {
        runs.add(directory);
      }
      return FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
      if (attributes.isSymbolicLink()
          && Files.isDirectory(file)
          && !file.toRealPath().startsWith(top)) {
        add(file, Result.LEFT_OUT, "it is a symbolic link; pass it as an argument to follow it");
      }
      return FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult visitFileFailed(Path file, IOException failure) {
      add(file, Result.LEFT_OUT, "it cannot be read: " + failure);
      return FileVisitResult.CONTINUE;
    }
  }
}
