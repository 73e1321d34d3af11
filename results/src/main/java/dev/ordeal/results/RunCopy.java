package dev.ordeal.results;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;

/**
 * Copies the directory of a stored run to another {@code RunStore}. Only regular files are copied.
 * The nodes' data directories are skipped because they are not part of the results, and symbolic
 * links are skipped because they may point anywhere.
 */
final class RunCopy {

  private RunCopy() {}

  /**
   * Returns whether the run is already there, under its own timestamp or a consecutive later one.
   */
  static boolean isIn(Path trialFolder, Path run, Instant began) throws IOException {
    Instant at = began;
    Path target = trialFolder.resolve(FolderNames.time(at));
    while (Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
      if (isSame(run, target)) {
        return true;
      }
      at = at.plusMillis(1);
      target = trialFolder.resolve(FolderNames.time(at));
    }
    return false;
  }

  /** Compares run.json, whose seed and plan distinguish two runs with the same timestamp. */
  private static boolean isSame(Path run, Path target) throws IOException {
    Path info = run.resolve(RunFolder.INFO);
    Path other = target.resolve(RunFolder.INFO);
    boolean isThere = Files.isRegularFile(info);
    return Files.isDirectory(target)
        && Files.isRegularFile(other) == isThere
        && (!isThere || Files.mismatch(info, other) < 0);
  }

  /** Copies run.json last, because it marks the run as present: an interrupted copy is repeated. */
  static void copy(Path run, Path target) throws IOException {
    List<Path> files;
    try (var all = Files.list(run)) {
      files =
          all.filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS))
              .filter(file -> !file.endsWith(RunFolder.ROOM))
              .sorted(Comparator.comparing(file -> file.endsWith(RunFolder.INFO)))
              .toList();
    }
    for (Path file : files) {
      Files.copy(file, target.resolve(file.getFileName().toString()));
    }
  }
}
