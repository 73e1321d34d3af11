package dev.ordeal.agent;

import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds the files in the node's data folder that change outside the calls that the hooks see. It
 * records the version of a file after each such call, and compares it before the next one and at
 * each audit, unless a call on that file is in flight.
 *
 * <p>A file outside the folder is included once the node has been found to have it open for
 * writing.
 *
 * <p>It reads only attributes, because closing a file would release the node's locks on it. It
 * reads them under its lock, so that no call begins or ends between a read and its comparison.
 */
final class DataFolder {

  /** The state of a file. The identity is its inode, or its name if the platform has none. */
  private record Version(Object identity, long size, FileTime time) {
    boolean matches(@Nullable Version other) {
      return other != null && size == other.size && time.equals(other.time);
    }
  }

  /** A call in flight. It may change the file with the identity, and all files under the names. */
  private record Change(
      Thread thread, HookedMethod method, @Nullable Object identity, List<Path> names) {}

  private final Path root;
  private final Set<Path> outside = ConcurrentHashMap.newKeySet();
  private final Map<Path, Object> identities = new HashMap<>();

  /** The expected version for each identity. A file without one may have any version. */
  private final Map<Object, Version> versions = new HashMap<>();

  private final List<Change> inFlight = new ArrayList<>();

  /** The identities of the files that seen calls have changed since the last audit. */
  private final Set<Object> seen = new HashSet<>();

  private final Set<Path> unseen = new HashSet<>();
  private boolean hasBegun;

  DataFolder(String folder) {
    root = real(folder);
  }

  /** Ignores all earlier changes, which a running node may have made. */
  synchronized void begin() {
    accept(root);
    outside.clear();
    watchOpenFiles();
    seen.clear();
    hasBegun = true;
  }

  private void watchOpenFiles() {
    for (Path file : OpenFile.allWritable()) {
      synchronized (this) {
        if (!file.startsWith(root) && outside.add(file)) {
          accept(file);
          seen.remove(identities.get(file));
        }
      }
    }
  }

  /** Returns whether a file is in the folder, or else outside the folder for temporary files. */
  boolean isDurable(Object file) {
    Path name = real(file instanceof OpenFile open ? open.name() : file);
    return name.startsWith(root) || !name.startsWith(real(System.getProperty("java.io.tmpdir")));
  }

  private boolean isWatched(Path file) {
    return file.startsWith(root) || outside.contains(file);
  }

  /**
   * Notes that the current thread begins a call.
   *
   * @param file an {@link OpenFile}, or the name of a file or folder
   * @param detail the new name in a rename; other values are ignored
   */
  synchronized void enter(HookedMethod method, Object file, @Nullable Object detail) {
    Object identity = null;
    if (file instanceof OpenFile open) {
      Version now = version(open.path());
      identity = now == null ? null : now.identity;
      if (now != null && !now.matches(versions.get(identity)) && !isChanging(now, null)) {
        compare(real(open.path()));
      }
    }
    List<Path> names = names(file, detail);
    for (Path name : names) {
      for (Path one : list(name)) {
        compare(one);
        // A call by name also changes the other hard links of its file.
        identity = identity == null ? identities.get(name) : identity;
      }
    }
    inFlight.add(new Change(Thread.currentThread(), method, identity, names));
  }

  /**
   * Notes that a call has returned or thrown. It takes the same arguments as {@link #enter}.
   *
   * @return whether the call was a write that kept the size of its file, and so replaced old data
   */
  synchronized boolean exit(HookedMethod method, Object file, @Nullable Object detail) {
    boolean isOverwrite = false;
    Change change = null;
    for (int at = inFlight.size() - 1; at >= 0 && change == null; at--) {
      Change one = inFlight.get(at);
      if (one.thread.equals(Thread.currentThread()) && one.method.equals(method)) {
        change = inFlight.remove(at);
      }
    }
    if (file instanceof OpenFile open) {
      Version now = version(open.path());
      if (change == null) {
        // The call began before the hooks were turned on, so its effect may have looked unseen.
        unseen.remove(real(open.path()));
      }
      if (now != null && (change == null || now.identity.equals(change.identity))) {
        Version before = versions.get(now.identity);
        isOverwrite = method.call() == Call.FILE_WRITE && before != null && before.size == now.size;
        accept(now);
      } else if (change != null) {
        // An interrupt or another thread has closed the file.
        versions.remove(change.identity);
      }
    }
    for (Path name : names(file, detail)) {
      accept(name);
      if (change != null
          && method.call() == Call.FILE_CREATE
          && !Objects.equals(change.identity, identities.get(name))) {
        // Another thread may have renamed the file while this call truncated it.
        versions.remove(change.identity);
      }
    }
    return isOverwrite;
  }

  /** Notes a writable mapping, whose stores pass no hook and need not change the file's time. */
  synchronized void noteMapped(OpenFile file) {
    Path name = real(file.path());
    if (name.startsWith(root) || Files.isRegularFile(name)) {
      unseen.add(name);
    }
  }

  /** Returns the fields of {@link Protocol#AUDITED} after its number. */
  List<Object> audit() {
    watchOpenFiles();
    Set<Path> files = list(root);
    files.addAll(outside);
    for (Path file : files) {
      compare(file);
    }
    var fields = new ArrayList<Object>();
    List<Path> found;
    synchronized (this) {
      for (Path name : List.copyOf(identities.keySet())) {
        if (!files.contains(name) && Files.notExists(name)) {
          identities.remove(name);
        }
      }
      versions.keySet().retainAll(new HashSet<>(identities.values()));
      fields.add(!Collections.disjoint(seen, identities.values()));
      found = List.copyOf(unseen);
      seen.clear();
      unseen.clear();
    }
    for (Path file : found) {
      if (!isOutputOfJvm(file) && !SelfTest.owns(file)) {
        fields.add(file.startsWith(root) ? root.relativize(file) : "../" + file.getFileName());
      }
    }
    return fields;
  }

  private synchronized void compare(Path file) {
    Version now = hasBegun && isWatched(file) ? version(file) : null;
    if (now == null || isChanging(now, file)) {
      return;
    }
    boolean isNew = !now.identity.equals(identities.put(file, now.identity));
    Version old = versions.put(now.identity, now);
    // A file that stays empty, such as a lock file, holds no data.
    if (isNew ? now.size > 0 : old != null && !now.matches(old) && now.size + old.size > 0) {
      unseen.add(file);
    }
  }

  private boolean isChanging(Version version, @Nullable Path file) {
    for (Change change : inFlight) {
      if (version.identity.equals(change.identity)) {
        return true;
      }
      for (Path name : change.names) {
        if (file != null && file.startsWith(name)) {
          return true;
        }
      }
    }
    return false;
  }

  /** Records the current versions as the expected ones. */
  private void accept(Path fileOrFolder) {
    identities.remove(fileOrFolder);
    for (Path file : list(fileOrFolder)) {
      Version now = version(file);
      if (now != null) {
        identities.put(file, now.identity);
        accept(now);
      }
    }
  }

  private void accept(Version now) {
    if (!now.matches(versions.put(now.identity, now)) && now.size > 0) {
      seen.add(now.identity);
    }
  }

  /** Returns the names under which a call may change files. */
  private List<Path> names(Object file, @Nullable Object detail) {
    if (file instanceof OpenFile open) {
      // An open file that has lost its name may now be any file of the folder.
      boolean isLost = !OpenFile.FOLLOWS_RENAMES && version(open.path()) == null;
      return isLost && real(open.name()).startsWith(root) ? List.of(root) : List.of();
    }
    return detail instanceof Path || detail instanceof File
        ? List.of(real(file), real(detail))
        : List.of(real(file));
  }

  /** Returns null unless the path leads to a regular file. */
  private static @Nullable Version version(Path file) {
    try {
      var attributes = Files.readAttributes(file, BasicFileAttributes.class);
      Object key = attributes.fileKey();
      return attributes.isRegularFile()
          ? new Version(
              key == null ? real(file) : key, attributes.size(), attributes.lastModifiedTime())
          : null;
    } catch (IOException | SecurityException unreadable) {
      return null;
    }
  }

  /** Returns the regular files at or under a path, or none if it is not watched. */
  private Set<Path> list(Path fileOrFolder) {
    if (!isWatched(fileOrFolder)) {
      return Set.of();
    }
    var found = new HashSet<Path>();
    try {
      Files.walkFileTree(
          fileOrFolder,
          new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
              if (attributes.isRegularFile()) {
                found.add(file);
              }
              return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException deleted) {
              return FileVisitResult.CONTINUE;
            }
          });
    } catch (IOException | SecurityException unreadable) {
      // The next audit compares the remaining files.
    }
    return found;
  }

  /** Returns whether a file is a redirected standard stream, or holds diagnostics of the JVM. */
  private static boolean isOutputOfJvm(Path file) {
    if (file.equals(real("/dev/stdout"))
        || file.equals(real("/dev/stderr"))
        || file.toString().contains("hsperfdata_")
        || file.toString().endsWith(".jfr")) {
      return true;
    } else if (ModuleLayer.boot().findModule("java.management").isEmpty()) {
      return false;
    }
    for (String option : ManagementFactory.getRuntimeMXBean().getInputArguments()) {
      // The JVM fills in placeholders such as %p, and numbers the files that it rotates.
      String log =
          option.replaceFirst(
              "^(?:-Xlog(?:gc|:[^:]*):(?:file=)?|-XX:DumpLoadedClassList=)([^:%]+).*", "$1");
      if (!log.equals(option) && file.toString().startsWith(real(log).toString())) {
        return true;
      }
    }
    return false;
  }

  private static Path real(Object file) {
    try {
      return new File(file.toString()).getCanonicalFile().toPath();
    } catch (IOException | IllegalArgumentException | SecurityException unusable) {
      return Path.of("");
    }
  }
}
