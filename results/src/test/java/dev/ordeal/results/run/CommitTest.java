package dev.ordeal.results.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which Git commit a run records, and whether it reports uncommitted changes. */
class CommitTest {
  @TempDir private Path above;
  private Path top;
  private Path source;

  @BeforeEach
  void a_repository_with_one_commit() throws Exception {
    top = Files.createDirectory(above.resolve("a repository"));
    assumeTrue(isGitHere(), "git is missing");
    git(top, "init", "-q");
    source = Files.createDirectories(top.resolve("module/src")).resolve("A.java");
    Files.writeString(source, "class A {}\n");
    commit(top);
  }

  @Test
  void a_fresh_checkout_has_no_changes() {
    assertThat(brief(top)).matches("[0-9a-f]{7}");
    assertThat(brief(source.getParent())).isEqualTo(brief(top));
  }

  @Test
  void a_file_that_was_only_touched_is_no_change() throws IOException {
    Files.setLastModifiedTime(source, FileTime.from(Instant.EPOCH));
    assertThat(brief(top)).doesNotEndWith("+changes");
  }

  @Test
  void a_tracked_file_that_differs_is_a_change_staged_or_not() throws Exception {
    Files.writeString(source, "class A { int a; }\n");
    assertThat(brief(source.getParent())).endsWith("+changes");
    git(top, "add", ".");
    assertThat(brief(top)).endsWith("+changes");
  }

  @Test
  void line_endings_that_git_converts_are_no_change() throws Exception {
    git(top, "config", "core.autocrlf", "true");
    Files.writeString(source, "class A {}\r\n");
    assertThat(brief(top)).doesNotEndWith("+changes");
  }

  @Test
  void untracked_files_and_stored_runs_are_no_change() throws Exception {
    Path latest = Files.createDirectories(top.resolve("module/results/runs")).resolve("latest");
    Files.writeString(latest, "one");
    commit(top);
    Files.writeString(latest, "another");
    Files.writeString(top.resolve("notes.txt"), "mine");
    assertThat(brief(top)).doesNotEndWith("+changes");
  }

  @Test
  void a_worktree_has_the_commit_and_the_changes_of_its_own() throws Exception {
    Path tree = above.resolve("tree");
    git(top, "worktree", "add", "-q", tree.toString());
    Files.writeString(source, "class A { int a; }\n");
    assertThat(brief(tree) + "+changes").isEqualTo(brief(top));
  }

  @Test
  void a_project_that_the_repository_around_it_does_not_have_names_no_commit() throws IOException {
    Path project = Files.createDirectories(top.resolve("scratch/project"));
    assertThat(Commit.of(project)).isEmpty();
    assertThat(Commit.of(above)).isEmpty();
  }

  private static String brief(Path folder) {
    return Commit.of(folder).map(Commit::brief).orElse("none");
  }

  private static void commit(Path folder) throws Exception {
    git(folder, "add", ".");
    git(folder, "-c", "user.name=a", "-c", "user.email=a@localhost", "commit", "-qm", "one");
  }

  private static boolean isGitHere() {
    return Optional.ofNullable(System.getenv("PATH")).stream()
        .flatMap(path -> List.of(path.split(java.io.File.pathSeparator)).stream())
        .anyMatch(folder -> Files.isExecutable(Path.of(folder, "git")));
  }

  private static void git(Path folder, String... arguments) throws Exception {
    var command = new ArrayList<>(List.of("git", "-c", "commit.gpgsign=false"));
    command.addAll(List.of(arguments));
    var git = new ProcessBuilder(command).directory(folder.toFile()).inheritIO().start();
    assertThat(git.waitFor()).as(command::toString).isZero();
  }
}
