package dev.ordeal.harness.cluster;

import java.util.List;
import java.util.Optional;

/** The capability to report parts of a cluster that died without being killed by a fault. */
public interface Deaths {

  /**
   * Returns one line for each unexpected death so far, in order. A line states how the node ended,
   * and quotes the end of its log.
   */
  List<String> unasked();

  /**
   * Describes a part of the test infrastructure that has died unexpectedly, or returns empty if
   * none has. After such a failure, what clients observe proves nothing about the system under
   * test.
   */
  default Optional<String> broken() {
    return Optional.empty();
  }
}
