package dev.ordeal.harness.failures;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.HotSpotDiagnosticMXBean.ThreadDumpFormat;
import dev.ordeal.harness.internal.platform.Platform;
import dev.ordeal.harness.internal.reaper.ReaperHandle;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A snapshot of the resources that this JVM holds, for detecting leaks: child processes, threads,
 * listening ports, and mounts in a given folder. It excludes the reaper, the reader of sockets and
 * the shared RPC event loop, which outlive a trial by design.
 */
record Remains(Set<String> all) {
  private static final Pattern THREAD = Pattern.compile("(?m)^#\\d+ \"ordeal-(?!rpc)[^\"]*\"");
  private static final String LISTENING = "0A";
  private static final int STATE = 3;
  private static final int INODE = 9;

  static Remains now(Path folder) throws IOException {
    var all = new TreeSet<String>();
    var reaper = ReaperHandle.shared().process();
    ProcessHandle.current()
        .descendants()
        .filter(child -> reaper == null || child.pid() != reaper.pid())
        .filter(child -> !child.info().commandLine().orElse("").endsWith(".KernelMain"))
        .forEach(child -> all.add("process " + child.pid() + " " + child.info().command()));
    addThreads(all);
    if (!Platform.current().isLinux()) {
      return new Remains(all);
    }
    addPorts(all);
    try (var mounts = Files.lines(Path.of("/proc/self/mountinfo"))) {
      mounts
          .filter(mount -> mount.contains(folder.toString()))
          .forEach(mount -> all.add("mount " + mount));
    }
    return new Remains(all);
  }

  /** Only a dump to a file has the virtual threads. */
  private static void addThreads(Set<String> all) throws IOException {
    Path dump = Files.createTempFile("threads", ".txt");
    Files.delete(dump);
    try {
      ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
          .dumpThreads(dump.toString(), ThreadDumpFormat.TEXT_PLAIN);
      THREAD.matcher(Files.readString(dump)).results().forEach(one -> all.add(one.group()));
    } finally {
      Files.deleteIfExists(dump);
    }
  }

  /** Adds this process's listening sockets, which proc(5) identifies by inode. */
  private static void addPorts(Set<String> all) throws IOException {
    var mine = new TreeSet<String>();
    try (var files = Files.newDirectoryStream(Path.of("/proc/self/fd"))) {
      for (Path file : files) {
        try {
          mine.add(Files.readSymbolicLink(file).toString());
        } catch (IOException closed) {
          // It was closed meanwhile.
        }
      }
    }
    for (String table : Set.of("/proc/self/net/tcp", "/proc/self/net/tcp6")) {
      try (var lines = Files.lines(Path.of(table))) {
        lines
            .map(line -> line.strip().split("\\s+"))
            .filter(fields -> fields.length > INODE && fields[STATE].equals(LISTENING))
            .filter(fields -> mine.contains("socket:[" + fields[INODE] + "]"))
            .forEach(fields -> all.add("port " + fields[1]));
      }
    }
  }

  /** Returns the resources in this snapshot that are not in {@code before}. */
  Set<String> since(Remains before) {
    return all.stream().filter(one -> !before.all.contains(one)).collect(Collectors.toSet());
  }
}
