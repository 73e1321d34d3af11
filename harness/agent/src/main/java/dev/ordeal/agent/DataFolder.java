package dev.ordeal.agent;

import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Compares the changes in the node's data folder with the writes that the hooks saw. It reads only
 * sizes and times, because closing a file would release the node's locks on it. The hooks may call
 * from any thread; one thread audits.
 */
final class DataFolder {
  private static final long IN_FLIGHT = Long.MAX_VALUE;

  private final Path root;

  /** The period in which each file was last written. A period ends with an audit. */
  private final Map<String, Long> written = new ConcurrentHashMap<>();

  private final Set<String> placed = ConcurrentHashMap.newKeySet();
  private final Set<String> mapped = ConcurrentHashMap.newKeySet();
  private Map<Path, String> versions = Map.of();
  private boolean hasMissedStart;
  private volatile long period;

  DataFolder(String folder) {
    root = real(folder);
  }

  /** Ignores all earlier changes, which a running node may have made. */
  void begin(boolean isRunning) {
    hasMissedStart = isRunning;
    versions = scan();
  }

  void noteWrite(String file, boolean hasEnded) {
    written.put(file, hasEnded ? period : IN_FLIGHT);
  }

  /** Notes the target of a rename, copy or link. Later writes may still use the old name. */
  void notePlaced(String fileOrFolder) {
    placed.add(fileOrFolder);
  }

  /** Notes a writable mapping, whose stores pass no hook and need not change the file's time. */
  void noteMapped(String file) {
    mapped.add(file);
  }

  /** Returns the fields of {@link Protocol#AUDITED} after its number. */
  List<Object> audit() {
    long ended = period;
    period = ended + 1;
    Map<Path, String> before = versions;
    versions = scan();
    Set<Path> seen = real(placed);
    boolean mayBeRenamed = false;
    for (Map.Entry<String, Long> write : written.entrySet()) {
      if (write.getValue() >= ended) {
        Path file = real(write.getKey());
        seen.add(file);
        // An open file may have got another name before the hooks were turned on.
        mayBeRenamed |= hasMissedStart && file.startsWith(root) && !Files.exists(file);
      } else {
        written.remove(write.getKey(), write.getValue());
      }
    }
    Set<Path> stored = real(mapped);
    var fields = new ArrayList<Object>();
    boolean hasChanges = false;
    for (Map.Entry<Path, String> version : versions.entrySet()) {
      Path file = version.getKey();
      boolean isChanged = !version.getValue().equals(before.get(file));
      boolean isSeen = isIn(seen, file) || (mayBeRenamed && before.containsKey(file));
      hasChanges |= isChanged && isSeen;
      if (stored.contains(file) || (isChanged && !isSeen && !isOutputOfJvm(file))) {
        fields.add(root.relativize(file));
      }
    }
    fields.add(0, hasChanges);
    return fields;
  }

  private static boolean isIn(Set<Path> filesAndFolders, Path file) {
    for (Path path = file; path != null; path = path.getParent()) {
      if (filesAndFolders.contains(path)) {
        return true;
      }
    }
    return false;
  }

  /** Returns the size and time of each file that has content. */
  private Map<Path, String> scan() {
    var found = new TreeMap<Path, String>();
    try {
      Files.walkFileTree(
          root,
          new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
              if (attributes.isRegularFile() && attributes.size() > 0) {
                var time = attributes.lastModifiedTime().toInstant();
                found.put(
                    file, attributes.size() + " " + time.getEpochSecond() + " " + time.getNano());
              }
              return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException deleted) {
              return FileVisitResult.CONTINUE;
            }
          });
    } catch (IOException deletedMeanwhile) {
      found.putAll(versions);
    }
    return found;
  }

  /** Returns whether a file is a redirected standard stream, or a log of {@code -Xlog}. */
  private static boolean isOutputOfJvm(Path file) {
    if (file.equals(real("/dev/stdout")) || file.equals(real("/dev/stderr"))) {
      return true;
    } else if (ModuleLayer.boot().findModule("java.management").isEmpty()) {
      return false;
    }
    for (String option : ManagementFactory.getRuntimeMXBean().getInputArguments()) {
      // The JVM fills in placeholders such as %p, and numbers the files that it rotates.
      String log = option.replaceFirst("^-Xlog(?:gc|:[^:]*):(?:file=)?([^:%]+).*", "$1");
      if (!log.equals(option) && file.toString().startsWith(real(log).toString())) {
        return true;
      }
    }
    return false;
  }

  private static Set<Path> real(Set<String> files) {
    var paths = new HashSet<Path>();
    for (String file : files) {
      paths.add(real(file));
    }
    return paths;
  }

  private static Path real(String file) {
    try {
      return new File(file).getCanonicalFile().toPath();
    } catch (IOException | IllegalArgumentException malformed) {
      return Path.of("");
    }
  }
}
