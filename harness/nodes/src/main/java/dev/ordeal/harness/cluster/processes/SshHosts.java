package dev.ordeal.harness.cluster.processes;

import dev.ordeal.harness.internal.hosts.HostSettings;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * Linux machines on which nodes run as processes, and which Ordeal reaches with the {@code ssh}
 * command. Each method returns a changed copy.
 *
 * <pre>{@code
 * Stack.of(etcd).on(SshHosts.of("db1", "db2", "db3"))
 * }</pre>
 *
 * <p>A host needs {@code sshd}, bash 4.2 and the usual GNU tools. The login must be root, or have
 * {@code sudo} without a password for {@code nft}, or for {@code iptables} and {@code ip6tables}.
 * The user's OpenSSH configuration, agent and {@code known_hosts} apply. Nothing prompts: an
 * unknown or changed host key is a setup failure.
 *
 * <p>The nodes are dealt out to the hosts in turn, and listen on the hosts' own addresses. Each run
 * has a folder, processes and firewall chains of its own. A host removes them when the run ends,
 * when the test's JVM dies, or when it has not heard from that JVM for 30 s.
 *
 * <p>The hosts' firewalls admit only the run's hosts and the test's machine to the nodes' ports. A
 * declared port is closed before its node starts. Any other port is closed when the node becomes
 * ready, or about 5 s after it was opened, whichever comes first.
 *
 * <p>The folder is named {@code ordeal-TOKEN}, where the token identifies the run. The names of the
 * run's firewall chains contain the same token.
 *
 * <p>A program with a relative path, and the classes of a {@link JavaCommand}, are uploaded. Any
 * other program is the host's; see {@link #upload} and {@link #install}. If a host has no {@code
 * java}, it gets a copy of the test's runtime, which must then be for its platform.
 *
 * <p>A partition covers one IP address of each host, and is rejected for a node that has reached a
 * peer at another address. On an undeclared port, Ordeal can miss such traffic if it uses UDP or
 * short connections, and that traffic then crosses the partition.
 */
public final class SshHosts {
  private final HostSettings settings;

  private SshHosts(HostSettings settings) {
    this.settings = settings;
  }

  /**
   * Returns the hosts with these names. The setting {@code ordeal.hosts} replaces the names.
   *
   * @param host a destination of {@code ssh}, such as {@code db1} or {@code ssh://me@db1:2222}
   * @throws IllegalArgumentException if a name is malformed or repeated
   */
  public static SshHosts of(String host, String... others) {
    return new SshHosts(
        HostSettings.of(Stream.concat(Stream.of(host), Stream.of(others)).toList()));
  }

  /**
   * Returns a copy that uses this file in place of {@code ~/.ssh/config}, as {@code ssh -F} does.
   */
  public SshHosts config(Path file) {
    return new SshHosts(settings.withConfig(file));
  }

  /**
   * Returns a copy in which the nodes of a host listen on this IPv4 address. The default is the
   * address on which the host has accepted the SSH connection.
   *
   * @throws IllegalArgumentException if the host is not one of these
   */
  public SshHosts address(String host, String address) {
    return new SshHosts(settings.withAddress(host, address));
  }

  /**
   * Returns a copy whose runs keep their programs and data below this folder of each host. It must
   * exist, and allow programs to run. The default is {@code /var/tmp}.
   */
  public SshHosts folder(String folder) {
    return new SshHosts(settings.withFolder(folder));
  }

  /**
   * Returns a copy that uploads a file or folder to each host, under its last name. The folder of
   * the uploads comes first on the nodes' {@code PATH}. Wherever a command, an environment variable
   * or a file of a node has the absolute local path, the node gets the path of the copy.
   *
   * <p>The folders named {@code bin} or {@code sbin} in the first three levels of the uploads come
   * next on the {@code PATH}. If a node runs a program of the host that has the name of an uploaded
   * one, the trial ends with an error. To use the host's program, put its absolute path into the
   * node's command or environment.
   *
   * @throws IllegalArgumentException if another upload has the same last name
   */
  public SshHosts upload(Path local) {
    return new SshHosts(settings.withUpload(local));
  }

  /**
   * Returns a copy that runs a script with {@code bash -e} on each host, after the uploads and
   * before the nodes of each cluster start. It runs in the folder of the uploads, for at most 15
   * minutes. Ordeal does not undo what it changes elsewhere. A failure is a setup failure.
   */
  public SshHosts install(String script) {
    return new SshHosts(settings.withInstall(script));
  }

  /**
   * @hidden
   */
  public HostSettings settings() {
    return settings;
  }

  /** Returns the names of the hosts, separated by commas. */
  @Override
  public String toString() {
    return String.join(",", settings.names());
  }
}
