package dev.ordeal.workloads.conformance;

/** Bugs that the conformance suite can enable in a reference service that stores data. */
enum DataBug {
  /** Loses one acknowledged update, at the outage or at the final heal. */
  LOSES_ONE,
  /** Loses the newest acknowledged updates, at the outage or at the final heal. */
  LOSES_SOME,
  /** Loses everything, at the outage or at the final heal. */
  LOSES_ALL,
  /** Loses one, some or all updates within a second of the first final read. */
  LOSES_AFTER_FINAL_READ,
  /** One node never receives one acknowledged update. */
  LOSES_ON_ONE_NODE,
  /** Applies some updates twice. */
  APPLIES_TWICE,
  /** One node lags behind the others. */
  SERVES_STALE,
  /** One node receives no more updates after the outage. */
  STOPS_REPLICATING,
  /** Each node has only the updates that it received from clients. */
  NEVER_REPLICATES,
  /** Acknowledges updates and ignores them. */
  DOES_NOTHING
}
