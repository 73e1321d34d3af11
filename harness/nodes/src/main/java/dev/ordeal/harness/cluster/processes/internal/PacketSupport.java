package dev.ordeal.harness.cluster.processes.internal;

import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.processes.ProcessBackend;
import dev.ordeal.harness.internal.platform.Platform;
import dev.ordeal.harness.internal.platform.Privilege;
import dev.ordeal.results.internal.environment.Setting;
import java.util.List;
import java.util.Optional;

/** Decides how a platform can give child processes their own addresses, and explains why not. */
public final class PacketSupport {
  /** The system property that selects a user namespace even for root. */
  public static final String USER_NAMESPACE = Setting.PACKETS_USERNS.property();

  private static final String CONTAINERS =
      "use ContainerBackend, whose packets() needs only a container engine";

  private final Platform platform;

  PacketSupport(Platform platform) {
    this.platform = platform;
  }

  /**
   * Returns why {@link ProcessBackend#packets} does not work on this machine, together with a fix,
   * or empty if it works. The check creates a network and destroys it again.
   */
  public static Optional<String> problem() {
    try {
      NodeNetwork.open(List.of("n1"), Platform.current()).close();
      return Optional.empty();
    } catch (SetupFailure failure) {
      return Optional.of(String.valueOf(failure.getMessage()));
    }
  }

  /** Returns the missing prerequisite with its fix, or empty if nothing is known to be missing. */
  Optional<String> obstacle() {
    if (!platform.isLinux()) {
      return Optional.of(platform.os() + " has no network namespaces; " + CONTAINERS);
    }
    var missing = platform.missing("bash", "unshare", "nsenter", "ip", "iptables-restore");
    return missing.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "the programs "
                + missing
                + " are missing; install the packages bash, util-linux, iproute2 and iptables, or "
                + CONTAINERS);
  }

  /** Returns the uplink that the user's privileges allow. */
  Uplink uplink() {
    return isPrivileged() ? new VethUplink(platform) : new RelayUplink(platform);
  }

  private boolean isPrivileged() {
    return platform.has(Privilege.SYS_ADMIN)
        && platform.has(Privilege.NET_ADMIN)
        && !Boolean.parseBoolean(Setting.PACKETS_USERNS.find().orElse(""));
  }

  /** Returns the fix for a failed attempt to create the network. */
  String fix() {
    if (isPrivileged()) {
      return "the kernel must support veth, bridges and iptables; otherwise " + CONTAINERS;
    }
    return restriction("kernel.apparmor_restrict_unprivileged_userns", "1", "0")
            .or(() -> restriction("kernel.unprivileged_userns_clone", "0", "1"))
            .or(() -> restriction("user.max_user_namespaces", "0", "10000"))
            .orElse(
                "without root, this requires user namespaces, which containers usually forbid, and"
                    + " util-linux 2.35 or later; run as root")
        + ", or "
        + CONTAINERS;
  }

  private Optional<String> restriction(String parameter, String forbids, String allows) {
    return platform
        .proc()
        .sysctl(parameter)
        .filter(forbids::equals)
        .map(value ->
            "this system restricts unprivileged user namespaces; allow them with"
                + " 'sudo sysctl -w %s=%s'".formatted(parameter, allows));
  }
}
