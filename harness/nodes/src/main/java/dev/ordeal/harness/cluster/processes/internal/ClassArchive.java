package dev.ordeal.harness.cluster.processes.internal;

import dev.ordeal.harness.cluster.processes.JavaCommand;
import dev.ordeal.harness.internal.classpath.ClassPathEntries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A class data sharing archive (JEP 350) of a node's program, which speeds up the start of its JVM.
 * One archive is created for each distinct class path content and kept in the {@link ArchiveCache}.
 *
 * <p>The JVM does not archive classes from directories, so directories are packed into jars next to
 * the archive. If anything fails, the node starts without an archive, which is only slower.
 *
 * @param classPath the class path for which the archive is valid
 * @param file the archive file
 */
public record ClassArchive(String classPath, Path file) {
  private static final System.Logger LOG = System.getLogger(ClassArchive.class.getName());

  /** The archives by the fingerprints of their programs. */
  private static final Map<String, Optional<ClassArchive>> KNOWN = new ConcurrentHashMap<>();

  /**
   * Returns the archive for a command, creating it if necessary, or empty if that fails.
   *
   * @param like one of the nodes, used as a template for the training run
   */
  public static Optional<ClassArchive> of(JavaCommand command, ClassArchiveTraining.Example like) {
    // System properties do not change the classes.
    var flags = command.flags().stream().filter(flag -> !flag.startsWith("-D")).toList();
    try {
      return KNOWN
          .computeIfAbsent(
              ClassPath.fingerprint(command.mainClass(), flags, command.classPath()),
              name -> prepare(name, command, like))
          .filter(ClassArchive::complete);
    } catch (IOException | RuntimeException failure) {
      return unavailable(failure);
    }
  }

  /** Returns whether all files still exist; the cache may have been cleared in the meantime. */
  private boolean complete() {
    return Files.exists(file)
        && ClassPathEntries.of(classPath).stream()
            .filter(entry -> entry.startsWith(file.getParent()))
            .allMatch(Files::exists);
  }

  private static Optional<ClassArchive> prepare(
      String name, JavaCommand command, ClassArchiveTraining.Example like) {
    try {
      var cache = ArchiveCache.current();
      var folder = cache.folder(name);
      var found = new ClassArchive(packed(command, folder), folder.resolve("classes.jsa"));
      boolean isNew = !found.complete();
      cache.use(name, () -> make(new ClassArchiveTraining(command, found, like), folder, found));
      if (isNew) {
        cache.tidy(name);
      }
      return Optional.of(found);
    } catch (IOException | RuntimeException failure) {
      return unavailable(failure);
    }
  }

  private static Optional<ClassArchive> unavailable(Exception failure) {
    LOG.log(
        System.Logger.Level.INFO,
        "nodes will start more slowly, because no class data sharing (CDS) archive is available: "
            + failure);
    return Optional.empty();
  }

  /** Returns the class path with each directory replaced by the jar that it is packed into. */
  private static String packed(JavaCommand command, Path folder) {
    var entries = new ArrayList<Path>();
    for (Path entry : ClassPathEntries.of(command.classPath())) {
      entries.add(Files.isDirectory(entry) ? folder.resolve(entries.size() + ".jar") : entry);
    }
    return ClassPathEntries.join(entries);
  }

  private static void make(ClassArchiveTraining training, Path folder, ClassArchive wanted)
      throws IOException {
    if (wanted.complete()) {
      return;
    }
    var failed = folder.resolve("failed");
    if (Files.exists(failed)) {
      throw new IOException(
          "an earlier attempt to create the archive failed; delete " + folder + " to try again");
    }
    ClassPath.pack(ClassPathEntries.of(training.command().classPath()), folder);
    try {
      training.run();
    } catch (IOException | RuntimeException failure) {
      Files.writeString(failed, failure + "\n");
      throw failure;
    }
  }
}
