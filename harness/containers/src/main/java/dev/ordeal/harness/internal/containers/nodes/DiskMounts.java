package dev.ordeal.harness.internal.containers.nodes;

import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.Mount;
import dev.ordeal.harness.internal.Folders;
import dev.ordeal.harness.internal.containers.engine.Engine;
import dev.ordeal.harness.internal.containers.engine.Images;
import dev.ordeal.harness.internal.containers.swarm.ContainerCleanup;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.testcontainers.containers.GenericContainer;

/**
 * Puts the data folder of one container, and the volumes of its image, on its fault-injecting disk.
 * The engine would otherwise keep each volume on an ordinary disk, even one below the data folder.
 *
 * <p>The root of the disk is the data folder. If a volume lies outside that, the root of the disk
 * stands for the root of the container instead.
 */
final class DiskMounts {
  private final Engine engine;
  private final Map<String, String> labels;
  private final Path disk;
  private final String data;
  private final String root;

  /** The folders to mount, each with the image whose volume it is. */
  private final SortedMap<String, Optional<String>> folders = new TreeMap<>();

  /**
   * Lays out a disk.
   *
   * @param labels mark the containers that belong to the cluster
   * @param images the images of all versions of the node, beginning with the initial one
   */
  DiskMounts(
      Engine engine, Map<String, String> labels, Path disk, String data, List<String> images) {
    this.engine = engine;
    this.labels = labels;
    this.disk = disk;
    this.data = ContainerMounts.normalized(data);
    for (String image : images) {
      for (String volume : new Images(engine).volumes(image)) {
        folders.putIfAbsent(ContainerMounts.normalized(volume), Optional.of(image));
      }
    }
    folders.putIfAbsent(this.data, Optional.empty());
    boolean isAllData = folders.keySet().stream().allMatch(this::isData);
    root = isAllData ? this.data : "/";
  }

  private boolean isData(String path) {
    return ContainerMounts.isWithin(path, data);
  }

  /** Returns the place of the container's data folder on the disk. */
  Path dataFolder() {
    return onDisk(data);
  }

  private Path onDisk(String path) {
    return Path.of(disk.toString(), path.substring(root.length()));
  }

  /** Adds the mounts to a container that has not been created yet. */
  void addTo(GenericContainer<?> container) {
    container.withCreateContainerCmdModifier(this::mount);
  }

  /** Replaces anonymous volumes. Any other mount of the user's stays in place of a volume. */
  private void mount(CreateContainerCmd command) {
    HostConfig host = Objects.requireNonNull(command.getHostConfig());
    var mounts = new ArrayList<>(Objects.requireNonNullElse(host.getMounts(), List.<Mount>of()));
    mounts.removeIf(
        mount -> ContainerMounts.isAnonymous(mount) && isOnDisk(String.valueOf(mount.getTarget())));
    List<String> taken = ContainerMounts.external(host);
    for (String folder : folders.keySet()) {
      if (folder.equals(data) || !taken.contains(folder)) {
        mounts.add(SharedFolder.writable(onDisk(folder), folder).mount());
      }
    }
    host.withMounts(mounts);
  }

  private boolean isOnDisk(String path) {
    return folders.keySet().stream().anyMatch(folder -> ContainerMounts.isWithin(path, folder));
  }

  /** Creates the folders that a new or erased disk lacks. A volume begins as its image has it. */
  void prepare() {
    var missing = new TreeMap<>(folders);
    missing.keySet().removeIf(folder -> Files.isDirectory(onDisk(folder)));
    try {
      for (var folder : missing.entrySet()) {
        Path target = onDisk(folder.getKey());
        if (Files.notExists(target)) {
          Files.createDirectories(target);
          Files.setAttribute(target, "unix:mode", 0777);
          var content = folder.getValue().flatMap(image -> read(image, folder.getKey()));
          if (content.isPresent()) {
            content.get().extractTo(target);
          }
          Folders.forceAll(target);
          syncParents(target);
        }
      }
    } catch (IOException failure) {
      throw new UncheckedIOException("cannot create the volumes in " + disk, failure);
    }
  }

  private Optional<FolderCopy> read(String image, String folder) {
    String id =
        engine.call(
            "reading the volumes of " + image,
            () ->
                engine
                    .client()
                    .createContainerCmd(image)
                    .withCmd("never-started")
                    .withLabels(labels)
                    .exec()
                    .getId());
    try {
      return FolderCopy.of(engine, id, folder);
    } finally {
      ContainerCleanup.removeContainers(engine, List.of(id));
    }
  }

  /** Makes the files durable that the engine has copied to these paths of a new container. */
  void sync(Collection<String> paths) {
    try {
      for (String path : paths) {
        String absolute = ContainerMounts.normalized(path);
        if (isOnDisk(absolute) && Files.exists(onDisk(absolute))) {
          Folders.forceAll(onDisk(absolute));
          syncParents(onDisk(absolute));
        }
      }
    } catch (IOException failure) {
      throw new UncheckedIOException("cannot sync the given files in " + disk, failure);
    }
  }

  private void syncParents(Path file) throws IOException {
    for (Path up = file.getParent(); up != null && up.startsWith(disk); up = up.getParent()) {
      Folders.force(up);
    }
  }
}
