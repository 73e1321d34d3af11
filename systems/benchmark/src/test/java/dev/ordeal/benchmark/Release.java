package dev.ordeal.benchmark;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * A pinned release of an application in a registry. Its dependencies are as its makers declare
 * them.
 *
 * @param commands install the release; {@code HOME} stands for its folder
 */
record Release(String name, String version, List<String> commands) {
  private Release(String name, String version, String command) {
    this(name, version, List.of(command));
  }

  /** Returns an npm package, whose programs are installed in {@code node_modules/.bin}. */
  static Release npm(String name, String version) {
    String options = "--ignore-scripts --no-audit --no-fund --no-update-notifier";
    return new Release(
        name, version, "npm install --prefix HOME %s %s@%s".formatted(options, name, version));
  }

  /** Returns a package of conda-forge, whose programs are installed in {@code bin}. */
  static Release conda(String name, String version) {
    String command = "micromamba create -y -q -p HOME --override-channels -c conda-forge %s=%s";
    return new Release(name, version, command.formatted(name, version));
  }

  /**
   * Returns {@code group:name:version[:jar:classifier]}, which is installed as {@code name.jar}.
   */
  static Release maven(String artifact) {
    String[] parts = artifact.split(":");
    String options = "-DoutputDirectory=HOME -Dmdep.stripVersion -Dmdep.stripClassifier";
    return new Release(
        parts[1],
        parts[2],
        "mvn -B -q %s:copy %s -Dartifact=%s".formatted(Libraries.PLUGIN, options, artifact));
  }

  /** Returns a copy that also extracts a file from an installed archive into the folder. */
  Release extracting(String archive, String entry) {
    String unzip = "unzip -qoj HOME/%s %s -d HOME".formatted(archive, entry);
    return new Release(name, version, Stream.concat(commands.stream(), Stream.of(unzip)).toList());
  }

  /** Returns the folder of this release in the cache, and installs it there on first use. */
  Path install() {
    Path home = Libraries.CACHE.resolve(name + "-" + version).toAbsolutePath();
    try {
      installOnce(home, commands);
      return home;
    } catch (IOException failure) {
      throw new UncheckedIOException("cannot install " + name + " with: " + commands, failure);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(interrupted);
    }
  }

  /** Installs in place under a lock, because a conda environment cannot be moved. */
  private static synchronized void installOnce(Path home, List<String> commands)
      throws IOException, InterruptedException {
    Path work = Files.createDirectories(Path.of(home + ".install"));
    try (var lock = FileChannel.open(work.resolve("lock"), CREATE, WRITE)) {
      lock.lock();
      Path marker = home.resolve(".installed");
      if (!Files.exists(marker)) {
        for (String command : commands) {
          var words = Stream.of(command.split(" ")).map(word -> word.replace("HOME", "" + home));
          Libraries.execute(work, words.toList());
        }
        Files.createFile(marker);
      }
    }
  }
}
