package dev.ordeal.harness.internal.hosts;

import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.internal.classpath.FolderJar;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Copies files of this machine to a host, over one connection. */
final class Upload {
  /** Writes one part of the upload. */
  private interface Part {
    void writeTo(OutputStream out) throws IOException;
  }

  private final List<Part> parts = new ArrayList<>();

  /** Adds a file, or a folder with its contents. Links are followed, and broken ones left out. */
  void add(Path local, String remote, Predicate<Path> isWanted) {
    addFolder(remote.substring(0, remote.lastIndexOf('/')));
    parts.add(out -> {
      try (var all = Files.walk(local, FileVisitOption.FOLLOW_LINKS)) {
        for (Path path : all.filter(isWanted).toList()) {
          write(out, path, remote + suffix(local, path));
        }
      }
    });
  }

  /** Returns the path from a folder to a file in it, with a slash before each name. */
  static String suffix(Path folder, Path file) {
    String relative = folder.relativize(file).toString().replace(File.separatorChar, '/');
    return relative.isEmpty() ? "" : "/" + relative;
  }

  /** Adds a folder of classes as a jar, which saves a process on the host for each file. */
  void addAsJar(Path folder, String remote) {
    addFolder(remote.substring(0, remote.lastIndexOf('/')));
    parts.add(out -> {
      var jar = new ByteArrayOutputStream();
      FolderJar.write(folder, jar);
      header(out, "f", jar.size(), remote);
      jar.writeTo(out);
    });
  }

  private void addFolder(String remote) {
    parts.add(out -> header(out, "d", 0, remote));
  }

  private static void write(OutputStream out, Path local, String remote) throws IOException {
    if (Files.isDirectory(local)) {
      header(out, "d", 0, remote);
    } else if (Files.isRegularFile(local)) {
      long size = Files.size(local);
      header(out, Files.isExecutable(local) ? "x" : "f", size, remote);
      if (Files.copy(local, out) != size) {
        throw new IOException(local + " has changed meanwhile");
      }
    }
  }

  private static void header(OutputStream out, String mode, long size, String path)
      throws IOException {
    out.write((mode + "\0" + size + "\0" + path + "\0").getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Copies what has been added, if anything.
   *
   * @throws SetupFailure if that fails
   */
  void sendTo(HostConnection host) {
    if (parts.isEmpty()) {
      return;
    }
    try (var channel = host.channel("receive", List.of())) {
      try {
        for (Part part : parts) {
          part.writeTo(channel.output());
        }
        channel.finish();
      } catch (IOException | UncheckedIOException failure) {
        String errors = channel.errors();
        throw new SetupFailure(
            "cannot upload to " + host.name() + ": " + (errors.isEmpty() ? failure : errors),
            failure);
      }
    }
  }
}
