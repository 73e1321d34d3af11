package dev.ordeal.checkers.internal.events;

import java.util.List;
import java.util.stream.Stream;

/**
 * The reasons for an unconfirmed fault on which a decision depends. A history stores a reason as
 * the probe's observation, so these texts are part of the file format.
 */
public enum ProbeReason {
  /** The probe was still running when its fault was healed. */
  UNFINISHED("the probe had not finished yet; let the fault last longer"),
  /** The heal will report whether the fault took effect. */
  AT_HEAL("the effect is checked when the fault is healed"),
  /** A read-only failover had nothing to reject. */
  ONLY_READS(
      "the read-only connections carried only reads; if the application also writes, make the"
          + " workload do that more often"),
  /** A read-only failover met idle links. */
  NO_REQUESTS(
      "no read-only connection carried a request: the links were idle; let the fault last longer"),
  /** The node has files, but none with such a path. */
  NO_FILE("no file in the data folder matches the pattern"),
  /** The matching files are empty, or equal their older versions. */
  NO_DATA("the matching files had no data to damage, or had not changed"),
  /** Any other observation, or none. */
  OTHER("");

  private final String text;

  ProbeReason(String text) {
    this.text = text;
  }

  /** Returns the reason that an observation stands for. */
  public static ProbeReason of(String observation) {
    return Stream.of(values())
        .filter(one ->
            one.text.equals(observation) || (one == NO_FILE && observation.startsWith(one.text)))
        .findAny()
        .orElse(OTHER);
  }

  /** Returns the part of an observation that names a target whose files are unchanged. */
  public static String intact(String node) {
    return "the files of " + node + " are intact";
  }

  /** Returns whether an observation has the part {@link #intact} for a node. */
  public static boolean namesIntact(String observation, String node) {
    return List.of(observation.split("; ")).contains(intact(node));
  }

  /** Returns whether the system gave the fault nothing to affect. */
  public boolean hadNothingToAffect() {
    return this == ONLY_READS || this == NO_FILE || this == NO_DATA;
  }

  /** Returns the observation. */
  public String text() {
    return text;
  }
}
