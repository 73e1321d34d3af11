package dev.ordeal.harness.cluster.disks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * Checks whether this process can mount a FUSE file system, which disk faults require.
 *
 * @hidden
 */
@API(status = API.Status.INTERNAL)
public final class FuseSupport {
  private static final Path DEVICE = Path.of("/dev/fuse");
  private static final Path STATUS = Path.of("/proc/self/status");
  private static final long CAP_SYS_ADMIN = 1L << 21;

  private FuseSupport() {}

  /**
   * Returns the reason why this process cannot mount a FUSE file system, together with a fix, or
   * empty if it can. The check does not mount anything.
   */
  public static Optional<String> problem() {
    if (!Files.exists(STATUS)) {
      return Optional.of("disk faults require Linux; on this system, use the simulated backend");
    }
    if (!Files.exists(DEVICE)) {
      return Optional.of(
          "disk faults require FUSE, but /dev/fuse does not exist; run modprobe fuse, or, in a"
              + " container, add --device /dev/fuse --cap-add SYS_ADMIN");
    }
    if (!mayMount() || !Files.isReadable(DEVICE) || !Files.isWritable(DEVICE)) {
      return Optional.of(
          "disk faults require permission to mount (CAP_SYS_ADMIN) and to open /dev/fuse; run as"
              + " root, or use the simulated backend");
    }
    if (!onPath("mount") || !onPath("umount") || !Files.isExecutable(Path.of("/bin/sh"))) {
      return Optional.of("disk faults require sh, mount and umount; install util-linux");
    }
    return Optional.empty();
  }

  private static boolean mayMount() {
    try (Stream<String> lines = Files.lines(STATUS)) {
      return lines
          .filter(line -> line.startsWith("CapEff:"))
          .mapToLong(line -> Long.parseUnsignedLong(line.substring(7).strip(), 16))
          .anyMatch(capabilities -> (capabilities & CAP_SYS_ADMIN) != 0);
    } catch (IOException unreadable) {
      return false;
    }
  }

  private static boolean onPath(String program) {
    return Stream.of("/bin", "/sbin", "/usr/bin", "/usr/sbin")
        .anyMatch(folder -> Files.isExecutable(Path.of(folder, program)));
  }
}
