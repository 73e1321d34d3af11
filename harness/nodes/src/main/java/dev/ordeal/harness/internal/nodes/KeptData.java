package dev.ordeal.harness.internal.nodes;

import dev.ordeal.harness.internal.supervision.DataArchiving;
import dev.ordeal.results.internal.contents.DataArchives;
import dev.ordeal.results.internal.secrets.SecretBytes;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Archives the data folders of a cluster's nodes in the run folder, if the run asks for it. Run
 * folders are shared, so an archive has neither the files that the test gave to a node, nor known
 * credentials.
 */
public final class KeptData implements DataArchiving {
  /** The limits for one node, in bytes. Compression makes preallocated files small. */
  static final long MOST_COMPRESSED = 32L << 20;

  public static final long MOST_READ = 512L << 20;

  private final Path run;

  /** The nodes whose start has failed since they were last ready, and why their data is missing. */
  private final Map<String, Optional<String>> failed = new HashMap<>();

  private final Set<Path> givenFiles = ConcurrentHashMap.newKeySet();
  private final Set<ByteBuffer> givenContents = ConcurrentHashMap.newKeySet();

  private Optional<DataArchives> wanted = Optional.empty();
  private Consumer<String> problems = any -> {};

  /** The nodes whose data has been archived ahead of the others. */
  private final Set<String> keptEarly = new HashSet<>();

  /** Provides a node's data in a folder of this machine, when it is needed. */
  public interface Source {
    Path folder() throws IOException;
  }

  /** Creates the archiver for a run folder. */
  public KeptData(Path run) {
    this.run = run;
  }

  /**
   * Excludes a file that the test gives to a node, even if the node changes or copies it.
   *
   * @param file its path on this machine, if it may be in a data folder
   */
  public void exclude(Optional<Path> file, String text) {
    file.map(Path::normalize).ifPresent(givenFiles::add);
    if (!text.isBlank()) {
      givenContents.add(ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8)));
    }
  }

  private boolean isGiven(Path file) {
    long size = file.toFile().length();
    try {
      return givenFiles.contains(file.normalize())
          || (isFile(file)
              && givenContents.stream().anyMatch(content -> content.remaining() == size)
              && givenContents.contains(ByteBuffer.wrap(Files.readAllBytes(file))));
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  /** Archives a node's data, unless an earlier attempt of the same start has failed too. */
  public synchronized void startFailed(String node, Source data) {
    failed.computeIfAbsent(node, any -> write(data, DataArchives.FAILED_START.of(run, node)));
  }

  /** Deletes the archive of a failed start, which the node has overcome. */
  public synchronized void started(String node) {
    if (failed.remove(node) != null) {
      delete(DataArchives.FAILED_START.of(run, node));
    }
  }

  @Override
  public synchronized void keep(DataArchives kind, Consumer<String> omissions) {
    wanted = Optional.of(kind);
    problems = omissions;
  }

  /** Archives the data of a node that has ended, if that is wanted, before its source goes away. */
  public synchronized void keepEarly(String node, Source data) {
    wanted.ifPresent(kind -> keep(kind, node, data));
    keptEarly.add(node);
  }

  /** Keeps or deletes the archives. The nodes must have ended, and their folders must exist. */
  public synchronized void close(Map<String, Path> folders) {
    if (wanted.isEmpty()) {
      List.copyOf(failed.keySet()).forEach(this::started);
    }
    folders.forEach((node, data) ->
        wanted
            .filter(any -> !keptEarly.contains(node))
            .ifPresent(kind -> keep(kind, node, () -> data)));
    wanted = Optional.empty();
    failed.clear();
  }

  private void keep(DataArchives kind, String node, Source data) {
    Path early = DataArchives.FAILED_START.of(run, node);
    var omission = failed.containsKey(node) ? failed.get(node) : write(data, kind.of(run, node));
    if (kind == DataArchives.FIRST_START && Files.exists(early)) {
      try {
        // The next cluster of this run may need the name.
        Files.move(early, kind.of(run, node), StandardCopyOption.REPLACE_EXISTING);
      } catch (IOException failure) {
        omission = Optional.of(failure.toString());
      }
    }
    omission.ifPresent(why -> problems.accept("the data of " + node + " was not kept: " + why));
  }

  /** Archives a folder that has files, and returns why that failed, if it did. */
  private Optional<String> write(Source source, Path archive) {
    try {
      Path data = source.folder();
      try (var all = Files.walk(data)) {
        List<Path> entries = all.skip(1).filter(one -> !isGiven(one)).sorted().toList();
        if (entries.stream().anyMatch(KeptData::isFile)) {
          write(data, entries, archive);
        }
      }
      return Optional.empty();
    } catch (NoSuchFileException neverStarted) {
      delete(archive);
      return Optional.empty();
    } catch (IOException | UncheckedIOException failure) {
      delete(archive);
      return Optional.of(failure instanceof TooLarge ? TooLarge.TEXT : failure.toString());
    }
  }

  /** Thrown if the data of a node exceeds the limits. */
  public static final class TooLarge extends IOException {
    private static final long serialVersionUID = 1;
    static final String TEXT =
        "it is larger than %d MiB, or than %d MiB when compressed"
            .formatted(MOST_READ >> 20, MOST_COMPRESSED >> 20);
  }

  /** A link may point anywhere, and reading a pipe would block. */
  private static boolean isFile(Path path) {
    return Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS);
  }

  private static void write(Path data, List<Path> entries, Path archive) throws IOException {
    if (entries.stream().filter(KeptData::isFile).mapToLong(one -> one.toFile().length()).sum()
        > MOST_READ) {
      throw new TooLarge();
    }
    try (var zip = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(archive)))) {
      zip.setLevel(Deflater.BEST_SPEED);
      for (Path entry : entries) {
        String name = data.relativize(entry).toString().replace('\\', '/');
        if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
          zip.putNextEntry(new ZipEntry(name + "/"));
        } else if (isFile(entry)) {
          var file = new ZipEntry(name);
          zip.putNextEntry(file);
          if (SecretBytes.copy(entry, block -> append(block, zip, archive))) {
            file.setComment("Ordeal overwrote credentials in this file with asterisks.");
          }
        }
      }
    }
  }

  private static void append(byte[] block, ZipOutputStream zip, Path archive) throws IOException {
    zip.write(block);
    if (Files.size(archive) > MOST_COMPRESSED) {
      throw new TooLarge();
    }
  }

  private static void delete(Path archive) {
    try {
      Files.deleteIfExists(archive);
    } catch (IOException failure) {
      System.getLogger(KeptData.class.getName())
          .log(System.Logger.Level.WARNING, "cannot delete " + archive + ": " + failure);
    }
  }
}
