package dev.ordeal.harness.internal.containers.nodes;

import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.Mount;
import com.github.dockerjava.api.model.MountType;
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
}
