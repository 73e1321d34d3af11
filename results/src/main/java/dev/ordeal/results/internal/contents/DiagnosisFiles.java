package dev.ordeal.results.internal.contents;

import java.time.Duration;

/** The names of the optional files in a run directory that help to diagnose a failure. */
public final class DiagnosisFiles {
  /** Exists only for a stuck system. Maps the name of each JVM node to an object. */
  public static final String THREADS = "threads.json";

  /** The field of that object that lists the threads that have ended since the run began. */
  public static final String ENDED = "ended";

  /** Follows a node's name in the name of its thread dump. */
  public static final String DUMP = ".threads.txt";

  /**
   * Follows a node's name in the name of its log's index. A line {@code OFFSET MILLIS} means that
   * the bytes from this offset on were logged after this time since the epoch.
   */
  public static final String TIMES = ".times";

  /**
   * Exists only for real nodes with a declared leader. A line {@code NANOS NODE...} means that
   * these nodes, if any, were found to lead at this time of the history, and until the next line.
   */
  public static final String LEADERS = "leaders.txt";

  /** The interval at which the index is sampled, and so its precision. */
  public static final Duration TIMES_INTERVAL = Duration.ofMillis(50);

  private DiagnosisFiles() {}
}
