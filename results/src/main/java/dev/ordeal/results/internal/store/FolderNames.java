package dev.ordeal.results.internal.store;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.regex.Pattern;

/**
 * Builds and validates the names of the directories in which runs are stored. A valid name cannot
 * refer to a path outside the results directory.
 */
public final class FolderNames {
  public static final String LATEST = "latest";
  private static final int MAX_LENGTH = 100;
  private static final Pattern SAFE = Pattern.compile("[A-Za-z0-9_-][A-Za-z0-9._-]*");
  private static final Pattern TIME =
      Pattern.compile("\\d{4,}-\\d{2}-\\d{2}T\\d{2}\\.\\d{2}\\.\\d{2}\\.\\d{3}Z");
  private static final DateTimeFormatter FORMAT =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH.mm.ss.SSS'Z'").withZone(ZoneOffset.UTC);

  private FolderNames() {}

  /**
   * Converts a trial name to a directory name. Each run of characters other than letters, digits,
   * dots, dashes and underscores becomes a dash.
   */
  public static String folder(String trial) {
    String safe = trial.replaceAll("[^A-Za-z0-9._-]+", "-").replaceFirst("^\\.+", "_");
    safe = safe.substring(0, Math.min(MAX_LENGTH, safe.length()));
    if (safe.isEmpty()) {
      return "_";
    }
    return safe.equals(LATEST) ? "_" + safe : safe;
  }

  public static String time(Instant instant) {
    return FORMAT.format(instant);
  }

  /** Parses the time in the name of a run directory. */
  static Instant instant(String name) {
    return FORMAT.parse(name, Instant::from);
  }

  public static boolean isTrial(String name) {
    return SAFE.matcher(name).matches() && !name.equals(LATEST);
  }

  /**
   * Returns whether a name is a valid timestamp for a run directory; a 13th month, for example, is
   * not.
   */
  public static boolean isTime(String name) {
    try {
      return TIME.matcher(name).matches() && instant(name).isAfter(Instant.MIN);
    } catch (DateTimeException never) {
      return false;
    }
  }
}
