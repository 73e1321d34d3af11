package dev.ordeal.checkers.timeline;

/**
 * What a kind of fault does to a system. Checkers use traits to decide what a fault explains, such
 * as a node that exits or cannot restart. Each built-in fault has its traits, and a custom fault
 * declares its own.
 */
public enum FaultTrait {
  /** The target nodes lose their memory. */
  ENDS_PROCESS,
  /** The target nodes do not run between the injection and the heal. */
  KEEPS_DOWN,
  /** The target nodes keep their memory and their connections, but do not run. */
  SUSPENDS_PROCESS,
  /** A correct node may exit while the fault is active, as on a full disk. */
  MAY_CRASH_NODE,

  /** The target nodes may lose data on disk. */
  LOSES_DATA,
  /** The target nodes lose all data on disk, and may be unable to start without it. */
  ERASES_DATA,
  /** Data on disk becomes corrupt. A correct node may exit at any later time, or fail to start. */
  DAMAGES_DATA,

  /** The fault acts on the traffic of links, so traffic that bypasses them escapes it. */
  AFFECTS_LINKS,
  /** The links carry nothing until the heal. */
  CUTS_LINKS,
  /** A message may arrive long after it was sent. */
  DELAYS_MESSAGES,
  /** Connections stay silent after the heal, so that a client may still wait on them. */
  SILENCES_CONNECTIONS,

  /** The target nodes are no members of the cluster until the heal. */
  REMOVES_MEMBER,
  /** The target nodes are members of the cluster only until the heal. */
  ADDS_MEMBER,

  /** The fault can be injected while a JVM is held at the point that triggered it. */
  ACTS_AT_POINT,
  /** The fault is over as soon as it is injected, whenever its heal follows. */
  MOMENTARY,

  /**
   * The heal leaves the data of the target nodes damaged, so a correct node may never serve again.
   * Such a fault also needs {@link #DAMAGES_DATA}.
   */
  LEAVES_DAMAGE
}
