package dev.ordeal.toxiproxy.internal.model;

/**
 * Traffic that a fault of a protocol has left unchanged. The first kind that occurred, in this
 * order, is reported.
 */
public enum Passed {
  /** TLS that the proxy does not decrypt. */
  ENCRYPTED,
  /** A compressed session. */
  COMPRESSED,
  /** Data that the proxy cannot parse. */
  UNPARSED,
  /** A prepared check of the role that cannot be edited, so that its session stays writable. */
  ROLE_CHECK,
  /** A request that wrote, or may have written, in spite of a demotion. */
  WRITES,
  /** A request that a replica would have served too. */
  READS
}
