package dev.ordeal.harness.internal.containers.nodes;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import com.github.dockerjava.api.exception.NotFoundException;
import dev.ordeal.harness.internal.containers.engine.Engine;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.images.builder.Transferable;

/** A copy of a container's folder, with owners and permissions, for the container's successor. */
final class FolderCopy implements Transferable {
  private final String folder;
  private final byte[] archive;

  /** The paths that the successor gets from elsewhere. */
  private final List<String> omitted;

  private FolderCopy(String folder, byte[] archive, List<String> omitted) {
    this.omitted = omitted;
    this.folder = folder;
    this.archive = archive;
  }

  /** Reads a folder of a container, or returns empty if the container has no such folder. */
  static Optional<FolderCopy> of(Engine engine, String container, String folder) {
    return engine.call(
        "copying " + folder,
        () -> {
          try (var in = engine.client().copyArchiveFromContainerCmd(container, folder).exec()) {
            return Optional.of(new FolderCopy(folder, in.readAllBytes(), List.of()));
          } catch (NotFoundException none) {
            return Optional.empty();
          }
        });
  }

  /** Makes a container that has not been created yet start with this folder, except some paths. */
  void into(GenericContainer<?> container, List<String> exceptions) {
    container.withCopyToContainer(new FolderCopy(folder, archive, exceptions), folder);
  }

  /** Writes the folder, with its owners and permissions, into an empty folder of this machine. */
  void extractTo(Path target) throws IOException {
    Path root = target.toRealPath();
    try (var in = new TarArchiveInputStream(new ByteArrayInputStream(archive))) {
      for (TarArchiveEntry entry; (entry = in.getNextEntry()) != null; ) {
        Path file = below(root, entry.getName());
        if (entry.isDirectory()) {
          Files.createDirectories(file);
        } else if (file.equals(root)) {
          return;
        } else if (entry.isSymbolicLink()) {
          Files.createSymbolicLink(file, Path.of(entry.getLinkName()));
        } else if (entry.isLink()) {
          Files.createLink(file, below(root, entry.getLinkName()));
        } else {
          Files.copy(in, file);
        }
        Files.setAttribute(file, "unix:uid", (int) entry.getLongUserId(), NOFOLLOW_LINKS);
        Files.setAttribute(file, "unix:gid", (int) entry.getLongGroupId(), NOFOLLOW_LINKS);
        if (!Files.isSymbolicLink(file)) {
          Files.setAttribute(file, "unix:mode", entry.getMode());
        }
      }
    }
  }

  /** Returns the place of an archive's entry, and throws if that would be outside the root. */
  private static Path below(Path root, String name) throws IOException {
    Path file = root.resolve(name.replaceFirst("^[^/]+/?", "")).normalize();
    if (!file.equals(root)
        && !Objects.requireNonNull(file.getParent()).toRealPath().startsWith(root)) {
      throw new IOException(name + " lies outside the folder of its archive");
    }
    return file;
  }

  @Override
  public long getSize() {
    return archive.length;
  }

  /** The names in the engine's archive begin with the last part of the folder's path. */
  @Override
  public void transferTo(TarArchiveOutputStream out, String destination) {
    String parent = folder.replaceFirst("[^/]+/*$", "").replaceFirst("^/+", "");
    try (var in = new TarArchiveInputStream(new ByteArrayInputStream(archive))) {
      for (TarArchiveEntry entry; (entry = in.getNextEntry()) != null; ) {
        String path = parent + entry.getName();
        if (omitted.stream().anyMatch(other -> ContainerMounts.isWithin(path, other))) {
          continue;
        }
        entry.setName(path);
        if (entry.isLink()) {
          entry.setLinkName(parent + entry.getLinkName());
        }
        out.putArchiveEntry(entry);
        in.transferTo(out);
        out.closeArchiveEntry();
      }
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }
}
