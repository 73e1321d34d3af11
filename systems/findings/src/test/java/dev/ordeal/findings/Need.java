package dev.ordeal.findings;

import dev.ordeal.harness.cluster.processes.internal.PacketSupport;
import dev.ordeal.harness.internal.disks.FuseSupport;
import dev.ordeal.harness.internal.platform.Architecture;
import dev.ordeal.harness.internal.platform.Platform;
import java.util.Optional;

/** A prerequisite of a trial; see {@link Needs}. */
enum Need {
  /** Linux, for a trial that inspects processes or starts a server as its distribution does. */
  LINUX,
  /** A POSIX shell, which starts the server. */
  SHELL,
  /** The platform of the PostgreSQL binaries that the build downloads. */
  POSTGRES,
  /** The user root, who can start a server as another user. */
  ROOT,
  /** {@code ProcessBackend.packets()}. */
  PACKETS,
  /** {@code withDisks()}. */
  DISKS;

  /** Returns what is missing together with a fix, or empty if nothing is. */
  Optional<String> problem(Platform platform) {
    return switch (this) {
      case LINUX -> unless(platform.isLinux(), "run this trial on Linux, not on " + platform.os());
      case SHELL -> unless(platform.isPosix(), "this trial needs sh: run it in WSL");
      case POSTGRES -> postgres(platform);
      case ROOT -> unless(platform.isRoot(), "this trial switches users: run it as root");
      case PACKETS -> PacketSupport.problem();
      case DISKS -> FuseSupport.problem();
    };
  }

  private static Optional<String> postgres(Platform platform) {
    if (!platform.isLinux() || platform.architecture() != Architecture.X86_64) {
      return Optional.of(
          "the PostgreSQL binaries are for Linux on x86-64, not for %s: run this trial there"
              .formatted(platform));
    }
    var missing =
        platform.isRoot()
            ? platform.missing("tar", "xz", "setpriv")
            : platform.missing("tar", "xz");
    return unless(missing.isEmpty(), "install " + missing + " (Debian: tar, xz-utils, util-linux)");
  }

  private static Optional<String> unless(boolean isMet, String problem) {
    return isMet ? Optional.empty() : Optional.of(problem);
  }
}
