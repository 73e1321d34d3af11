package dev.ordeal.harness.internal.supervision;

import dev.ordeal.harness.internal.Waiting;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The threads of a node's JVM.
 *
 * @param names the names of the threads, which Linux truncates to 15 bytes
 */
public record JvmThreads(List<String> names, Dump dump) {
  /** The time limit of a dump. */
  public static final Duration DUMPING = Duration.ofSeconds(10);

  /** Ends a complete dump that the JVM has printed itself. */
  public static final String LAST_LINE = "JNI global ref";

  /** A thread that every HotSpot JVM has. */
  public static final String VM_THREAD = "VM Thread";

  /** Matches the last hexadecimal digit of a signal mask that contains SIGQUIT. */
  public static final String QUIT_DIGIT = "[4567cdef]";

  private static final Duration POLL = Duration.ofMillis(50);
  private static final int DUMP_BYTES = 8 << 20;
  private static final String FIRST_LINE = "Full thread dump";

  /** Takes thread dumps in HotSpot's format. */
  public interface Dump {
    String take() throws IOException;
  }

  /** The capability of a cluster to find the JVMs of its nodes. */
  public interface Finder {
    /** Returns the JVM of a node, or empty if it is down or has none that can be dumped. */
    Optional<JvmThreads> of(String node);
  }

  /**
   * Returns the threads of another JVM.
   *
   * @param requestDump sends SIGQUIT, on which the JVM prints a thread dump to its standard output
   * @param log the file that receives that output
   */
  public static JvmThreads signalled(List<String> names, Runnable requestDump, Path log) {
    return new JvmThreads(names, () -> printed(requestDump, log));
  }

  private static String printed(Runnable requestDump, Path file) throws IOException {
    long from = Files.size(file);
    long began = System.nanoTime();
    requestDump.run();
    while (true) {
      Waiting.pause(POLL);
      String text;
      try (var log = Files.newInputStream(file)) {
        log.skipNBytes(from);
        text = new String(log.readNBytes(DUMP_BYTES), StandardCharsets.UTF_8);
      }
      int first = text.indexOf(FIRST_LINE);
      boolean isLate = System.nanoTime() - began > DUMPING.toNanos();
      if (first >= 0 && (isLate || text.indexOf(LAST_LINE, first) >= 0)) {
        return text.substring(first);
      }
      if (isLate) {
        throw new IOException("the JVM printed none; its standard output may be redirected");
      }
    }
  }

  /**
   * Returns whether a process is a JVM that handles SIGQUIT. The signal would end any other
   * process, and also a JVM that runs with {@code -Xrs}.
   *
   * @param caught the mask of the signals that the process catches
   */
  public static boolean isDumpable(List<String> names, String caught) {
    return names.contains(VM_THREAD) && caught.strip().matches(".*" + QUIT_DIGIT);
  }
}
