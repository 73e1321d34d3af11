package dev.ordeal.harness.internal.containers.nodes;

import com.github.dockerjava.api.model.Bind;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.Mount;
import com.github.dockerjava.api.model.MountType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Reads the mounts of a container from its engine's description. */
public final class ContainerMounts {
  /** Every container has this tmpfs, whether or not it is declared. */
  private static final String SHARED_MEMORY = "/dev/shm";

  private ContainerMounts() {}

  /** Returns the paths of the declared tmpfs mounts, in order. */
  public static List<String> tmpfs(HostConfig host) {
    var mounts =
        Objects.requireNonNullElse(host.getMounts(), List.<Mount>of()).stream()
            .filter(mount -> mount.getType() == MountType.TMPFS)
            .map(mount -> String.valueOf(mount.getTarget()));
    var folders = Objects.requireNonNullElse(host.getTmpFs(), Map.<String, String>of()).keySet();
    return Stream.concat(folders.stream(), mounts)
        .filter(path -> !path.equals(SHARED_MEMORY))
        .sorted()
        .toList();
  }

  /** Returns the paths of the declared mounts, except the volumes that go with their container. */
  static List<String> external(HostConfig host) {
    var paths = new ArrayList<>(tmpfs(host));
    for (Mount mount : Objects.requireNonNullElse(host.getMounts(), List.<Mount>of())) {
      if (!isAnonymous(mount)) {
        paths.add(String.valueOf(mount.getTarget()));
      }
    }
    for (Bind bind : Objects.requireNonNullElse(host.getBinds(), new Bind[0])) {
      paths.add(bind.getVolume().getPath());
    }
    return paths.stream().map(ContainerMounts::normalized).toList();
  }

  /** Returns whether a mount is a volume that is created and removed with its container. */
  static boolean isAnonymous(Mount mount) {
    return mount.getType() == MountType.VOLUME
        && Objects.requireNonNullElse(mount.getSource(), "").isEmpty();
  }

  /** Returns a path in a container as an absolute one, without redundant slashes. */
  static String normalized(String path) {
    return ("/" + path).replaceAll("/+", "/").replaceFirst("(?<=.)/$", "");
  }

  /** Returns whether a path in a container is a folder, or lies below it. */
  static boolean isWithin(String path, String folder) {
    return (normalized(path) + "/").startsWith(normalized(folder) + "/");
  }
}
