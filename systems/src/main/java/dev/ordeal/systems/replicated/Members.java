package dev.ordeal.systems.replicated;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The cluster's membership configurations, each stored under the index of the log entry that
 * introduced it. A node uses the latest configuration in its log, whether or not it is committed
 * (Ongaro 2014, section 4.1).
 */
public final class Members {
  private final TreeMap<Long, List<String>> byEntry = new TreeMap<>();

  /**
   * Creates the cluster membership with only its initial members, for a log that contains no
   * membership change yet.
   */
  public Members(List<String> initial) {
    byEntry.put(0L, initial);
  }

  /** Records the configuration of a log entry, or of a snapshot that ends at that entry. */
  void set(long entry, List<String> members) {
    byEntry.put(entry, members);
  }

  /** Replaces all configurations with that of a snapshot. */
  void restart(long entry, List<String> members) {
    byEntry.clear();
    byEntry.put(entry, members);
  }

  /** Removes the configurations at or after the given index. */
  void truncate(long from) {
    byEntry.tailMap(from).clear();
  }

  /** Returns the current members. */
  public List<String> current() {
    return byEntry.lastEntry().getValue();
  }

  /** Returns the log index of the current configuration, or 0 for the initial one. */
  public long version() {
    return byEntry.lastKey();
  }

  /**
   * Returns the membership configuration that is in effect at the given log index, together with
   * the index of the entry that introduced it.
   */
  public Map.Entry<Long, List<String>> upTo(long entry) {
    Map.Entry<Long, List<String>> known = byEntry.floorEntry(entry);
    return known == null ? byEntry.firstEntry() : known;
  }
}
