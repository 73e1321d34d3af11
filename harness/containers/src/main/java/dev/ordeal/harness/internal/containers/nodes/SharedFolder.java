package dev.ordeal.harness.internal.containers.nodes;

import com.github.dockerjava.api.model.Mount;
import com.github.dockerjava.api.model.MountType;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.testcontainers.containers.GenericContainer;

/**
 * A folder of this machine that is bind-mounted into a container. It uses Docker's mount API rather
 * than the legacy bind option, so that a container engine on another machine, where the folder does
 * not exist, reports an error.
 */
record SharedFolder(Mount mount) {
  private static final String NOT_THERE = "bind source path does not exist";

  static SharedFolder writable(Path folder, String target) {
    return new SharedFolder(
        new Mount()
            .withType(MountType.BIND)
            .withSource(folder.toAbsolutePath().toString())
            .withTarget(target));
  }

  static SharedFolder readOnly(Path folder, String target) {
    return new SharedFolder(writable(folder, target).mount().withReadOnly(true));
  }

  /** Adds this mount to a container that is not yet created. */
  void into(GenericContainer<?> container) {
    container.withCreateContainerCmdModifier(command -> {
      var host = Objects.requireNonNull(command.getHostConfig());
      var mounts = new ArrayList<>(Objects.requireNonNullElse(host.getMounts(), List.of()));
      mounts.add(mount);
      host.withMounts(mounts);
    });
  }

  /** Returns an explanation if an engine's error says that a mount's source does not exist. */
  static Optional<String> unseen(String words) {
    return words.contains(NOT_THERE)
        ? Optional.of(
            "the engine cannot find a file to mount ("
                + words
                + "): it does not exist, or the engine cannot access this machine's files. Bind"
                + " mounts, secrets, points, .withDisks() and .withClocks() require an engine on"
                + " this machine. If the tests run in a container, mount their project and"
                + " temporary folders from the engine's machine at the same paths")
        : Optional.empty();
  }
}
