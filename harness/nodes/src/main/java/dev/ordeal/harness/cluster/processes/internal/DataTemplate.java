package dev.ordeal.harness.cluster.processes.internal;

import dev.ordeal.harness.internal.Folders;
import dev.ordeal.harness.internal.reaper.AbandonedData;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A copy of a node's data as its initialization left it. It lasts only as long as this JVM, because
 * the result also depends on the installed version and on settings of the machine.
 */
final class DataTemplate {
  private static final System.Logger LOG = System.getLogger(DataTemplate.class.getName());
  private static final Map<Object, DataTemplate> ALL = new ConcurrentHashMap<>();

  private @Nullable Path saved;
  private int files;

  private DataTemplate() {}

  /** Returns the template for the inputs of an initialization. */
  static DataTemplate of(Object inputs) {
    return ALL.computeIfAbsent(inputs, any -> new DataTemplate());
  }

  /** Creates a folder from this template, or else by the initialization. */
  synchronized void create(Path folder, Runnable initialization) throws IOException {
    try {
      // A cleaner of the temporary directory may have deleted some files.
      if (saved != null && copy(saved, folder) == files) {
        return;
      }
    } catch (IOException | UncheckedIOException failure) {
      LOG.log(System.Logger.Level.DEBUG, "cannot copy " + saved, failure);
    }
    Folders.delete(folder);
    initialization.run();
    try {
      Path parent = Files.createTempDirectory("ordeal-template-");
      AbandonedData.entrust(parent);
      files = copy(folder, parent.resolve("data"));
      saved = parent.resolve("data");
    } catch (IOException | UncheckedIOException failure) {
      LOG.log(System.Logger.Level.DEBUG, "cannot keep a copy of " + folder, failure);
    }
  }

  /** Copies a tree with its owners and permissions, and returns the number of its entries. */
  private static int copy(Path from, Path to) throws IOException {
    try (var tree = Files.walk(from)) {
      List<Path> all = tree.toList();
      for (Path file : all) {
        Files.copy(
            file,
            to.resolve(from.relativize(file)),
            StandardCopyOption.COPY_ATTRIBUTES,
            LinkOption.NOFOLLOW_LINKS);
      }
      return all.size();
    }
  }
}
