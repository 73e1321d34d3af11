package dev.ordeal.workloads.internal.http;

/** What the responses of one pass show about items beyond those that were read. */
enum Completeness {
  /** The server has announced the size, or the end of its pages. */
  SHOWN,
  /** The server may have a limit that it does not announce. */
  UNKNOWN,
  /** The number of items looks like a limit. */
  DOUBTFUL,
  /** The server had none of the items that were looked up, as with a wrong URL. */
  NOTHING_FOUND
}
