package dev.ordeal.results.run;

import dev.ordeal.results.run.internal.BoundedFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The git commit of the source that a trial ran.
 *
 * @param id the full commit hash
 * @param dirty whether tracked files, other than stored runs, differed from the commit; empty if
 *     git could not be run
 */
public record Commit(String id, Optional<Boolean> dirty) {
  private static final Pattern ID = Pattern.compile("[0-9a-f]{40}|[0-9a-f]{64}");
  private static final int HEAD_BYTES = 4096;
  private static final int PACKED_BYTES = 16 << 20;

  /**
   * Returns the commit that is checked out in the repository that contains a directory. Returns
   * empty if there is no such repository, or if it tracks no file in the directory.
   */
  public static Optional<Commit> of(Path folder) {
    Path at = folder.toAbsolutePath().normalize();
    while (at != null && !Files.exists(at.resolve(".git"))) {
      at = at.getParent();
    }
    if (at == null) {
      return Optional.empty();
    }
    Path top = at;
    try {
      return GitCommand.tracks(folder).orElse(true)
          ? head(gitDirectory(top)).map(id -> new Commit(id, GitCommand.differs(top)))
          : Optional.empty();
    } catch (IOException | InvalidPathException e) {
      return Optional.empty();
    }
  }

  /** Returns the abbreviated hash, followed by {@code +changes} if tracked files were modified. */
  public String brief() {
    return id.substring(0, Math.min(7, id.length())) + (dirty.orElse(false) ? "+changes" : "");
  }

  /** In a worktree or submodule, {@code .git} is a file that points at the git directory. */
  private static Path gitDirectory(Path top) throws IOException {
    Path git = top.resolve(".git");
    if (Files.isDirectory(git)) {
      return git;
    }
    return top.resolve(BoundedFiles.read(git, HEAD_BYTES).strip().replaceFirst("^gitdir: *", ""));
  }

  private static Optional<String> head(Path git) throws IOException {
    String head = BoundedFiles.read(git.resolve("HEAD"), HEAD_BYTES).strip();
    if (!head.startsWith("ref:")) {
      return commitId(head);
    }
    String ref = head.substring("ref:".length()).strip();
    Path common = git;
    if (Files.isRegularFile(git.resolve("commondir"))) {
      common = git.resolve(BoundedFiles.read(git.resolve("commondir"), HEAD_BYTES).strip());
    }
    Path loose = common.resolve(ref);
    if (Files.isRegularFile(loose)) {
      return commitId(BoundedFiles.read(loose, HEAD_BYTES).strip());
    }
    Path packed = common.resolve("packed-refs");
    if (!Files.isRegularFile(packed)) {
      return Optional.empty();
    }
    return BoundedFiles.read(packed, PACKED_BYTES)
        .lines()
        .filter(line -> line.endsWith(" " + ref))
        .findFirst()
        .flatMap(line -> commitId(line.substring(0, line.indexOf(' '))));
  }

  private static Optional<String> commitId(String text) {
    return ID.matcher(text).matches() ? Optional.of(text) : Optional.empty();
  }
}
