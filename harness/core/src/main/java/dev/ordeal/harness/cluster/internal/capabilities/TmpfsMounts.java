package dev.ordeal.harness.cluster.internal.capabilities;

import dev.ordeal.harness.cluster.Node;
import java.util.List;

/** Finds the folders that the container of a node keeps in memory, and loses when it ends. */
@FunctionalInterface
public interface TmpfsMounts {
  /** Returns the paths in the node's container; none if the node is not one. */
  List<String> of(Node node);
}
