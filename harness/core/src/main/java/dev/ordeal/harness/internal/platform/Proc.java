package dev.ordeal.harness.internal.platform;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The Linux process file system, see proc(5). On other systems its paths do not exist.
 *
 * @param root the mount point; tests pass a folder of their own
 */
public record Proc(Path root) {
  /** The folder at which Linux mounts it. */
  public static final String MOUNT_POINT = "/proc";

  /** A process file system that does not exist, as on macOS and Windows. */
  public static final Proc ABSENT = new Proc(Path.of("/proc/absent"));

  /** The process file system of this machine, which is {@link #ABSENT} except on Linux. */
  public static final Proc LOCAL = Os.CURRENT == Os.LINUX ? new Proc(Path.of(MOUNT_POINT)) : ABSENT;

  /** Returns the path of a file such as {@code net/tcp} in a Linux container, on any host. */
  public static String inContainer(String file) {
    return "/proc/" + file;
  }

  /** Returns whether the file system is mounted. */
  public boolean exists() {
    return Files.exists(path("self/status"));
  }

  /** Returns the folder of a process or thread. */
  public Path of(long pid) {
    return path(Long.toString(pid));
  }

  /** Returns the path of a file such as {@code self/mounts}. */
  public Path path(String file) {
    return root.resolve(file);
  }

  /** Returns the lines of a file such as {@code net/route}, or none if it cannot be read. */
  public List<String> lines(String file) {
    try {
      return Files.readAllLines(path(file), StandardCharsets.ISO_8859_1);
    } catch (IOException unreadable) {
      return List.of();
    }
  }

  /**
   * Returns the command line of a process, or an empty string if it has ended. On Linux, {@code
   * ProcessHandle.Info} has only the first 4,096 bytes, which a class path can fill.
   */
  public String commandLine(ProcessHandle process) {
    return exists()
        ? String.join("\n", lines(process.pid() + "/cmdline")).replace('\0', ' ').strip()
        : process.info().commandLine().orElse("");
  }

  /** Returns a variable of a process's environment, unless it has ended or is another user's. */
  public Optional<String> variable(long pid, String name) {
    return Stream.of(String.join("\n", lines(pid + "/environ")).split("\0"))
        .filter(entry -> entry.startsWith(name + "="))
        .findFirst()
        .map(entry -> entry.substring(name.length() + 1));
  }

  /** Returns a kernel parameter such as {@code user.max_user_namespaces}, if it exists. */
  public Optional<String> sysctl(String name) {
    return lines("sys/" + name.replace('.', '/')).stream().findFirst().map(String::strip);
  }

  /** Returns this process's effective id; {@code kind} is {@code Uid} or {@code Gid}. */
  public String effectiveId(String kind) {
    return status(kind).orElseThrow().split("\\s+", -1)[1];
  }

  /** Returns a field of this process's status, such as {@code CapEff}, if it exists. */
  Optional<String> status(String field) {
    return lines("self/status").stream()
        .filter(line -> line.startsWith(field + ":"))
        .findFirst()
        .map(line -> line.substring(field.length() + 1).strip());
  }
}
