package dev.ordeal.harness.cluster.processes.internal;

import dev.ordeal.harness.internal.CacheFolder;
import dev.ordeal.harness.internal.Folders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The on-disk cache of the class data sharing (CDS) archives that speed up the start of Java nodes.
 * All JVMs of a user share the cache. Each archive has a folder named {@code PROGRAM-CONTENT}. The
 * three most recently used folders of each program are kept, unless they have been unused for two
 * weeks.
 *
 * <p>Each folder has two locks. A JVM holds the first exclusively while it fills the folder. Every
 * JVM that uses the folder holds the second as a shared lock until it exits. Deleting the folder
 * requires both. All locks are byte ranges of one empty file: a lock file per folder would be
 * deleted with its folder, and two JVMs could then lock different files of the same name.
 */
final class ArchiveCache {
  /** Keeps several archives, so that switching back to an earlier version or branch is fast. */
  private static final int KEPT_OF_A_PROGRAM = 3;

  private static final Duration KEPT = Duration.ofDays(14);

  /**
   * One instance per path: closing any channel on a file releases all of a process's locks on it.
   */
  private static final Map<Path, ArchiveCache> OPEN = new ConcurrentHashMap<>();

  private final Path root;
  private FileChannel locks;

  ArchiveCache(Path root) {
    try {
      this.root = Files.createDirectories(root);
      this.locks = openLocks();
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  /** Returns the cache in the currently configured cache folder. */
  static ArchiveCache current() {
    return OPEN.computeIfAbsent(CacheFolder.path(), ArchiveCache::new);
  }

  Path folder(String name) {
    return root.resolve(name);
  }

  /** An action that fills a cache folder if it is not complete yet. */
  interface Filling {
    void run() throws IOException;
  }

  /** Fills a folder under its exclusive lock, and marks it as in use until this JVM exits. */
  void use(String name, Filling filling) throws IOException {
    var file = locks();
    var alone = file.lock(place(name), 1, false);
    try {
      useForGood(file, name);
      var folder = Files.createDirectories(folder(name));
      Files.setLastModifiedTime(folder, FileTime.from(Instant.now()));
      filling.run();
    } finally {
      alone.release();
    }
  }

  private static void useForGood(FileChannel file, String name) throws IOException {
    try {
      file.lock(place(name) + 1, 1, true);
    } catch (OverlappingFileLockException already) {
      // This JVM already holds the shared lock.
    }
  }

  private FileChannel openLocks() throws IOException {
    return FileChannel.open(
        root.resolve("locks"),
        StandardOpenOption.CREATE,
        StandardOpenOption.READ,
        StandardOpenOption.WRITE);
  }

  /** Reopens the channel if it was closed by an interrupt of a thread that waited for a lock. */
  private synchronized FileChannel locks() throws IOException {
    if (!locks.isOpen()) {
      locks = openLocks();
    }
    return locks;
  }

  private static long place(String name) {
    long hash = 0;
    for (char c : name.toCharArray()) {
      hash = 1_000_003 * hash + c;
    }
    return (hash & Long.MAX_VALUE >> 2) << 1;
  }

  /** Deletes expired and surplus folders that no JVM is using. */
  void tidy(String justMade) throws IOException {
    var program = justMade.substring(0, justMade.indexOf('-') + 1);
    var limit = Instant.now().minus(KEPT);
    int kept = 0;
    for (Path folder : newestFirst()) {
      var name = folder.getFileName().toString();
      boolean isTooMany = name.startsWith(program) && ++kept > KEPT_OF_A_PROGRAM;
      if (isTooMany || Files.getLastModifiedTime(folder).toInstant().isBefore(limit)) {
        deleteUnused(folder, name);
      }
    }
  }

  private List<Path> newestFirst() throws IOException {
    var times = new HashMap<Path, FileTime>();
    try (var all = Files.list(root)) {
      for (Path folder : all.filter(Files::isDirectory).toList()) {
        times.put(folder, Files.getLastModifiedTime(folder));
      }
    }
    var folders = new ArrayList<>(times.keySet());
    folders.sort(Comparator.comparing(times::get).reversed());
    return folders;
  }

  private void deleteUnused(Path folder, String name) throws IOException {
    try (var lock = locks().tryLock(place(name), 2, false)) {
      if (lock != null) {
        Folders.delete(folder);
      }
    } catch (OverlappingFileLockException usedByThisOne) {
      // This JVM uses the folder, so it is kept.
    }
  }
}
